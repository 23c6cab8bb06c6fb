/** A search on sets of states that takes all steps between two ticks or faults at once. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Decision, SearchCounts } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { type Path, pathTo } from "../trace/path.ts";
import { Closure } from "./closure.ts";
import { countingSteps } from "./counting.ts";
import { none, type States } from "./decision-diagrams.ts";
import { SetGaps } from "./gaps.ts";
import type { SetSearch } from "./search.ts";
import { SetShifts } from "./shifts.ts";
import { type SetSizes, StateSets } from "./state-sets.ts";
import { VectorLayout } from "./state-vector.ts";
import type { Draw } from "./transition-groups.ts";
import { isOwn, type RelationStep } from "./transition-relation.ts";

/**
 * Explores in rounds. A round takes the new states of one environment, adds their {@link Closure}, and expands all.
 *
 * @remarks
 * Every state and step is shown to the claims as in a search by levels. `depth` counts rounds, and paths are not
 * shortest.
 *
 * If the space has relative epochs, they are lowered after each tick and fault, and wide gaps may be merged then.
 */
export class RoundSearch<V extends Vocabulary> implements SetSearch<V> {
  readonly counts: SearchCounts = { states: 0, initial: 0, transitions: 0, cut: 0, terminal: 0, depth: 0, frontier: 0 };
  readonly sets: StateSets<V>;
  readonly levels: States[] = [];
  readonly all: States = new Map();

  #initial: States = new Map();
  /** States that were not visited yet. */
  readonly #waiting: States = new Map();
  /** By cut, history variables and draw. */
  readonly #closures = new Map<string, Closure<V>>();
  readonly #shifts: SetShifts<V> | null;
  readonly #gaps: SetGaps<V> | null;
  /** If gaps are merged: the states after ticks and faults. */
  #merged: States = new Map();

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], sizes: SetSizes = {}) {
    const { normalisation, saturation, epochs } = space;
    this.sets = new StateSets(space, claims, new VectorLayout(space, true), sizes);
    this.#shifts = normalisation === null ? null : new SetShifts(this.sets, epochs!, claims);
    this.#gaps = saturation === null ? null : new SetGaps(this.sets, this.#shifts!, saturation.widest);
  }

  *run(): Generator<boolean, void> {
    const { sets, counts } = this;
    const waiting = this.#waiting;
    this.#initial = yield* sets.findingInitial();
    counts.initial = sets.sizeOf(this.#initial);
    yield* this.#queuing(this.#initial);
    while (waiting.size > 0) {
      yield* this.#takingRound(this.#chooseEnvironment());
      if (this.#gaps !== null) yield* this.#wideningGaps(this.#gaps);
      counts.frontier = sets.sizeOf(waiting);
      yield true;
      if (sets.sweep([...this.levels, this.#initial, this.all, waiting, this.#merged])) this.#closures.clear();
    }
  }

  /** The states that are stored for some successors by a tick or a fault. */
  *representing(states: States): Generator<false, States> {
    const lowered = this.#shifts === null ? states : yield* this.#shifts.lowering(states);
    return this.#gaps === null ? lowered : yield* this.#gaps.merging(lowered);
  }

  /** Some of the states that were found, with all that processes reach from them by their own steps. */
  *settling(states: States, draw: Draw = null): Generator<false, States> {
    const { sets } = this;
    let all: States = new Map();
    for (let seeds = states; seeds.size > 0; ) {
      const closed = yield* sets.mapping(seeds, (root, environment) => this.#closureIn(environment, draw).of(root));
      all = yield* sets.uniting(all, closed);
      seeds = yield* sets.subtracting(yield* sets.expanding(closed, 0, this.#isWatched, draw), all);
    }
    return all;
  }

  /**
   * Whether it is a step of a process that a history variable or a claim has to see. The closure takes all others, and
   * it has shown history variables each change that occurs.
   */
  readonly #isWatched = (step: RelationStep, environment: number): boolean => {
    const { evaluator } = this.sets.space;
    if (!isOwn(step) || !evaluator.isChangeKnown(environment, step.change)) return false;
    return evaluator.knownAfterChange(environment, step.change) !== environment;
  };

  /** At the end of the search, makes the full width of gaps greater until they stay wide. That may add states. */
  *#wideningGaps(gaps: SetGaps<V>): Generator<false, void> {
    while (this.#waiting.size === 0 && !(yield* gaps.staysWide(this.#merged, (states) => this.#following(states)))) {
      gaps.full++;
      this.#merged = yield* gaps.merging(this.#merged);
      yield* this.#queuing(this.#merged);
    }
  }

  *#following(states: States): Generator<false, States> {
    const settled = yield* this.settling(states);
    return yield* this.sets.uniting(settled, yield* this.sets.expanding(settled, 0, (step) => !isOwn(step)));
  }

  *#queuing(states: States): Generator<false, void> {
    for (const [environment, root] of yield* this.sets.subtracting(states, this.all)) {
      yield* this.sets.adding(this.#waiting, environment, root);
    }
  }

  *counting(): Generator<false, void> {
    yield* countingSteps(this.sets, this.all, this.counts);
  }

  /** The first waiting environment with the most faults ahead. Later ones then get all their new states at once. */
  #chooseEnvironment(): number {
    const { environments } = this.sets.space;
    let [best, most] = [-1, -1];
    for (const environment of this.#waiting.keys()) {
      const { left, cut } = environments.faultState(environment);
      const ahead = left.reduce((sum, amount) => sum + 2 * amount, cut < 0 ? 0 : 1);
      if (ahead > most) [best, most] = [environment, ahead];
    }
    return best;
  }

  *#takingRound(environment: number): Generator<false, void> {
    const { sets, counts } = this;
    const { diagrams } = sets;
    const closure = this.#closureIn(environment, null);
    const before = this.all.get(environment) ?? none;
    const seeds = this.#waiting.get(environment)!;
    this.#waiting.delete(environment);
    const fresh = yield* diagrams.computing(() => diagrams.minus(closure.of(seeds), before));
    const round: States = new Map([[environment, fresh]]);
    counts.depth = this.levels.push(round) - 1;
    counts.states += diagrams.size(fresh);
    yield* sets.evaluating(fresh, environment, counts.depth);
    yield* sets.learning(round, (kind) => !isOwn({ kind }));
    yield* sets.adding(this.all, environment, fresh);
    yield* this.#queuing(yield* sets.expanding(round, counts.depth, this.#isWatched));
    const later = yield* this.representing(yield* sets.expanding(round, counts.depth, (step) => !isOwn(step)));
    if (this.#gaps !== null) this.#merged = yield* sets.uniting(this.#merged, later);
    yield* this.#queuing(later);
  }

  #closureIn(environment: number, draw: Draw): Closure<V> {
    const { cutIn, historyValues } = this.sets.space.environments;
    const key = `${cutIn[environment]} ${historyValues[environment]} ${draw}`;
    if (!this.#closures.has(key)) this.#closures.set(key, new Closure(this.sets, environment, draw));
    return this.#closures.get(key)!;
  }

  pathTo(decision: Decision): Path {
    const { space } = this.sets;
    const { normalisation } = space;
    const states = this.#findWayBack(decision.before ?? decision.state, decision.depth).reverse();
    for (const state of states) normalisation?.normalise(state);
    const levels = {
      representatives: { normalisation: normalisation ?? undefined },
      sizeOfLevel: () => 1,
      statesOfLevel: (level: number) => [states[level]!],
    };
    const last = states.at(-1)!;
    const end =
      decision.before === null ? { state: last, depth: states.length - 1 } : { before: last, depth: states.length };
    return pathTo(space, levels, { ...decision, ...end });
  }

  /** A state of a round, and its predecessors up to an initial state. Within a round it searches depth first. */
  #findWayBack(last: Int32Array, lastRound: number): Int32Array[] {
    const { sets } = this;
    const { diagrams, fields, space } = sets;
    const way = [last.slice()] as Int32Array[];
    let round = lastRound;
    let untried: States = new Map(this.levels[round]!);
    for (;;) {
      const state = way.at(-1)!;
      const environment = state[space.size]!;
      const alone = diagrams.single(fields.vectorOf(state.subarray(0, space.size)));
      if (diagrams.minus(alone, this.#initial.get(environment) ?? none) === none) return way;
      untried.set(environment, diagrams.minus(untried.get(environment)!, alone));
      const earlier = this.#findEarlierSource(state, round);
      if (earlier !== null) [round, untried] = [earlier.round, new Map(this.levels[earlier.round]!)];
      const source = earlier?.source ?? sets.findSource(untried, state);
      if (source === null) way.pop();
      else way.push(source);
    }
  }

  /** A predecessor of a state in the first round that has one, if that is before the given round. */
  #findEarlierSource(state: Int32Array, before: number): { round: number; source: Int32Array } | null {
    const targets = this.#shifts?.listOrigins(state) ?? [state];
    for (let round = 0; round < before; round++) {
      for (const target of targets) {
        const source = this.sets.findSource(this.levels[round]!, target);
        if (source !== null) return { round, source };
      }
    }
    return null;
  }
}
