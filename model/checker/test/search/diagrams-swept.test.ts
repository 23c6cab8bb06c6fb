import { expect, test } from "vitest";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, checkModel, configurationsOf, type Scenario } from "../../index.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { DiagramSearch } from "../../symbolic/search.ts";

test.each([
  [3, 1, 1_111, 3_900],
  [4, 1, 701_064, 5_229_760],
])(
  "removing unused nodes again and again changes no result: %i processes, term %i",
  (nodes, term, states, transitions) => {
    const scenario: Scenario = { ...calmScenario, nodes, timing: "asynchronous", network: "set", bounds: { term } };
    const model = checkModel(raftElection, "explore");
    const searches = [2, 2 ** 21].map((few) => {
      const space = new StateSpace(model, configurationsOf(model, nodes, null), scenario, model.claims);
      const search = new DiagramSearch(space, model.claims, few);
      for (const _ of search.run());
      search.count();
      return search;
    });
    for (const { counts } of searches) expect(counts).toMatchObject({ states, transitions });
    const [swept, whole] = searches;
    expect(swept!.counts).toEqual(whole!.counts);
    expect(swept!.diagrams.count).toBeLessThan(whole!.diagrams.count);
  },
);
