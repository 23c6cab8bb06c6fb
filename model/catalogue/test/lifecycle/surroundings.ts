/**
 * The lifecycle of `impl/hosts/lifecycle.ts` as a protocol of one process. The algorithm, the program and its works are
 * timers that may fire in any order, so a search covers runs of any length.
 */
import type { Life, LifeEffect, LifeEvent, LifeStep, LifeTimer } from "../../../../impl/hosts/lifecycle.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Protocol } from "../../../../spec/protocol.ts";

/** The reducer to explore. */
export interface Reducer {
  readonly newLife: Life;
  stepLife(life: Life, event: LifeEvent): LifeStep;
  routeCall(life: Life): Route;
}

type Route = "self" | "other" | "wait" | "stuck" | "closed";

/** What the host and the program see. It follows from events and effects alone, never from the reducer's state. */
export interface Seen {
  /** Whether the algorithm gives this process the lead. */
  readonly holds: boolean;
  readonly hasReign: boolean;
  /** A run is `overdue` if its limit has expired, or if the host has abandoned it. */
  readonly works: readonly ("idle" | "live" | "returned" | "aborted" | "overdue")[];
  readonly armed: readonly LifeTimer[];
  readonly abstains: boolean;
  /** Whether a work has failed in its reign, and no delay has passed since. */
  readonly owesDelay: boolean;
  /**
   * Whether the others have had their turn: it has waited or declined since its work is overdue, since the last reign
   * of another process, and since it last gave up a reign.
   */
  readonly hasWaited: boolean;
  readonly vacancy: "none" | "unreported" | "reported";
  readonly isCloseCalled: boolean;
  readonly hasLeft: boolean;
  readonly mayLead: boolean;
  /** The other leader that the algorithm names. A `namesake` has not shown that it is alive. */
  readonly other: "none" | "namesake" | "alive";
  /** The local calls of `withLeader` that run and are within their limit, the oldest first. */
  readonly calls: readonly ("live" | "aborted")[];
}

/** What a single step can do wrong. */
export type Misstep =
  | "the lead is given up under the work"
  | "work gets less than its limit"
  | "a limit expires without a report"
  | "work starts after close"
  | "work starts outside a reign, or twice"
  | "work does not start"
  | "the lead is given up under a call"
  | "a call gets less than its limit"
  | "a call goes to the wrong place"
  | "a vacancy is not counted anew"
  | "a failure does not lengthen the delay"
  | "a vacancy is reported twice, or wrongly";

export interface InSurroundings {
  readonly State: { readonly life: Life; readonly seen: Seen; readonly missteps: readonly Misstep[] };
  readonly Message: never;
  readonly Timer: string;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

const timers: readonly LifeTimer[] = ["grace", "rest", "decline", "steady", "vacancy", "turn", "offer"];
const isRunning = (work: Seen["works"][number] | undefined): boolean =>
  work === "live" || work === "aborted" || work === "overdue";

/** The reducer with this number of works, and at most this number of local calls at a time. */
export function surround(
  { newLife, stepLife, routeCall }: Reducer,
  works: number,
  mostFailures: number,
  calls: number,
): Protocol<InSurroundings> {
  const events = listEvents(works);
  const durations = Object.fromEntries([...events.keys()].map((name) => [name, 1]));
  const seen: Seen = {
    holds: false,
    hasReign: false,
    works: [],
    armed: [],
    abstains: false,
    owesDelay: false,
    hasWaited: false,
    vacancy: "none",
    isCloseCalled: false,
    hasLeft: false,
    mayLead: true,
    other: "none",
    calls: [],
  };
  return {
    name: "lifecycle",
    init: () => ({ life: newLife, seen, missteps: [] }),
    step(_cluster, state, happening) {
      if (happening.type !== "timeout") return [state, ...[...events.keys()].map((name) => setTimer(name))];
      const event = events.get(happening.timer)!;
      if (!canHappen(state.seen, event, calls)) return [state, setTimer(happening.timer)];
      const [life, ...effects] = stepLife(state.life, event);
      const missteps = findMissteps(state.seen, event, effects);
      const mustGrow = event.type === "ended" && event.hasFailed && state.seen.works[event.work] === "live";
      const mayShrink = life.stage === "closed" || (event.type === "timeout" && event.timer === "steady");
      const least = mayShrink ? 0 : Math.min(mostFailures, state.life.failures + (mustGrow ? 1 : 0));
      if (life.failures < least) missteps.push("a failure does not lengthen the delay");
      const next = effects.reduce(seeEffect, seeEvent(state.seen, event));
      if (routeCall(life) !== expectRoute(next)) missteps.push("a call goes to the wrong place");
      return [{ life, seen: next, missteps }, setTimer(happening.timer)];
    },
    durable: () => null,
    leadership: ({ self }, state) => ({ leader: state.seen.hasReign ? self : null }),
    timers: () => durations,
  };
}

function listEvents(works: number): ReadonlyMap<string, LifeEvent> {
  const plain = [
    "elected",
    "following",
    "vacant",
    "absent",
    "served",
    "resign",
    "close",
    "abandon",
    "confirmed",
    "called",
  ] as const;
  return new Map<string, LifeEvent>([
    ...plain.map((type) => [type, { type }] as const),
    ["following a namesake", { type: "following", isDoubtful: true }],
    ["may lead", { type: "permit", mayLead: true }],
    ["may not lead", { type: "permit", mayLead: false }],
    ["a live call ends", { type: "returned", wasAborted: false }],
    ["an aborted call ends", { type: "returned", wasAborted: true }],
    ...timers.map((timer) => [timer, { type: "timeout", timer }] as const),
    ...Array.from({ length: works }, (_, work) => [
      [`work ${work} starts`, { type: "start", work }] as const,
      [`work ${work} returns`, { type: "ended", work, hasFailed: false }] as const,
      [`work ${work} throws`, { type: "ended", work, hasFailed: true }] as const,
    ]).flat(),
  ]);
}

function expectRoute({ isCloseCalled, hasReign, other, works }: Seen): Route {
  if (hasReign && works.includes("overdue")) return "stuck";
  if (hasReign) return works.includes("idle") || works.includes("aborted") ? "wait" : "self";
  if (isCloseCalled) return "closed";
  return other === "alive" ? "other" : "wait";
}

function canHappen(seen: Seen, event: LifeEvent, mostCalls: number): boolean {
  const { armed, works, calls } = seen;
  if (event.type === "called") return expectRoute(seen) === "self" && calls.length < mostCalls;
  if (event.type === "returned") return calls.includes(event.wasAborted ? "aborted" : "live");
  if (event.type === "timeout") return armed.includes(event.timer);
  if (event.type === "start") return event.work <= works.length;
  return event.type !== "ended" || isRunning(works[event.work]);
}

function seeEvent(seen: Seen, event: LifeEvent): Seen {
  const overdue = seen.works.map((work) => (work === "aborted" ? "overdue" : work));
  const liveCalls = seen.calls.filter((call) => call === "live");
  switch (event.type) {
    case "confirmed":
      return { ...seen, other: seen.other === "none" ? "none" : "alive" };
    case "permit": {
      const countsAnew = event.mayLead && !seen.mayLead && seen.vacancy !== "none";
      return { ...seen, mayLead: event.mayLead, vacancy: countsAnew ? "unreported" : seen.vacancy };
    }
    case "called":
      return { ...seen, calls: [...seen.calls, "live"] };
    case "returned":
      return { ...seen, calls: event.wasAborted ? seen.calls.slice(1) : seen.calls.slice(0, -1) };
    case "elected":
      return { ...seen, holds: true, other: "none" };
    case "following":
      return { ...seen, holds: false, vacancy: "none", other: event.isDoubtful ? "namesake" : "alive" };
    case "absent":
      return { ...seen, holds: false, vacancy: "none", other: "none" };
    case "vacant":
      return { ...seen, holds: false, other: "none", vacancy: seen.vacancy === "none" ? "unreported" : seen.vacancy };
    case "served":
      return { ...seen, hasWaited: seen.hasWaited && seen.hasReign };
    case "resign":
      return seen;
    case "close":
      return { ...seen, isCloseCalled: true };
    case "abandon":
      return { ...seen, works: overdue, calls: liveCalls };
    case "start":
      return event.work === seen.works.length ? { ...seen, works: [...seen.works, "idle"] } : seen;
    case "ended": {
      const isLive = seen.works[event.work] === "live";
      const works = seen.works.with(event.work, isLive ? "returned" : "idle");
      const hasWaited = seen.hasWaited && works.includes("overdue");
      return { ...seen, works, hasWaited, owesDelay: seen.owesDelay || (isLive && event.hasFailed) };
    }
    case "timeout":
      return {
        ...seen,
        armed: seen.armed.filter((timer) => timer !== event.timer),
        works: event.timer === "grace" ? overdue : seen.works,
        calls: event.timer === "grace" ? liveCalls : seen.calls,
        owesDelay: seen.owesDelay && event.timer !== "rest",
        hasWaited: ["turn", "decline"].includes(event.timer) ? seen.works.includes("overdue") : seen.hasWaited,
      };
  }
}

function seeEffect(seen: Seen, effect: LifeEffect): Seen {
  switch (effect.type) {
    case "begin":
      return { ...seen, hasReign: true, vacancy: "none" };
    case "end": {
      const works = seen.works.map((work) => (work === "live" ? "aborted" : work === "returned" ? "idle" : work));
      const wasTaken = ["replaced", "not-confirmed", "stopped"].includes(effect.reason);
      return {
        ...seen,
        hasReign: false,
        hasWaited: seen.hasWaited && wasTaken,
        works,
        calls: seen.calls.map(() => "aborted"),
      };
    }
    case "run":
      return { ...seen, works: seen.works.with(effect.work, "live") };
    case "release":
    case "leave":
      return { ...seen, holds: false, hasLeft: seen.hasLeft || effect.type === "leave" };
    case "abstain":
      return { ...seen, abstains: effect.abstains };
    case "arm":
    case "disarm": {
      const isArmed = (timer: LifeTimer): boolean =>
        timer === effect.timer ? effect.type === "arm" : seen.armed.includes(timer);
      return { ...seen, armed: timers.filter(isArmed) };
    }
    case "report":
      return effect.what === "vacancy" ? { ...seen, vacancy: "reported" } : seen;
  }
}

function findMissteps(before: Seen, event: LifeEvent, effects: readonly LifeEffect[]): Misstep[] {
  const found = new Set<Misstep>();
  const note = (isWrong: boolean, misstep: Misstep): void => void (isWrong && found.add(misstep));
  const armsGrace = effects.some((effect) => effect.type === "arm" && effect.timer === "grace");
  const stuck = before.works.includes("aborted") ? "stuck" : "stuck call";
  const reportsStuck = effects.some((effect) => effect.type === "report" && effect.what === stuck);
  let seen = seeEvent(before, event);
  note(event.type === "timeout" && event.timer === "grace" && !reportsStuck, "a limit expires without a report");
  const armsVacancy = effects.some((effect) => effect.type === "arm" && effect.timer === "vacancy");
  const mustCountAnew = seen.mayLead && !before.mayLead && seen.vacancy !== "none" && !seen.isCloseCalled;
  note(mustCountAnew && !armsVacancy, "a vacancy is not counted anew");
  const mustRun = event.type === "start" && seen.hasReign && seen.works[event.work] === "idle";
  note(mustRun && !effects.some(({ type }) => type === "run"), "work does not start");
  for (const effect of effects) {
    const { works, hasReign, isCloseCalled, vacancy } = seen;
    if (effect.type === "release" || effect.type === "leave")
      note(hasReign || works.includes("live") || works.includes("aborted"), "the lead is given up under the work");
    if (effect.type === "release" || effect.type === "leave")
      note(seen.calls.length > 0, "the lead is given up under a call");
    if (effect.type === "end") note(seen.calls.includes("live") && !armsGrace, "a call gets less than its limit");
    if (effect.type === "end") note(works.includes("live") && !armsGrace, "work gets less than its limit");
    if (effect.type === "run" || effect.type === "begin") note(isCloseCalled, "work starts after close");
    if (effect.type === "run")
      note(!hasReign || works[effect.work] !== "idle", "work starts outside a reign, or twice");
    if (effect.type === "report" && effect.what === "vacancy")
      note(vacancy !== "unreported", "a vacancy is reported twice, or wrongly");
    seen = seeEffect(seen, effect);
  }
  return [...found];
}
