import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../../catalogue/pins.ts";
import { registry } from "../../../catalogue/registry.ts";
import { mapOf } from "../../../matrix/map.ts";
import { formatMark } from "../../../matrix/marks.ts";
import { columns } from "../../../output/text/layout.ts";
import { plainName } from "../../../output/text/words.ts";
import { interregnum } from "../../test/fixtures/program.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const map = mapOf(pinned, pinnedRecoveries);

const algorithms = ["bully", "token-ring", "paxos", "raft", "record-lease"];
const faults = ["leader crash", "crash and return", "lost message", "missing link", "partition", "paused process"];

/** The two answers of the recorded matrix, such as `fenced, recovers ≤`. */
function readPinned(row: string, fault: string): string {
  return map[row]![plainName(fault)]!.marks.map(formatMark).join(", ");
}

/** What each word of the grid says about these answers. */
const meanings: Readonly<Record<string, RegExp>> = {
  ok: /^one, recovers$/,
  overlap: /^fenced, recovers$/,
  "overlap*": /^fenced, recovers ≤$/,
  "BOTH SIDES": /^fenced, recovers$/,
  livelock: /^fenced, loops$/,
  "SPLIT BRAIN": /^two, /,
};

test("It fits a screen, has the pinned answers, and explains their words", { tags: ["long", "gate"] }, async () => {
  const { status, out, err } = await interregnum([]);
  const lines = out.trimEnd().split("\n");
  expect([status, err, lines.filter((line) => columns(line) > 80)]).toEqual([0, "", []]);
  expect(lines.length).toBeLessThanOrEqual(23);
  expect(lines[0]).toContain("model checker");

  const [[, ...heads] = [], ...grid] = lines.slice(2, 9).map((line) => line.split(/ {2,}/));
  expect(heads.map(plainName)).toEqual(algorithms);
  expect(grid.map(([fault]) => fault)).toEqual(faults);
  const cells = grid.flatMap(([fault, ...words]) => algorithms.map((row, i) => [row, fault!, words[i]!] as const));
  for (const [row, fault, word] of cells) expect(readPinned(row, fault), `${row}, ${fault}`).toMatch(meanings[word]!);
  expect(cells.filter(([, , word]) => word === "BOTH SIDES")).toEqual([["token-ring", "partition", "BOTH SIDES"]]);

  const explained = lines.slice(10, lines.lastIndexOf("")).map((line) => line.slice(0, 13).trim());
  const signs = cells.flatMap(([, , word]) => word.split(/(?=\*)/));
  expect(new Set(explained)).toEqual(new Set(signs));
});

test.each([
  ["record-lease", "store crash", "one, stuck"],
  ["record-lease", "lost write", "two, recovers"],
  ["raft-production", "missing link", "one, recovers"],
  ["raft-production", "crash and return", "fenced, recovers"],
  ["garcia-molina", "crash and return", "one, recovers"],
  ["garcia-molina", "lost message", "(one), recovers"],
  ["garcia-molina", "partition", "two, stuck"],
])("The advice and its page rest on the recorded matrix: %s, %s", (row, fault, answers) => {
  expect(readPinned(row, fault)).toBe(answers);
});

test("Without a search it has no answer, and its next steps work from any directory", async () => {
  const directory = import.meta.dirname;
  const { status, out } = await recorded([], { directory, interruptible: (work) => work({ aborted: true }) });
  expect(status).toBe(3);
  expect(out).toContain("Interrupted after 0 of 6 faults.");
  expect(out.slice(0, out.indexOf("Use the record lease"))).not.toMatch(/\bok\b|overlap|SPLIT/);
  const [command, ...pages] = out
    .split("\n")
    .slice(-3)
    .map((line) => line.slice(21));
  expect(pages.map((page) => existsSync(resolve(directory, page)))).toEqual([true, true]);
  const checked = await recorded(command!.split(" ").slice(2), { algorithms: registry });
  expect(checked.out).toMatch(/at most one leads: +violated/);
});
