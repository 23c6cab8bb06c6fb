// The first phase of Multi-Paxos as an election, with ballots of the form round * n + id. A proposer leads once a
// majority has promised its ballot, and gives up when it learns of a higher one. It has no known flaw.

import type { Cluster, Model, ProcessId, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, isQuorum, oneLeaderPerEpoch, send, setTimer } from "../../../../spec/index.ts";

interface Peer {
  readonly promised: number;
  readonly phase: "passive" | "preparing" | "active";
  readonly promises: readonly ProcessId[];
  readonly leader: ProcessId | null;
}
interface Paxos extends Vocabulary {
  readonly State: Peer;
  readonly Message: { readonly type: "prepare" | "promise" | "nack" | "alive"; readonly ballot: number };
  readonly Timer: "suspect" | "keepalive";
  readonly Durable: { readonly promised: number };
}

function passive(promised: number): Peer {
  return { promised, phase: "passive", promises: [], leader: null };
}

function nextBallot({ self, processes }: Cluster<Paxos>, seen: number): number {
  const round = Math.floor(seen / processes.length) + 1;
  return round * processes.length + processes.indexOf(self);
}

const model: Model<Paxos> = {
  bounds: { ballot: (peer) => peer.promised },
  epochs: {
    state: (peer, shift) => ({ ...peer, promised: shift(peer.promised) }),
    message: ({ type, ballot }, shift) => ({ type, ballot: shift(ballot) }),
    durable: ({ promised }, shift) => ({ promised: shift(promised) }),
    period: (size) => size,
  },
  protocol: {
    name: "paxos-ballots",
    init: (_cluster, disk) => passive(disk?.promised ?? 0),
    durable: ({ promised }) => ({ promised }),
    leadership: (_cluster, { leader, promised }) => ({ leader, epoch: promised }),
    timers: () => ({ suspect: [4, 5], keepalive: 2 }),
    step(cluster, peer, event) {
      const { self, processes } = cluster;
      const others = processes.filter((id) => id !== self);
      const watch = setTimer("suspect");
      const announce = [...broadcast(others, { type: "alive", ballot: peer.promised }), setTimer("keepalive"), watch];
      if (event.type === "start") return [peer, watch];
      if (event.type === "request") return [peer];
      if (event.type === "timeout") {
        if (peer.phase === "active") return [peer, ...announce];
        if (event.timer === "keepalive") return [peer];
        const ballot = nextBallot(cluster, peer.promised);
        const proposer: Peer = { promised: ballot, phase: "preparing", promises: [self], leader: null };
        return [proposer, ...broadcast(others, { type: "prepare", ballot }), watch];
      }
      const { type, ballot } = event.message;
      if (type === "nack") return ballot > peer.promised ? [passive(ballot), watch] : [peer];
      if (type === "promise") {
        if (peer.phase !== "preparing" || ballot !== peer.promised) return [peer];
        const promises = processes.filter((id) => id === event.from || peer.promises.includes(id));
        if (!isQuorum(processes, promises)) return [{ ...peer, promises }];
        return [{ ...peer, phase: "active", promises: [], leader: self }, ...announce];
      }
      if (ballot < peer.promised) return [peer, send(event.from, { type: "nack", ballot: peer.promised })];
      if (type === "alive") return [{ ...passive(ballot), leader: event.from }, watch];
      return [ballot > peer.promised ? passive(ballot) : peer, send(event.from, { type: "promise", ballot }), watch];
    },
  },
  claims: [oneLeaderPerEpoch()],
};
export default model;
