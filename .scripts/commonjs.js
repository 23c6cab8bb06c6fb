// Writes the entries of package.json once more, as CommonJS, into dist/cjs. Only loaders that cannot require an ES
// module use this copy, such as Jest. Node and bundlers get the ES module for both `import` and `require`, so a
// program never has two copies of a class.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { entries } from "../dist/model/package-entries.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const read = (file) => readFileSync(join(root, file), "utf8");
const toCopy = (file) => file.replace("dist/", "dist/cjs/");

function write(file, text) {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

const texts = new Map();

/** Adds a compiled file to `found`, with all that it imports from this package. */
function collectImports(file, found = new Set()) {
  if (found.has(file) || !existsSync(join(root, file))) return found;
  found.add(file);
  if (!texts.has(file)) texts.set(file, read(file));
  const extension = file.endsWith(".d.ts") ? ".d.ts" : ".js";
  for (const [, name] of texts.get(file).matchAll(/\b(?:from |import\(?\s?)"(\.[^"]+)\.[jt]s"/g))
    collectImports(posix.join(posix.dirname(file), name) + extension, found);
  return found;
}

const [scripts, declarations] = [new Set(), new Set()];
rmSync(join(root, "dist/cjs"), { recursive: true, force: true });

for (const { name, code, types, hasCommonJs } of entries) {
  if (hasCommonJs) {
    collectImports(code, scripts);
    collectImports(types, declarations);
  }
  // TypeScript's resolution `node10` ignores `exports`. `typesVersions` leads it to these files.
  const stub = `dist/cjs/entries/${name.slice("interregnum/".length) || "index"}.d.ts`;
  const meant = posix.relative(posix.dirname(stub), hasCommonJs ? toCopy(code) : code);
  write(stub, `export * from "${meant}";\n`);
}

const withMeta = [...scripts].find((file) => /\bimport\.meta\b/.test(texts.get(file)));
if (withMeta !== undefined) {
  throw new Error(
    `${withMeta} uses import.meta, which CommonJS lacks. Avoid it, or export its entry without "require" in package.json.`,
  );
}

// One file for each module, so that the entries share them.
const options = {
  absWorkingDir: root,
  outbase: "dist",
  outdir: "dist/cjs",
  format: "cjs",
  target: "node20",
  // ES modules are strict.
  banner: { js: '"use strict";' },
};
const isHot = (file) => file.startsWith("dist/model/");
await build({ ...options, entryPoints: [...scripts].filter((file) => !isHot(file)) });
// In Jest, each look-up of a global is slow: without these variables, they take a third of the scheduler's time.
const globals =
  "var { Array, Int32Array, JSON, Map, Math, Number, Object, Promise, Reflect, Set, Symbol } = globalThis;";
await build({ ...options, entryPoints: [...scripts].filter(isHot), banner: { js: `${options.banner.js}${globals}` } });
// Its two libraries exist only as ES modules. Their licences are in dist/cli.
await build({ ...options, entryPoints: ["dist/model/output/text/layout.js"], bundle: true });
for (const file of declarations) write(toCopy(file), texts.get(file));
write("dist/cjs/package.json", `${JSON.stringify({ type: "commonjs", sideEffects: false })}\n`);
