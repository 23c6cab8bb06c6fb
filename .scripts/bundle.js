// Bundles the command line into dist/cli: hundreds of small files take Node
// four times as long to load. A command loads the files that it shares with no other
// command only when it runs.
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { collectLicences } from "./licences.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const target = join(root, "dist/cli");
const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

// The program, and what it runs in threads and processes of their own. All lie in one
// folder, so each finds the other beside itself, as their sources do.
const entries = [
  "model/cli/main",
  "model/cli/commands/matrix/matrix-thread",
  "model/cli/commands/explore-row-thread",
  "model/cli/options/worker-model",
  "model/cli/process/watchdog-thread",
  "model/cli/child",
  "model/checker/threads/worker",
];

const { metafile } = await build({
  absWorkingDir: root,
  // From the sources, so that an error names the file that somebody has edited. The maps are not packed.
  entryPoints: entries.map((entry) => `${entry}.ts`),
  sourcemap: "external",
  sourcesContent: false,
  entryNames: "[name]",
  outdir: target,
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node20",
  // Users have only these packages. Development dependencies go into the bundle, and so do two that every command loads.
  external: Object.keys({ ...dependencies, ...peerDependencies }).filter(
    (name) => !/^(string-width|wrap-ansi)$/.test(name),
  ),
  metafile: true,
});

// The names of shared parts change with their content. Whatever is new is there by now.
const written = new Set(Object.keys(metafile.outputs).map((file) => basename(file)));
for (const file of readdirSync(target)) if (!written.has(file)) rmSync(join(target, file), { recursive: true });
writeFileSync(join(target, "licences.txt"), collectLicences(root, metafile));
copyFileSync(join(root, "model/catalogue/known-runs.jsonl"), join(target, "known-runs.jsonl"));
