import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import type { LogPosition, Raft, RaftDurable } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { generateLength } from "../../../spec/proof/ids.ts";
import { below, type Dice, type Fact, type Link, type SeenWithIds } from "../../../spec/proof/link.ts";
import { raft } from "./proof.ts";

/** Raft's election, as the proof sees it. */
export const raftLink: Link<Raft> = {
  specification: raft,
  ids: "any",
  model: raftModel,
  sizes: ({ bounds }) => ({ term: bounds["term"]! + 1 }),
  lasting: ["granted", "leads"],
  generate: (processes, dice) => ({ disks: processes.map(() => generateDisk(processes, dice)) }),
  facts: readElection,
};

/** What a process and its messages say about terms, votes and leaders. */
export function* readElection({
  process,
  numberOf,
  state,
  leadership,
  inbox,
}: SeenWithIds<Raft> | SeenWithIds<RaftProduction> | SeenWithIds<RaftLog>): Generator<Fact> {
  yield ["past", process, below(state.term)];
  if (state.votedFor !== null) {
    yield ["votedFor", process, numberOf(state.votedFor)];
    yield ["granted", process, state.term, numberOf(state.votedFor)];
  }
  if (state.role === "candidate")
    for (const voter of state.votes) yield ["granted", numberOf(voter), state.term, process];
  if (state.role === "leader") yield ["leads", process, state.term];
  if (leadership.leader !== null) yield ["leads", leadership.leader, leadership.epoch!];
  for (const { from, message } of inbox) {
    if (message.type === "RequestVote") yield ["granted", from, message.term, from];
    if (message.type === "RequestVoteResponse" && message.voteGranted) yield ["granted", from, message.term, process];
    if (message.type === "AppendEntries") yield ["leads", from, message.term];
  }
}

/** A process in any term. Most have not voted in it, and most logs are empty, so that most candidates can win. */
export function generateDisk(processes: readonly number[], { epoch, choose }: Dice): RaftDurable {
  const term = epoch();
  const index = (choose(2) === 0 ? epoch() : generateLength(choose)) + choose(5);
  const log: LogPosition = choose(4) === 0 ? { term: Math.min(term, epoch()), index } : { term: 0, index: 0 };
  return { term, votedFor: choose(4) === 0 ? processes[choose(processes.length)]! : null, log };
}
