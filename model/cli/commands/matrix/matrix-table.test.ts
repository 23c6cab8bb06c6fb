import { join } from "node:path";
import { expect, test } from "vitest";
import { registry } from "../../../catalogue/registry.ts";
import { everyCrisisOptions } from "../../options/every-crisis.ts";
import { parsed } from "../../options/options.ts";
import { plainly, type Terminal } from "../../process/terminal.ts";
import { protocolFrom } from "./matrix-of.ts";
import { type Gathered, gathered } from "./matrix-runs.ts";
import { GrowingTable } from "./matrix-table.ts";
import { drawFootnotes, Layout } from "./table-layout.ts";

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
const {
  subject,
  question,
  implied: _,
  ...job
} = await protocolFrom("./hasty.ts", given, {
  algorithms: registry,
  terminal: createTerminal(1),
});
const entries = job.entries.filter(({ crisis }) => ["calm", "leader crash", "lost message"].includes(crisis!));
const asked = { ...job, ...question, entries };
const alone = await gathered(asked, createTerminal(1));
const [calm, crash, loss] = alone as readonly [Gathered, Gathered, Gathered];
const listNames = (lines: readonly string[]): readonly string[] => lines.slice(2).map((line) => line.split("  ")[0]!);

test("a row waits for milder crises, and for no other row", () => {
  const printed: string[] = [];
  const table = new GrowingTable(subject, entries, true, createTerminal(1, printed));
  table.add(loss);
  expect(printed).toEqual([]);
  table.add(calm);
  expect(listNames(printed)).toEqual(["calm", "lost message"]);
  table.add(crash);
  table.end(alone);
  expect(listNames(printed)).toEqual(["calm", "lost message", "leader crash"]);
});

test("a terminal shows a finished row below an open one at once, and prints both in their order", () => {
  const printed: string[] = [];
  const shown: (string | null)[] = [];
  const progress = (text: string | null): void => void shown.push(text);
  const table = new GrowingTable(subject, entries, true, { ...createTerminal(1, printed), isTerminal: true, progress });
  table.add(calm);
  table.add(loss);
  table.terminal.progress!("7 states");
  expect(shown.at(-1)).toMatch(/^lost message .*\n7 states$/);
  table.add(crash);
  expect(listNames(printed)).toEqual(["calm", "leader crash", "lost message"]);
  expect(shown.at(-1)).toBeNull();
});

test("an interruption does not lose a row that waits", () => {
  const printed: string[] = [];
  const table = new GrowingTable(subject, [crash.entry, calm.entry], true, createTerminal(1, printed));
  table.add(crash);
  expect(printed).toEqual([]);
  table.end([crash]);
  expect(printed.at(-1)).toMatch(/^leader crash +two/);
});

test("at 80 columns each row has one line, and each cell begins below its title", () => {
  const printed: string[] = [];
  const table = new GrowingTable(subject, job.entries, true, { ...createTerminal(1, printed), width: 80 });
  for (const row of alone) table.add(row);
  const [, head, ...rows] = printed.map((line) => [...line.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index));
  expect(rows).toHaveLength(3);
  for (const starts of rows) expect(head).toEqual(expect.arrayContaining(starts));
  expect(printed.filter((line) => line.length > 80)).toEqual([]);
});

test("in a narrow window the name of a row has its own line, and the columns stay straight", () => {
  const printed: string[] = [];
  new GrowingTable(subject, job.entries, true, { ...createTerminal(1, printed), width: 60 }).add(calm);
  expect(printed.slice(1)).toEqual([
    "  leaders        recovery       its claims    bounds",
    "calm",
    "  two            stuck          ✗ violated",
  ]);
});

test("bounds that have no room in their column become footnotes, one for equal bounds", () => {
  const footnotes: string[] = [];
  const layout = new Layout([{ crisis: "partition", bounds: "term ≤ 2" }], 24, false, footnotes);
  const all = ["term ≤ 2", "term ≤ 2, inflight ≤ 3", "incarnation ≤ 10", "term ≤ 2, inflight ≤ 3"];
  expect(all.flatMap((bounds) => layout.draw({ crisis: "calm", bounds }))).toEqual([
    "calm       term ≤ 2",
    "calm       see [1]",
    "calm       see [2]",
    "calm       see [1]",
  ]);
  expect(drawFootnotes(footnotes, 80)).toEqual(["[1] term ≤ 2, inflight ≤ 3   [2] incarnation ≤ 10"]);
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
