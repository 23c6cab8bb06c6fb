/** Steps of reasons that all three variants of Raft have. */
import { type Call, when } from "../../claims/steps.ts";
import type { ProcessId } from "../../vocabulary.ts";
import type { RaftLog } from "../raft-log/vocabulary.ts";
import type { RaftProduction } from "../raft-production/vocabulary.ts";
import type { Raft } from "./vocabulary.ts";

type AnyCall = Call<Raft> | Call<RaftLog> | Call<RaftProduction>;

/** The steps that all variants say in the same words. */
export const termSteps: Readonly<
  Record<string, ((call: AnyCall) => boolean | null) | { onDisk(state: AnyCall["is"]): unknown }>
> = {
  "A follower learns the leader only from an `AppendEntries`": ({ was, is, got, from }) => {
    if (is.role !== "follower" || is.leader === null) return null;
    const isKnown = was.role === "follower" && was.leader === is.leader && was.term === is.term;
    return (
      isKnown ||
      (from === is.leader && got?.term === is.term && ["AppendEntries", "InstallSnapshot"].includes(got.type))
    );
  },
  "on the disk": { onDisk: ({ term, votedFor }) => [term, votedFor] },
};

/** The term rises by one with a vote for the process itself, or to that of a message. */
export function termRises({ was, is, got, self }: AnyCall): boolean | null {
  const stands = is.term === was.term + 1 && is.votedFor === self;
  return when(is.term !== was.term, is.term > was.term && (stands || is.term === got?.term));
}

/** A vote is granted only by a process that has not voted for another one in that term. */
export function votesOnce(call: AnyCall): boolean | null {
  const { was, is, from } = call;
  return when(grants(call), is.votedFor === from && (is.term > was.term || (was.votedFor ?? from) === from));
}

/** A vote stays as long as the term. */
export function voteStays({ was, is }: AnyCall): boolean | null {
  return when(was.votedFor !== null && was.term === is.term, is.votedFor === was.votedFor);
}

/** No vote goes to a log that is behind that of the voter. */
export function refusesOlderLogs(call: Call<Raft> | Call<RaftProduction>): boolean | null {
  const { got, was } = call;
  if (got?.type !== "RequestVote") return null;
  return when((got.lastLogTerm - was.log.term || got.lastLogIndex - was.log.index) < 0, !grants(call));
}

/** The votes of its term that a candidate has with this call. */
export function listVoters({ was, is, got, from, self }: AnyCall): readonly ProcessId[] {
  if (was.role !== "candidate" || was.term !== is.term) return [self];
  const isVote = got?.type === "RequestVoteResponse" && got.voteGranted && got.term === is.term;
  return [...new Set([...was.votes, ...(isVote ? [from] : [])])];
}

/** Whether a call grants a vote. */
export function grants({ sent }: AnyCall): boolean {
  return sent.some((message) => message.type === "RequestVoteResponse" && message.voteGranted);
}
