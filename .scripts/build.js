// Compiles the rooms into dist: the files that `tsc -b` writes, but no type is checked,
// since everybody who installs from a clone waits for this. `npm run check:types` checks
// types, and `.ci/run` compares the files of both. The command line is then bundled.
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";

// The compiler runs for seconds only: optimising it takes a third of the time, and does not pay.
setFlagsFromString("--no-opt");
setFlagsFromString("--sparkplug");
// `import` would read its 9 MB once more, for the names of its exports.
const ts = createRequire(import.meta.url)("typescript");

const rooms = ["spec", "impl", "model", "proofs"];
const root = fileURLToPath(new URL("..", import.meta.url));
const host = {
  getCanonicalFileName: (file) => file,
  getCurrentDirectory: () => root,
  getNewLine: () => ts.sys.newLine,
};

/** The files and options of a configuration file. */
function projectOf(file) {
  const { config, error } = ts.readConfigFile(file, ts.sys.readFile);
  if (error !== undefined) throw new Error(ts.formatDiagnostic(error, host));
  return ts.parseJsonConfigFileContent(config, ts.sys, dirname(file), undefined, file);
}

/** Some files, each of which is compiled by itself. */
function programOf(files, options) {
  return ts.createProgram(files, {
    ...options,
    rootDir: root,
    outDir: join(root, "dist"),
    composite: false,
    // No file needs another one: `isolatedDeclarations` sees to that.
    noCheck: true,
    noResolve: true,
    noLib: true,
  });
}

/** Without `#private`, a class of `interregnum-elect` has the same type as the one of this package. */
function writeFile(file, text) {
  ts.sys.writeFile(file, file.endsWith(".d.ts") ? text.replaceAll(/^ +#private;\r?\n/gm, "") : text);
}

/** Removes what was compiled of files that are gone: it would be packed. */
function removeOutdated(directory) {
  for (const entry of readdirSync(join(root, "dist", directory), { withFileTypes: true })) {
    const file = join(directory, entry.name);
    const source = join(root, file.replace(/(\.d\.ts|\.js)(\.map)?$/, ".ts"));
    if (entry.isDirectory()) removeOutdated(file);
    else if (!existsSync(source)) rmSync(join(root, "dist", file));
  }
}

/** `prepare.js` takes the build for complete only if this file is newer than all sources. */
const stamp = join(root, "dist/built");
rmSync(stamp, { force: true });

const { options, projectReferences } = projectOf(join(root, "tsconfig.json"));
const files = projectReferences
  .map(({ path }) => ts.resolveProjectReferencePath({ path }))
  // Tests run from their sources.
  .filter((file) => !file.endsWith("tsconfig.test.json"))
  .flatMap((file) => projectOf(file).fileNames);
/** What the entries are made of. The declarations of `interregnum/testing` also import the rules for options. */
const imported = /^(spec|impl|model.(checker|foreign|scheduler|testing|output.text.option-rules))\b/;
const isCommand = (file) => !imported.test(relative(root, file));
const programs = [
  programOf(
    files.filter((file) => !isCommand(file)),
    options,
  ),
  // No program imports the command line, so that nobody needs its declarations.
  programOf(files.filter(isCommand), { ...options, declaration: false }),
];
// Where one file cannot be read, none is written, so the last build stays whole.
let errors = programs.flatMap((program) => program.getSyntacticDiagnostics());
if (errors.length === 0) errors = programs.flatMap((program) => program.emit(undefined, writeFile).diagnostics);
if (errors.length === 0) {
  for (const room of rooms) removeOutdated(room);
  await import("./commonjs.js");
  await import("./bundle.js");
  await import("./page.js");
  writeFileSync(stamp, "");
} else console.error(ts.formatDiagnostics(errors, host));
process.exitCode = errors.length === 0 ? 0 : 1;
