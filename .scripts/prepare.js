// Builds after an install in a clone, so that `npx interregnum` has something to
// run, and before the package is packed. Does nothing where everything was built:
// an install from git prepares the package twice. Nor where the compiler was not
// installed (`npm ci --omit=dev`). It fails no `npx`: npm prepares a package that is
// run from its own directory once more, and when this fails it leaves a cache behind
// that fails ever after.
import { existsSync, readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const changed = (file) => statSync(join(root, file)).mtimeMs;

/** When a file was changed last, or moved: that changes its directory. */
function lastChange(directory) {
  const times = readdirSync(join(root, directory), { withFileTypes: true }).map((entry) => {
    const file = join(directory, entry.name);
    // Nothing is built from these. Tests write into them, and install packages there.
    if (/^(node_modules|test|examples)$/.test(entry.name)) return 0;
    return entry.isDirectory() ? lastChange(file) : changed(file);
  });
  return Math.max(changed(directory), ...times);
}

function isBuilt() {
  // Only a build that has reached its end leaves this file.
  const stamp = "dist/built";
  if (![stamp, "dist/cli/main.js", "dist/page/index.html"].every((file) => existsSync(join(root, file)))) return false;
  const settings = ["tsconfig.json", "package.json", "package-lock.json"].filter((file) =>
    existsSync(join(root, file)),
  );
  const folders = ["spec", "impl", "model", "proofs", ".scripts"];
  return changed(stamp) > Math.max(...settings.map(changed), ...folders.map(lastChange));
}

function hasCompiler() {
  try {
    createRequire(import.meta.url).resolve("typescript");
    return true;
  } catch {
    return false;
  }
}

if (!hasCompiler()) {
  console.error("interregnum: not built, since TypeScript is not installed. `npm ci` installs it and builds.");
} else if (!isBuilt()) {
  await import("./build.js");
  if (process.env.npm_command === "exec") process.exitCode = 0;
}
