import { expect, test } from "vitest";
import { calmScenario } from "../../../model/checker/index.ts";
import { type HasRoom, listChanges, type Result } from "./answers.ts";

const checked = (verdict: string): Result => ({ verdicts: [{ claim: "safe", verdict }] });

/** The faults of these tests hold back so many messages that the bound must allow ten. */
const hasRoom: HasRoom = ({ bounds }) => bounds["inflight"]! >= 10;

/** The checker has chosen the bound. */
function bounded(inflight: number, verdict = "holds within bounds"): Result {
  return { scenario: calmScenario, verdicts: [{ claim: "safe", verdict, bounds: { inflight } }] };
}

function recovering(word: string, isWithinBounds = false): Result {
  return { rows: [{ cells: [{ crisis: "calm", verdicts: [], answers: { recovery: { word, isWithinBounds } } }] }] };
}

/** A row whose searches with requests have ended for `explored` of them. */
function requested(explored: number, verdict: string, bounds = {}): Result {
  const row = { crisis: "calm", verdicts: [], answers: {}, requests: { explored, tried: 3 } };
  const table = [{ column: "claim", claim: "safe", bounds }];
  return { rows: [{ cells: [{ ...row, own: [{ claim: "safe", verdict }], table }] }] };
}

function withinTerms(explored: number): Result {
  return requested(explored, "holds within bounds", { term: 2 });
}

test.each<[string, Result, Result, readonly boolean[]]>([
  ["the same verdict", checked("holds"), checked("holds"), []],
  ["a first verdict", checked("undecided"), checked("holds within bounds"), [false]],
  ["a violation beyond the bounds", checked("holds within bounds"), checked("violated"), [false]],
  ["a lost violation", checked("violated"), checked("holds within bounds"), [true]],
  ["a contradiction", checked("holds"), checked("violated"), [true]],
  ["a missing claim", checked("holds"), { verdicts: [] }, [true]],
  ["a lost verdict within a bound that has room", bounded(10), checked("undecided"), [true]],
  ["a lost violation within a bound that cuts the faults short", bounded(9, "violated"), checked("undecided"), [true]],
  ["a bound that now cuts the faults short", bounded(10), bounded(9), [true]],
  ["a new bound without requests", requested(0, "holds within bounds"), withinTerms(0), [true]],
  ["a request that is no longer decided", requested(1, "holds"), requested(0, "holds within bounds"), [true]],
  ["a request that is now decided", requested(0, "holds within bounds"), requested(1, "holds"), [false]],
  ["a request that is lost with a bound", withinTerms(1), requested(0, "holds within bounds"), [true]],
  ["a request that is lost within the same bound", withinTerms(1), withinTerms(0), [true]],
  ["a request that is now decided within the same bound", withinTerms(0), withinTerms(1), [false]],
  ["a bound that is gone without requests", withinTerms(0), requested(0, "holds within bounds"), [false]],
  ["a worse failure", recovering("loops"), recovering("stuck"), [false]],
  ["a recovery that now needs bounds", recovering("recovers"), recovering("recovers", true), [true]],
])("The comparison says whether %s is weaker", (_, released, today, expected) => {
  expect(listChanges(released, today, hasRoom).map(({ isWeaker }) => isWeaker)).toEqual(expected);
});
