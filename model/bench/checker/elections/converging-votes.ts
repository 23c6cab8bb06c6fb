// An election in the style of ZooKeeper: in each round, peers change their vote to the highest id they hear of, and
// settle after a short wait once a majority agrees. A vote can change after it was counted, so with slow or lost
// messages two peers can lead in one round.

import type { Cluster, Model, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import {
  atMostOneLeads,
  broadcast,
  cancelTimer,
  isQuorum,
  oneLeaderPerEpoch,
  setTimer,
} from "../../../../spec/index.ts";

interface Peer {
  mode: "looking" | "following" | "leading";
  round: number;
  choice: ProcessId;
  backers: ProcessId[];
}
interface Converging extends Vocabulary {
  State: Peer;
  Message: { type: "notify"; round: number; choice: ProcessId } | { type: "ping"; round: number };
  Timer: "silence" | "finalize" | "ping";
  Durable: { round: number };
}

function propose(cluster: Cluster<Converging>, round: number, choice: ProcessId, also: ProcessId[]): Step<Converging> {
  const { self, processes } = cluster;
  const backers = processes.filter((id) => id === self || also.includes(id));
  return [
    { mode: "looking", round, choice, backers },
    ...broadcast(
      processes.filter((id) => id !== self),
      { type: "notify", round, choice },
    ),
    isQuorum(processes, backers) ? setTimer("finalize") : cancelTimer("finalize"),
    setTimer("silence"),
  ];
}

const model: Model<Converging> = {
  bounds: { round: (peer) => peer.round },
  protocol: {
    name: "converging-votes",
    init: ({ self }, disk) => ({ mode: "looking", round: disk?.round ?? 0, choice: self, backers: [] }),
    durable: ({ round }) => ({ round }),
    leadership: (_cluster, peer) => ({ leader: peer.mode === "looking" ? null : peer.choice, epoch: peer.round }),
    timers: () => ({ silence: [5, 6], finalize: 2, ping: 2 }),
    step(cluster, peer, event) {
      const { self, processes } = cluster;
      if (event.type === "start") return propose(cluster, peer.round + 1, self, []);
      if (event.type === "request") return [peer];
      if (event.type === "timeout") {
        if (event.timer === "silence") return propose(cluster, peer.round + 1, self, []);
        const pings = broadcast(
          processes.filter((id) => id !== self),
          { type: "ping", round: peer.round },
        );
        if (event.timer === "ping") return peer.mode === "leading" ? [peer, ...pings, setTimer("ping")] : [peer];
        if (peer.choice !== self) return [{ ...peer, mode: "following", backers: [] }, setTimer("silence")];
        return [{ ...peer, mode: "leading", backers: [] }, ...pings, setTimer("ping"), cancelTimer("silence")];
      }
      const { from, message } = event;
      const { round } = message;
      if (round < peer.round) return [peer];
      if (message.type === "ping") {
        if (peer.mode === "leading" && round === peer.round && from < self) return [peer];
        return [{ mode: "following", round, choice: from, backers: [] }, setTimer("silence"), cancelTimer("finalize")];
      }
      if (round > peer.round) {
        const choice = Math.max(self, message.choice);
        return propose(cluster, round, choice, choice === message.choice ? [from] : []);
      }
      if (peer.mode !== "looking" || message.choice < peer.choice) return [peer];
      if (message.choice > peer.choice) return propose(cluster, round, message.choice, [from]);
      const backers = processes.filter((id) => id === from || peer.backers.includes(id));
      const isNewQuorum = isQuorum(processes, backers) && !isQuorum(processes, peer.backers);
      return isNewQuorum ? [{ ...peer, backers }, setTimer("finalize")] : [{ ...peer, backers }];
    },
  },
  claims: [oneLeaderPerEpoch(), atMostOneLeads()],
};
export default model;
