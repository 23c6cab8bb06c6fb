/** Bundles a user's own protocol for the page of `explore`, and again when one of its files is saved. */
import { createRequire } from "node:module";
import { dirname } from "node:path";
import type { Plugin } from "esbuild";
import { isInstalled } from "../load/installed.ts";
import type { Loaded } from "../load/load.ts";

/** The last result: a script, or why there is none. */
export type OwnScript = { readonly script: string } | { readonly problem: string };

interface OwnNames {
  readonly title: string;
  readonly file: string;
}

/**
 * Bundles a file now and after each change.
 *
 * @param names - what the page calls the protocol, and its file in the commands that it prints
 * @param take - called with each result
 * @returns a function that stops watching the files
 */
export async function bundled(loaded: Loaded, names: OwnNames, take: (result: OwnScript) => void): Promise<() => void> {
  const { context, formatMessages } = await import("esbuild");
  const own = createRequire(import.meta.url);
  const plugin: Plugin = {
    name: "interregnum",
    setup({ onResolve, onEnd }): void {
      // The package may not be installed where the file is.
      onResolve({ filter: /^interregnum(\/|$)/ }, ({ path }) => ({ path: own.resolve(path) }));
      onResolve({ filter: /^ts-pattern$/ }, ({ path, resolveDir }) =>
        isInstalled(path, resolveDir) ? undefined : { path: own.resolve(path) },
      );
      onEnd(async ({ errors, outputFiles }) => {
        const [file] = outputFiles ?? [];
        if (errors.length === 0 && file !== undefined) take({ script: file.text });
        else take({ problem: (await formatMessages(errors, { kind: "error", color: false })).join("\n").trim() });
      });
    },
  };
  const building = await context({
    stdin: { contents: entryOf(loaded, names), resolveDir: dirname(loaded.file), loader: "js" },
    tsconfigRaw: { compilerOptions: loaded.compilerOptions },
    bundle: true,
    write: false,
    format: "iife",
    globalName: "own",
    platform: "browser",
    target: "es2022",
    charset: "utf8",
    logLevel: "silent",
    banner: { js: "function interregnumOwn(){" },
    footer: { js: "return own.algorithms}" },
    plugins: [plugin],
  });
  await building.watch();
  return () => void building.dispose();
}

/** A module that exports the file's model in the form that the page needs. */
function entryOf({ file, exported, parts }: Loaded, names: OwnNames): string {
  const model =
    "model" in exported
      ? "{ claims: [], ...file.default }"
      : `{ protocol: file.${exported.protocol}, claims: [], ${parts.map((part) => `${part}: file.${part}`).join(", ")} }`;
  return [
    `import * as file from ${JSON.stringify(file)};`,
    `export const algorithms = { own: { model: ${model}, ...${JSON.stringify(names)}, line: "", bounds: {} } };`,
  ].join("\n");
}
