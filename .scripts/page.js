// Bundles the page of `interregnum explore` into dist/page, after everything else was compiled.
// It needs no network, and works when it is opened from disk: there a browser loads no modules
// and starts no worker from a file. So each script of the worker is a function, and the page starts
// the worker from the text of these functions.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { pinned, pinnedRecoveries, pinnedRequests } from "../dist/model/catalogue/pins.js";
import { mapOf } from "../dist/model/matrix/map.js";
import { difference, playedExhibits, sourcesOf } from "../dist/model/museum/index.js";
import { collectLicences } from "./licences.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const source = join(root, "model/web");
const target = join(root, "dist/page");

/** An exhibit changes lines of a reducer. If somebody has edited these lines, the rest must still be built. */
function fitsItsReducer(exhibit) {
  try {
    sourcesOf(exhibit);
    return true;
  } catch (error) {
    if (error.code !== "museum-patch") throw error;
    return false;
  }
}

const exhibits = playedExhibits.filter(fitsItsReducer);
if (exhibits.length < playedExhibits.length)
  console.error("interregnum: the command `explore` leaves out its example bugs for the lines that you have edited.");

const shared = { absWorkingDir: source, bundle: true, minify: true, logLevel: "warning" };
const script = {
  ...shared,
  format: "iife",
  target: "es2022",
  charset: "utf8",
  legalComments: "none",
};

/** Leaves the proofs out. The page only computes the matrix for a user's own protocol, which none of them covers. */
const withoutProofs = {
  name: "without proofs",
  setup({ onLoad }) {
    onLoad({ filter: /catalogue[\\/]proved\.ts$/ }, () => ({ contents: "export function findProvedClaim() {}" }));
  },
};

const tours = JSON.parse(readFileSync(join(source, "play/tours.json"), "utf8"));
const toursOfMap = Object.fromEntries(Object.entries(tours).filter(([key]) => key.startsWith("map/")));

const licences = "/* The licences of the packages in it: licences.txt */";

/** The page itself. */
const page = {
  ...script,
  entryPoints: ["main.tsx"],
  outfile: join(target, "page.js"),
  metafile: true,
  plugins: [withoutProofs],
  define: {
    interregnumMap: JSON.stringify(mapOf(pinned, pinnedRecoveries, pinnedRequests)),
    interregnumTours: JSON.stringify(toursOfMap),
  },
  banner: { js: licences },
};

/** The worker, with the planner and its searches. It is loaded when the page first asks what can follow. */
const checker = {
  ...script,
  entryPoints: ["checker.ts"],
  outfile: join(target, "checker.js"),
  metafile: true,
  plugins: [withoutProofs],
  banner: { js: `${licences}\nfunction interregnumChecker(){` },
  footer: { js: "}" },
};

/** A reducer of the museum: the file that was changed, and those of its folder that import it. */
const reducers = {
  name: "reducers",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(buggy|mended):/ }, ({ path }) => {
      const [version, name] = path.split(":");
      const { place } = exhibits.find((exhibit) => exhibit.name === name);
      return { path: join(root, place.exportedBy ?? place.file), namespace: path, pluginData: { version, name } };
    });
    onResolve({ filter: /^\./ }, ({ path, importer, namespace }) => {
      if (!/^(buggy|mended):/.test(namespace)) return undefined;
      const [, name] = namespace.split(":");
      const file = join(dirname(importer), path);
      const { place } = exhibits.find((exhibit) => exhibit.name === name);
      const isBeside = place.exportedBy !== undefined && dirname(file) === dirname(join(root, place.file));
      return { path: file, namespace: isBeside ? namespace : "file" };
    });
    onLoad({ filter: /.*/ }, ({ path, namespace }) => {
      if (!/^(buggy|mended):/.test(namespace)) return undefined;
      const [version, name] = namespace.split(":");
      const exhibit = exhibits.find((other) => other.name === name);
      const isChanged = path === join(root, exhibit.place.file);
      const contents = isChanged ? sourcesOf(exhibit)[version] : readFileSync(path, "utf8");
      return { contents, loader: "ts", resolveDir: dirname(path) };
    });
  },
};

/** The museum: reducers with a bug, and what is said about them. It is loaded when somebody visits it. */
const museum = {
  ...script,
  stdin: {
    resolveDir: source,
    loader: "ts",
    contents: [
      'import { exhibited } from "./play/exhibited.ts";',
      ...exhibits.flatMap(({ name, place: { protocol } }, i) => [
        `import { ${protocol} as buggy${i} } from "buggy:${name}";`,
        `import { ${protocol} as mended${i} } from "mended:${name}";`,
      ]),
      "export const algorithmsOf = (known) => exhibited(known, {",
      ...exhibits.map(({ name, title, claim, place: { algorithm: of } }, i) => {
        return `${JSON.stringify(name)}: ${JSON.stringify({ title, of, claim }).slice(0, -1)}, buggy: buggy${i}, mended: mended${i} },`;
      }),
      "});",
    ].join("\n"),
  },
  outfile: join(target, "museum.js"),
  plugins: [reducers],
  globalName: "museum",
  banner: { js: "function interregnumMuseum(known){" },
  footer: {
    js: `return museum.algorithmsOf(known)}interregnumMuseum.exhibits=${JSON.stringify(exhibits.map(shown))};`,
  },
};

/** What the page says about an exhibit. */
function shown(exhibit) {
  const { name, title, story, seen, place, claim } = exhibit;
  const { mended, buggy } = sourcesOf(exhibit);
  const [before, after] = [mended, buggy].map((text) => text.replaceAll(/^import [^;]*;\n/gm, ""));
  const lines = difference(before, after, 1);
  const recorded = tours[`museum/${name}`];
  return { name, title, story, seen, claim, lines, recorded, of: place.algorithm, file: basename(place.file) };
}

mkdirSync(target, { recursive: true });
const [ofPage, ofChecker] = await Promise.all([
  build(page),
  build(checker),
  build(museum),
  build({ ...shared, entryPoints: ["page.css"], outfile: join(target, "page.css") }),
]);
const inputs = { ...ofPage.metafile.inputs, ...ofChecker.metafile.inputs };
writeFileSync(join(target, "licences.txt"), collectLicences(source, { inputs }));
copyFileSync(join(source, "index.html"), join(target, "index.html"));
