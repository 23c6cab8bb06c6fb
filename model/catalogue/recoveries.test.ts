/**
 * Compares whether each row of the matrix recovers with the pinned results. `INTERREGNUM_PIN=1` in the
 * environment rewrites them.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import type { Exploration } from "../checker/index.ts";
import { judgeNaively } from "../checker/test/naive/liveness.ts";
import { changed } from "./entry.ts";
import { catalogue } from "./index.ts";
import { lookedAtForRecovery, modelOf, type Recovery, recovering, recoveryIn } from "./recoveries.ts";
import { testEach } from "./test/each-entry.ts";

const file = new URL("./recoveries.json", import.meta.url);
const isPinning = process.env["INTERREGNUM_PIN"] === "1";

interface Pin {
  readonly recovery: Recovery;
  readonly states: number;
  readonly cut: number;
  readonly verdicts: Readonly<Record<string, string>>;
}

const pinned = (isPinning ? {} : JSON.parse(readFileSync(file, "utf8"))) as Record<string, Pin>;
const found: Record<string, Pin> = {};
const entries = catalogue.filter(({ row }) => row !== null);

/** The naive implementation shrinks sets of states one by one. It is fast up to this many states. */
const mostStatesForTheTwin = 130;

afterAll(() => {
  if (isPinning) writeFileSync(file, `${JSON.stringify(found, null, 2)}\n`);
});

test.each([
  ["holds", "holds", "surely"],
  ["violated", "holds", "perhaps"],
  ["violated", "holds within bounds", "perhaps within bounds"],
  ["violated", "undecided", "not always"],
  ["violated", "violated", "never again"],
  ["undecided", "holds within bounds", "can within bounds"],
  ["undecided", "undecided", "undecided"],
] as const)(
  "if “one leads again and again” is %s and “one can lead again” is %s, the answer is: %s",
  (again, can, told) => {
    const verdicts = [
      { claim: "one leads again and again", verdict: again },
      { claim: "one can lead again", verdict: can },
    ] as const;
    expect(recoveryIn({ verdicts })).toBe(told);
  },
);

describe("the answers about recovery are the pinned ones", () => {
  testEach(
    entries,
    (id, entry) => {
      const run = recovering(entry);
      let step = run.next();
      while (step.done !== true) step = run.next();
      const { recovery, exploration } = step.value;
      const { states, cut, verdicts } = exploration;
      found[id] = { recovery, states, cut, verdicts: Object.fromEntries(verdicts.map(told)) };
      if (!isPinning) expect(found[id]).toEqual(pinned[id]);
    },
    pinned,
  );
});

describe.skipIf(isPinning)("the naive implementation finds the same", () => {
  // It does not support relative epochs. For these, see the tests of protocols with epochs on a clock.
  const small = entries.map(lookedAtForRecovery).filter(({ id, relativeEpochs = false }) => {
    return !isPinning && !relativeEpochs && pinned[id]!.states <= mostStatesForTheTwin;
  });
  testEach(small, (id, entry) => {
    const { parameters } = entry;
    const model = parameters === undefined ? modelOf(entry) : changed(modelOf(entry), { parameters });
    const judged = judgeNaively(model, entry.scenario, { limit: mostStatesForTheTwin })!;
    const verdicts = judged.map(({ claim, verdict, almostSurely, stem }) => {
      return [
        claim,
        [verdict, almostSurely ? " almost surely" : "", stem === undefined ? "" : `, stem of ${stem}`].join(""),
      ];
    });
    expect(Object.fromEntries(verdicts)).toEqual(pinned[id]!.verdicts);
  });
});

function told({ claim, verdict, steps, trace, liveness }: Exploration["verdicts"][number]): readonly [string, string] {
  const stem = trace?.repeatsFrom ?? steps;
  const surely = liveness?.almostSurely === true ? " almost surely" : "";
  return [claim, `${verdict}${surely}${stem === undefined ? "" : `, stem of ${stem}`}`];
}
