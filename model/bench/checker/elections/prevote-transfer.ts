// Raft with pre-vote and check-quorum, in which an operator can ask the leader to hand over to the next process.
// It has no known flaw.

import type { Cluster, Model, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, isQuorum, oneLeaderPerEpoch, send, setTimer } from "../../../../spec/index.ts";

type Role = "follower" | "polling" | "candidate" | "leader";
type Kind = "preVote" | "preGrant" | "vote" | "grant" | "append" | "ack" | "timeoutNow";
interface Disk {
  term: number;
  votedFor: ProcessId | null;
}
interface Server extends Disk {
  role: Role;
  leader: ProcessId | null;
  support: ProcessId[];
}
interface Raft extends Vocabulary {
  State: Server;
  Message: { kind: Kind; term: number };
  Timer: "election" | "heartbeat";
  Durable: Disk;
  Request: "transfer";
}

function follower({ term, votedFor }: Disk): Server {
  return { term, votedFor, role: "follower", leader: null, support: [] };
}

function handle({ self, processes }: Cluster<Raft>, s: Server, kind: Kind, from: ProcessId): Step<Raft> {
  const peers = processes.filter((p) => p !== self);
  const { term } = s;
  const support = processes.filter((p) => p === from || s.support.includes(p));
  const wait = setTimer("election");
  if (kind === "append") return [{ ...follower(s), leader: from }, send(from, { kind: "ack", term }), wait];
  if (kind === "ack") return [s.role === "leader" ? { ...s, support } : s];
  if (kind === "preVote") return s.leader === null ? [s, send(from, { kind: "preGrant", term })] : [s];
  if (kind === "vote") {
    if (s.votedFor !== null && s.votedFor !== from) return [s];
    return [{ ...s, votedFor: from }, send(from, { kind: "grant", term }), wait];
  }
  if (kind !== "timeoutNow") {
    if (s.role !== (kind === "grant" ? "candidate" : "polling")) return [s];
    if (!isQuorum(processes, support)) return [{ ...s, support }];
  }
  if (kind === "grant") {
    const leader: Server = { ...s, role: "leader", leader: self, support: [self] };
    return [leader, ...broadcast(peers, { kind: "append", term }), setTimer("heartbeat"), wait];
  }
  const candidate: Server = { term: term + 1, votedFor: self, role: "candidate", leader: null, support: [self] };
  return [candidate, ...broadcast(peers, { kind: "vote", term: term + 1 }), wait];
}

const model: Model<Raft> = {
  requests: () => ["transfer"],
  bounds: { term: (s) => s.term },
  epochs: {
    state: (s, shift) => ({ ...s, term: shift(s.term) }),
    message: (m, shift) => ({ ...m, term: shift(m.term) }),
    durable: (d, shift) => ({ ...d, term: shift(d.term) }),
  },
  protocol: {
    name: "prevote-transfer",
    init: (_cluster, disk) => follower(disk ?? { term: 0, votedFor: null }),
    durable: ({ term, votedFor }) => ({ term, votedFor }),
    leadership: (_cluster, s) => ({ leader: s.leader, epoch: s.term }),
    timers: () => ({ election: [4, 6], heartbeat: 1 }),
    step(cluster, s, event) {
      const { self, processes } = cluster;
      const peers = processes.filter((p) => p !== self);
      const { term } = s;
      if (event.type === "start") return [s, setTimer("election")];
      if (event.type === "request") {
        const heir = peers.find((p) => p > self) ?? peers[0];
        return s.role === "leader" && heir !== undefined ? [s, send(heir, { kind: "timeoutNow", term })] : [s];
      }
      if (event.type === "receive") {
        const { from, message: m } = event;
        const needsAnswer = m.kind === "append" || m.kind === "preVote";
        if (m.term < term) return needsAnswer ? [s, send(from, { kind: "ack", term })] : [s];
        return handle(cluster, m.term > term ? follower({ term: m.term, votedFor: null }) : s, m.kind, from);
      }
      if (event.timer === "heartbeat") {
        return s.role === "leader" ? [s, ...broadcast(peers, { kind: "append", term }), setTimer("heartbeat")] : [s];
      }
      if (s.role === "leader") {
        return [isQuorum(processes, s.support) ? { ...s, support: [self] } : follower(s), setTimer("election")];
      }
      const polling: Server = { ...s, role: "polling", leader: null, support: [self] };
      return [polling, ...broadcast(peers, { kind: "preVote", term }), setTimer("election")];
    },
  },
  claims: [oneLeaderPerEpoch()],
};
export default model;
