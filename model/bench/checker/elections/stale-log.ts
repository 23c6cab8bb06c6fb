// Raft in which the first process has a shorter log than the others and so cannot win a vote. Voters drop its
// requests before they look at the term, and it drops heartbeats of older terms without an answer. Once it is ahead
// of the leader, its term rises alone for ever.

import type { Model, ProcessId, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, majority, oneLeaderPerEpoch, send, setTimer } from "../../../../spec/index.ts";

interface Saved {
  currentTerm: number;
  votedFor: ProcessId | null;
  lastIndex: number;
}
interface Replica extends Saved {
  leaderId: ProcessId | null;
  granted: ProcessId[];
}
type Rpc =
  | { rpc: "RequestVote"; term: number; lastIndex: number }
  | { rpc: "VoteReply"; term: number; ok: boolean }
  | { rpc: "AppendEntries"; term: number };
interface StaleLog extends Vocabulary {
  State: Replica;
  Message: Rpc;
  Timer: "election" | "heartbeat";
  Durable: Saved;
}

function enter(state: Replica, term: number): Replica {
  return { ...state, currentTerm: term, votedFor: null, leaderId: null, granted: [] };
}

const model: Model<StaleLog> = {
  bounds: { term: (state) => state.currentTerm },
  epochs: {
    state: (state, shift) => ({ ...state, currentTerm: shift(state.currentTerm) }),
    message: (rpc, shift) => ({ ...rpc, term: shift(rpc.term) }),
    durable: (saved, shift) => ({ ...saved, currentTerm: shift(saved.currentTerm) }),
  },
  protocol: {
    name: "stale-log",
    init: ({ self, processes }, saved) => ({
      ...(saved ?? { currentTerm: 0, votedFor: null, lastIndex: self === processes[0] ? 4 : 7 }),
      leaderId: null,
      granted: [],
    }),
    durable: ({ currentTerm, votedFor, lastIndex }) => ({ currentTerm, votedFor, lastIndex }),
    leadership: (_cluster, state) => ({ leader: state.leaderId, epoch: state.currentTerm }),
    timers: () => ({ election: [3, 5], heartbeat: 1 }),
    step({ self, processes }, before, event) {
      const peers = processes.filter((id) => id !== self);
      if (event.type === "start") return [before, setTimer("election")];
      if (event.type === "request") return [before];
      if (event.type === "timeout") {
        if (before.leaderId === self) {
          const beats = broadcast(peers, { rpc: "AppendEntries", term: before.currentTerm });
          return [before, ...beats, setTimer("heartbeat"), setTimer("election")];
        }
        if (event.timer === "heartbeat") return [before];
        const term = before.currentTerm + 1;
        const asks = broadcast(peers, { rpc: "RequestVote", term, lastIndex: before.lastIndex });
        return [{ ...enter(before, term), votedFor: self, granted: [self] }, ...asks, setTimer("election")];
      }
      const { from, message } = event;
      const { term } = message;
      if (term < before.currentTerm) return [before];
      if (message.rpc === "RequestVote" && message.lastIndex < before.lastIndex) return [before];
      const state = term > before.currentTerm ? enter(before, term) : before;
      switch (message.rpc) {
        case "AppendEntries":
          return [{ ...state, leaderId: from, granted: [] }, setTimer("election")];
        case "RequestVote": {
          const ok = state.votedFor === null || state.votedFor === from;
          const reply = send(from, { rpc: "VoteReply", term, ok });
          return ok ? [{ ...state, votedFor: from }, reply, setTimer("election")] : [state, reply];
        }
        case "VoteReply": {
          if (!message.ok || state.granted.length === 0 || state.granted.includes(from)) return [state];
          const granted = [...state.granted, from];
          if (granted.length < majority(processes.length)) return [{ ...state, granted }];
          const beats = broadcast(peers, { rpc: "AppendEntries", term });
          return [{ ...state, leaderId: self, granted: [] }, ...beats, setTimer("heartbeat"), setTimer("election")];
        }
      }
    },
  },
  claims: [oneLeaderPerEpoch()],
};
export default model;
