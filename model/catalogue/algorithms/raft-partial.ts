/**
 * Raft with options if a leader was elected before some links broke. The question is whether a leader that a
 * majority follows stays.
 *
 * The graphs are from Jensen, Howard and Mortier, "Examining Raft's behaviour during partial network
 * failures" (HAOC 2021), and from Howard and Abraham, "Raft does not guarantee liveness in the face of
 * network faults" (2020). The latter started from the outage that Cloudflare reported in November 2020.
 */

import { raftProductionModelWith } from "../../../impl/algorithms/raft-production/model.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import { followedLeadersStay, isFollowed } from "../../../spec/algorithms/raft-production/stability-claims.ts";
import type {
  ProductionParameters,
  ProductionState,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { type Claim, type StateClaim, sometimes } from "../../../spec/claim.ts";
import type { Event } from "../../../spec/event.ts";
import type { Model } from "../../../spec/model.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { bothWays, calmScenario, type Link, type Scenario } from "../../checker/index.ts";

/** Processes 1, 2 and 3 reach each other, 4 reaches only 2, and 5 reaches only 3. */
export const twoArms: readonly Link[] = [
  [1, 2],
  [1, 3],
  [2, 3],
  [2, 4],
  [3, 5],
];

/** Four processes in a row. 2 and 3 each reach a majority, but each misses one process that the other reaches. */
export const chainOfFour: readonly Link[] = [
  [1, 2],
  [2, 3],
  [3, 4],
];

/** Processes 1, 2 and 3 reach each other, 4 reaches only 2, and 5 reaches nobody. */
export const oneArm: readonly Link[] = [
  [1, 2],
  [1, 3],
  [2, 3],
  [2, 4],
];

/** A model in which all processes have elected `leader` before links broke. */
export function afterElectionOf(
  leader: ProcessId,
  options: Partial<ProductionParameters>,
  { claims = [followedLeadersStay], protocol = raftProduction }: Asked = {},
): Model<RaftProduction> {
  const { symmetry: _, ...model } = raftProductionModelWith(options);
  return { ...model, protocol: booting(leader, protocol), claims };
}

/** The claims and the protocol after the election, if not the default ones. */
interface Asked {
  readonly claims?: readonly Claim<RaftProduction>[];
  readonly protocol?: Protocol<RaftProduction>;
}

/**
 * Raft with options, but voters do not protect a leader that they hear from. So only the leader itself checks
 * its quorum (thesis, section 6.2, without 4.2.3).
 */
export const unstickyVoters: Protocol<RaftProduction> = {
  ...raftProduction,
  name: "raft-production with voters that stay with nobody",
  step: (cluster, state, event) => raftProduction.step(cluster, state, asIfTold(event)),
};

/** Marks vote requests as if the leader had told the candidate to stand. This breaks no promise. */
function asIfTold(event: Event<RaftProduction>): Event<RaftProduction> {
  if (event.type !== "receive" || event.message.type !== "RequestVote") return event;
  return { ...event, message: { ...event.message, disruptsLeader: true } };
}

/** Claims that a process other than `leader` can lead with a majority that follows it. */
export function succession(leader: ProcessId): StateClaim<RaftProduction> {
  return sometimes<RaftProduction>("another leads, and a majority follows", ({ processes }) =>
    processes.some(({ process }) => process !== leader && isFollowed(process, processes)),
  );
}

/** A scenario in which only these links work. It has five processes by default. */
export function across(links: readonly Link[], bounds: Scenario["bounds"] = {}, nodes = 5): Scenario {
  return { ...calmScenario, nodes, links: bothWays(links), bounds };
}

/**
 * Raft with options that boots in the middle of an election of `leader`. The reducer itself computes the
 * states: `init` takes all events of the election but the last, and the start step takes the last one.
 */
function booting(leader: ProcessId, protocol: Protocol<RaftProduction>): Protocol<RaftProduction> {
  const happened = (cluster: Cluster<RaftProduction>): readonly Event<RaftProduction>[] =>
    cluster.self === leader ? elected(cluster) : following(leader);
  return {
    ...protocol,
    name: `${protocol.name} after an election of ${leader}`,
    init: (cluster, durable) => {
      const booted = protocol.init(cluster, durable);
      const before = happened(cluster).slice(0, -1);
      return before.reduce<ProductionState>((state, event) => protocol.step(cluster, state, event)[0], booted);
    },
    step: (cluster, state, event) =>
      protocol.step(cluster, state, event.type === "start" ? inTermOf(state, happened(cluster).at(-1)!) : event),
  };
}

/** The event for the start step, in the current term of the process, so that no term is special. */
function inTermOf({ term }: ProductionState, event: Event<RaftProduction>): Event<RaftProduction> {
  return event.type === "receive" ? { ...event, message: { ...event.message, term } } : event;
}

/** The events of a process that is elected. Its own vote and two others are a majority of four, and of five. */
function elected({ processes, self, parameters }: Cluster<RaftProduction>): readonly Event<RaftProduction>[] {
  const answers = (
    type: "RequestPreVoteResponse" | "RequestVoteResponse",
    term: number,
  ): readonly Event<RaftProduction>[] =>
    processes
      .filter((process) => process !== self)
      .slice(0, 2)
      .map((from) => ({ type: "receive", from, message: { type, term, voteGranted: true } }));
  return [
    { type: "timeout", timer: "election" },
    ...(parameters.preVote ? answers("RequestPreVoteResponse", 0) : []),
    ...answers("RequestVoteResponse", 1),
  ];
}

/** The events of a process that elects `leader`. */
function following(leader: ProcessId): readonly Event<RaftProduction>[] {
  return [
    { type: "receive", from: leader, message: { type: "RequestVote", term: 1, lastLogTerm: 0, lastLogIndex: 0 } },
    { type: "receive", from: leader, message: { type: "AppendEntries", term: 1 } },
  ];
}
