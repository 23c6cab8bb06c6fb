import { expect, test } from "vitest";
import { listChanges, type Result } from "./answers.ts";

const checked = (verdict: string): Result => ({ verdicts: [{ claim: "safe", verdict }] });

function recovering(word: string, isWithinBounds = false): Result {
  return { rows: [{ cells: [{ crisis: "calm", verdicts: [], answers: { recovery: { word, isWithinBounds } } }] }] };
}

test.each<[string, Result, Result, readonly boolean[]]>([
  ["the same verdict", checked("holds"), checked("holds"), []],
  ["a first verdict", checked("undecided"), checked("holds within bounds"), [false]],
  ["a violation beyond the bounds", checked("holds within bounds"), checked("violated"), [false]],
  ["a lost violation", checked("violated"), checked("holds within bounds"), [true]],
  ["a contradiction", checked("holds"), checked("violated"), [true]],
  ["a missing claim", checked("holds"), { verdicts: [] }, [true]],
  ["a worse failure", recovering("loops"), recovering("stuck"), [false]],
  ["a recovery that now needs bounds", recovering("recovers"), recovering("recovers", true), [true]],
])("The comparison says whether %s is weaker", (_, released, today, expected) => {
  expect(listChanges(released, today).map(({ isWeaker }) => isWeaker)).toEqual(expected);
});
