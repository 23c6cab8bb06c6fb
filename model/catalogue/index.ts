/**
 * The catalogue: every model and scenario that is explored. The tests compare it with the pinned results, the
 * command line prints it as the crisis matrix, and the documentation takes its evidence from it.
 */

import { changRobertsModel } from "../../impl/algorithms/chang-roberts/model.ts";
import { tokenRingModelWith } from "../../impl/algorithms/token-ring/model.ts";
import type { Crisis } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { calmScenario, type Scenario } from "../checker/index.ts";
import { asymmetryOf } from "../checker/reduction/symmetry/asymmetry.ts";
import { leases } from "./algorithms/lease.ts";
import { paxosEntries } from "./algorithms/paxos.ts";
import { raftAsynchronous } from "./algorithms/raft-asynchronous.ts";
import { raftLogEntries } from "./algorithms/raft-log.ts";
import { raftProductionEntries } from "./algorithms/raft-production.ts";
import { ringEntries } from "./algorithms/rings.ts";
import { listCrises, scenarioOf } from "./crises.ts";
import { type Entry, nameWithRequest, type Row } from "./entry.ts";
import { fencingEntries } from "./fencing/entries.ts";
import raftElection from "./known/raft-election.ts";
import twoPhaseCommit from "./known/two-phase-commit.ts";
import { leadersClaims, withClaims } from "./leaders.ts";
import { recoveryLooks } from "./recovery-looks.ts";
import { anyModel, registry } from "./registry.ts";
import { rows } from "./rows.ts";
import { votersEntries } from "./voters/entries.ts";

export { type Entry, type Pin, pinOf, type Row } from "./entry.ts";
export { rows, rowsOnGraphs } from "./rows.ts";

/** The entries of the crisis matrix: every row under every crisis. */
const matrix: readonly Entry[] = rows.flatMap((row) => listCrises(row.model).map((crisis) => makeCell(row, crisis)));

function makeCell(row: Row, crisis: Crisis): Entry {
  const { id, algorithm, title, model, parameters, promise, inAllEpochs } = row;
  const relative = inAllEpochs?.[crisis.name];
  const look = recoveryLooks[id]?.[crisis.name];
  const scenario = {
    ...scenarioOf(crisis, { model, parameters, changes: ticksOf(row, crisis) }),
    ...(row.requests === undefined ? {} : { requests: row.requests }),
    bounds: relative ?? row.boundsIn?.[crisis.name] ?? row.bounds,
  };
  return {
    id: `${id}, ${crisis.name}`,
    algorithm,
    title: `${title}: ${crisis.name}`,
    row: id,
    crisis: crisis.name,
    scenario,
    ...(relative === undefined ? {} : { relativeEpochs: true }),
    ...(row.symmetry === true && asymmetryOf(model, scenario) === null ? { symmetry: true } : {}),
    ...(row.wholeInSetsUnder?.includes(crisis.name) && { isWholeInSets: true }),
    ...(look === undefined ? {} : { lookForRecovery: look }),
    ...(parameters === undefined ? {} : { parameters }),
    model: { ...model, claims: withClaims(model, leadersClaims()) },
    promise,
  };
}

/** The ticks of a fault, if a row has its own number for this crisis. */
function ticksOf({ lateTicks, missedTicks, extraTicks }: Row, { hazards }: Crisis): Partial<Scenario> {
  return {
    ...(lateTicks !== undefined && hazards.includes("delay") ? { lateTicks } : {}),
    ...(missedTicks !== undefined && hazards.includes("pause") ? { missedTicks } : {}),
    ...(extraTicks !== undefined && hazards.includes("fast clock") ? { extraTicks } : {}),
  };
}

/** The rows in which a long pause needs bounds for their own claims, and whether a short one needs relative epochs. */
const boundedPauses: Readonly<Record<string, boolean>> = {
  invitation: false,
  raft: true,
  "raft-production (priorities)": true,
  paxos: false,
  "omni-paxos": false,
  zookeeper: false,
  lease: false,
  "record-lease": true,
};

/** In these rows, a pause of three ticks is also explored without bounds. */
const shortPauses: readonly Entry[] = matrix.flatMap(({ lookForRecovery: _look, promise: _promise, ...cell }) => {
  const relativeEpochs = boundedPauses[cell.row!];
  if (cell.crisis !== "paused process" || relativeEpochs === undefined) return [];
  const missedTicks = 3;
  return {
    ...cell,
    id: `${cell.row}, a short pause`,
    title: `${cell.title}, for at most ${missedTicks} ticks`,
    row: null,
    crisis: null,
    scenario: { ...cell.scenario, missedTicks, bounds: {} },
    relativeEpochs,
    why: "a short pause needs no bounds",
  };
});

/** The cells that are also explored with a request. What a request violates there counts for the cell's claims. */
const requestedCells: Readonly<Record<string, { readonly bounds: Scenario["bounds"]; readonly why: string }>> = {
  "raft-production, lost message": {
    bounds: { term: 2, inflight: 3 },
    why: "after a request, two processes can lead at once, in different terms",
  },
  "viewstamped, crash and return": { bounds: {}, why: "a client's operation survives a crash" },
  "viewstamped, amnesia": {
    bounds: {},
    why: "a primary that has lost its disk leads again without a client's operation",
  },
};

const cellsWithRequest: readonly Entry[] = matrix.flatMap(({ id, algorithm, crisis, scenario, model, parameters }) => {
  const requested = requestedCells[id];
  if (requested === undefined) return [];
  return {
    id: nameWithRequest(id),
    algorithm,
    title: `${crisis}, with a request`,
    row: null,
    crisis: null,
    scenario: { ...scenario, requests: 1, bounds: requested.bounds },
    ...(parameters === undefined ? {} : { parameters }),
    model,
    why: requested.why,
  };
});

/** Chang and Roberts' algorithm without announcements, with every subset of the processes as its initiators. */
const changRobertsOfEverySubset: Model = anyModel({
  ...changRobertsModel,
  // Without announcements nobody follows a leader, so there is nothing to agree on.
  claims: changRobertsModel.claims.filter(({ name }) => name !== "followers agree"),
  configurations: (size: number) => {
    const all = Array.from({ length: size }, (_, i) => i + 1);
    const subsets = Array.from({ length: 2 ** size }, (_, bits) => all.filter((id) => ((bits >> (id - 1)) & 1) === 1));
    return subsets.flatMap((initiators) => changRobertsModel.configurations!(size, { initiators, announce: false }));
  },
});

/** Results that other checkers have published for the same models. */
const knownAnswers: readonly Entry[] = [
  known("chang-roberts of every subset", changRobertsOfEverySubset, {
    scenario: { network: "set", start: "staggered" },
    why: "tlaplus/Examples, specifications/chang_roberts: 137 distinct states, 227 generated, depth 10 in levels",
  }),
  known("two-phase commit, 3 resource managers", anyModel(twoPhaseCommit), {
    scenario: { nodes: 4, network: "duplicating", timing: "asynchronous" },
    why: "TLA+'s TwoPhase and stateright's example: 288 states",
  }),
  known("two-phase commit, 5 resource managers", anyModel(twoPhaseCommit), {
    scenario: { nodes: 6, network: "duplicating", timing: "asynchronous" },
    why: "TLA+'s TwoPhase and stateright's example: 8,832 states",
  }),
  known("raft election, 3 processes, term 2", anyModel(raftElection), {
    scenario: { network: "set", timing: "asynchronous", bounds: { term: 2 } },
    why: "our own search with decision diagrams, since no count is published: 2,255,243 states, 16,946,124 transitions, depth 24",
  }),
  known("raft election, 4 processes, term 1", anyModel(raftElection), {
    scenario: { nodes: 4, network: "set", timing: "asynchronous", bounds: { term: 1 } },
    why: "our own search with decision diagrams, since no count is published: 701,064 states, 5,229,760 transitions",
  }),
];

/** Known failures that the matrix does not show, and what prevents them. */
const nonClaims: readonly Entry[] = [
  {
    ...ofRing({ generations: false, skip: true, regenerate: true }, { nodes: 4, crashes: 1, losses: 1 }),
    id: "token-ring without generations, a crash and a loss",
    title: "Token ring of 4 without generations, after a crash and a lost message",
    why: "two tokens that nothing tells apart",
  },
  {
    ...ofRing({ generations: true, skip: true, regenerate: true }, { nodes: 4, crashes: 1, losses: 1 }),
    id: "token-ring, a crash and a loss",
    title: "Token ring of 4, after a crash and a lost message",
    why: "what generations buy: the same crisis leaves one leader",
  },
  {
    ...ofRing({ generations: false, skip: true, regenerate: true }, { losses: 2 }),
    id: "token-ring without generations, two losses",
    title: "Token ring without generations, after two lost messages",
    why: "a token that was thought lost was not",
  },
  {
    ...ofRing(
      { generations: true, skip: true, regenerate: true },
      { crashes: 4, amnesia: 3, bounds: { generation: 5, inflight: 6 } },
    ),
    id: "token-ring, amnesia meets amnesia",
    title: "Token ring after one amnesia too many",
    why: "a generation that everybody has forgotten is given once more",
  },
];

/** Entries that need other parameters than the default ones. */
const variants: readonly Entry[] = [
  {
    id: "raft, a log ahead",
    algorithm: "raft",
    title: "Raft where one log is ahead of the others",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, losses: 1, bounds: registry["raft"]!.bounds },
    parameters: { log: { 3: { term: 0, index: 1 } } },
    model: registry["raft"]!.model,
    why: "the election restriction has something to protect",
  },
  {
    id: "raft, three different logs",
    algorithm: "raft",
    title: "Raft with three different logs and a crash",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, crashes: 1, bounds: { term: 1 } },
    parameters: { log: { 2: { term: 0, index: 1 }, 3: { term: 0, index: 2 } } },
    model: registry["raft"]!.model,
    why: "the process with the shortest log must not win, even if the one with the longest is down",
  },
  {
    id: "viewstamped, two crashes",
    algorithm: "viewstamped",
    title: "Viewstamped Replication with two crashes and returns",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, crashes: 2, restarts: 2, bounds: registry["viewstamped"]!.bounds },
    model: registry["viewstamped"]!.model,
    why: "a process recovers what an earlier view has committed",
  },
];

/** Every entry of the catalogue. */
export const catalogue: readonly Entry[] = [
  ...matrix,
  ...knownAnswers,
  ...variants,
  ...nonClaims,
  ...ringEntries,
  ...raftLogEntries,
  ...paxosEntries,
  ...raftProductionEntries,
  ...leases,
  ...raftAsynchronous,
  ...shortPauses,
  ...cellsWithRequest,
  ...fencingEntries,
  ...votersEntries,
];

function known(
  algorithm: string,
  model: Model,
  { scenario, why }: { readonly scenario: Partial<Scenario>; readonly why: string },
): Entry {
  const title = `Known answer: ${algorithm}`;
  return {
    id: `known answer: ${algorithm}`,
    algorithm,
    title,
    row: null,
    crisis: null,
    scenario: { ...calmScenario, ...scenario },
    model,
    why,
  };
}

function ofRing(
  parameters: { readonly generations: boolean; readonly skip: boolean; readonly regenerate: boolean },
  scenario: Partial<Scenario>,
): Omit<Entry, "id" | "title"> {
  const { bounds } = registry["token-ring"]!;
  return {
    algorithm: "token-ring",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, bounds, ...scenario },
    parameters,
    model: anyModel(tokenRingModelWith(parameters)),
  };
}

/** The cell of the recorded matrix for an algorithm with its default parameters. */
export function findRecorded(algorithm: string, crisis: string): Entry | undefined {
  return catalogue.find((entry) => entry.row === algorithm && entry.crisis === crisis);
}
