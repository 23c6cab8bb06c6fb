import { createRequire } from "node:module";

/** The part of esbuild that is used here. It is installed with tsx. */
interface Bundler {
  build(options: Readonly<Record<string, unknown>>): Promise<{
    readonly metafile: { readonly inputs: Readonly<Record<string, unknown>> };
    readonly outputFiles: readonly { readonly contents: Uint8Array; readonly text: string }[];
  }>;
}

/** The bundler that shows what the package's entries contain. */
export function bundler(): Bundler {
  const tsx = createRequire(import.meta.url).resolve("tsx");
  return createRequire(tsx)("esbuild") as Bundler;
}
