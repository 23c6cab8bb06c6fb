/** A protocol with so few states that they can be counted by hand. It matters when its message arrives. */
import { type Model, sometimes } from "../../../../spec/index.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";

/** The vocabulary of the protocol. */
export interface Waiting extends Vocabulary {
  readonly State: { readonly hasAnswer: boolean; readonly isTimedOut: boolean };
  readonly Message: "answer";
  readonly Timer: "patience";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** Whether process 1 has timed out. */
export const isTimedOut = ({ processes }: World<Waiting>): boolean => processes[0]?.state?.isTimedOut === true;

/** Process 2 sends an answer to process 1. All others wait for two ticks. */
export const waitingModel: Model<Waiting> = {
  protocol: {
    name: "waiting",
    init: () => ({ hasAnswer: false, isTimedOut: false }),
    step: ({ self }, state, event) => {
      if (event.type === "receive") return [{ ...state, hasAnswer: true }];
      if (event.type === "timeout") return [{ ...state, isTimedOut: true }];
      return self === 2
        ? [state, { type: "send", to: 1, message: "answer" }]
        : [state, { type: "setTimer", timer: "patience" }];
    },
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ patience: 2 }),
  },
  claims: [
    sometimes<Waiting>("the timer runs out before the answer arrives", (world) => {
      return isTimedOut(world) && world.processes[0]?.inbox.length === 1;
    }),
  ],
};
