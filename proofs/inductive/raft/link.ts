import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import type { Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { Link } from "../../../spec/proof/link.ts";
import { raft } from "./proof.ts";

/** Raft's election, as the proof sees it. */
export const raftLink: Link<Raft> = {
  specification: raft,
  model: raftModel,
  sizes: ({ bounds }) => ({ term: bounds["term"]! + 1 }),
  *facts({ process, state, inbox }) {
    for (let term = 0; term < state.term; term++) yield ["past", process, term];
    if (state.votedFor !== null) yield ["votedFor", process, state.votedFor - 1];
    if (state.role === "leader") yield ["leads", process, state.term];
    for (const { from, message } of inbox) {
      if (message.type === "RequestVote") yield ["granted", from, message.term, from];
      if (message.type === "RequestVoteResponse" && message.voteGranted) yield ["granted", from, message.term, process];
      if (message.type === "AppendEntries") yield ["leads", from, message.term];
    }
  },
};
