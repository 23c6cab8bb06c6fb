import { expect, test } from "vitest";
import { clusterOf } from "../../../model/prover/finite/cluster.ts";
import { nameOf } from "../../../model/prover/finite/words.ts";
import { sort } from "../../../spec/proof/formula.ts";
import { raft } from "../raft/proof.ts";

test.each([
  [sort("round", "r"), "round 7"],
  [sort("round", "r", 1), "round 8"],
])("a thing has the number that the link gives, unless its sort counts from 1", (round, name) => {
  const universe = clusterOf(raft, 3, { term: 1, round: [0, 7] });
  expect(nameOf(universe, round, 1, new Uint8Array(0))).toBe(name);
});
