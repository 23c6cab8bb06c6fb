// Bundles the page of `interregnum explore` into dist/page, after everything else was compiled.
// It needs no network, and works when it is opened from disk: there a browser loads no modules
// and starts no worker from a file. So each script of the worker is a function, and the page starts
// the worker from the text of these functions.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { pinned, pinnedRecoveries, pinnedRequests } from "../dist/model/catalogue/pins.js";
import { mapOf } from "../dist/model/matrix/map.js";
import { buildExhibits } from "./exhibits.js";
import { collectLicences } from "./licences.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const source = join(root, "model/web");
const target = join(root, "dist/page");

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

mkdirSync(target, { recursive: true });
const [ofPage, ofChecker] = await Promise.all([
  build(page),
  build(checker),
  buildExhibits(target, tours, { ...script, plugins: [withoutProofs] }),
  build({ ...shared, entryPoints: ["page.css"], outfile: join(target, "page.css") }),
]);
const inputs = { ...ofPage.metafile.inputs, ...ofChecker.metafile.inputs };
writeFileSync(join(target, "licences.txt"), collectLicences(source, { inputs }));
copyFileSync(join(source, "index.html"), join(target, "index.html"));
