/** The folders of the explorer form layers: an import points to a lower layer, or stays in its folder. */
import { expect, test } from "vitest";
import { contents, files, filesImportedBy } from "./sources.ts";

/** The folders of `model/checker`, from the highest layer to the lowest. Folders of one layer do not import each other. */
const layers: readonly (readonly string[])[] = [
  ["index.ts", "threads"],
  ["decide"],
  ["hunt"],
  ["simulate"],
  ["all-epochs"],
  ["explore", "costs"],
  ["explicit", "symbolic", "liveness"],
  ["reduction", "trace"],
  ["state-space"],
  ["semantics"],
  ["util"],
];

const folderOf = (file: string): string => file.split("/")[2]!;
const layerOf = (file: string): number => layers.findIndex((folders) => folders.includes(folderOf(file)));
const modulesOf = (room: string): readonly string[] =>
  files.filter((file) => file.startsWith(`${room}/`) && /\.tsx?$/.test(file) && !/\.test\.ts$|\/test\//.test(file));

test("Every module of the explorer lies in a layer", () => {
  expect(modulesOf("model/checker").filter((file) => layerOf(file) < 0)).toEqual([]);
});

test("No import in the explorer runs upward or sideways", () => {
  const wrong = modulesOf("model/checker").flatMap((file) =>
    filesImportedBy(file)
      .filter((target) => target.startsWith("model/checker/") && folderOf(target) !== folderOf(file))
      .filter((target) => layerOf(target) <= layerOf(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(wrong).toEqual([]);
});

test.each(["decide", "all-epochs"])("Other folders import %s only through its index", (folder) => {
  const wrong = ["model", "proofs", "docs"]
    .flatMap(modulesOf)
    .filter((file) => !file.startsWith(`model/checker/${folder}/`) && file !== "model/checker/index.ts")
    .flatMap((file) =>
      filesImportedBy(file)
        .filter((target) => target.startsWith(`model/checker/${folder}/`) && !target.endsWith("/index.ts"))
        .map((target) => `${file} imports ${target}`),
    );
  expect(wrong).toEqual([]);
});

/** The parts of the repository, from the highest to the lowest. */
const parts: readonly string[] = [
  "docs/",
  ...[
    "bench/",
    "cli/",
    "web/",
    "museum/",
    "promises/",
    "matrix/",
    "catalogue/",
    "prover/",
    "testing/",
    "foreign/",
    "tracker/",
    "scheduler/",
    "output/",
    "checker/",
    "",
  ].map((part) => `model/${part}`),
  ...["proofs/", "impl/hosts/", "impl/algorithms/", "spec/"],
];

test("No import between the parts of the repository runs upward", () => {
  const partOf = (file: string): number => parts.findIndex((part) => file.startsWith(part));
  const wrong = ["spec", "impl", "proofs", "model", "docs"].flatMap(modulesOf).flatMap((file) =>
    filesImportedBy(file)
      .filter((target) => partOf(target) < partOf(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(wrong).toEqual([]);
});

/** The folders of the command line, from the highest layer to the lowest. */
const commandLine: readonly string[] = [
  "commands",
  "copy",
  "sweep",
  "report",
  "options",
  "load",
  "process",
  "cluster",
  "input",
];

test("No import in the command line runs upward", () => {
  const layerIn = (file: string): number => commandLine.indexOf(file.split("/")[2]!);
  const modules = modulesOf("model").filter((file) => file.startsWith("model/cli/") && layerIn(file) >= 0);
  expect(modules.length).toBeGreaterThan(40);
  const wrong = modules.flatMap((file) =>
    filesImportedBy(file)
      .filter((target) => target.startsWith("model/cli/") && layerIn(target) < layerIn(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(wrong).toEqual([]);
});

test("No import in the scheduler runs upward", () => {
  const layerIn = (file: string): number =>
    ["search", "fakes", "boundary", "run", "runtime"].indexOf(file.split("/")[2]!);
  const wrong = modulesOf("model/scheduler").flatMap((file) =>
    filesImportedBy(file)
      .filter((target) => target.startsWith("model/scheduler/") && layerIn(target) < layerIn(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(modulesOf("model/scheduler").filter((file) => layerIn(file) < 0)).toEqual([]);
  expect(wrong).toEqual([]);
});

/** A cycle of imports that can be reached from a module, or `null`. Modules in `done` reach none. */
function circleFrom(file: string, path: readonly string[], done: Set<string>): readonly string[] | null {
  if (path.includes(file)) return [...path.slice(path.indexOf(file)), file];
  if (done.has(file) || !contents.has(file)) return null;
  for (const target of filesImportedBy(file)) {
    const circle = circleFrom(target, [...path, file], done);
    if (circle !== null) return circle;
  }
  done.add(file);
  return null;
}

test.each(["spec", "impl", "model", "proofs", "docs"])("Imports in %s form no cycle", (room) => {
  const done = new Set<string>();
  expect(
    modulesOf(room)
      .map((file) => circleFrom(file, [], done))
      .filter((circle) => circle !== null),
  ).toEqual([]);
});
