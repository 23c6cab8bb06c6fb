// A Raft-like election in which an operator can tell the leader to step down. It saves its term but not its vote, so
// a process that restarts can vote twice in one term and two leaders can share that term.

import type { Effect, Model, ProcessId, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, cancelTimer, majority, oneLeaderPerEpoch, send, setTimer } from "../../../../spec/index.ts";

interface Member {
  status: "follower" | "candidate" | "leader";
  term: number;
  votedFor: ProcessId | null;
  ballots: Set<ProcessId>;
}
interface Forgetful extends Vocabulary {
  State: Member;
  Message: { type: "solicit" | "support" | "heartbeat" | "outdated"; term: number };
  Timer: "election" | "heartbeat";
  Durable: number;
  Request: "step down";
}

const model: Model<Forgetful> = {
  requests: () => ["step down"],
  protocol: {
    name: "forgotten-vote",
    init: (_cluster, term) => ({ status: "follower", term: term ?? 0, votedFor: null, ballots: new Set() }),
    durable: (member) => member.term,
    leadership: ({ self }, { status, term }) => ({ leader: status === "leader" ? self : null, epoch: term }),
    timers: () => ({ election: [3, 5], heartbeat: 1 }),
    step({ self, processes }, previous, event) {
      const me: Member = { ...previous };
      const out: Effect<Forgetful>[] = [];
      const tellAll = (type: "solicit" | "heartbeat"): void => {
        out.push(
          ...broadcast(
            processes.filter((id) => id !== self),
            { type, term: me.term },
          ),
        );
        out.push(setTimer(type === "solicit" ? "election" : "heartbeat"));
      };
      const retire = (): void => {
        me.status = "follower";
        me.ballots = new Set();
        out.push(cancelTimer("heartbeat"), setTimer("election"));
      };
      if (event.type === "start") {
        out.push(setTimer("election"));
      } else if (event.type === "request") {
        if (me.status === "leader") retire();
      } else if (event.type === "timeout" && event.timer === "heartbeat") {
        tellAll("heartbeat");
      } else if (event.type === "timeout") {
        me.status = "candidate";
        me.term += 1;
        me.votedFor = self;
        me.ballots = new Set([self]);
        tellAll("solicit");
      } else if (event.message.term < me.term) {
        if (event.message.type === "heartbeat") out.push(send(event.from, { type: "outdated", term: me.term }));
      } else {
        const { type, term } = event.message;
        if (term > me.term || type === "heartbeat") retire();
        if (term > me.term) me.votedFor = null;
        me.term = term;
        if (type === "solicit" && me.votedFor === null) {
          me.votedFor = event.from;
          out.push(send(event.from, { type: "support", term }));
        } else if (type === "support" && me.status === "candidate") {
          me.ballots = new Set(me.ballots).add(event.from);
          if (me.ballots.size >= majority(processes.length)) {
            me.status = "leader";
            out.push(cancelTimer("election"));
            tellAll("heartbeat");
          }
        }
      }
      return [me, ...out];
    },
  },
  claims: [oneLeaderPerEpoch()],
};
export default model;
