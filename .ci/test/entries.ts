/** What a bundle of an entry of the package contains. */

import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { type Entry, entries } from "../../model/package-entries.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** The entry of this name. */
export function entryNamed(name: string): Entry {
  const entry = entries.find((one) => one.name === name);
  if (entry === undefined) throw new Error(`package.json has no entry ${name}: add it to its exports`);
  return entry;
}

/** The entries for Node, which may import its modules. */
const forNode = [
  "interregnum/testing",
  "interregnum/foreign",
  "interregnum/model/threads",
  "interregnum/hosts/node",
  "interregnum/hosts/store",
];

/** The files that a bundle contains parts of, and its size in bytes, minified. */
export interface Bundle {
  readonly inputs: readonly string[];
  /** The inputs that the bundler has not left out. */
  readonly kept: readonly string[];
  readonly bytes: number;
  readonly zipped: number;
}

/**
 * Everything that some entries export, in one bundle, minified and compressed by gzip.
 *
 * @remarks
 * The platform has none of Node's modules, unless one of the entries is made for Node.
 */
export async function bundleOf(...names: readonly string[]): Promise<Bundle> {
  const lines = names.map((name) => `export * from ${JSON.stringify(`./${entryNamed(name).source}`)};`);
  return bundled(lines.join("\n"), names.some((name) => forNode.includes(name)) ? "node" : "neutral");
}

/** Bundles a program with what it imports from the root of the repository. */
export async function bundled(contents: string, platform: "neutral" | "node" = "neutral"): Promise<Bundle> {
  const { metafile, outputFiles } = await build({
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    bundle: true,
    minify: true,
    format: "esm",
    platform,
    mainFields: ["module", "main"],
    write: false,
    metafile: true,
    logLevel: "silent",
  });
  const { contents: code } = outputFiles[0]!;
  const inputs = Object.keys(metafile.inputs).filter((input) => input !== "<stdin>");
  const kept = Object.values(metafile.outputs).flatMap((output) => Object.keys(output.inputs));
  return { inputs, kept, bytes: code.length, zipped: gzipSync(code).length };
}
