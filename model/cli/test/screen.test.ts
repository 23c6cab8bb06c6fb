/** What a terminal of 80 columns shows: every line fits, and no word or number is broken. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { rows } from "../../catalogue/index.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { columns } from "../../output/text/layout.ts";
import { fitToStream, isForPrograms, plainly, type Terminal } from "../process/terminal.ts";
import { grid } from "../report/grid.ts";
import { commands } from "../run.ts";
import { recorded } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-screen-"));
afterAll(() => rmSync(directory, { recursive: true }));

const fixture = (name: string): string => join(import.meta.dirname, "fixtures", name);
const show = (args: readonly string[], width = 80): ReturnType<typeof recorded> =>
  recorded(args, { algorithms: registry, isTerminal: true, width, directory });
const display = (text: string): string => fitToStream(text, { isTTY: true, columns: 80 });
const findWide = (text: string): readonly string[] => text.split("\n").filter((line) => columns(line) > 80);
/** A time has fewer decimals from one second on. */
const hideTimes = (text: string): string => text.replaceAll(/\d+\.\d+(?=\s+s\b)/g, "0");
/** Digits are left out, since times differ between runs. */
const listWords = (text: string): ReadonlySet<string> => new Set(hideTimes(text).replaceAll(/\d/g, "0").split(/\s+/));

const stored = join(import.meta.dirname, "../../../.ci/test/stored/released");
const calls = [
  "--help --all",
  "claims",
  "check bully --crisis lost-message",
  "check lease --profile",
  "check bully --crisis lost-message --recovers --trace short",
  "walks raft --seeds 1 --walks 2 --steps 30",
  "costs chang-roberts --nodes 2..5",
  "connectivity bully --nodes 2",
  "matrix lelann --nodes 2",
  "matrix hasty.ts --nodes 2",
  "museum",
  "museum lower-id-passed-on",
  "replay partition.trace.json",
  "validate logs --crashed --steps",
];

test.each(calls)("%s", { tags: ["long", "gate"] }, async (call) => {
  const locate = (word: string): string =>
    word.endsWith(".ts") ? fixture(word) : /\.json$|^logs$/.test(word) ? join(stored, word) : word;
  const args = call.split(" ").map(locate);
  const { out, status } = await show(args);
  expect(status).not.toBe(2);
  // A table must fit by itself. Only commands and lines of code are left to the terminal's fitting.
  expect(findWide(out).filter((line) => !/^ *npx interregnum |^ {2}[-+ ] +\S.*[;{(,)>]$/.test(line))).toEqual([]);
  expect(findWide(display(out))).toEqual([]);
  const whole = listWords(`${(await show(args, 10_000)).out} \\`);
  expect([...listWords(display(out))].filter((word) => !whole.has(word))).toEqual([]);
});

test("the matrix of all algorithms fits", () => {
  const terminal = { isTerminal: true, width: 80, paint: plainly } as Terminal;
  const text = grid(() => ["fenced proved", "recovers ≤"], terminal).join("\n");
  expect(findWide(text)).toEqual([]);
  const words = listWords(text.replaceAll("-", " "));
  for (const { id } of rows)
    expect([...words]).toEqual(expect.arrayContaining([...listWords(id.replaceAll("-", " "))]));
});

test.each(Object.keys(commands))("an error of %s fits, with all its words", async (name) => {
  for (const args of [["--there-is-no-such-option"], ["there-is-no-such-thing", "a", "b/"]]) {
    const { err, status } = await show([name, ...args]);
    expect(status).toBe(2);
    expect(findWide(display(err))).toEqual([]);
    expect(display(err).split(/\s+/)).toEqual(err.split(/\s+/));
  }
});

test("a pipe gets an error on one line, and what programs read is never changed", () => {
  const long = "word ".repeat(30);
  expect(fitToStream(long, {})).toBe(long);
  const ask = (call: string): boolean => isForPrograms(call.split(" "));
  expect(["--json", "walks raft --shard 1/2", "check a --trace svg", "check a --trace=test"].map(ask)).not.toContain(
    false,
  );
  expect(["check a", "check a --trace short", "check a --trace svg --trace-out b"].map(ask)).not.toContain(true);
});

test.each([
  ["bully --crisis lost-message --claim at-most-one-leads", "✗ at most one leads: violated in 11 steps", "check", 1],
  ["lelann --crisis leader-crash --recovers", "✗ ", "check", 1],
  ["lelann --nodes 2 --claim at-most-one-leads", "✓ at most one leads: holds", "matrix", 0],
  ["lelann --max-states 3 --claim at-most-one-leads", "  at most one leads: undecided", "walks", 0],
])("the report of %s begins with “%s”, and ends with a command that works", async (call, verdict, next, status) => {
  const [, verdicts = "", ...rest] = (await show(["check", ...call.split(" ")])).out.split("\n\n");
  const ending = rest.at(-1)!;
  expect(verdicts.startsWith(verdict), verdicts).toBe(true);
  const args = / npx interregnum (.*)$/m.exec(ending)![1]!.split(" ");
  expect(args[0]).toBe(next);
  writeFileSync(join(directory, "trace.json"), "");
  const followed = await show(next === "walks" ? [...args, "--seeds", "1"] : args);
  expect(followed.status === 3 ? 0 : followed.status).toBe(status);
  if (next !== "check") return;
  expect(followed.out.split("\n").at(-1)).toBe("  npx interregnum explore trace.json");
  const { claim } = JSON.parse(readFileSync(join(directory, "trace.json"), "utf8"));
  expect(verdicts).toContain(nameAmong(claim, recoveryClaims()));
});

test("--trace short has one line for each step", async () => {
  const { out } = await show("check bully --crisis lost-message --claim at-most-one-leads --trace short".split(" "));
  const trace = out.split("\n\n").find((part) => part.includes("the beginning"))!;
  expect(trace.split("\n").map((line) => Number.parseInt(line, 10))).toEqual(Array.from({ length: 12 }, (_, i) => i));
});
