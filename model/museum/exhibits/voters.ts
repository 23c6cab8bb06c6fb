/** Bugs of a host that lets the list of processes change. */
import { growth, rolloutModel } from "../../catalogue/voters/model.ts";
import { addOperator } from "../../catalogue/voters/rollout.ts";
import { calmScenario } from "../../checker/index.ts";
import type { Exhibit } from "../exhibit.ts";

export const votersExhibits: readonly Exhibit[] = [
  {
    name: "voters-from-the-options",
    title: "Each process takes the voters from its own options",
    story: [
      "A service grows from one process to three. The two new processes start first, with the list of three, while the old one still has the list of one. Processes with different lists ignore each other. The old process is a majority of its list, and the new ones are a majority of theirs. So both groups elect a leader, although nothing has failed.",
      "Rules for the order of the restarts can avoid this, but the tools that deploy services do not keep them. The voters must be state that the processes agree on, and processes with different lists must keep talking.",
    ],
    seen: [
      {
        system: "interregnum",
        reference: "an earlier host between processes",
        told: "from one process to three in the order of a StatefulSet, two processes led until the last restart",
      },
    ],
    place: {
      algorithm: "voters",
      model: rolloutModel,
      file: "impl/hosts/voters/voters.ts",
      protocol: "agreedVoters",
      wrap: addOperator,
    },
    bug: [
      [
        "  const { roster, floor } = message.report;",
        "  const { roster, floor, wish } = message.report;\n  if (wish.join() !== wishOf(cluster).join()) return [before];",
      ],
      [
        "foundIfAble(cluster, before, wishOf(cluster))",
        "adopt(cluster, before, { identity: null, voters: wishOf(cluster), term: 0, version: 0 })",
      ],
    ],
    scenario: calmScenario,
    parameters: { ...growth, updated: [2, 3] },
    claim: "at most one leads",
    steps: 21,
  },
];
