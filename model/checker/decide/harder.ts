/** What a scenario leaves out unless the user has set it: other lengths of its fault, and requests. */
import type { Scenario } from "../semantics/scenario.ts";

/** The fields of a scenario that say how long a fault lasts. */
export const tickBudgets = ["missedTicks", "extraTicks", "lateTicks"] as const;

export type TickBudget = (typeof tickBudgets)[number];

/** A pause, a fast clock or late messages, whose ticks the user has not set. */
export interface OpenFault {
  readonly budget: TickBudget;
  readonly shorter: number;
  readonly longer: readonly number[];
  /** Whether a timeout may be a count in the state, which no timer shows. */
  readonly mayBeCounted?: boolean;
}

/** A scenario that is tried after the given one, what differs in it, and how it is explored. */
export interface Harder {
  readonly scenario: Scenario;
  readonly change: "shorter fault" | "longer fault" | "requests" | "requests without bounds";
  /** A "glance" has the first levels alone. A "pursuit" is a far search, made only after a suspicious run. */
  readonly way: "search" | "walks" | "glance" | "pursuit";
}

/** The most requests in one run. */
export const mostRequests = 3;

/** A fault with its two longer forms. These outlast several timers in a row, or a small count of them. */
export function openFault(budget: TickBudget, ticks: number, shorter: number = ticks): OpenFault {
  const lengthen = (from: number): number => 12 + 3 * from;
  return { budget, shorter, longer: [lengthen(ticks), lengthen(lengthen(ticks))] };
}

/** The scenarios to try, in their order. */
export function listHarder(given: Scenario, fault: OpenFault | undefined, addsRequests: boolean): readonly Harder[] {
  const { budget = "missedTicks", shorter = given.missedTicks, longer = [] } = fault ?? {};
  const ticks = given[budget] ?? 0;
  const short = shorter < ticks ? [{ [budget]: shorter }] : [];
  const long = longer.filter((each) => each > ticks).map((each) => ({ [budget]: each }));
  const count = addsRequests ? Math.max(0, mostRequests - given.requests) : 0;
  const asked = Array.from({ length: count }, (_, i) => ({ requests: given.requests + i + 1 }));
  const unbounded = asked.map((one) => ({ ...one, bounds: {} }));
  const inLong = (one?: Partial<Scenario>): readonly object[] => (one ? long.map((each) => ({ ...each, ...one })) : []);
  const list = (change: Harder["change"], way: Harder["way"], all: readonly object[]): readonly Harder[] =>
    all.map((fields) => ({ change, way, scenario: { ...given, ...fields } }));
  const searched = [...long, ...inLong(asked[0])];
  const counted = fault?.mayBeCounted === true ? searched : [];
  return [
    ...list("shorter fault", "search", short),
    ...list("longer fault", "walks", long),
    ...list("requests", "search", asked),
    ...list("requests", "walks", asked.slice(-1)),
    ...list("longer fault", "walks", inLong(asked.at(-1))),
    ...list("requests without bounds", "search", unbounded),
    ...list("requests", "glance", given.requests === 0 ? asked.slice(0, 1) : []),
    ...list("longer fault", "search", searched),
    ...list("longer fault", "glance", counted),
    ...list("longer fault", "pursuit", counted),
  ];
}
