import { expect, test } from "vitest";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { changed } from "../catalogue/entry.ts";
import { exploreNaively } from "../checker/test/naive/explore.ts";
import { findStaggeredEntry, markStaggeredStart } from "./staggered.ts";

test("The token ring has two leaders without any fault, if its processes start one by one", () => {
  expect(markStaggeredStart("token-ring")).toEqual(["fenced", "recovers"]);
});

test.each([
  ["token-ring", "violated"],
  ["bully", "holds"],
  ["raft", "holds"],
  ["paxos", "holds"],
  ["raft-production", "holds"],
  ["record-lease", "holds"],
])("The naive checker confirms “at most one leads” for %s: %s", { tags: "long" }, (row, verdict) => {
  const { model, scenario, parameters = model.parameters, relativeEpochs = false } = findStaggeredEntry(row);
  const checked = changed(model, { claims: [atMostOneLeads()], parameters });
  expect(exploreNaively(checked, scenario, { relativeEpochs }).verdicts[0]!.verdict).toBe(verdict);
  expect(markStaggeredStart(row)[0].includes("one")).toBe(verdict === "holds");
});
