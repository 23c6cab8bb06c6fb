import { expect, test } from "vitest";
import { bully } from "../../impl/algorithms/bully/index.ts";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { changed } from "../catalogue/entry.ts";
import { explore } from "../checker/index.ts";
import { exploreNaively } from "../checker/test/naive/explore.ts";
import { formatMark } from "./marks.ts";
import { findStaggeredEntry, markStaggeredStart, showLateStart } from "./staggered.ts";

test("The token ring has two leaders without any fault, if its processes start one by one", () => {
  expect(markStaggeredStart("token-ring").map(formatMark)).toEqual(["fenced", "recovers"]);
});

test("Bully has no cell, since two lead if process 3 starts after the timeout of process 2", () => {
  const second = { self: 2, processes: [1, 2, 3] };
  const third = { self: 3, processes: [1, 2, 3] };
  const [waiting] = bully.step(second, bully.init(second), { type: "start" });
  const [timedOut] = bully.step(second, waiting, { type: "timeout", timer: "answer" });
  const [late] = bully.step(third, bully.init(third), { type: "start" });
  expect([bully.leadership(second, timedOut).leader, bully.leadership(third, late).leader]).toEqual([2, 3]);
  expect(showLateStart("bully")).toBeNull();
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
  expect(markStaggeredStart(row)[0].word.includes("one")).toBe(verdict === "holds");
});

test("Decision diagrams confirm it up to term 4 for Raft with options, which is larger", { tags: "long" }, () => {
  const { model, scenario, parameters } = findStaggeredEntry("raft-production");
  const checked = changed(model, { claims: [atMostOneLeads()] });
  const { verdicts } = explore(checked, { ...scenario, bounds: { term: 4 } }, { parameters, strategy: "diagrams" });
  expect([verdicts[0]!.verdict, formatMark(markStaggeredStart("raft-production")[0])]).toEqual([
    "holds within bounds",
    "one",
  ]);
});
