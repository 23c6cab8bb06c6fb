/**
 * Calls of `runOnce` and their store, as a protocol of one process. Each thing that can happen is a timer that may fire
 * at any moment. A process that dies, or pauses, simply takes no further steps.
 *
 * A call has one request or answer in flight. Its next request replaces that, so any of them can be lost. A tenure
 * may run out at any moment. The only premise is that it does so before the lease of the same or a later write.
 */
import type {
  Call,
  Once,
  OnceEffect,
  OnceEvent,
  OnceStep,
  Outcome,
  StoredJob,
} from "../../../../impl/hosts/store/once/once.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Protocol } from "../../../../spec/protocol.ts";

/** The reducer to explore. */
export interface Reducer {
  readonly newOnce: Once;
  stepOnce(call: Call, state: Once, event: OnceEvent): OnceStep;
}

export interface Setting {
  /** The slot of each call. Slots that differ by 1 are the same. */
  readonly slots: readonly number[];
  readonly takesOver: boolean;
  /** How many writes the store accepts. Calls could otherwise renew, and replace each other, without end. */
  readonly writes: number;
  /** The epoch from the clock of each call. Without it, all clocks are behind the record. */
  readonly clocks?: readonly number[];
}

type Flight =
  | (OnceEffect & { readonly type: "read" | "write" })
  | (OnceEvent & { readonly type: "record" | "written" });

/** A call. Except for `state`, it follows from events and effects alone. */
export interface Caller {
  readonly state: Once;
  readonly flight: Flight | null;
  /** Work is `complete` if it has returned before any abort, and `stuck` if the call has given it up. */
  readonly work: "none" | "live" | "aborted" | "stuck" | "complete" | "failed";
  /** Whether its write has replaced a run that had recorded no end, and it has not said so. */
  readonly owesReport: boolean;
  /** The epoch of its run, and the versions that its two timers count from; 0 for none. */
  readonly epoch: number;
  readonly tenure: number;
  readonly lease: number;
  readonly outcome: Outcome | null;
}

export interface Whole {
  readonly record: StoredJob | null;
  readonly callers: readonly Caller[];
}

export interface InSurroundings {
  readonly State: Whole;
  readonly Message: never;
  readonly Timer: string;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

export function surround({ newOnce, stepOnce }: Reducer, setting: Setting): Protocol<InSurroundings> {
  const { slots, takesOver, writes } = setting;
  const change = (whole: Whole, at: number, part: Partial<Caller>): Whole => ({
    ...whole,
    callers: whole.callers.with(at, { ...whole.callers[at]!, ...part }),
  });

  const feed = (whole: Whole, at: number, event: OnceEvent): Whole => {
    const call = {
      runner: `${at}`,
      slot: slots[at]!,
      tolerance: 1,
      every: 0,
      repairsAfter: Infinity,
      takesOver,
      leastEpoch: setting.clocks?.[at] ?? 0,
    };
    const caller = whole.callers[at]!;
    if (caller.outcome !== null) return whole;
    const [state, ...effects] = stepOnce(call, caller.state, event);
    const version = "record" in event ? Number(event.record?.version ?? 0) : 0;
    const next = effects.reduce((each, effect) => carryOut(each, effect, version), { ...caller, state });
    // Otherwise these timers have no effect.
    const [lease, tenure] = [state.phase === "waiting" ? next.lease : 0, next.work === "live" ? next.tenure : 0];
    return change(whole, at, { ...next, lease, tenure });
  };

  /** The store answers a request, or the answer arrives. */
  const fly = (whole: Whole, at: number): Whole => {
    const [{ flight }, { record }] = [whole.callers[at]!, whole];
    if (flight === null) return whole;
    const landed = change(whole, at, { flight: null });
    if (flight.type === "record" || flight.type === "written") return feed(landed, at, flight);
    const { over } = flight;
    if (flight.type === "read" || over !== (record?.version ?? null)) {
      return change(whole, at, { flight: { type: "record", over, record } });
    }
    if (Number(over ?? 0) >= writes) return whole;
    const next = { ...flight.record, version: `${Number(over ?? 0) + 1}` };
    const owesReport = whole.callers[at]!.owesReport || (record?.status === "running" && record.runner !== `${at}`);
    return change({ ...whole, record: next }, at, {
      owesReport,
      flight: { type: "written", over, record: next, isLate: false },
    });
  };

  /** The tenures of a call run out, for its writes up to a version. */
  const expire = (whole: Whole, at: number, version: number): Whole => {
    const { flight, tenure } = whole.callers[at]!;
    const isLate = flight?.type === "written" && Number(flight.record.version) <= version;
    const next = isLate ? change(whole, at, { flight: { ...flight, isLate } }) : whole;
    return tenure > 0 && tenure <= version ? feed(change(next, at, { tenure: 0 }), at, { type: "tenure" }) : next;
  };

  const end = (whole: Whole, at: number, hasFailed: boolean): Whole => {
    const { work } = whole.callers[at]!;
    if (work !== "live" && work !== "aborted" && work !== "stuck") return whole;
    const ended = change(whole, at, { work: work === "live" && !hasFailed ? "complete" : "failed" });
    return feed(ended, at, { type: "ended", hasFailed });
  };

  const giveUp = (whole: Whole, at: number): Whole =>
    whole.callers[at]!.work === "aborted" ? feed(change(whole, at, { work: "stuck" }), at, { type: "stuck" }) : whole;

  const endLease = (whole: Whole, at: number): Whole => {
    const { lease } = whole.callers[at]!;
    if (lease === 0) return whole;
    const expired = slots.reduce((each, _, other) => expire(each, other, lease), whole);
    return feed(change(expired, at, { lease: 0 }), at, { type: "lease" });
  };

  type Action = readonly [string, (whole: Whole) => Whole];
  const listActions = (at: number): readonly Action[] => [
    ...(["tick", "cancel", "exhausted"] as const).map(
      (type): Action => [`${type} ${at}`, (w) => feed(w, at, { type })],
    ),
    [`message ${at}`, (whole) => fly(whole, at)],
    [`tenure ${at}`, (whole) => expire(whole, at, whole.callers[at]!.tenure || writes)],
    [`lease ${at}`, (whole) => endLease(whole, at)],
    [`work ${at} returns`, (whole) => end(whole, at, false)],
    [`work ${at} throws`, (whole) => end(whole, at, true)],
    [`work ${at} is given up`, (whole) => giveUp(whole, at)],
  ];
  const actions = new Map(slots.flatMap((_, at) => listActions(at)));
  const durations = Object.fromEntries([...actions.keys()].map((name) => [name, 1]));
  const caller: Caller = {
    state: newOnce,
    flight: null,
    work: "none",
    owesReport: false,
    epoch: 0,
    tenure: 0,
    lease: 0,
    outcome: null,
  };
  return {
    name: "run-once",
    init: () => ({ record: null, callers: slots.map(() => caller) }),
    step: (_cluster, whole, event) =>
      event.type === "timeout"
        ? [actions.get(event.timer)!(whole), setTimer(event.timer)]
        : [whole, ...[...actions.keys()].map((name) => setTimer(name))],
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => durations,
  };
}

/** @param version - that of the record in the event */
function carryOut(caller: Caller, effect: OnceEffect, version: number): Caller {
  switch (effect.type) {
    case "read":
    case "write":
      return { ...caller, flight: effect };
    case "watch":
      return { ...caller, lease: version };
    case "extend":
      return { ...caller, tenure: version };
    case "start":
      // A second start of one call shows as an epoch of -1.
      return {
        ...caller,
        work: "live",
        owesReport: caller.owesReport && effect.previous?.status !== "running",
        epoch: caller.work === "none" ? effect.epoch : -1,
      };
    case "abort":
      return { ...caller, work: caller.work === "live" ? "aborted" : caller.work };
    case "return":
      return { ...caller, outcome: effect.outcome, flight: null };
  }
}
