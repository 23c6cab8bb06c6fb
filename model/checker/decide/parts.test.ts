import { expect, test } from "vitest";
import { calmScenario, type Decision, type Verdict } from "../index.ts";
import { addEvidence, emptySearch } from "./evidence.ts";
import { joinResults, type Part, sortParts } from "./parts.ts";

function createPart(fields: Partial<Verdict>, bounds = {}, stopped: Decision["stopped"] = null): Part {
  const search = { ...emptySearch, algorithm: "a", parameters: null, scenario: { ...calmScenario, bounds }, stopped };
  const verdict: Verdict = { claim: "c", kind: "always", verdict: "holds", claimed: true, under: [], ...fields };
  return { ...search, verdicts: [addEvidence(verdict, search)] };
}

test("The weaker answer comes first, in whatever order the parts were decided", () => {
  const wayBack = (term: number): Partial<Verdict> => ({ wayBack: { ...calmScenario, bounds: { term } } });
  const parts = [
    createPart({ verdict: "violated" }),
    createPart({ verdict: "undecided" }),
    createPart({ verdict: "undecided", ...wayBack(2) }),
    createPart({ verdict: "undecided", ...wayBack(3) }),
    createPart({ verdict: "holds within bounds" }, { term: 2, inflight: 4 }),
    createPart({ verdict: "holds within bounds" }, { term: 2 }),
    createPart({ verdict: "holds within bounds" }, { term: 3 }),
    createPart({}, {}, "states"),
    createPart({}),
  ];
  expect(sortParts(parts.toReversed())).toEqual(parts);
});

test("A yes needs the luck of either part, and has only the requests of both", () => {
  const liveness = { fairness: null, vacuous: null, staysAfter: null, states: 1, edges: 1 };
  const [sure, lucky] = [false, true].map((almostSurely) => {
    const requests = almostSurely ? 1 : 3;
    const withRequests = { same: requests, withinBounds: requests };
    return createPart({ liveness: { ...liveness, almostSurely }, withRequests }).verdicts[0];
  });
  expect(joinResults(sure!, lucky!)).toMatchObject({
    liveness: { almostSurely: true },
    withRequests: { same: 1, withinBounds: 1 },
  });
});
