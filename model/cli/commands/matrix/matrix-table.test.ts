import { join } from "node:path";
import { expect, test } from "vitest";
import { registry } from "../../../catalogue/registry.ts";
import { foundIn } from "../../../matrix/cell-result.ts";
import { everyCrisisOptions } from "../../options/every-crisis.ts";
import { parsed } from "../../options/options.ts";
import { plainly, type Terminal } from "../../process/terminal.ts";
import { protocolFrom } from "./matrix-of.ts";
import { type Gathered, gathered } from "./matrix-runs.ts";
import { drawTable, GrowingTable } from "./matrix-table.ts";

function createTerminal(processors: number, printed: string[] = []): Terminal {
  return {
    out: (text) => void printed.push(...text.split("\n")),
    err: () => {},
    isTerminal: false,
    width: 120,
    paint: plainly,
    paintError: plainly,
    directory: join(import.meta.dirname, "../../test/fixtures"),
    processors,
    interruptible: (work) => work({ aborted: false }),
  };
}

const { given: typed } = parsed("matrix", everyCrisisOptions, 0, ["--nodes", "2"]);
const given = { ...typed, "max-states": 2_000, "max-call": undefined, safe: false, json: false };
const { subject, question, ...job } = await protocolFrom("./hasty.ts", given, {
  algorithms: registry,
  terminal: createTerminal(1),
});
const entries = job.entries.filter(({ crisis }) => ["calm", "leader crash", "lost message"].includes(crisis!));
const asked = { ...job, ...question, entries };
const alone = await gathered(asked, createTerminal(1));
const [calm, crash, loss] = alone as readonly [Gathered, Gathered, Gathered];
const splitCells = (lines: readonly string[]): readonly (readonly string[])[] =>
  lines.map((line) => line.split(/ {2,}/));

test("a row is printed as soon as it and those above it are known", () => {
  const printed: string[] = [];
  const table = new GrowingTable(subject, entries, true, createTerminal(1, printed));
  table.add(loss);
  expect(printed).toEqual([]);
  table.add(calm);
  expect(printed).toHaveLength(3);
  table.add(crash);
  table.end(foundIn(alone));
  const whole = drawTable(subject, foundIn(alone), createTerminal(1));
  expect(splitCells(printed.slice(2))).toEqual(splitCells(whole.slice(2)));
});

test("a row waits for a milder crisis below it, and an interruption does not lose it", () => {
  const printed: string[] = [];
  const table = new GrowingTable(subject, [crash.entry, calm.entry], true, createTerminal(1, printed));
  table.add(crash);
  expect(printed).toEqual([]);
  table.end(foundIn([crash]));
  expect(printed.at(-1)).toMatch(/^leader crash +two/);
});

test("if the bounds have no room in the line, they stand at the right, and do not look like a crisis", () => {
  const printed: string[] = [];
  const terminal = { ...createTerminal(1, printed), width: 58 };
  new GrowingTable(subject, entries, true, terminal).add(calm);
  expect(printed[2]).toBe("bounds".padStart(terminal.width));
});

test("threads load a user's file, and find the same results", { tags: "long" }, async () => {
  // Entries without a model show that this thread has explored none of them.
  const hollow = job.entries.map((entry) => ({ ...entry, model: undefined as never }));
  const some = entries.map((entry) => hollow[job.entries.indexOf(entry)]!);
  const loadable = { ...job.loadable, entries: hollow };
  const found = await gathered({ ...asked, entries: some, loadable }, createTerminal(2));
  expect(found.map(({ answer }) => answer)).toEqual(alone.map(({ answer }) => answer));
});

test("if threads cannot load the file, the first thread explores all", { tags: "long" }, async () => {
  const loadable = { entries: job.entries, source: { ...job.loadable!.source!, argument: "./nowhere.ts" } };
  expect(await gathered({ ...asked, loadable }, createTerminal(2))).toEqual(alone);
});
