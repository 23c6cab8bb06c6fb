import { expect, test } from "vitest";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { changed } from "../catalogue/entry.ts";
import { explore } from "../checker/index.ts";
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
  ["record-lease", "holds"],
])("The naive checker confirms “at most one leads” for %s: %s", { tags: "long" }, (row, verdict) => {
  const { model, scenario, relativeEpochs = false } = findStaggeredEntry(row);
  const checked = changed(model, { claims: [atMostOneLeads()] });
  expect(exploreNaively(checked, scenario, { relativeEpochs }).verdicts[0]!.verdict).toBe(verdict);
  expect(markStaggeredStart(row)[0].includes("one")).toBe(verdict === "holds");
});

test("Decision diagrams confirm it up to term 4 for Raft with options, which is larger", { tags: "long" }, () => {
  const { model, scenario, parameters } = findStaggeredEntry("raft-production");
  const checked = changed(model, { claims: [atMostOneLeads()] });
  const { verdicts } = explore(checked, { ...scenario, bounds: { term: 4 } }, { parameters, strategy: "diagrams" });
  expect([verdicts[0]!.verdict, markStaggeredStart("raft-production")[0]]).toEqual(["holds within bounds", "one"]);
});
