// A Sentinel-like election: monitors gossip their configuration in hellos, and ask for votes when the leader falls
// silent. A monitor that still hears the leader ignores such requests, and hellos do not carry the epoch of a vote.
// So the epoch of a monitor that has lost its link to the leader rises alone for ever.

import type { Model, ProcessId, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, isQuorum, oneLeaderPerEpoch, send, setTimer } from "../../../../spec/index.ts";

interface Choice {
  epoch: number;
  leader: ProcessId | null;
}
interface Monitor {
  vote: Choice;
  config: Choice;
  lastSeen: Map<ProcessId, number>; // the last epoch in which each peer voted for this monitor
  leaderIsDown: boolean;
}
interface Sentinel extends Vocabulary {
  State: Monitor;
  Message: { type: "hello"; config: Choice } | { type: "ask" | "voted"; epoch: number };
  Timer: "hello" | "down";
  Durable: { vote: Choice };
}

const model: Model<Sentinel> = {
  protocol: {
    name: "sentinel-hello",
    init: (_cluster, disk) => ({
      vote: disk?.vote ?? { epoch: 0, leader: null },
      config: { epoch: 0, leader: null },
      lastSeen: new Map(),
      leaderIsDown: true,
    }),
    durable: ({ vote }) => ({ vote }),
    leadership: (_cluster, { config, leaderIsDown }) => ({
      leader: leaderIsDown ? null : config.leader,
      epoch: config.epoch,
    }),
    timers: () => ({ hello: 2, down: [4, 6] }),
    step({ self, processes }, state, event) {
      const peers = processes.filter((id) => id !== self);
      if (event.type === "start") return [state, setTimer("hello"), setTimer("down")];
      if (event.type === "request") return [state];
      if (event.type === "timeout" && event.timer === "hello") {
        if (state.config.leader === null) return [state, setTimer("hello")];
        return [state, ...broadcast(peers, { type: "hello", config: state.config }), setTimer("hello")];
      }
      if (event.type === "timeout") {
        if (state.config.leader === self && !state.leaderIsDown) return [state];
        const epoch = Math.max(state.vote.epoch, state.config.epoch) + 1;
        const standing: Monitor = { ...state, vote: { epoch, leader: self }, leaderIsDown: true };
        return [standing, ...broadcast(peers, { type: "ask", epoch }), setTimer("down")];
      }
      const { from, message } = event;
      if (message.type === "hello") {
        const { config } = message;
        const isAlive = config.epoch === state.config.epoch && config.leader === from;
        if (config.epoch <= state.config.epoch && !isAlive) return [state];
        return [{ ...state, config, leaderIsDown: config.leader === self }, setTimer("down")];
      }
      const { epoch } = message;
      if (message.type === "ask") {
        if (!state.leaderIsDown || epoch <= Math.max(state.vote.epoch, state.config.epoch)) return [state];
        return [{ ...state, vote: { epoch, leader: from } }, send(from, { type: "voted", epoch }), setTimer("down")];
      }
      const lastSeen = new Map(state.lastSeen).set(from, epoch);
      const voters = processes.filter((id) => id === self || lastSeen.get(id) === state.vote.epoch);
      const isStanding = state.vote.leader === self && state.vote.epoch > state.config.epoch;
      if (!isStanding || !isQuorum(processes, voters)) return [{ ...state, lastSeen }];
      const config: Choice = { ...state.vote };
      return [{ ...state, config, lastSeen, leaderIsDown: false }, ...broadcast(peers, { type: "hello", config })];
    },
  },
  claims: [oneLeaderPerEpoch()],
};
export default model;
