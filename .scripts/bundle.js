// Bundles the compiled command line into dist/cli: hundreds of small files take Node
// four times as long to load. A command loads the files that it shares with no other
// command only when it runs.
import { readdirSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

// tsx brings esbuild along.
const tsx = createRequire(import.meta.url).resolve("tsx");
const { build } = createRequire(tsx)("esbuild");

const root = fileURLToPath(new URL("..", import.meta.url));
const target = join(root, "dist/cli");

// The program, and what it runs in threads and processes of their own. All lie in one
// folder, so each finds the other beside itself, as their sources do.
const entries = [
  "model/cli/main",
  "model/cli/commands/matrix/matrix-thread",
  "model/cli/options/worker-model",
  "model/cli/process/watchdog-thread",
  "model/cli/cluster/child",
  "model/checker/threads/worker",
];

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: entries.map((entry) => `dist/${entry}.js`),
  entryNames: "[name]",
  outdir: target,
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node20",
  // What was installed is imported from where it is.
  packages: "external",
  metafile: true,
});

// The names of shared parts change with their content. Whatever is new is there by now.
const written = new Set(Object.keys(metafile.outputs).map((file) => basename(file)));
for (const file of readdirSync(target)) if (!written.has(file)) rmSync(join(target, file), { recursive: true });
