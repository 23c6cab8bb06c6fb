/** Puts a user's module and all that it imports into one script. */
import { join, resolve, sep } from "node:path";
import { build, type Plugin } from "esbuild";
import { packageRoot } from "../../package-root.ts";

/** A script that defines the variable {@link exportsName}. */
export interface Bundle {
  readonly code: string;
  /** The source map, with the texts of the sources. Its paths are relative to `directory`. */
  readonly map: string;
  readonly directory: string;
  /** The absolute paths of its sources. */
  readonly files: readonly string[];
}

/** Where a module is, and how it was loaded for the searches. */
export interface Module {
  /** An absolute path. */
  readonly file: string;
  /** The export that is the model; by default the whole module. */
  readonly exported?: string;
  /** Messages name files relative to this. */
  readonly directory: string;
  /** The options of `tsconfig.json` for the module and all its imports, with absolute paths. */
  readonly compilerOptions: object;
  /** The imports that lead to this package's own installation if the module cannot find them. */
  readonly offered: RegExp;
}

export const exportsName = "$interregnumExports";

/** What only a real module has. The realm refuses these names. */
export const namesOfModules: readonly string[] = [
  "require",
  "module",
  "exports",
  "__dirname",
  "__filename",
  "importMeta",
];

/** @throws if esbuild cannot bundle the module, for example for an `await` at its top level */
export async function bundleModule({ file, exported, directory, compilerOptions, offered }: Module): Promise<Bundle> {
  const contents = `export { ${exported} as default } from ${JSON.stringify(file)};`;
  const { outputFiles, metafile } = await build({
    ...(exported === undefined ? { entryPoints: [file] } : { stdin: { contents, resolveDir: directory } }),
    absWorkingDir: directory,
    outfile: "tracked.js",
    write: false,
    bundle: true,
    format: "iife",
    globalName: exportsName,
    platform: "node",
    // Otherwise a call that is marked as pure would run only in the user's own module.
    treeShaking: false,
    // Newer syntax is translated, so the rewriting meets only what it knows.
    target: "es2022",
    supported: {
      // These two hide a test or a read that must be rewritten.
      "logical-assignment": false,
      "optional-chain": false,
      // These then need `Promise`, which the realm refuses. So nothing runs after its call has ended.
      "async-await": false,
      "async-generator": false,
      "dynamic-import": false,
    },
    // Libraries read this to choose their error messages.
    define: {
      "process.env.NODE_ENV": JSON.stringify(process.env["NODE_ENV"]) ?? "undefined",
      "import.meta": "importMeta",
    },
    tsconfigRaw: { compilerOptions },
    plugins: [resolveAsNode(offered)],
    sourcemap: "external",
    metafile: true,
    logLevel: "silent",
  });
  const read = (ending: string): string => outputFiles.find(({ path }) => path.endsWith(ending))!.text;
  const files = Object.keys(metafile.inputs).map((input) => resolve(directory, input));
  return { code: read(".js"), map: read(".map"), directory, files };
}

/**
 * Finds the offered packages. And it keeps every import of the user's code and of libraries: esbuild would drop one whose
 * package says `"sideEffects": false`, although Node runs it.
 */
function resolveAsNode(offered: RegExp): Plugin {
  const compiled = join(packageRoot(), "dist", sep);
  return {
    name: "imports as in Node",
    setup(bundler) {
      bundler.onResolve({ filter: /./ }, async ({ path, kind, importer, resolveDir, pluginData }) => {
        if (pluginData === offered || importer.startsWith(compiled)) return undefined;
        const find = (from: string) => bundler.resolve(path, { kind, importer, resolveDir: from, pluginData: offered });
        const installed = await find(resolveDir);
        const found = installed.errors.length > 0 && offered.test(path) ? await find(packageRoot()) : installed;
        // A missing package may be optional. Only esbuild itself knows whether its import stands in a `try`.
        if (found.errors.length > 0) return undefined;
        return { ...found, sideEffects: !found.path.startsWith(compiled) };
      });
    },
  };
}
