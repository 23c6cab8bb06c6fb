/** Expected results in JSON files. Like `toMatchFileSnapshot`, they are compared, or written by `npm run record`. */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { expect } from "vitest";

/** A JSON object with one result for each key. Only one test file may record into a file. */
export interface Results {
  readonly file: string;
  /** The member of the file that holds the results; the whole file by default. */
  readonly section?: string;
  /** All keys that may have a result, in the order of the file. Recording removes any other. */
  readonly keys: readonly string[];
}

/** Whether the running test is to record its results. */
export function isRecording(): boolean {
  return expect.getState().snapshotState.snapshotUpdateState === "all";
}

/**
 * Compares a result with the recorded one, or records it and keeps those of the other keys.
 *
 * @param result - `undefined` if the key is to have no result
 */
export function expectRecorded({ file, section, keys }: Results, key: string, result: unknown): void {
  const content = JSON.parse(readFileSync(file, "utf8"));
  const recorded = section === undefined ? content : content[section];
  expect(keys).toContain(key);
  if (!isRecording()) {
    expect(result, `“${key}” in ${file}; \`npm run record\` records an intended change`).toEqual(recorded[key]);
    return;
  }
  const merged = Object.fromEntries(keys.map((one) => [one, one === key ? result : recorded[one]]));
  if (JSON.stringify(merged) === JSON.stringify(recorded)) return;
  const text = JSON.stringify(section === undefined ? merged : { ...content, [section]: merged }, null, 2);
  // Other test files read it meanwhile, and an interruption must not leave half of it.
  writeFileSync(`${file}.new`, `${text}\n`);
  renameSync(`${file}.new`, file);
}
