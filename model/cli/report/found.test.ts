import { describe, expect } from "vitest";
import { type Answer, answering, type Question } from "../../catalogue/findings.ts";
import type { Entry } from "../../catalogue/index.ts";
import { testEach } from "../../catalogue/test/each-entry.ts";
import type { Progress } from "../../checker/index.ts";
import { entriesOfTheMatrix } from "../commands/matrix/matrix-runs.ts";
import { plainly } from "../process/terminal.ts";
import { cellOf, foundIn } from "./found.ts";

const limits = { signal: { aborted: false }, memory: () => 0 };

/** What the matrix shows of an entry. */
function shown(entry: Entry, question: Partial<Question>): readonly [string, string] {
  const run: Generator<Progress, Answer> = answering(entry, { safety: true, recovery: true, ...question }, limits);
  let step = run.next();
  while (step.done !== true) step = run.next();
  return cellOf(foundIn({ entry, answer: step.value }), plainly);
}

/**
 * Among them, every answer of the matrix occurs. The others would take too long. LeLann's ring has counterexamples on a
 * network that repeats messages and none on a FIFO network.
 */
const rows: readonly (string | null)[] = ["lelann", "token-ring", "bully", "raft", "paxos"];

describe("a cell shows the same if only what it shows is decided", () => {
  const some = entriesOfTheMatrix.filter(({ row }) => rows.includes(row));
  testEach(some, (_, entry) => {
    expect(shown(entry, { isBrief: true })).toEqual(shown(entry, {}));
  });
});
