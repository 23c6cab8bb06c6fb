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
  const parts = [
    createPart({ verdict: "violated" }),
    createPart({ verdict: "undecided" }),
    createPart({ verdict: "undecided", wayBack: calmScenario }),
    createPart({ verdict: "holds within bounds" }, { term: 2 }),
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

test("An answer within bounds has the lowest of both parts", () => {
  const both = [
    { term: 3, a: 5 },
    { term: 2, b: 4 },
  ];
  const lowest = { bounds: { term: 2, a: 5, b: 4 } };
  const join = (describe: (bounds: object) => object): unknown => {
    const [one, other] = both.map((bounds) => createPart(describe(bounds), bounds).verdicts[0]);
    return joinResults(one!, other!);
  };
  expect(join((bounds) => ({ verdict: "holds within bounds", bounds }))).toMatchObject({
    ...lowest,
    evidence: { scenario: lowest },
  });
  expect(join((bounds) => ({ verdict: "undecided", wayBack: { ...calmScenario, bounds } }))).toMatchObject({
    wayBack: lowest,
  });
});
