import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { InputError } from "../../../../checker/index.ts";
import type { Terminal } from "../../../process/terminal.ts";
import type { Flaw } from "../../../test/fixtures/flawed-usurpers.ts";
import { type Recording, recorded } from "../../../test/fixtures/recorder.ts";
import { toRecord } from "../cells.ts";
import { readTable, type Table } from "./file.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-expect-"));
afterAll(() => rmSync(directory, { recursive: true }));
const read = (name: string): string => readFileSync(join(directory, name), "utf8");
const write = (name: string, text: string | Buffer): void => writeFileSync(join(directory, name), text);
const fixture = new URL("../../../test/fixtures/flawed-usurpers.ts", import.meta.url).href;
const options = "--crisis leader-crash --nodes 2 --max-states 1000";

function matrix(flaw: Flaw, words: string, terminal: Partial<Terminal> = {}): Promise<Recording> {
  write(`${flaw}.mts`, `import { withFlaw } from "${fixture}";\nexport default withFlaw("${flaw}");\n`);
  return recorded(["matrix", `./${flaw}.mts`, ...words.split(" ")], { directory, width: 200, ...terminal });
}

let update: Recording;
beforeAll(async () => {
  update = await matrix("none", `${options} --expect table.json --update`);
}, 120_000);

test("an update writes a line for each cell, and lists what it accepts", () => {
  expect(update).toMatchObject({
    status: 0,
    err: "",
    out: expect.stringContaining("- leaders: two under leader crash"),
  });
  expect(read("table.json")).toMatchInlineSnapshot(`
    "{
      "format": 1,
      "searches": 2,
      "options": "--crisis leader-crash --max-states 1000 --nodes 2",
      "cells": [
        { "crisis": "leader crash", "column": "leaders", "answer": "two", "faults": { "crashes": 1 }, "bounds": {} },
        { "crisis": "leader crash", "column": "recovery", "answer": "can recover ≤", "faults": { "crashes": 1 }, "bounds": { "state.term": 2 } },
        { "crisis": "leader crash", "column": "claim", "claim": "terms are right", "answer": "holds ≤", "faults": { "crashes": 1 }, "bounds": { "state.term": 4 } }
      ]
    }
    "
  `);
});

test("the same protocol passes, also with its options in another order and a file from Windows", async () => {
  write("windows.json", `\ufeff${read("table.json").replaceAll("\n", "\r\n")}`);
  const result = await matrix("none", "--max-states 1_000 --nodes 2 --crisis leader-crash --expect windows.json");
  expect(result).toEqual({
    status: 0,
    err: "",
    out: "Passed (exit status 0): as expected in 3 cells of windows.json. It accepts 1 failure.",
  });
});

test.for([
  ["equal timeouts", 1, /✗ leader crash, recovery: was can recover ≤, is now may loop\nNo leader lasted.*patience/s],
  ["never yields", 1, /is now loops.*^npx interregnum check .*--recovers/ms],
  ["false claim", 1, /“terms are right”: was holds ≤, is now violated/],
  ["no claim", 1, /“terms are right”: was holds ≤, and has gone/],
] as const)("the flaw “%s” ends with status %d, and fails one test", { tags: "long" }, async ([flaw, status, text]) => {
  const result = await matrix(flaw, `${options} --expect table.json --junit result.xml`);
  expect(result).toMatchObject({ status, out: expect.stringMatching(text) });
  expect(result.out).not.toContain("leaders:");
  expect(read("result.xml")).toContain('tests="3" failures="1" skipped="1"');
});

test("the recorded bounds are searched, and must still let a leader be replaced", { tags: "long" }, async () => {
  const within = (most: number): Promise<Recording> => {
    write("other.json", read("table.json").replaceAll(/(?<="state.term": )\d+/g, String(most)));
    return matrix("none", `${options} --expect other.json`);
  };
  expect(await within(3)).toMatchObject({ status: 0, out: expect.stringContaining("as expected") });
  expect(await within(0)).toMatchObject({ status: 3, out: expect.stringContaining("No longer decided: 2 cells") });
});

test("a bug beyond the recorded bounds fails, if `matrix` alone sees all its states", { tags: "long" }, async () => {
  const { status, out } = await matrix("gives up", `${options} --expect table.json`);
  expect({ status, out }).toEqual({ status: 1, out: expect.stringContaining("was can recover ≤, is now stuck") });
});

test("a better cell is mentioned, and passes", { tags: "long" }, async () => {
  await matrix("equal timeouts", `${options} --expect bug.json --update`);
  const { status, out } = await matrix("none", `${options} --expect bug.json --json`);
  expect(status).toBe(0);
  expect(JSON.parse(out).differences).toMatchObject([{ change: "better", now: { answer: "can recover ≤" } }]);
});

test("threads and the usual effort give a table that passes in one thread", { tags: "long" }, async () => {
  const words = "--crisis calm --crisis partition --expect usual.json";
  expect(await matrix("none", `${words} --update`, { processors: 2 })).toMatchObject({ status: 0 });
  expect(await matrix("none", words)).toMatchObject({
    status: 0,
    out: "Passed (exit status 0): as expected in 6 cells of usual.json. It accepts 2 failures.",
  });
});

test.for([" --update", ""])("an interrupted run%s is no pass, and leaves the file", async (more) => {
  const before = read("table.json");
  let reads = 0;
  const signal = {
    get aborted(): boolean {
      return ++reads > 3;
    },
  };
  const words = `${options} --expect table.json --junit cut.xml${more}`;
  expect(await matrix("no claim", words, { interruptible: (work) => work(signal) })).toMatchObject({ status: 3 });
  expect(read("table.json")).toBe(before);
  expect(read("cut.xml")).toContain('tests="1" failures="1"');
});

test.for([
  ["expect-damaged", /\]\n\}/, ""],
  ["expect-damaged", /"two"/, '"stuck"'],
  ["expect-damaged", /.*"leaders".*\n/, "$&$&"],
  ["expect-format", /"format": 1/, '"format": 2'],
  ["expect-options", /--nodes 2/, "--nodes 4"],
  ["expect-model", /state\.term/, "state.round"],
  ["expect-model", /state\.term/, "round"],
  ["expect-model", /\[.*\]/s, "[]"],
] as const)("%s: the file is refused with the remedy if %s is changed", async ([code, part, replacement]) => {
  write("bad.json", read("table.json").replace(part, replacement));
  const { status, err } = await matrix("none", `${options} --expect bad.json`);
  expect({ status, err }).toEqual({ status: 2, err: expect.stringContaining(`[${code}]`) });
  expect(err).toContain("--expect bad.json --update");
});

test.for([
  ["expect-missing", "--expect nowhere.json"],
  ["expect-write", "--expect no/where.json --update"],
  ["expect-write", "--expect none.mts --update"],
  ["trace-out", "--expect table.json --junit table.json"],
  ["option-conflict", "--update"],
  ["option-conflict", "--expect table.json --shard 1/2"],
  ["option-choice", "--crisis calm --crisis storm"],
] as const)("%s: %s is refused", async ([code, words]) => {
  expect(await matrix("none", words)).toMatchObject({ status: 2, out: "", err: expect.stringContaining(`[${code}]`) });
});

test("the table in the manual opens, and any damage to it is read or refused", { tags: "random" }, () => {
  const page = readFileSync(new URL("../../../../../docs/reference/checker/ci.md", import.meta.url), "utf8");
  const sample = /```json\n(.*?)```/s.exec(page)![1]!;
  const call = { subject: "./mine.ts", options: [["crisis", "leader-crash"]] } as const;
  const open = (text: string): Table => {
    write("sample.json", text);
    return readTable({ path: "sample.json", absolute: join(directory, "sample.json"), call }, []);
  };
  const table = open(sample);
  expect({ ...table, cells: table.cells.map(toRecord) }).toEqual(JSON.parse(sample));
  const values = [...sample.matchAll(/"[^"]*"|\d+|\{[^{}]*\}/g)];
  fc.assert(
    fc.property(fc.constantFrom(...values), fc.json({ maxDepth: 2 }), ({ 0: old, index }, other) => {
      try {
        open(sample.slice(0, index) + other + sample.slice(index + old.length));
      } catch (error) {
        expect(error).toBeInstanceOf(InputError);
      }
    }),
  );
});
