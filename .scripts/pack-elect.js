// `npm run pack:elect`: packs `interregnum-elect`, the entries of package.json that a program needs to elect.
// It takes the options of `npm pack`. The modules are bundled, since each small file takes a block of the disk.
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { entries as allEntries } from "../dist/model/package-entries.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const read = (file) => readFileSync(join(root, file), "utf8");
const whole = JSON.parse(read("package.json"));
const dependencies = { croner: whole.dependencies.croner, "ts-pattern": whole.dependencies["ts-pattern"] };

/** The vocabulary, the algorithms and the hosts. `./raft/model` gets the files `raft.model.*`. */
const entries = allEntries
  .filter(({ name, source }) => name === "interregnum" || source.startsWith("impl/"))
  .map((target) => {
    const subpath = target.name.replace("interregnum", ".");
    return { subpath, target, name: subpath.slice(2).replaceAll("/", ".") || "index" };
  });

const folder = mkdtempSync(join(tmpdir(), "interregnum-elect-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));

function write(file, text) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

/** Entries share their modules. As in `commonjs.js`, only loaders such as Jest use the copy in `cjs`. */
async function writeCode() {
  const shared = { target: "node20", platform: "node", charset: "utf8" };
  const { metafile } = await build({
    ...shared,
    absWorkingDir: root,
    entryPoints: [
      ...entries.map(({ name, target }) => ({ in: `./${target.code}`, out: name })),
      // In a module of its own, the import of croner stays out of a bundle that has no schedule.
      { in: "./dist/impl/hosts/store/schedule/calendar.js", out: "calendar" },
      // The calendar imports this one, and would otherwise share a module with it.
      { in: "./dist/impl/hosts/store/once/job-record.js", out: "job-record" },
    ],
    outdir: join(folder, "esm"),
    bundle: true,
    splitting: true,
    format: "esm",
    packages: "external",
    metafile: true,
  });
  await build({
    ...shared,
    entryPoints: Object.keys(metafile.outputs).map((file) => resolve(root, file)),
    outdir: join(folder, "cjs"),
    format: "cjs",
    // This copy keeps its names for stack traces, but not its layout, so that the package stays small.
    minifyWhitespace: true,
    lineLimit: 120,
    banner: { js: '"use strict";' },
  });
  write("cjs/package.json", `${JSON.stringify({ type: "commonjs", sideEffects: false })}\n`);
}

const copied = new Set();

/** Copies a declaration, and all that it imports, into `cjs`. Returns its name there, without the extension. */
function copyTypes(file) {
  const name = relative("dist", file)
    .replace(/\.d\.ts$/, "")
    .replaceAll(/[\\/]/g, "-");
  if (copied.has(name)) return name;
  copied.add(name);
  const text = read(file).replaceAll(/^(?!\s*\/?\*).*/gm, (line) =>
    line.replaceAll(/(?<=\b(?:from |import\(?\s?)")(\.[^"]+)\.[jt]s(?=")/g, (_all, imported) => {
      return `./${copyTypes(`${posix.join(posix.dirname(file), imported)}.d.ts`)}.js`;
    }),
  );
  write(`cjs/${name}.d.ts`, text);
  return name;
}

/** The declarations exist once: an ES module can import those of CommonJS, but not the other way round. */
function writeManifest() {
  const [exports, typesOfSubpaths] = [{}, {}];
  for (const { subpath, name, target } of entries) {
    const [types, code] = [`cjs/${copyTypes(target.types)}`, `./esm/${name}.js`];
    write(`esm/${name}.d.ts`, `export * from "../${types}.js";\n`);
    exports[subpath] = {
      require: { types: `./${types}.d.ts`, "module-sync": code, module: code, default: `./cjs/${name}.js` },
      types: `./esm/${name}.d.ts`,
      default: code,
    };
    if (subpath !== ".") typesOfSubpaths[subpath.slice(2)] = [`${types}.d.ts`];
  }
  const { version, license, author, type, sideEffects, engines } = whole;
  const manifest = {
    name: "interregnum-elect",
    version,
    description: "Leader election over a database, over TCP or among browser tabs, with model-checked algorithms.",
    keywords: whole.keywords.filter((word) => word !== "model checker"),
    ...{ license, author, type, sideEffects, engines, dependencies },
    // TypeScript's resolution `node10` ignores `exports`, and reads these two.
    types: exports["."].require.types,
    typesVersions: { "*": typesOfSubpaths },
    exports: { ...exports, "./package.json": "./package.json" },
  };
  write("package.json", `${JSON.stringify(manifest, null, 2)}\n`);
}

await writeCode();
writeManifest();
copyFileSync(join(root, "LICENSE"), join(folder, "LICENSE"));
copyFileSync(join(root, ".scripts/pack-elect.md"), join(folder, "README.md"));

// npm reads the options itself: those after `--` as arguments, those before it from the environment. A relative
// destination starts where the command was typed.
const npm = process.env.npm_execpath;
if (npm === undefined) throw new Error("Start this script with: npm run pack:elect");
const cwd = process.env.INIT_CWD ?? root;
const { status } = spawnSync(process.execPath, [npm, "pack", folder, ...process.argv.slice(2)], {
  cwd,
  stdio: "inherit",
});
process.exitCode = status ?? 1;
