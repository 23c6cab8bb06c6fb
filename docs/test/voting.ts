/** A small election in the style of Raft, on which `large-models.test.ts` tries the options for large models. */
import {
  broadcast,
  isQuorum,
  type Model,
  oneLeaderPerEpoch,
  type ProcessId,
  send,
  setTimer,
  type Vocabulary,
} from "../../spec/index.ts";

export interface Voting extends Vocabulary {
  readonly State: { term: number; votedFor: ProcessId | null; votes: ProcessId[] };
  readonly Message: { type: "Ask" | "Vote" | "Lead"; term: number };
  readonly Timer: "election" | "heartbeat";
  readonly Durable: { term: number; votedFor: ProcessId | null };
}

const model: Model<Voting> = {
  protocol: {
    name: "voting",
    init: (_cluster, disk) => ({ term: 0, votedFor: null, votes: [], ...disk }),
    durable: ({ term, votedFor }) => ({ term, votedFor }),
    leadership: ({ self, processes }, { term, votes }) => ({
      leader: isQuorum(processes, votes) ? self : null,
      epoch: term,
    }),
    timers: () => ({ election: [2, 3], heartbeat: 1 }),
    step({ self, processes }, state, event) {
      const others = processes.filter((process) => process !== self);
      const wait = setTimer("election");
      const beat = [...broadcast(others, { type: "Lead" as const, term: state.term }), setTimer("heartbeat"), wait];
      if (event.type === "start") return [state, wait];
      if (event.type === "timeout" && isQuorum(processes, state.votes)) return [state, ...beat];
      if (event.type === "timeout" && event.timer === "election") {
        const term = state.term + 1;
        return [{ term, votedFor: self, votes: [self] }, ...broadcast(others, { type: "Ask" as const, term }), wait];
      }
      if (event.type !== "receive" || event.message.term < state.term) return [state];

      const { type, term } = event.message;
      const now = term > state.term ? { term, votedFor: null, votes: [] } : state;
      if (type === "Lead") return [{ ...now, votes: [] }, wait];
      if (type === "Ask" && now.votedFor === null) {
        return [{ ...now, votedFor: event.from }, send(event.from, { type: "Vote", term }), wait];
      }
      const isCandidate = now.votes.length > 0 && !isQuorum(processes, now.votes);
      if (type !== "Vote" || !isCandidate) return [now];
      const votes = processes.filter((process) => process === event.from || now.votes.includes(process));
      return isQuorum(processes, votes) ? [{ ...now, votes }, ...beat] : [{ ...now, votes }];
    },
  },
  claims: [oneLeaderPerEpoch()],

  // Where the names of processes occur, for --symmetry.
  symmetry: {
    state: ({ term, votedFor, votes }, rename) => ({
      term,
      votedFor: votedFor === null ? null : rename(votedFor),
      votes: votes.map(rename).sort((a, b) => a - b),
    }),
    message: (message) => message,
    durable: ({ term, votedFor }, rename) => ({ term, votedFor: votedFor === null ? null : rename(votedFor) }),
  },
};

export default model;
