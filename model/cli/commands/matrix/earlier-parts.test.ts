import { describe, expect, test } from "vitest";
import type { Entry } from "../../../catalogue/entry.ts";
import { lookedAtForRecovery } from "../../../catalogue/recoveries.ts";
import type { VerdictName } from "../../../checker/index.ts";
import { foundIn, hasRecovery, recoveryOf } from "../../../matrix/cell-result.ts";
import { formatMark, markRecovery } from "../../../matrix/marks.ts";
import type { Context } from "../../options/command.ts";
import { describeLongFaults } from "../../report/left-out.ts";
import { translateParts } from "./earlier-parts.ts";
import { entriesOfTheMatrix, type RowResult } from "./matrix-runs.ts";

/** Translates the stored answers of a part, in the order of their numbers. */
function translate(entries: readonly Entry[], answers: readonly object[], told: string[] = []): readonly RowResult[] {
  const merged = { interregnum: "0.5.0-611b2bc8", runs: answers.length, found: [...answers.entries()] };
  const terminal = { err: (line: string) => told.push(line) };
  const { context } = translateParts(entries, { merged, terminal } as unknown as Context);
  return context.merged!.found.map(([, result]) => result as RowResult);
}

const selectRows = (prefix: string): readonly Entry[] => entriesOfTheMatrix.filter(({ id }) => id.startsWith(prefix));

const numberAnswers = (runs: number): readonly object[] => Array.from({ length: runs }, (_, number) => ({ number }));

describe("A result without the name of its row", () => {
  test.each([
    ["lelann, calm", 0],
    ["raft-log, calm", 240],
    ["record-lease, late messages", 359],
    ["raft-production (priorities), calm", 360],
    ["lease, store crash", 375],
    ["record-lease, store crash", 376],
    ["record-lease (disconnects), store crash", 392],
  ])("belongs to “%s” if it has the number %i, whatever the order of the rows is", (id, number) => {
    for (const entries of [entriesOfTheMatrix, entriesOfTheMatrix.toReversed()])
      expect(translate(entries, numberAnswers(393))).toContainEqual({ id, answer: { number } });
  });

  test("is reported without the rows that its version lacked, and these are named", () => {
    const told: string[] = [];
    expect(translate(selectRows("lease, "), numberAnswers(15), told)).toHaveLength(15);
    expect(told).toEqual([expect.stringContaining("lease, store crash")]);
  });

  test.each([0, 14, 17])("is refused if no version had %i runs", (runs) => {
    expect(() => translate(selectRows("lease, "), numberAnswers(runs))).toThrow(`there are ${runs} runs`);
  });

  test("fits its row if it has only the search for recovery", () => {
    const entries = selectRows("lease, ");
    const searches = entries.map((entry) => ({ scenario: lookedAtForRecovery(entry).scenario, verdicts: [] }));
    expect(
      translate(
        entries,
        searches.map((exploration) => ({ recovery: { exploration } })),
      ),
    ).toHaveLength(16);
  });

  test("is refused if its search had the faults of another row", () => {
    const entries = selectRows("bully, ");
    const answers = entries.map(({ scenario }) => ({ safety: { exploration: { scenario, verdicts: [] } } }));
    expect(translate(entries, answers)).toHaveLength(15);
    expect(() => translate(entries, answers.with(0, answers[6]!))).toThrow("run 0 is not about bully, calm");
  });
});

describe("A stored search for recovery", () => {
  const [entry] = selectRows("raft, calm") as [Entry];
  const search = (verdicts: Readonly<Record<string, VerdictName>>): object => ({
    scenario: entry.scenario,
    verdicts: Object.entries(verdicts).map(([claim, verdict]) => ({ claim, verdict })),
  });

  test.each<[VerdictName, VerdictName, string]>([
    ["holds", "holds", "recovers"],
    ["holds", "holds within bounds", "recovers ≤"],
    ["holds", "undecided", "undecided"],
    ["holds", "violated", "undecided"],
    ["undecided", "holds", "undecided"],
    ["violated", "holds", "refused"],
  ])("with “no outdated leader stays” %s and “led epochs are known” %s says: %s", (outdated, known, mark) => {
    const safety = { exploration: search({ "led epochs are known": known }), onFifo: null };
    const exploration = search({
      "one leads for good": "holds",
      "process 1 does not stay an outdated leader": outdated,
    });
    const [{ answer }] = translate([entry], [{ safety, recovery: { exploration } }]) as [RowResult];
    const [cell] = foundIn([{ entry, answer }]).filter(hasRecovery);
    expect(formatMark(markRecovery(recoveryOf(cell!)))).toBe(mark);
  });

  test("gets its longest pause from the search for safety", () => {
    const safety = { exploration: { ...search({}), longPauses: { recovery: 24 } } };
    const [{ answer }] = translate([entry], [{ safety, recovery: { exploration: search({}) } }]) as [RowResult];
    expect(describeLongFaults([], [answer.recovery!.exploration]).join()).toContain("up to 24 ticks for recovery");
  });
});
