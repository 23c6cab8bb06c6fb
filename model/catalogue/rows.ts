import { itaiRodehModelWith } from "../../impl/algorithms/itai-rodeh/model.ts";
import { tokenRingModelWith } from "../../impl/algorithms/token-ring/model.ts";
import type { TokenRingParameters } from "../../spec/algorithms/token-ring/vocabulary.ts";
import { disconnectsRow } from "./algorithms/lease.ts";
import { raftPrioritiesRow, raftProductionRow } from "./algorithms/raft-production.ts";
import type { Row } from "./entry.ts";
import type { Graph } from "./graphs.ts";
import { type AlgorithmName, anyModel, type ForSomeAlgorithms, registry } from "./registry.ts";

const oneLeads = "at most one leads";
const oneLeaderPerEpoch = "one leader per epoch";

/**
 * The crises in which Raft is explored in all terms. Four are missing. After amnesia a process may forget its
 * term. In a slow network there are always messages in flight. In a partition terms drift apart without end.
 * After a lost write there are too many states with forgotten votes. In these four, the terms themselves are
 * bounded.
 */
const raftInAllTerms: Row["inAllEpochs"] = {
  calm: {},
  "leader crash": {},
  "crash and return": { spread: 2 },
  "lost message": {},
  "duplicated message": {},
  "reordered messages": {},
  "torn step": { spread: 2 },
  "paused process": { depth: 17 },
  "fast clock": {},
  "missing link": {},
  "late messages": { spread: 1, inflight: 4 },
};

/**
 * The crises in which Raft with its log is explored in all terms: no election can fail in them once a log has
 * an entry. The entry would keep its term while terms grow without end. After a crash terms do drift apart,
 * so their differences are bounded. In the other crises the terms themselves are bounded, and so is the
 * length of logs.
 */
const raftLogInAllTerms: Row["inAllEpochs"] = {
  calm: {},
  "leader crash": { spread: 2 },
  "lost message": {},
  "duplicated message": {},
  "reordered messages": {},
  "fast clock": {},
};

/**
 * Whether Raft with its log keeps its leader for good on a graph of links. Only then are logs finite: each
 * leader appends an entry, so logs grow forever if leaders come and go.
 */
function isCompleteOrStar({ size, edges }: Graph): boolean {
  if (edges.length === (size * (size - 1)) / 2) return true;
  return (
    size > 3 && edges.length === size - 1 && edges[0]!.some((middle) => edges.every((edge) => edge.includes(middle)))
  );
}

/**
 * The crises in which Itai and Rodeh's ring is explored in all rounds. Missing are those in which a process
 * returns, because it starts again with the first round, and a slow network, where messages of every round
 * stay in flight forever.
 */
const itaiRodehInAllRounds: Row["inAllEpochs"] = {
  calm: {},
  "leader crash": {},
  "lost message": {},
  "duplicated message": {},
  "reordered messages": {},
  partition: {},
  "paused process": {},
  "fast clock": {},
  "missing link": {},
  "late messages": {},
};

/**
 * The crises in which the lease over a record is explored in all epochs. Missing are those in which the store
 * forgets them (amnesia, a lost write), and a slow network, where there are always messages in flight.
 */
const recordLeaseInAllEpochs: Row["inAllEpochs"] = {
  calm: {},
  "leader crash": {},
  "crash and return": {},
  "lost message": {},
  "duplicated message": {},
  "reordered messages": {},
  partition: {},
  "torn step": {},
  "paused process": { inflight: 3, depth: 36 },
  "fast clock": {},
  "missing link": {},
  "late messages": {},
  "store crash": {},
};

/**
 * The row of each algorithm, as far as it differs from the registry, in the order of the matrix.
 *
 * @remarks
 * Messages are late by as many ticks as the longest timer of an algorithm runs, unless this gives more than
 * about 300,000 states. Bounds must leave room for a change of leader after the fault: see `steps/fitted.ts` of the pipeline.
 */
const settings: Readonly<Record<AlgorithmName, Partial<Row> & Pick<Row, "promise">>> = {
  lelann: { promise: oneLeads },
  "chang-roberts": { promise: oneLeads },
  "hirschberg-sinclair": { promise: oneLeads },
  "dolev-klawe-rodeh": { promise: oneLeads },
  "itai-rodeh": { promise: oneLeads, inAllEpochs: itaiRodehInAllRounds },
  // If links are missing, tokens are regenerated without end.
  "token-ring": {
    promise: oneLeaderPerEpoch,
    boundsIn: { "late messages": { generation: 4 } },
    lateTicks: 7,
    inAllEpochs: { "paused process": {}, "missing link": {} },
  },
  bully: { promise: oneLeads },
  "garcia-molina": { promise: oneLeads, luckUnder: ["lost message"], boundsIn: { "slow network": { inflight: 10 } } },
  stoller: {
    promise: oneLeaderPerEpoch,
    bounds: { held: 4 },
    wholeInSetsUnder: ["late messages"],
    boundsIn: { "slow network": { held: 1 }, "paused process": { held: 8 }, "late messages": { held: 4, inflight: 5 } },
    lateTicks: 3,
  },
  invitation: {
    promise: oneLeaderPerEpoch,
    bounds: { counter: 8 },
    boundsIn: { "slow network": { counter: 2, inflight: 14 }, "paused process": { counter: 8, depth: 30 } },
  },
  raft: {
    promise: oneLeaderPerEpoch,
    inAllEpochs: raftInAllTerms,
    lateTicks: 3,
  },
  "raft-production": { ...raftProductionRow, promise: oneLeaderPerEpoch },
  "raft-log": {
    promise: oneLeaderPerEpoch,
    // Each leader appends an entry, so a second leader needs a second term and a second entry.
    boundsIn: {
      "crash and return": { term: 3, log: 3, inflight: 6 },
      "slow network": { term: 2, log: 2, depth: 9 },
      partition: { term: 2, log: 2, depth: 26 },
      "torn step": { term: 3, log: 2, inflight: 4, depth: 26 },
      "paused process": { term: 2, log: 2, depth: 16 },
      "missing link": { term: 4, log: 4 },
      "late messages": { term: 2, log: 2, inflight: 6, depth: 24 },
    },
    inAllEpochs: raftLogInAllTerms,
    isInAllEpochsOn: isCompleteOrStar,
  },
  synod: {
    promise: "agreement",
    boundsIn: { "slow network": { ballot: 3 }, "late messages": { ballot: 7, inflight: 6 } },
    lateTicks: 3,
  },
  paxos: {
    promise: oneLeaderPerEpoch,
    boundsIn: {
      "slow network": { epoch: 2, ballot: 3, depth: 13 },
      "paused process": { epoch: 3, ballot: 7, depth: 24 },
      "late messages": { epoch: 2, ballot: 4, inflight: 5 },
    },
    lateTicks: 5,
    // In the other crises the number of epochs is finite. In a partition, the number of ballots is not.
    inAllEpochs: { "missing link": {} },
  },
  "omni-paxos": {
    promise: oneLeaderPerEpoch,
    boundsIn: { "slow network": { ballot: 5, inflight: 8, depth: 12 }, "paused process": { depth: 20 } },
    // Several rounds pass before a silent leader is replaced.
    missedTicks: 9,
  },
  viewstamped: {
    promise: "committed operations stay",
    // In the other crises the number of views is finite.
    inAllEpochs: { "missing link": {} },
  },
  // In the other crises neither bound is reached.
  zookeeper: {
    promise: oneLeaderPerEpoch,
    boundsIn: {
      "slow network": { epoch: 1, round: 1 },
      "paused process": { depth: 37 },
      "late messages": { epoch: 2, inflight: 6 },
    },
    wholeInSetsUnder: ["late messages"],
  },
  // With timely timing, at most five leases are granted before the last fault.
  lease: {
    promise: oneLeaderPerEpoch,
    bounds: { epoch: 5 },
    boundsIn: {
      "slow network": { epoch: 2 },
      "paused process": { epoch: 5, depth: 28 },
      "late messages": { epoch: 3, inflight: 3 },
    },
    lateTicks: 6,
  },
  "record-lease": {
    promise: oneLeaderPerEpoch,
    bounds: { epoch: 5 },
    boundsIn: { "slow network": { epoch: 2, inflight: 12 } },
    inAllEpochs: recordLeaseInAllEpochs,
    lateTicks: 2,
  },
};

/** The rows of variants, by the algorithm whose row they follow. */
const variantsAfter: Readonly<Record<string, readonly Row[]>> = {
  "itai-rodeh": [
    itaiRodehWithoutRounds(),
    ring("bare", { generations: false, skip: false, regenerate: false }),
    ring("skip", { generations: false, skip: true, regenerate: false }),
    ring("skip, regenerate", { generations: false, skip: true, regenerate: true }),
  ],
  "raft-production": [{ ...raftPrioritiesRow, promise: oneLeaderPerEpoch }],
  "record-lease": [disconnectsRow],
} satisfies ForSomeAlgorithms<unknown>;

/** The rows of the crisis matrix. */
export const rows: readonly Row[] = Object.entries(settings).flatMap(([name, row]) => [
  { ...builtIn(name), ...row },
  ...(variantsAfter[name] ?? []),
]);

/**
 * The rows that are explored on graphs of links, where no requests are made. Raft with options has too many states there
 * without priorities.
 */
export const rowsOnGraphs: readonly Row[] = rows
  .filter(({ id, requests }) => id !== raftProductionRow.id && requests === undefined)
  .map((row) => (row.id === raftPrioritiesRow.id ? { ...row, id: raftProductionRow.id } : row));

function builtIn(name: string): Omit<Row, "promise"> {
  const { model, title, bounds } = registry[name]!;
  return { id: name, algorithm: name, title, model, bounds };
}

/**
 * Itai and Rodeh's algorithm without numbers for rounds, as published by Fokkink and Pang.
 *
 * @remarks
 * Its state space is finite, but too large on a network that repeats every message. So at most nine messages
 * in flight are explored there. No other crisis reaches this bound.
 */
function itaiRodehWithoutRounds(): Row {
  const parameters = { identities: 2, rounds: false, uncounted: 0 };
  const model = anyModel(itaiRodehModelWith(parameters));
  return {
    ...builtIn("itai-rodeh"),
    id: "itai-rodeh (no rounds)",
    title: `${registry["itai-rodeh"]!.title}, without numbers for rounds`,
    model,
    parameters,
    promise: oneLeads,
    bounds: { inflight: 9 },
  };
}

/** A token ring without generations, and so without epochs, with some of the other mechanisms. */
function ring(mechanisms: string, parameters: TokenRingParameters): Row {
  const { title } = registry["token-ring"]!;
  const model = anyModel(tokenRingModelWith(parameters));
  return {
    id: `token-ring (${mechanisms})`,
    algorithm: "token-ring",
    title: `${title}, ${mechanisms}`,
    model,
    parameters,
    promise: oneLeads,
    luckUnder: ["crash and return", "amnesia", "lost message"],
    bounds: {},
  };
}
