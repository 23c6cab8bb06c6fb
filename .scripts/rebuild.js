// Builds on behalf of npm's scripts and of the command line. This file imports no package, since they may be missing.
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { findCurrentBuild } from "./outputs.js";
import { root } from "./sources.js";

/** `npm ci --omit=dev` leaves the tools of the build out. */
export function hasBuildTools() {
  try {
    for (const name of ["rolldown", "proper-lockfile"]) createRequire(import.meta.url).resolve(name);
    return true;
  } catch {
    return false;
  }
}

/** Runs `build.js`, and says whether it has succeeded. It prints to standard error only, and so cannot spoil `--json`. */
export function runBuild(...options) {
  const args = [join(root, ".scripts/build.js"), ...options];
  return spawnSync(process.execPath, args, { stdio: ["ignore", 2, 2] }).status === 0;
}

/** The program of the command line, after a build if a source or an output has changed. Throws if it cannot be built. */
export function prepareCommand() {
  const current = findCurrentBuild(["command"]);
  if (current !== undefined) return current;
  if (!hasBuildTools())
    throw new Error(`this clone needs a build, but the tools for it are missing.\n  Run npm ci in ${root}`);
  console.error("interregnum: the build does not match the sources of this clone. Rebuilding…");
  if (!runBuild("--if-changed"))
    throw new Error("the build failed, so the command did not run.\n  Correct the error above, and run it again.");
  return prepareCommand();
}
