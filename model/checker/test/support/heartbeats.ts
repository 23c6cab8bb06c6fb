/** A protocol whose messages pile up as soon as they are held back. */
import { broadcast, type Model, setTimer, type Vocabulary } from "../../../../spec/index.ts";

export interface Beating extends Vocabulary {
  readonly State: number;
  readonly Message: "beat";
}

/** Process 1 leads, and sends a heartbeat to each other process in each tick. The longest timer has four ticks. */
export const heartbeats: Model<Beating> = {
  protocol: {
    name: "heartbeats",
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: 1 }),
    timers: () => ({ beat: 1, unused: 4 }),
    step: ({ self, processes }, state, { type }) =>
      self === 1 && type !== "receive" ? [state, ...broadcast(processes.slice(1), "beat"), setTimer("beat")] : [state],
  },
  claims: [],
};
