/** Searches for an expensive run of a scenario that has too many states to compute the worst case. */
import { eventually } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import type { Path } from "../trace/path.ts";
import { retaken, traceOf } from "../trace/trace.ts";
import { InputError, shown } from "../util/errors.ts";
import { VectorMap } from "../util/int-maps.ts";
import type { Choose } from "../util/random.ts";
import { choosingBy } from "../util/random.ts";
import { StatesBeforeCrash } from "./before-crash.ts";
import { charged, chargesOf, crashes, sentAtTheStart } from "./charges.ts";
import { isOneCrash } from "./counted.ts";
import type { CostOptions } from "./options.ts";
import { allFollowOne, type Currency } from "./options.ts";

/** Options for {@link atLeast}: what costs are counted, and how many runs are compared. */
export interface AtLeastOptions<V extends Vocabulary>
  extends Pick<CostOptions<V>, "parameters" | "from" | "until" | "counts"> {
  /** What to maximise; messages by default. */
  readonly currency?: Currency;
  /** How many runs are kept after each step: an integer of at least 1. */
  readonly width: number;
  /**
   * How many random runs to a crash to begin with, if there are too many states before it: an
   * integer of at least 1. Default: 100.
   */
  readonly departures?: number;
  /** The seed of all random choices: an integer of at least 0. */
  readonly seed: number;
}

/** An expensive run. It proves that the worst case costs at least as much. */
export interface AtLeast {
  readonly cost: number;
  readonly trace: Trace;
  /** The number of steps before counting begins. */
  readonly countedFrom: number;
}

/** A run so far, as its last step and the run before it. */
interface Run {
  readonly state: Int32Array;
  readonly cost: number;
  readonly by: { readonly transition: TransitionId; readonly before: Run } | null;
}

/** At most this many states before the crash are explored to find all states to which it can lead. */
const mostBefore = 100_000;

/** At most this many steps are taken up to the crash, and again from there on. */
const mostSteps = 1_000;

/**
 * Searches for an expensive run, for scenarios with too many states to compute the worst case.
 *
 * @remarks
 * This is a beam search: many runs are extended at once, step by step. Of the runs that reach the
 * same state the most expensive one is kept. Of all states, half of `width` are those whose runs
 * have cost the most, messages in flight included. The other half is spread evenly over the rest.
 * The result is checked by running the protocol again, so it proves that the worst case costs at
 * least as much. The worst case may cost more.
 *
 * @returns `null` if no run that reaches the goal was found
 * @throws InputError if model, scenario or options are invalid
 * @throws ProtocolError if the protocol breaks its contract
 */
export function atLeast<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: AtLeastOptions<V>,
): AtLeast | null {
  const { width, departures = 100, seed, from = "beginning", until = allFollowOne } = options;
  for (const [name, value] of Object.entries({ width, departures: departures })) {
    if (Number.isInteger(value) && value >= 1) continue;
    throw new InputError("options-width", `atLeast: ${name} is ${shown(value)}: give an integer of at least 1`);
  }
  const goal = eventually<V>("the goal", until ?? (() => false));
  const { model: complete, space } = openStateSpace("atLeast", model, scenario, () => [goal], options.parameters);
  const search = new CostSearch(space, options);
  const choose = choosingBy(seed);
  const first = from === "beginning" ? search.initialRuns() : search.runsToCrash(departures, choose);
  const worst = search.worstCase(first, width);
  if (worst === null) return null;
  const path = search.pathOf(worst);
  const trace = retaken(complete, traceOf(space, path));
  const isCrash = ({ kind }: TransitionId): boolean => crashes.includes(kind);
  return { cost: worst.cost, trace, countedFrom: from === "beginning" ? 0 : path.transitions.findIndex(isCrash) + 1 };
}

class CostSearch<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #options: AtLeastOptions<V>;
  readonly #costOf: (state: Int32Array, transition: TransitionId) => number;
  /** The states before the crash, if they were explored. */
  #before: StatesBeforeCrash<V> | null = null;

  constructor(space: StateSpace<V>, options: AtLeastOptions<V>) {
    const { counts = () => true, currency = "messages" } = options;
    const labelOf = chargesOf(space, counts);
    this.#space = space;
    this.#options = options;
    this.#costOf = (state, transition) => charged[currency](labelOf(state, transition));
  }

  /** The initial states, with the costs of their start steps. */
  initialRuns(): readonly Run[] {
    const { counts = () => true, currency = "messages" } = this.#options;
    const space = this.#space;
    return this.#initial().map((state) => {
      const { configuration } = space.environments.faultState(state[space.size]!);
      return { state, cost: currency === "ticks" ? 0 : sentAtTheStart(space, configuration, counts), by: null };
    });
  }

  /**
   * Runs up to a crash after which the goal must be reached again: to all possible states after it
   * if these can be found, otherwise random ones.
   */
  runsToCrash(count: number, choose: Choose): readonly Run[] {
    if (isOneCrash(this.#space, this.#options.from ?? "beginning")) {
      const before = new StatesBeforeCrash(this.#space, this.#options.from === "crash at rest");
      for (const _ of before.explore({ maxStates: mostBefore }));
      if (before.unfinished === null) {
        this.#before = before;
        return before.starts.map((state) => ({ state, cost: 0, by: null }));
      }
    }
    return Array.from({ length: count }, () => this.#randomCrash(choose)).filter((run) => run !== null);
  }

  /** The path of a run from an initial state. */
  pathOf(last: Run): Path {
    const states: Int32Array[] = [];
    const transitions: TransitionId[] = [];
    for (let run: Run | null = last; run !== null; run = run.by?.before ?? null) {
      states.unshift(run.state);
      if (run.by !== null) transitions.unshift(run.by.transition);
    }
    if (this.#before === null) return { states, transitions };
    const before = this.#before.pathTo(states[0]!);
    return { states: [...before.states, ...states.slice(1)], transitions: [...before.transitions, ...transitions] };
  }

  /** The most expensive run to a goal that was found. */
  worstCase(first: readonly Run[], width: number): Run | null {
    let worst: Run | null = null;
    let level = first;
    for (let steps = 0; level.length > 0 && steps < mostSteps; steps++) {
      const places = new VectorMap(this.#space.size + 1);
      const next: Run[] = [];
      for (const run of level) {
        for (const after of this.#successors(run)) {
          if (this.#isGoal(after.state)) {
            if (worst === null || after.cost > worst.cost) worst = after;
            continue;
          }
          const place = places.get(after.state);
          if (place < 0) {
            places.set(after.state, next.length);
            next.push(after);
          } else if (after.cost > next[place]!.cost) next[place] = after;
        }
      }
      level = this.#chosenOf(next, width);
    }
    return worst;
  }

  /** Half of them have cost the most, messages in flight included. The others are spread evenly over the rest. */
  #chosenOf(runs: readonly Run[], width: number): readonly Run[] {
    if (runs.length <= width) return runs;
    const worth = ({ state, cost }: Run): number => cost + this.#inFlight(state);
    const sorted = runs
      .map((run) => ({ run, worth: worth(run) }))
      .sort((one, other) => other.worth - one.worth)
      .map(({ run }) => run);
    const best = Math.ceil(width / 2);
    const others = width - best;
    const apart = (sorted.length - best) / others;
    const spread = Array.from({ length: others }, (_, i) => sorted[best + Math.floor(i * apart)]!);
    return [...sorted.slice(0, best), ...spread];
  }

  #randomCrash(choose: Choose): Run | null {
    const isAtRest = this.#options.from === "crash at rest";
    const initial = this.#initial();
    let run: Run = { state: initial[choose(initial.length)]!, cost: 0, by: null };
    for (let steps = 0; steps < mostSteps; steps++) {
      const successors = this.#successors(run);
      const isCrash = ({ by }: Run): boolean => crashes.includes(by!.transition.kind);
      if (this.#isGoal(run.state) && (!isAtRest || this.#inFlight(run.state) === 0) && choose(4) === 0) {
        const departures = successors.filter((after) => isCrash(after) && !this.#isGoal(after.state));
        if (departures.length > 0) return { ...departures[choose(departures.length)]!, cost: 0 };
      }
      const others = successors.filter((after) => !isCrash(after));
      if (others.length === 0) return null;
      run = { ...others[choose(others.length)]!, cost: 0 };
    }
    return null;
  }

  #successors(run: Run): readonly Run[] {
    const { state, cost } = run;
    const found: Run[] = [];
    const runs = new SuccessorEnumerator(this.#space, {
      take: (next, environment, _change, transition) => {
        const after = Int32Array.of(...next, environment);
        found.push({
          state: after,
          cost: cost + this.#costOf(state, transition),
          by: { transition, before: run },
        });
      },
      beyond: () => {},
    });
    this.#space.expand(state.subarray(0, this.#space.size), state[this.#space.size]!, runs);
    return found;
  }

  #initial(): readonly Int32Array[] {
    const states: Int32Array[] = [];
    const take = (vector: Int32Array, environment: number): void => {
      states.push(Int32Array.of(...vector, environment));
    };
    for (const _ of this.#space.initial(take)) if (states.length >= mostSteps) break;
    return states;
  }

  #isGoal(state: Int32Array): boolean {
    const { evaluator, size } = this.#space;
    return evaluator.decidedByState(1, state.subarray(0, size), state[size]!) !== 0;
  }

  #inFlight(state: Int32Array): number {
    return this.#space.inFlight(state.subarray(0, this.#space.size));
  }
}
