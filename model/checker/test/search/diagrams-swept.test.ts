import { expect, test } from "vitest";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, checkModel, configurationsOf, type Scenario } from "../../index.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { RoundSearch } from "../../symbolic/rounds.ts";
import { DiagramSearch } from "../../symbolic/search.ts";

test.each([
  [DiagramSearch, 3, 1_111, 3_900],
  [DiagramSearch, 4, 701_064, 5_229_760],
  [RoundSearch, 4, 701_064, 5_229_760],
] as const)(
  "frequent pauses and removals of unused nodes change no result: %#",
  { tags: ["long", "gate"] },
  (Search, nodes, states, transitions) => {
    const scenario: Scenario = { ...calmScenario, nodes, timing: "asynchronous", network: "set", bounds: { term: 1 } };
    const model = checkModel(raftElection, "explore");
    const [swept, whole] = [{ fewNodes: 2, workAtOnce: 200 }, {}].map((sizes) => {
      const space = new StateSpace(model, configurationsOf(model, nodes, null), scenario, model.claims);
      const search = new Search(space, model.claims, sizes);
      const pauses = [...search.run(), ...search.counting()].filter((isComplete) => !isComplete).length;
      return { counts: search.counts, nodes: search.sets.diagrams.count, pauses };
    });
    expect(swept!.counts).toMatchObject({ states, transitions });
    expect(swept!.counts).toEqual(whole!.counts);
    expect(swept!.nodes).toBeLessThan(whole!.nodes);
    expect(swept!.pauses).toBeGreaterThan(10 + whole!.pauses);
  },
);
