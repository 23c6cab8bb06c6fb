/** Protocols that only fail in a worker thread. */
import { isMainThread } from "node:worker_threads";
import { setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Protocol, Step } from "../../../../spec/protocol.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";

/** The vocabulary of these protocols. */
interface Counter extends Vocabulary {
  readonly State: number;
  readonly Message: never;
  readonly Timer: "next";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** Counts, and calls `inThread` in a worker thread when the count reaches 20. */
function counting(name: string, inThread: () => void): Model<Counter> {
  const protocol: Protocol<Counter> = {
    name,
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ next: 1 }),
    step: (_cluster, count, event): Step<Counter> => {
      if (count >= 20 && !isMainThread) inThread();
      return event.type === "timeout" ? [count + 1, setTimer("next")] : [count, setTimer("next")];
    },
  };
  return { protocol, claims: [], bounds: { count: (count) => count } };
}

/** Throws. */
export const throwing: Model<Counter> = counting("throwing", () => {
  throw new Error("not in a thread");
});

/** Ends its thread. */
export const exiting: Model<Counter> = counting("exiting", () => process.exit(3));

/** Works correctly. */
export const sound: Model<Counter> = counting("sound", () => {});

/** Does not exist in a worker thread. */
export function absent(): Model<Counter> | null {
  return isMainThread ? sound : null;
}
