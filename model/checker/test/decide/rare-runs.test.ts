/** Diagrams must not miss a rare fair cycle or a rare trap, and must not see one where chance leads out. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { isLiveness } from "../../../../spec/claim.ts";
import { decide, type ExploreOptions, explore } from "../../index.ts";
import { expectFair } from "../support/expect-fair.ts";
import { expectWalk } from "../support/expect-walk.ts";
import { withoutBreadth } from "./quick.ts";
import { arbitraryRareRun, flaws, hideRun, type RareRun } from "./rare-runs.ts";

const runs = Math.ceil(countRuns(15) / 10);
const names = Object.keys(flaws) as RareRun["flaw"][];

function expectFound(rare: RareRun, options: ExploreOptions): void {
  const { model, scenario } = hideRun(rare);
  const { verdicts } = explore(model, scenario, options);
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(flaws[rare.flaw][1]);
  expect(verdicts[0]!.liveness!.almostSurely).toBe(rare.flaw === "luck");
  for (const [i, { trace, liveness }] of verdicts.entries()) {
    if (trace === undefined) continue;
    expectWalk(model, scenario, trace);
    const claim = model.claims.filter(isLiveness)[i];
    if (trace.repeatsFrom !== undefined && rare.nodes === 2)
      expectFair(model, scenario, trace, liveness!.fairness!, claim);
  }
}

test.for(names)("the flaw %s has the same verdicts state by state, in rounds and by levels", (flaw) => {
  for (const options of [{}, { strategy: "diagrams" }, { strategy: "diagrams", rounds: false }] as const) {
    expectFound({ flaw, beats: 2, nodes: 2 }, options);
  }
});

test("diagrams find each flaw wherever it is hidden", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitraryRareRun, (rare) => expectFound(rare, { strategy: "diagrams" })),
    { numRuns: runs },
  );
});

test.for(["trap", "blink", "duel"] as const)(
  "decide finds the flaw %s among too many states for a graph",
  { tags: "long" },
  (flaw) => {
    const { model, scenario } = hideRun({ flaw, beats: 30, nodes: 7 });
    const { verdicts, states } = decide(model, scenario, { traces: false, budget: withoutBreadth });
    expect(states).toBeGreaterThan(4_000_000);
    expect(verdicts.map(({ verdict, decidedBy }) => [verdict, decidedBy])).toEqual(
      flaws[flaw][1].map((one) => [one, "rounds"]),
    );
  },
);
