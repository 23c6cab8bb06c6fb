// Bundles the reducers with bugs for the page: `museum.js` has the museum, and `changes/NAME.js` one change of the
// pages of invariants. Each script adds a function to `interregnumAdditions`, which makes its algorithms, and has the
// texts of its `exhibits`. The page loads a script when somebody opens it, and passes the function's text to its worker.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { build } from "esbuild";
import { difference, playedExhibits, sourcesOf } from "../dist/model/museum/index.js";
import { patched } from "../dist/model/museum/patch.js";
import { root } from "./sources.js";

const source = join(root, "model/web");

/** The exhibits that still fit their reducers. If somebody has edited these lines, the rest must still be built. */
function keepFitting(all, prepare) {
  return all.flatMap((one) => {
    try {
      return [prepare(one)];
    } catch (error) {
      if (error.code !== "museum-patch") throw error;
      return [];
    }
  });
}

function prepareExhibit(exhibit, tours) {
  const { name, title, story, seen, place, claim } = exhibit;
  const { file, exportedBy = file, protocol, algorithm: of } = place;
  const path = `museum/${name}`;
  const shown = { path, title, story, seen, claim, of, recorded: tours[path] };
  return { file, exportedBy, protocol, ...sourcesOf(exhibit), shown };
}

function prepareChange(change) {
  const { name, title, story, conditions, claim, file, bug, address } = change;
  const mended = readFileSync(join(root, file), "utf8").replaceAll("\r\n", "\n");
  const recorded = { address, loopFrom: null };
  const shown = { path: `change/${name}`, title, story: [story], seen: [], claim, conditions, recorded };
  return { ...change, mended, buggy: patched(mended, bug, file), shown };
}

/** What the page says about an exhibit. */
function describe({ shown, file, mended, buggy }) {
  const [before, after] = [mended, buggy].map((text) => text.replaceAll(/^import [^;]*;\n/gm, ""));
  return { ...shown, lines: difference(before, after, 1), file: basename(file) };
}

/**
 * Resolves `buggy:3` and `mended:3` to that version of a reducer. The files in the folders of its entry and of its
 * changed file may import the latter, so each version has a copy of them.
 */
function provideReducers(exhibits) {
  const isVersion = /^(buggy|mended):\d+$/;
  return {
    name: "reducers",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: isVersion }, ({ path }) => {
        return { path: join(root, exhibits[path.split(":")[1]].exportedBy), namespace: path };
      });
      for (const [i, exhibit] of exhibits.entries()) {
        const changed = join(root, exhibit.file);
        const folders = exhibit.exportedBy === exhibit.file ? [] : [exhibit.exportedBy, exhibit.file].map(dirname);
        for (const version of ["buggy", "mended"]) {
          const namespace = `${version}:${i}`;
          onResolve({ filter: /^\./, namespace }, ({ path, importer }) => {
            const file = join(dirname(importer), path);
            const isCopied = folders.includes(relative(root, dirname(file)).replaceAll("\\", "/"));
            return { path: file, namespace: isCopied ? namespace : "file" };
          });
          onLoad({ filter: /./, namespace }, ({ path }) => {
            const contents = path === changed ? exhibit[version] : readFileSync(path, "utf8");
            return { contents, loader: "ts", resolveDir: dirname(path) };
          });
        }
      }
    },
  };
}

/** A script that adds a function. `bundle` defines `added`, whose export `make` gets the known algorithms. */
function wrap(bundle, exhibits) {
  const addition = `function(known){${bundle}return added.make(known)}`;
  const texts = JSON.stringify({ exhibits: exhibits.map(describe) });
  return `(self.interregnumAdditions??=[]).push(Object.assign(${addition},${texts}));\n`;
}

/** Bundles modules, which are given as texts by the names of their scripts. Returns the bundles by these names. */
async function bundle(modules, options, plugins) {
  const entries = {
    name: "entries",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^entry:/ }, ({ path }) => ({ path: path.slice("entry:".length), namespace: "entry" }));
      onLoad({ filter: /./, namespace: "entry" }, ({ path }) => ({ contents: modules[path], resolveDir: source }));
    },
  };
  const { outputFiles } = await build({
    ...options,
    entryPoints: Object.keys(modules).map((name) => ({ in: `entry:${name}`, out: name })),
    outdir: source,
    write: false,
    globalName: "added",
    plugins: [entries, ...plugins],
  });
  return new Map(outputFiles.map(({ path, text }) => [basename(path, ".js"), text]));
}

function writeMuseumModule(exhibits) {
  return [
    'import { findClaim } from "../museum/claims.ts";',
    'import { exhibited } from "./play/exhibited.ts";',
    ...exhibits.flatMap(({ protocol }, i) => [
      `import { ${protocol} as buggy${i} } from "buggy:${i}";`,
      `import { ${protocol} as mended${i} } from "mended:${i}";`,
    ]),
    "const add = (known, { of, path, title, claim }, buggy, mended) =>",
    "  exhibited(known[of], { path, title, claim: findClaim(known[of].model, claim), buggy, mended });",
    "export const make = (known) => ({",
    ...exhibits.map(({ shown: { of, path, title, claim } }, i) => {
      return `  ...add(known, ${JSON.stringify({ of, path, title, claim })}, buggy${i}, mended${i}),`;
    }),
    "});",
  ].join("\n");
}

/** All changes share the catalogue, which is much larger than a reducer. */
const modelsModule = [
  'import { playChange } from "./play/changed.ts";',
  "self.interregnumPlayChange = playChange;",
  "export const make = () => ({});",
].join("\n");

function writeChangeModule({ name, title, entry, claim, protocol }, i) {
  return [
    `import { ${protocol} as buggy } from "buggy:${i}";`,
    `export const make = () => self.interregnumPlayChange(${JSON.stringify({ name, title, entry, claim })}, buggy);`,
  ].join("\n");
}

/** Writes the scripts into the folder of the page. `options` are those of esbuild. */
export async function buildExhibits(target, tours, { plugins, ...options }) {
  const lines = readFileSync(join(root, "model/museum/changes.jsonl"), "utf8").split("\n").filter(Boolean);
  const exhibits = keepFitting(playedExhibits, (exhibit) => prepareExhibit(exhibit, tours));
  const changes = keepFitting(lines, (line) => prepareChange(JSON.parse(line)));
  if (exhibits.length < playedExhibits.length)
    console.error("interregnum: the command `explore` leaves out its example bugs for the lines that you have edited.");

  const ofChanges = Object.fromEntries(changes.map((change, i) => [change.name, writeChangeModule(change, i)]));
  const [museum, changed] = await Promise.all([
    bundle({ museum: writeMuseumModule(exhibits) }, options, [provideReducers(exhibits)]),
    bundle({ models: modelsModule, ...ofChanges }, options, [...plugins, provideReducers(changes)]),
  ]);
  writeFileSync(join(target, "museum.js"), wrap(museum.get("museum"), exhibits));

  const folder = join(target, "changes");
  mkdirSync(folder, { recursive: true });
  for (const file of readdirSync(folder)) if (!changed.has(basename(file, ".js"))) rmSync(join(folder, file));
  for (const [name, text] of changed) {
    const own = changes.filter((change) => change.name === name);
    writeFileSync(join(folder, `${name}.js`), wrap(text, own));
  }
}
