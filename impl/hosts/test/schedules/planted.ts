/** Loads a host with a fault planted in its source. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { compileFunction } from "node:vm";
import { build } from "esbuild";
import { patched } from "../../../../model/museum/patch.ts";

/** A file in `impl/hosts`, a text that stands in it once, and its replacement. */
export type Plant = readonly [file: string, from: string, to: string];

const locate = (file: string): string => fileURLToPath(new URL(`../../${file}`, import.meta.url));

/** The exports of a module in `impl/hosts`, after the change. */
export async function loadPlanted<Exports>(entry: string, [file, from, to]: Plant): Promise<Exports> {
  const contents = patched(readFileSync(locate(file), "utf8"), [[from, to]], file);
  const { outputFiles } = await build({
    entryPoints: [locate(entry)],
    bundle: true,
    write: false,
    format: "cjs",
    platform: "node",
    plugins: [
      {
        name: "plant",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) => (path === locate(file) ? { contents, loader: "ts" } : null)),
      },
    ],
  });
  const module = { exports: {} };
  compileFunction(outputFiles[0]!.text, ["module", "require"])(module, createRequire(import.meta.url));
  return module.exports as Exports;
}
