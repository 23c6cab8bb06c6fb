/** The statements about single steps from which the claims about the history of votes follow. */
import type { Lemma } from "../../lemmas.ts";
import { isQuorum } from "../../quorum.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads, type StepView, type UpView, type View } from "../../world.ts";
import { isUpToDate, type LogPosition, type Raft, type RaftMessage, type RequestVote } from "./vocabulary.ts";

/**
 * The term of a process never falls, and its vote stays as long as its term does.
 *
 * The history has only votes that a state has shown. All states of one voter in one term follow each other, and none
 * changes a vote. So no voter has two votes in a term.
 */
export const votesStay: Lemma<Raft> = {
  holds({ state: before }, { state: after }) {
    if (before === undefined || after === undefined || after.term > before.term) return true;
    return after.term === before.term && (before.votedFor === null || after.votedFor === before.votedFor);
  },
};

/**
 * A process grants only the vote that its state shows, and counts only its own vote and granted ones of its term.
 *
 * So the history has each vote that is in flight. By induction, it has all that a candidate has counted, and those of a
 * majority for a leader. A grant is the last message of its step, since the history does not see the state after a torn
 * step if the process never returns.
 */
export const votesAreCounted: Lemma<Raft> = {
  holds(before, after, step) {
    if (after.status !== "up") return true;
    const { state, cluster } = after;
    const sent = listSent(step);
    const isShown = ({ to, message }: Sent, index: number): boolean =>
      !isGrant(message) || (message.term === state.term && to === state.votedFor && index === sent.length - 1);
    const voters = listKnownVoters(before, after, step);
    const isCounted = state.role !== "candidate" || state.votes.every((voter) => voters.includes(voter));
    const hasLed = before.status === "up" && leads(before) && before.state.term === state.term;
    const isElected = !leads(after) || hasLed || isQuorum(cluster.processes, voters);
    return sent.every(isShown) && isCounted && isElected;
  },
  needsNoDisk: true,
};

/**
 * Beside {@link votesAreCounted}: a log never goes back, a request for votes shows no more than the candidate has, and a
 * voter grants only a request whose log is at least as up to date as its own.
 *
 * So the log in a vote is at most that of the voter at its grant, which is at most that in the request, which is at most
 * that of the candidate when it wins.
 */
export const logsAreCompared: Lemma<Raft> = {
  holds(before, after, step) {
    if (after.state === undefined) return true;
    const { log } = after.state;
    const { event } = step;
    const isAnswer = (to: ProcessId): boolean =>
      event?.type === "receive" &&
      event.from === to &&
      event.message.type === "RequestVote" &&
      isUpToDate(readLog(event.message), log);
    const isRight = ({ to, message }: Sent): boolean =>
      message.type === "RequestVote" ? isUpToDate(log, readLog(message)) : !isGrant(message) || isAnswer(to);
    const isForward = before.state === undefined || isUpToDate(log, before.state.log);
    return isForward && listSent(step).every(isRight) && votesAreCounted.holds(before, after, step);
  },
};

interface Sent {
  readonly to: ProcessId;
  readonly message: RaftMessage;
}

function listSent({ effects }: StepView<Raft>): readonly Sent[] {
  return effects.filter((effect) => effect.type === "send");
}

function isGrant(message: RaftMessage): boolean {
  return message.type === "RequestVoteResponse" && message.voteGranted;
}

function readLog({ lastLogTerm, lastLogIndex }: RequestVote): LogPosition {
  return { term: lastLogTerm, index: lastLogIndex };
}

/** The processes whose vote for the process of a step, in its new term, is in the history. */
function listKnownVoters(before: View<Raft>, after: UpView<Raft>, { event }: StepView<Raft>): readonly ProcessId[] {
  const { term, votedFor } = after.state;
  const earlier = before.status === "up" ? before.state : undefined;
  const counted = earlier?.role === "candidate" && earlier.term === term ? earlier.votes : [];
  const isGranted = event?.type === "receive" && isGrant(event.message) && event.message.term === term;
  return after.cluster.processes.filter(
    (voter) =>
      counted.includes(voter) || (isGranted && voter === event.from) || (voter === after.process && voter === votedFor),
  );
}
