// @module-tag long
import { expect, test } from "vitest";
import { nobodyReturnsAsTheLeader } from "../../../spec/algorithms/bully/claims.ts";
import { oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { writeAssumptions } from "./claims.ts";

test("The API asks a user's protocol for epochs, but not an algorithm that has them", () => {
  const claim = oneLeaderPerEpoch();
  expect(writeAssumptions(claim, { isOfAlgorithm: false })).toContain(claim.needs!.words);
  expect(writeAssumptions(claim, { isOfAlgorithm: true })).not.toContain(claim.needs!.words);
});

test("The API names a precondition that depends on the scenario", () => {
  const claim = nobodyReturnsAsTheLeader;
  expect(writeAssumptions(claim, { isOfAlgorithm: true })).toContain(claim.needs!.words);
});
