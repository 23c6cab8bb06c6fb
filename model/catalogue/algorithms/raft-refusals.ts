/** Pre-votes that are refused: to a leader by its own followers, and between processes in different terms. */

import { raftProductionModelWith } from "../../../impl/algorithms/raft-production/model.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import {
  leadersAreNotRefused,
  theElectedAreNotRefused,
} from "../../../spec/algorithms/raft-production/pre-vote-claims.ts";
import type { ProductionParameters, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Claim } from "../../../spec/claim.ts";
import { oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import { send } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { recoveryClaims } from "../recoveries.ts";
import { anyModel } from "../registry.ts";
import { raftProductionEntry } from "./raft-production-entry.ts";

/** Two processes that may lead, and a witness. The leader is asked to resign, and may stand again after its timeout. */
const resigning: Partial<ProductionParameters> = {
  preVote: true,
  checkQuorum: true,
  resign: true,
  priority: { 1: 2, 2: 1 },
  witnesses: [3],
};

/**
 * Raft with options, but a follower that hears from a leader refuses every pre-vote, even to that leader.
 * HashiCorp's Raft (hashicorp/raft#606) and Apache Ratis (apache/ratis#1024) did this.
 */
const strictFollowers: Protocol<RaftProduction> = {
  ...raftProduction,
  name: "raft-production with followers that refuse their own leader",
  step: (cluster, state, event) => {
    const isAsked = event.type === "receive" && event.message.type === "RequestPreVote";
    if (!isAsked || state.role !== "follower" || !state.heard || state.leader !== event.from) {
      return raftProduction.step(cluster, state, event);
    }
    const refusal = { type: "RequestPreVoteResponse", term: state.term, voteGranted: false } as const;
    return event.message.term > state.term
      ? raftProduction.step(cluster, state, event)
      : [state, send(event.from, refusal)];
  },
};

/**
 * Raft with options, but processes do not learn terms from pre-votes. A process that lags behind answers in
 * its own term, where the answer does not count. When it asks, it gets no answer. etcd did this, and could
 * stop electing leaders (etcd-io/etcd#8243).
 */
const termsUntold: Protocol<RaftProduction> = {
  ...raftProduction,
  name: "raft-production in which pre-votes tell no term",
  step: (cluster, state, event) => {
    if (event.type !== "receive" || event.message.type !== "RequestPreVote" || event.message.term === state.term) {
      return raftProduction.step(cluster, state, event);
    }
    if (event.message.term < state.term) return [state];
    return [state, send(event.from, { type: "RequestPreVoteResponse", term: state.term, voteGranted: true })];
  },
};

/**
 * Two processes in term 1, and a third one that was away and is still in term 0. If one of the two crashes,
 * nobody can be elected without the third one's vote.
 */
const lagging: Partial<ProductionParameters> = {
  preVote: true,
  priority: { 3: 2, 1: 1 },
  log: { 1: { term: 1, index: 1 }, 2: { term: 1, index: 1 } },
};

/** Nobody refuses its own leader, and a refusal only causes a delay. */
const asked: readonly Claim<RaftProduction>[] = [
  leadersAreNotRefused,
  oneLeadsAgainAndAgain([]) as unknown as Claim<RaftProduction>,
];

/** Somebody is elected eventually, or at least can be. */
const comingBack = recoveryClaims() as unknown as readonly Claim<RaftProduction>[];

/** The entries about pre-votes that are refused. */
export const raftRefusalEntries: readonly Entry[] = [
  {
    ...entry("a leader stands anew", resigning, { requests: 1 }, asked, "its followers know that it leads no more"),
    relativeEpochs: true,
  },
  {
    ...entry(
      "strict followers; a leader stands anew",
      resigning,
      { requests: 1 },
      asked.map((claim) => ({ ...claim, under: [] })),
      "where a follower refuses its own leader, the leader waits until it has not been heard for three ticks",
      strictFollowers,
    ),
    relativeEpochs: true,
  },
  {
    ...entry(
      "pre-vote; a process lags behind",
      lagging,
      { crashes: 1 },
      comingBack,
      "a process learns the current term from a pre-vote request, or from the refusal of its own",
    ),
    relativeEpochs: true,
  },
  {
    ...entry(
      "pre-votes that tell no term; a process lags behind",
      lagging,
      { crashes: 1 },
      comingBack,
      "where nobody learns a term before it is begun, two that are in different ones never elect anybody",
      termsUntold,
    ),
    relativeEpochs: true,
  },
  entry(
    "lease; a voter returns, and its leader stands anew",
    { ...resigning, campaign: true, leaderLease: true },
    { requests: 2, crashes: 1, restarts: 1, bounds: { term: 1, inflight: 2 } },
    [theElectedAreNotRefused],
    "who returns keeps to a promise, and has forgotten to whom it was given",
  ),
];

function entry(
  name: string,
  options: Partial<ProductionParameters>,
  scenario: Partial<Scenario>,
  claims: readonly Claim<RaftProduction>[],
  why: string,
  protocol: Protocol<RaftProduction> = raftProduction,
): Entry {
  const { symmetry: _, ...rest } = raftProductionModelWith(options);
  const model = anyModel({ ...rest, protocol, claims });
  return raftProductionEntry(name, model, { ...calmScenario, ...scenario }, why);
}
