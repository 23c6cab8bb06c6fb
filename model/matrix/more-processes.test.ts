import { expect, test } from "vitest";
import { catalogue } from "../catalogue/index.ts";
import { pinned, pinnedRecoveries } from "../catalogue/pins.ts";
import { finish } from "../checker/explore/explore.ts";
import { plainName } from "../output/text/words.ts";
import { safetyOf } from "./cell-result.ts";
import { mapOf } from "./map.ts";
import { formatWithProof, markSafety } from "./marks.ts";
import { countingAmongMore, enlargeEntry } from "./more-processes.ts";

function decide(id: string, nodes: number, limits = {}): { word: string; mark: string } {
  const entry = enlargeEntry(catalogue.find((one) => one.id === id)!, nodes);
  const { safety } = finish(countingAmongMore(entry, limits));
  const finding = safetyOf({ entry, ...safety! });
  return { word: finding.word, mark: formatWithProof(markSafety(finding)) };
}

const map = mapOf(pinned, pinnedRecoveries);
const small = catalogue.filter(
  ({ row, id }) => (row === "token-ring" || row === "bully") && pinned[id]!.cut === 0 && pinned[id]!.states < 3_000,
);

test.for(small)("with three processes, $id has the answer of the matrix", ({ id, row, crisis }) => {
  expect(decide(id, 3).word).toBe(map[row!]![plainName(crisis!)]!.safety);
});

test("walks find two leaders in a large cell, and a proof makes it fenced", { tags: "long" }, () => {
  expect(decide("raft, partition", 4).mark).toBe("fenced proved");
});

test("a large cell is decided in all terms, though no leader is ever replaced", { tags: "long" }, () => {
  expect(decide("raft, reordered messages", 4)).toEqual({ word: "one", mark: "one" });
});

test("an interrupted cell is undecided", () => {
  expect(decide("raft, crash and return", 5, { signal: { aborted: true } }).mark).toBe("one or fenced");
});
