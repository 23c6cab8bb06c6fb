/** Computes the costs of an election for one number of processes, over all its configurations. */

import type { Configuration } from "../../../spec/vocabulary.ts";
import {
  type Arrival,
  type Cost,
  type Costs,
  calmScenario,
  costing,
  type GoingRound,
  goingRound,
  InputError,
  type Limits,
  type Progress,
  type Scenario,
  type Trace,
} from "../../checker/index.ts";
import type { CostSubject } from "./subjects.ts";

/** The highest and lowest cost of elections, over several configurations. */
export type Range =
  | {
      readonly kind: "exact";
      readonly most: number;
      readonly least: number | null;
      /** The mean over the configurations; `null` unless the cost of each one is the same in every schedule. */
      readonly mean: number | null;
      readonly trace: Trace;
    }
  | { readonly kind: "unbounded"; readonly least: number | null; readonly trace: Trace }
  /**
   * The exploration was not finished, or was cut by a bound. `seen` is the highest cost found, but not the
   * worst case.
   */
  | { readonly kind: "open"; readonly seen: number; readonly least: number | null }
  | { readonly kind: "never" };

/** The results for one number of processes. */
export interface Reckoned {
  readonly nodes: number;
  readonly configurations: number;
  readonly states: number;
  readonly isFinished: boolean;
  /**
   * Whether silent transitions were taken at once. This leaves fewer states, but the lowest number of
   * messages is not known.
   */
  readonly isReduced: boolean;
  /** Whether a bound cut off successors. */
  readonly isCut: boolean;
  readonly arrives: Arrival;
  readonly messages: Range;
  readonly ticks: Range;
}

/** The scenario of an election for a number of processes. Its only fault is the crash, if the election is about one. */
export function costScenario({ from, bounds }: CostSubject, nodes: number): Scenario {
  return { ...calmScenario, nodes, bounds, crashes: from === "beginning" ? 0 : 1 };
}

/** The limits, and whether to use a reduction. */
export interface ReckonOptions extends Limits {
  /**
   * Whether to take silent transitions at once: always, never (the default), or if the exploration cannot be
   * finished otherwise.
   */
  readonly reduction?: boolean | "where needed";
}

/**
 * Computes the costs of one configuration after the other, because they have no states in common.
 *
 * @param options - `maxStates` limits the states of all configurations together
 */
export function* reckoning(
  subject: CostSubject,
  nodes: number,
  { reduction = false, ...limits }: ReckonOptions,
): Generator<Progress, Reckoned> {
  if (subject.relativeEpochs) {
    const found = yield* reckoned(subject, nodes, limits, false);
    return found.messages.kind !== "open" || limits.signal?.aborted === true ? found : withoutMost(subject, found);
  }
  if (reduction === false) return yield* reckoned(subject, nodes, limits, false);
  const whole = reduction === true ? null : yield* reckoned(subject, nodes, limits, false);
  if (whole?.isFinished === true || limits.signal?.aborted === true) return whole!;
  const reduced = yield* untilRefused(reckoned(subject, nodes, limits, true));
  return reduced ?? whole ?? (yield* reckoned(subject, nodes, limits, false));
}

/**
 * The number of random steps in the search for a run that repeats, and the seeds that are tried one after the
 * other.
 */
const mostTried = 100_000;
const seedsTried = [1, 2, 3, 4, 5] as const;

/**
 * If there are too many states or a bound cut some off, a run that repeats can still show that there is no
 * worst case.
 */
function withoutMost({ model, from, ...subject }: CostSubject, found: Reckoned): Reckoned {
  const { nodes, messages, ticks } = found;
  // A single run ends without bounds.
  const scenario = { ...costScenario({ model, from, ...subject }, nodes), bounds: {} };
  let round: GoingRound | null = null;
  for (const seed of seedsTried) {
    round ??= goingRound(model, scenario, { from, relativeEpochs: true, steps: mostTried, seed });
  }
  if (round === null) return found;
  const { trace } = round;
  const told = (range: Range): Range => {
    const least = "least" in range ? range.least : null;
    return range.kind === "open" ? { kind: "unbounded", least, trace } : range;
  };
  return { ...found, messages: told(messages), ticks: told(ticks) };
}

/** The result with a reduction; `null` if the reduction is refused. */
function* untilRefused(steps: Generator<Progress, Reckoned>): Generator<Progress, Reckoned | null> {
  try {
    return yield* steps;
  } catch (error) {
    if (error instanceof InputError && ["reduction-size", "reduction-inbox", "costs-circle"].includes(error.code))
      return null;
    throw error;
  }
}

function* reckoned(
  subject: CostSubject,
  nodes: number,
  { maxStates = Number.POSITIVE_INFINITY, ...limits }: Limits,
  isReduced: boolean,
): Generator<Progress, Reckoned> {
  const configurations = subject.configurations?.(nodes) ?? [null];
  const all: Costs[] = [];
  let states = 0;
  for (const configuration of configurations) {
    const model = configuration === null ? subject.model : { ...subject.model, configurations: only(configuration) };
    const left = Math.max(1, maxStates - states);
    const options = {
      ...limits,
      from: subject.from,
      relativeEpochs: subject.relativeEpochs,
      reduction: isReduced,
      ...(left === Number.POSITIVE_INFINITY ? {} : { maxStates: left }),
    };
    const found = yield* costing(model, costScenario(subject, nodes), options);
    all.push(found);
    states += found.states;
    if (found.stopped !== null) break;
  }
  const isFinished = all.every(({ stopped }) => stopped === null);
  const isComplete = all.length === configurations.length;
  return {
    ...{ nodes, states, isFinished, isReduced },
    configurations: configurations.length,
    isCut: all.some(({ cut }) => cut > 0),
    arrives: arrivalOf(all, isFinished),
    messages: rangeOf(
      all.map(({ messages }) => messages),
      isComplete,
    ),
    ticks: rangeOf(
      all.map(({ ticks }) => ticks!),
      isComplete,
    ),
  };
}

function only(configuration: Configuration): () => readonly Configuration[] {
  return () => [configuration];
}

/** The worst result over all configurations. */
function arrivalOf(all: readonly Costs[], isFinished: boolean): Arrival {
  const found = new Set(all.map(({ arrives }) => arrives));
  for (const worst of ["not always", "undecided"] as const) if (found.has(worst)) return worst;
  if (!isFinished) return "undecided";
  return (["almost surely", "always"] as const).find((arrival) => found.has(arrival)) ?? null;
}

/** @param isComplete - whether all configurations were explored, to the end or not */
function rangeOf(all: readonly Cost[], isComplete: boolean): Range {
  const unbounded = all.find(({ kind }) => kind === "unbounded");
  // If the lowest cost of one configuration is not known, the lowest of all is not known either.
  const leasts = all.flatMap((cost) => ("least" in cost && cost.least !== null ? [cost.least] : []));
  const least = isComplete && leasts.length === all.length ? Math.min(...leasts) : null;
  if (unbounded?.kind === "unbounded") return { kind: "unbounded", least, trace: unbounded.trace };
  if (!isComplete || all.some(({ kind }) => kind === "open")) {
    const seen = all.map((cost) => (cost.kind === "open" ? cost.seen : cost.kind === "exact" ? cost.most : 0));
    return { kind: "open", seen: Math.max(0, ...seen), least };
  }
  const exact = all.filter((cost) => cost.kind === "exact");
  const [first, ...rest] = exact;
  if (first === undefined) return { kind: "never" };
  const dearest = rest.reduce((worst, cost) => (cost.most > worst.most ? cost : worst), first);
  const isFixed = exact.every((cost) => cost.most === cost.least);
  const mean = isFixed ? exact.reduce((sum, cost) => sum + cost.most, 0) / exact.length : null;
  return { kind: "exact", most: dearest.most, least, mean, trace: dearest.trace };
}
