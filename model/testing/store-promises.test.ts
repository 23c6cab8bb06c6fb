import { expect, test } from "vitest";
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { crashAndReturn } from "../../spec/crisis.ts";
import { type Model, send, setTimer, type Vocabulary } from "../../spec/index.ts";
import { checkAllStates } from "./check-states.ts";

interface Lock extends Vocabulary {
  readonly State: { readonly owner?: number; readonly holds?: boolean };
  readonly Message: null;
  readonly Timer: "free" | "apply" | "stop";
  readonly Request: never;
  readonly Durable: number;
  readonly Parameters: null;
}

interface Bugs {
  readonly neverExpires?: boolean;
  /** Whether a store that has restarted ignores all applications. */
  readonly staysClosed?: boolean;
}

/** Process 1 grants a lock that expires. The others apply for it at every tick. */
function createLock({ neverExpires = false, staysClosed = false }: Bugs): Model<Lock> {
  const closed = -1;
  return {
    store: 1,
    claims: [oneLeadsForGood([crashAndReturn])],
    protocol: {
      name: "lock",
      init: ({ self }, disk) => (self === 1 ? { owner: disk ?? 0 } : {}),
      durable: ({ owner = 0 }) => (staysClosed ? closed : owner),
      leadership: ({ self }, { holds }) => ({ leader: holds === true ? self : null }),
      timers: () => ({ apply: 1, stop: 2, free: 3 }),
      step({ self }, state, event) {
        if (self !== 1) {
          if (event.type === "receive") return [{ holds: true }, setTimer("stop")];
          return event.type === "timeout" && event.timer === "stop" ? [{}] : [state, send(1, null), setTimer("apply")];
        }
        if (state.owner === closed) return [state];
        if (event.type === "start") return [state, setTimer("free")];
        if (event.type !== "receive") return [neverExpires ? state : { owner: 0 }];
        if (state.owner !== 0 && state.owner !== event.from) return [state];
        return [{ owner: event.from }, send(event.from, null), setTimer("free")];
      },
    },
  };
}

test.each([{ crashes: 1 }, { crashes: 1, restarts: 1 }])(
  "With %j, a liveness promise counts unless the store stops for good",
  (faults) => {
    expect(checkAllStates(createLock({}), { faults }).verdicts).toMatchObject([{ verdict: "holds", claimed: true }]);
    expect(() => checkAllStates(createLock({ neverExpires: true }), { faults })).toThrow(/one leads for good/);
    expect(() => checkAllStates(createLock({}), { faults, claims: ["one leads for good"] })).toThrow(/violated/i);
  },
);

test("A promise also counts for a store that has restarted", () => {
  const lock = createLock({ staysClosed: true });
  expect(checkAllStates(lock, { faults: { crashes: 1 } }).verdicts).toMatchObject([{ verdict: "holds" }]);
  expect(() => checkAllStates(lock, { faults: { crashes: 1, restarts: 1 } })).toThrow(/violated/i);
});
