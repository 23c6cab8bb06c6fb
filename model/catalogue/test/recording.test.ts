import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { expectRecorded } from "./recording.ts";

const keys = ["a", "b", "c"];

/** Writes a file of results, and sets Vitest's option `update` for the running test. */
function prepareFile(content: object, update: "all" | "none"): string {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-recording-"));
  const mode = vi.spyOn(expect.getState().snapshotState, "snapshotUpdateState", "get").mockReturnValue(update);
  onTestFinished(() => {
    mode.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const file = join(folder, "results.json");
  writeFileSync(file, JSON.stringify(content));
  return file;
}

const readEntries = (file: string): unknown => Object.entries(JSON.parse(readFileSync(file, "utf8")));

test.each([
  ["keeps the others", { a: 1, b: 2, c: 3 }, 9, { a: 1, b: 9, c: 3 }],
  ["puts a new one in its place", { a: 1, c: 3 }, 9, { a: 1, b: 9, c: 3 }],
  ["removes those whose keys are gone", { a: 1, b: 2, gone: 3 }, 2, { a: 1, b: 2 }],
  ["removes it if it is undefined", { a: 1, b: 2 }, undefined, { a: 1 }],
])("recording one result %s", (_, before, result, after) => {
  const file = prepareFile(before, "all");
  expectRecorded({ file, keys }, "b", result);
  expect(readEntries(file)).toEqual(Object.entries(after));
});

test("recording into a section keeps the other sections", () => {
  const file = prepareFile({ first: { a: 1, b: 2 }, second: { b: 3 } }, "all");
  expectRecorded({ file, keys, section: "first" }, "b", 9);
  expect(readEntries(file)).toEqual(Object.entries({ first: { a: 1, b: 9 }, second: { b: 3 } }));
});

test("without recording, a changed or missing result fails, and nothing is written", () => {
  const file = prepareFile({ a: 1 }, "none");
  expectRecorded({ file, keys }, "a", 1);
  for (const key of ["a", "b"]) expect(() => expectRecorded({ file, keys }, key, 9)).toThrow("npm run record");
  expect(readEntries(file)).toEqual([["a", 1]]);
});
