/** Makes a model of one process from a whole system. Its steps are timers that may fire at any moment. */
import { always, eventuallyAlways, sometimes } from "../../../../spec/claim.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";

export interface Machine {
  /** The number of a state of the system. With the large states themselves, a search takes five times as long. */
  readonly State: number;
  readonly Message: never;
  readonly Timer: string;
  readonly Request: { readonly type: string };
  readonly Durable: null;
  readonly Parameters: null;
}

export type Actions<Whole> = Readonly<Record<string, (whole: Whole) => Whole>>;
type Test<Whole> = (whole: Whole) => boolean;

/** A claim, and the situation that it is about as its witness. */
type Statement<Whole> = readonly [name: string, holds: Test<Whole>, situation: string, occurs: Test<Whole>];

interface Parts<Whole> {
  readonly first: Whole;
  /** In a fair run, each of these happens again and again. */
  readonly steps: Actions<Whole>;
  /** These are requests, so they never have to happen. */
  readonly faults?: Actions<Whole>;
  /** Gives the state that stands for all equivalent ones. It must leave that state as it is. */
  readonly normalize?: (whole: Whole) => Whole;
  readonly invariants: readonly Statement<Whole>[];
  /** These must become true and stay true. */
  readonly goals?: readonly Statement<Whole>[];
}

export function createMachine<Whole>(name: string, parts: Parts<Whole>): Model<Machine> {
  const { first, steps, faults = {}, invariants, goals = [], normalize } = parts;
  const timers = Object.keys(steps);
  const durations = Object.fromEntries(timers.map((timer) => [timer, 1]));
  const states: { readonly whole: Whole; readonly next: Map<unknown, number> }[] = [];
  const numbers = new Map<string, number>();
  const numberOf = (whole: Whole): number => {
    const text = JSON.stringify(whole);
    const known = numbers.get(text);
    if (known !== undefined) return known;
    const normal = normalize?.(whole) ?? whole;
    const number = normal === whole ? states.push({ whole, next: new Map() }) - 1 : numberOf(normal);
    numbers.set(text, number);
    return number;
  };
  const take = (action: (whole: Whole) => Whole, state: number): number => {
    const { whole, next } = states[state]!;
    if (!next.has(action)) {
      const after = action(whole);
      next.set(action, after === whole ? state : numberOf(after));
    }
    return next.get(action)!;
  };
  const lift =
    (test: Test<Whole>) =>
    ({ processes: [view] }: World<Machine>): boolean =>
      test(states[view!.state!]!.whole);
  const state = (
    kind: typeof always<Machine> | typeof eventuallyAlways<Machine>,
    statements: readonly Statement<Whole>[],
  ) =>
    statements.map(([claim, holds, situation, occurs]) =>
      kind(claim, lift(holds), { witness: sometimes<Machine>(situation, lift(occurs)) }),
    );

  return {
    protocol: {
      name,
      init: () => numberOf(first),
      step(_cluster, before, event) {
        if (event.type === "timeout") return [take(steps[event.timer]!, before), setTimer(event.timer)];
        if (event.type === "request") return [take(faults[event.request.type]!, before)];
        return [before, ...timers.map((timer) => setTimer(timer))];
      },
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => durations,
    },
    requests: () => Object.keys(faults).map((type) => ({ type })),
    claims: [...state(always, invariants), ...state(eventuallyAlways, goals)],
    parameters: null,
  };
}
