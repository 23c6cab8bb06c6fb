import { describe, expect, test } from "vitest";
import { judgeNaively } from "../checker/test/naive/liveness.ts";
import { changed } from "./entry.ts";
import { catalogue } from "./index.ts";
import { pinnedRecoveries } from "./pins.ts";
import { lookedAtForRecovery, modelOf, recoveryIn } from "./recoveries.ts";
import { testEach } from "./test/each-entry.ts";

const entries = catalogue.filter(({ row }) => row !== null);

/** The naive implementation shrinks sets of states one by one. It is fast up to this many states. */
const mostStatesForTheTwin = 130;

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

describe("the naive implementation finds the same", () => {
  // It does not support relative epochs. For these, see the tests of protocols with epochs on a clock.
  const small = entries.map(lookedAtForRecovery).filter(({ id, relativeEpochs = false }) => {
    return !relativeEpochs && (pinnedRecoveries[id]?.states ?? Infinity) <= mostStatesForTheTwin;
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
    expect(Object.fromEntries(verdicts)).toEqual(pinnedRecoveries[id]!.verdicts);
  });
});

test("with a store, every claim of recovery assumes the same restart", () => {
  const { claims } = modelOf(entries.find(({ id }) => id === "lease, crash and return")!);
  expect(claims.map((claim) => "fairness" in claim && claim.fairness.returns)).toEqual(Array(6).fill("weak"));
});
