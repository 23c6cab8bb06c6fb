// Builds after an install in a clone, before tests, and before the package is packed. It does nothing if no source and
// no output has changed since the last build: an install from git prepares the package twice.
import { findCurrentBuild } from "./outputs.js";
import { hasBuildTools, runBuild } from "./rebuild.js";

/** Returns false if a build has failed. */
function prepare() {
  const command = process.env.npm_lifecycle_event === "prepare" ? process.env.npm_command : undefined;
  // `npx` prepares a clone once more, hides the output, and leaves a broken cache after a failure. The command builds.
  if (command === "exec") return true;
  if (!hasBuildTools()) {
    console.error("interregnum: not built, since its tools are not installed. `npm ci` installs them and builds.");
    return true;
  }
  // The bundles contain packages, which may have changed although no source has.
  if (command === "ci") return runBuild();
  return findCurrentBuild() !== undefined || runBuild("--if-changed");
}

if (!prepare()) process.exitCode = 1;
