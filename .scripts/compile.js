// Compiles each file by itself into dist, with Oxc. It checks no types: `npm run check:types` does that.
// Then come the command line, the CommonJS copy and the page. `build.js` runs this file while it holds the lock.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { transformSync } from "rolldown/utils";
import { listSources, rooms, root, stamp } from "./sources.js";

/** What the entries are made of. The declarations of `interregnum/testing` also import the rules for options. */
const needsDeclaration = /^(spec|impl|model\/(checker|foreign|scheduler|testing|output\/text\/option-rules))\b/;

/** The texts of all compiled files, by their paths. Throws with the errors of all files. */
function compileSources() {
  // The page is bundled from its sources.
  const files = rooms.flatMap(listSources).filter((file) => /^(?!model\/web\/).*(?<!\.d)\.ts$/.test(file));
  const outputs = new Map();
  const problems = [];
  for (const file of files) {
    const typescript = { onlyRemoveTypeImports: true, rewriteImportExtensions: true };
    if (needsDeclaration.test(file)) typescript.declaration = {};
    const options = { typescript, target: "es2023", tsconfig: false };
    const { code, declaration, errors } = transformSync(file, readFileSync(join(root, file), "utf8"), options);
    problems.push(...errors.map(({ message }) => stripVTControlCharacters(message)));
    const name = join(root, "dist", file.replace(/\.ts$/, ""));
    outputs.set(`${name}.js`, code);
    // Without `#private`, a class of `interregnum-elect` has the same type as the one of this package.
    if (declaration !== undefined) outputs.set(`${name}.d.ts`, declaration.replaceAll(/^\s+#private;\r?\n/gm, ""));
  }
  if (problems.length > 0) throw new Error(problems.join("\n"));
  return outputs;
}

/** A running program may import the file meanwhile, and must not find half of it. */
function replaceFile(file, text) {
  if (existsSync(file) && readFileSync(file, "utf8") === text) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}

/** Removes what was compiled from files that are gone: it would be packed. */
function removeOutdated(folder, outputs) {
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (entry.isFile() && !outputs.has(file)) rmSync(file);
  }
}

// If one file does not compile, none is written, so the last build stays whole.
const outputs = compileSources();
rmSync(stamp, { force: true });
for (const [file, text] of outputs) replaceFile(file, text);
for (const room of rooms) removeOutdated(join(root, "dist", room), outputs);
await import("./bundle.js");
await import("./commonjs.js");
await import("./page.js");
