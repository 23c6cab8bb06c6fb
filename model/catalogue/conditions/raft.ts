/** The conditions of the claims about the three Rafts. */

import { isUpToDate, type Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { Vote } from "../../../spec/algorithms/raft/votes.ts";
import { readReplica } from "../../../spec/algorithms/raft-log/commits.ts";
import { everybodyIn, votersOf } from "../../../spec/algorithms/raft-log/log.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { isFollowed } from "../../../spec/algorithms/raft-production/stability-claims.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Committed } from "../../../spec/claims/log/commits.ts";
import { listPairs } from "../../../spec/claims/log/properties.ts";
import { lastInCommon } from "../../../spec/claims/log/replica.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import { isEqual } from "../../../spec/values.ts";
import { leads } from "../../../spec/world.ts";
import { anyTable, beginsToLead, hasHistory, type Moment, running, type Table } from "./terms.ts";

/** Raft's election. */
export const raft: Table = anyTable<Raft, readonly Vote[]>({
  antecedents: { "voted(p, t, c) ∧ voted(p, t, d)": hasHistory },
  occasions: {
    "leaders are up to date": {
      words: "an election among processes with different logs",
      occurs: (moment) =>
        beginsToLead(moment) &&
        moment.world.processes.some(({ state }) => state !== undefined && !isEqual(state.log, moment.after.state?.log)),
    },
  },
});

/** Raft with options. */
export const raftProduction: Table = anyTable<RaftProduction, readonly Vote[]>({
  antecedents: {
    "voted(p, t, c) ∧ voted(p, t, d)": hasHistory,
    "role′(p) = candidate ∧ term′(p) > term(p)": ({ before: { state: was }, after: { state: is } }) =>
      was !== undefined && is?.role === "candidate" && is.term > was.term,
    "lease(p) = held": ({ before }) => {
      const state = running(before);
      return state?.role === "leader" && state.lease === "held";
    },
    "leader(p) = p ∧ |{q: heard(q) ∧ leader(q) = p} ∪ {p}| > |Voters| / 2": ({ before, world }) => {
      if (!leads(before) || world.faults.requests > 0) return false;
      const { processes, parameters } = before.cluster;
      const voters = processes.filter((process) => !parameters.learners.includes(process));
      const hearing = world.processes.filter((view) => {
        const state = running(view);
        return state?.role === "follower" && state.heard && state.leader === before.process;
      });
      return isQuorum(voters, [before.process, ...hearing.map(({ process }) => process)]);
    },
    "leader(p) = p ∧ |{q: leader(q) = p ∧ term(q) = term(p)}| > n / 2": ({ before, world }) =>
      leads(before) && isFollowed(before.process, world.processes),
    "leader(p) = leader′(p) = p ∧ ⊥ ≠ transferee(p) ≠ transferee′(p)": ({ before, after }) => {
      const was = running(before);
      const is = running(after);
      if (was?.role !== "leader" || is?.role !== "leader") return false;
      return was.transferee !== null && is.transferee !== was.transferee;
    },
  },
  occasions: {
    "a learner votes or leads, or a witness leads": {
      words: "a learner or a witness that learns of a leader",
      occurs: ({ before: { process, cluster, leadership } }) =>
        leadership.leader !== null &&
        [...cluster.parameters.learners, ...cluster.parameters.witnesses].includes(process),
    },
    "who heard from a leader votes for nobody else": {
      words: "a process that has heard from a leader, and is asked for its vote by another process",
      occurs: ({ before, step }) => {
        const state = running(before);
        if (state?.role !== "follower" || !state.heard || step?.event?.type !== "receive") return false;
        const { from, message } = step.event;
        if (message.type !== "RequestVote" || from === state.leader) return false;
        return message.term > state.term || (message.term === state.term && state.votedFor === null);
      },
    },
    "a follower refuses its own leader's pre-vote": {
      words: "a former leader that asks one of its followers for a pre-vote",
      occurs: ({ before, world }) => {
        const state = running(before);
        if (state?.role !== "follower" || !state.heard) return false;
        const asking = world.processes.find(({ process }) => process === state.leader)?.state;
        return asking?.role === "preCandidate" && asking.term === state.term && isUpToDate(asking.log, state.log);
      },
    },
  },
});

/** Raft with its log. */
export const raftLog: Table = anyTable<RaftLog, readonly Committed[]>({
  antecedents: {
    "leader(p) = p = leader′(p) ∧ term(p) = term′(p)": ({ before, after }) =>
      leads(before) && leads(after) && before.state?.term === after.state?.term,
    "term(log(p)[i]) = term(log(q)[i])": ({ world }) =>
      listPairs(world, readReplica).some(([one, other]) => lastInCommon(one, other) > 0),
    "committed(i, e, t) ∧ leader(p) = p ∧ term(p) > t": ({ before, world }) =>
      leads(before) && world.history.some(({ by }) => by < before.state!.term),
    "committed(i, d) ∧ committed(i, e)": hasHistory,
    "leader(p) = p ∧ configuration′(p) ≠ configuration(p)": changesVoters,
    "leader(p) = p ∧ decides(A, configuration(p)) ∧ decides(B, configuration′(p))": changesVoters,
    "leader(p) = p ∧ q ∈ configuration′(p) ∖ configuration(p)": (moment) => {
      if (!changesVoters(moment)) return false;
      const old = everybodyIn(votersOf(moment.before.state!.log));
      return everybodyIn(votersOf(moment.after.state!.log)).some((process) => !old.includes(process));
    },
  },
});

function changesVoters({ before, after }: Moment<RaftLog>): boolean {
  return leads(before) && leads(after) && !isEqual(votersOf(before.state!.log), votersOf(after.state!.log));
}
