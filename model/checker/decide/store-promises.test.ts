import { expect, test } from "vitest";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { calm, crashAndReturn, leaderCrash } from "../../../spec/crisis.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import { calmScenario, decide, judge } from "../index.ts";
import { asWidest } from "./decision.ts";

interface Seat {
  State: { readonly holder: number | null; readonly hasReturned: boolean; readonly writes: number };
  Message: "want" | "yes";
  Durable: { readonly holder: number | null };
  Timer: "poll" | "own" | "sweep";
  Request: "audit";
  Parameters: null;
}

/** Process 1 is a store with one seat. After a restart and a request it counts its writes without end. */
function createSeat({ expires = true, counts = false } = {}): Model<Seat> {
  const serve: Model<Seat>["protocol"]["step"] = (_cluster, state, event) => {
    if (event.type === "start") return state.holder === null ? [state] : [state, setTimer("sweep")];
    if (event.type === "timeout") return [expires ? { ...state, holder: null } : state];
    if (event.type === "request") return [{ ...state, writes: state.writes || Number(state.hasReturned) }];
    if (state.holder !== null && state.holder !== event.from) return [state];
    const writes = state.writes && state.writes + 1;
    return [{ ...state, holder: event.from, writes }, send(event.from, "yes"), setTimer("sweep")];
  };
  return {
    store: 1,
    protocol: {
      name: "seat",
      init: ({ self }, disk) => ({
        holder: (self === 1 && disk?.holder) || null,
        hasReturned: self === 1 && Boolean(disk),
        writes: 0,
      }),
      durable: ({ holder }) => ({ holder }),
      leadership: ({ self }, { holder }) => ({ leader: self !== 1 && holder === self ? self : null }),
      timers: () => ({ poll: 1, own: 2, sweep: 3 }),
      step(cluster, state, event) {
        if (cluster.self === 1) return serve(cluster, state, event);
        if (event.type === "receive") return [{ ...state, holder: cluster.self }, setTimer("own")];
        if (event.type === "timeout" && event.timer === "own") return [{ ...state, holder: null }];
        return [state, send(1, "want"), setTimer("poll")];
      },
    },
    claims: [oneLeadsForGood([calm, leaderCrash, crashAndReturn])],
    ...(counts && { requests: (process) => (process === 1 ? ["audit"] : []) }),
  };
}

const restart = { ...calmScenario, crashes: 1, restarts: 1 };
const promised = { prefersPromised: () => true, maxStates: 20_000 };

test("a run in which the store stops does not hide a broken promise", () => {
  const { failed } = judge(decide(createSeat({ expires: false }), { ...calmScenario, crashes: 1 }));
  expect(failed).toMatchObject([{ claimed: true, evidence: { scenario: { crashing: [2, 3] } } }]);
});

test("such a run is a violation that breaks no promise", () => {
  const decision = decide(createSeat(), restart);
  expect(decision.verdicts).toMatchObject([{ verdict: "violated", claimed: false }]);
  expect(judge(decision).failed).toEqual([]);
});

test("a promise that holds names both parts, and the decision keeps its faults", () => {
  const decision = decide(createSeat(), restart, promised);
  const { scenario, otherPart } = decision.verdicts[0]!.evidence;
  expect(judge(decision).outcome).toBe("passed");
  expect([scenario.crashing, otherPart?.crashing].sort()).toEqual([[1], [2, 3]]);
  expect(asWidest(decision).scenario).toEqual(restart);
});

test.for([promised, { maxStates: promised.maxStates }])(
  "a promise is open if the runs with a request are open in one part (%#)",
  { tags: ["long", "gate"] },
  (options) => {
    expect(judge(decide(createSeat({ counts: true }), restart, options)).reasons).toContain("requests");
  },
);
