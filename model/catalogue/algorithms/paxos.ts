/** Entries for Paxos outside the matrix: other quorums, and violated premises. */

import { paxosModel } from "../../../impl/algorithms/paxos/model.ts";
import { synodModel } from "../../../impl/algorithms/synod/model.ts";
import { synod } from "../../../impl/algorithms/synod/synod.ts";
import type { Synod, SynodParameters } from "../../../spec/algorithms/synod/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { majorities, type QuorumSystem, quorumsOfSizes } from "../../../spec/quorum-system.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { anyModel } from "../registry.ts";

/** A grid of two rows and two columns. Rows promise and columns accept, and every row meets every column. */
const grid: QuorumSystem = {
  phase1: [
    [1, 2],
    [3, 4],
  ],
  phase2: [
    [1, 3],
    [2, 4],
  ],
};

/** Quorums that do not meet: process 1 alone is one, and processes 2 and 3 are another. */
const disjoint: QuorumSystem = { phase1: [[1], [2, 3]], phase2: [[1], [2, 3]] };

/** The synod with any quorums, without the check that refuses quorums that do not meet. */
const synodUnchecked: Model<Synod> = {
  protocol: {
    ...synod,
    name: "synod with unchecked quorums",
    init: ({ self, processes, parameters }, durable) =>
      synod.init({ self, processes, parameters: { ...parameters, quorums: majorities } }, durable),
  },
  claims: synodModel.claims.map((claim) => ({ ...claim, under: claim.kind === "sometimes" ? claim.under : [] })),
  bounds: synodModel.bounds!,
};

/** The entries of Paxos that belong to no row. */
export const paxosEntries: readonly Entry[] = [
  ofSynod(synodModel, majorities, {
    id: "synod, amnesia in a slow network",
    title: "The synod in a slow network, where a process forgets everything",
    scenario: { network: "set", timing: "asynchronous", crashes: 1, amnesia: 1, bounds: { ballot: 2, inflight: 4 } },
    why: "what the premise is good for: an acceptor that forgets its promise and its vote gives them anew",
  }),
  ofSynod(synodUnchecked, disjoint, {
    id: "synod, quorums that do not meet",
    title: "The synod with quorums that do not meet",
    scenario: { network: "set", timing: "asynchronous", bounds: { ballot: 3 } },
    why: "why such quorums are refused: two values are chosen",
  }),
  ofSynod(synodModel, quorumsOfSizes([1, 2, 3], 3, 1), {
    id: "synod, all promise and one accepts",
    title: "The synod where all must promise and one may accept",
    scenario: { losses: 1, bounds: { ballot: 4 } },
    why: "flexible Paxos: quorums of the second phase need not meet each other",
  }),
  ofSynod(synodModel, grid, {
    id: "synod, a grid of quorums",
    title: "The synod of 4, whose rows promise and columns accept",
    scenario: { nodes: 4, losses: 1, bounds: { ballot: 4 } },
    why: "flexible Paxos: half of the processes are enough in each phase",
  }),
  {
    id: "paxos of 2, slow network",
    algorithm: "paxos",
    title: "Paxos of 2 in a slow network, in two epochs",
    row: null,
    crisis: null,
    scenario: {
      ...calmScenario,
      nodes: 2,
      network: "duplicating",
      timing: "asynchronous",
      bounds: { epoch: 2, ballot: 3 },
    },
    model: anyModel(paxosModel),
    why: "the matrix has one epoch only where messages take any time",
  },
];

function ofSynod(
  model: Model<Synod>,
  quorums: QuorumSystem,
  { scenario, ...rest }: Pick<Entry, "id" | "title"> & { readonly why: string; readonly scenario: Partial<Scenario> },
): Entry {
  const parameters: SynodParameters = { quorums, backOff: true };
  return {
    ...rest,
    algorithm: "synod",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, ...scenario },
    parameters,
    model: anyModel({ ...model, parameters }),
  };
}
