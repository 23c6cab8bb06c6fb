/**
 * How the cells of the matrix are explored to decide whether they recover, by row and by crisis. Only cells
 * that need other settings than for safety are listed.
 */
import { paxosWithAllBallots } from "./algorithms/paxos-ballots.ts";
import type { RecoveryLook } from "./entry.ts";
import { anyModel } from "./registry.ts";

/** All terms, although they may drift apart without end. There are up to four million states. */
const inOneGraph: RecoveryLook = { isOneGraph: true };

/**
 * After a vote was forgotten, two processes can lead the same term and not depose each other. Term 1 is
 * enough to show it.
 */
const inTheFirstTerm: RecoveryLook = { bounds: { term: 1 } };

/** All terms, without further bounds. There are up to a few million states. */
const inAllTerms: RecoveryLook = { relativeEpochs: true };

/** All terms on diagrams. There are up to 200 million states. */
const inSets: RecoveryLook = { relativeEpochs: true, inSets: "always" };

/** The same if a graph has room for the states. */
const quickerInSets: RecoveryLook = { relativeEpochs: true, inSets: "if brief" };

/** A pause of three ticks. With the whole pause, a graph has no room for the states, and diagrams take too long. */
const shortPause: RecoveryLook = { missedTicks: 3 };

/** No bounds are needed, and every state is explored: there are up to three million. */
const toTheEnd: RecoveryLook = {};

/** The crises with that many states, for algorithms with large elections but finitely many states. */
const largeToTheEnd: Readonly<Record<string, RecoveryLook>> = {
  "crash and return": toTheEnd,
  amnesia: toTheEnd,
  partition: toTheEnd,
  "torn step": toTheEnd,
  "lost write": toTheEnd,
  "paused process": toTheEnd,
};

/**
 * The settings for slow networks.
 *
 * Without time, a heartbeat may be sent before the last one arrives. So messages in flight are bounded, and
 * also the differences between terms and other epochs. A run that never returns to one leader is a
 * counterexample whatever lies beyond the bounds, so the bounds are about as tight as such a run allows.
 */
const slow = {
  ring: { bounds: { inflight: 4 } },
  "token-ring": { relativeEpochs: true, bounds: { inflight: 6, spread: 6, depth: 12 } },
  "itai-rodeh": { relativeEpochs: true, bounds: { spread: 1 } },
  bully: { bounds: { inflight: 4 } },
  "garcia-molina": { bounds: { inflight: 4, depth: 16 } },
  stoller: { relativeEpochs: true, bounds: { inflight: 4, spread: 5, depth: 28 }, isLong: true },
  invitation: { relativeEpochs: true, bounds: { inflight: 2, spread: 3, depth: 24 } },
  raft: { relativeEpochs: true, bounds: { inflight: 4, spread: 1 } },
  "raft-production": { relativeEpochs: true, bounds: { inflight: 4, spread: 1, depth: 17 }, isLong: true },
  "raft-log": { relativeEpochs: true, bounds: { inflight: 4, spread: 1, log: 0 } },
  synod: { relativeEpochs: true, bounds: { inflight: 4, spread: 3, depth: 12 } },
  paxos: { relativeEpochs: true, bounds: { inflight: 4, spread: 1, ballot: 3, depth: 18 } },
  "omni-paxos": { relativeEpochs: true, bounds: { inflight: 2, spread: 2, depth: 15 } },
  viewstamped: { relativeEpochs: true, bounds: { inflight: 5, spread: 1, log: 1 } },
  // Rounds grow without end and are not epochs, so a run in which nobody leads for good never repeats itself.
  zookeeper: { bounds: { inflight: 6, round: 1, epoch: 1, depth: 10 } },
  lease: { relativeEpochs: true, bounds: { inflight: 2, spread: 2 } },
  "record-lease": { relativeEpochs: true, bounds: { inflight: 2, spread: 1, depth: 30 } },
} as const satisfies Readonly<Record<string, RecoveryLook>>;

/** By the id of the row, and then by the name of the crisis. */
export const recoveryLooks: Readonly<Record<string, Readonly<Record<string, RecoveryLook>>>> = {
  "token-ring (bare)": { "slow network": slow.ring },
  "token-ring (skip)": { "slow network": slow.ring },
  "token-ring (skip, regenerate)": { "slow network": slow.ring },
  "token-ring": { "slow network": slow["token-ring"], "late messages": inSets },
  "itai-rodeh": { "slow network": slow["itai-rodeh"] },
  bully: { "slow network": slow.bully },
  "garcia-molina": { "slow network": slow["garcia-molina"] },
  stoller: { "slow network": slow.stoller, "late messages": { inSets: "if brief" } },
  invitation: { "slow network": slow.invitation, "paused process": toTheEnd, "late messages": toTheEnd },
  raft: {
    "crash and return": inOneGraph,
    amnesia: inTheFirstTerm,
    "slow network": slow.raft,
    partition: inOneGraph,
    "torn step": inOneGraph,
    "lost write": inTheFirstTerm,
    "paused process": inOneGraph,
    "late messages": inSets,
  },
  "raft-production": {
    calm: quickerInSets,
    "leader crash": quickerInSets,
    "crash and return": inOneGraph,
    amnesia: inOneGraph,
    "lost message": quickerInSets,
    "duplicated message": inSets,
    "reordered messages": inSets,
    "slow network": { relativeEpochs: true, bounds: { inflight: 3, spread: 1 } },
    partition: inOneGraph,
    "torn step": inOneGraph,
    "lost write": inOneGraph,
    "paused process": inSets,
    "fast clock": inSets,
    // Two late ticks give 52 million states. With three, one round takes more than three minutes and 3 GB.
    "late messages": { ...inSets, lateTicks: 2 },
  },
  "raft-production (priorities)": {
    // A wiped disk forgets its term, so differences between terms are not enough. The bound cuts off nothing here.
    amnesia: { bounds: { term: 3 } },
    "slow network": slow["raft-production"],
    partition: inAllTerms,
    "torn step": inAllTerms,
    "paused process": inSets,
    "late messages": inSets,
  },
  "raft-log": {
    "leader crash": inOneGraph,
    "crash and return": inOneGraph,
    "slow network": slow["raft-log"],
    partition: inOneGraph,
    "torn step": inOneGraph,
    "paused process": inOneGraph,
    "late messages": quickerInSets,
  },
  synod: { "slow network": slow.synod, "late messages": inAllTerms },
  paxos: {
    "slow network": slow.paxos,
    partition: { ...inOneGraph, model: anyModel(paxosWithAllBallots) },
    "paused process": toTheEnd,
    // With all five late ticks, a graph has no room for the states, and diagrams take too long.
    "late messages": { ...quickerInSets, lateTicks: 2 },
  },
  "omni-paxos": {
    ...largeToTheEnd,
    "slow network": slow["omni-paxos"],
    "paused process": shortPause,
    "fast clock": toTheEnd,
    "late messages": toTheEnd,
  },
  viewstamped: { "slow network": slow.viewstamped },
  zookeeper: {
    ...largeToTheEnd,
    "slow network": slow.zookeeper,
    "late messages": { inSets: "always" },
  },
  lease: { "slow network": slow.lease, "paused process": toTheEnd, "late messages": toTheEnd },
  "record-lease": {
    amnesia: toTheEnd,
    "slow network": slow["record-lease"],
    "lost write": toTheEnd,
    "paused process": { ...shortPause, ...quickerInSets },
    "late messages": inAllTerms,
  },
  "record-lease (disconnects)": {
    "slow network": { relativeEpochs: true, bounds: { inflight: 2, spread: 1, depth: 24 } },
    "paused process": { relativeEpochs: true, bounds: { inflight: 2, depth: 24 } },
  },
};
