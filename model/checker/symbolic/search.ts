/** Breadth-first search on sets of states, stored as decision diagrams. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Decision, SearchCounts } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { type Path, pathBack } from "../trace/path.ts";
import { countingSteps } from "./counting.ts";
import { none, type States } from "./decision-diagrams.ts";
import { type SetSizes, StateSets } from "./state-sets.ts";
import { VectorLayout } from "./state-vector.ts";

/** A search on sets of states. */
export interface SetSearch<V extends Vocabulary> {
  readonly sets: StateSets<V>;
  /** `transitions`, `cut` and `terminal` are 0 until `counting` has run. */
  readonly counts: SearchCounts;
  /** The states that were found, in the levels or rounds that have found them. */
  readonly levels: readonly States[];
  /** All of them together, once the search has ended. */
  readonly all: States;
  /** Runs until all states are found, or the caller stops. Yields whether a level or round is complete. */
  run(): Generator<boolean, void>;
  /** Counts the transitions from the expanded states, some of which may be cut, and the states without any. */
  counting(): Generator<false, void>;
  /** A path to a state or a step that decides a claim. */
  pathTo(decision: Decision): Path;
}

/** Breadth-first search on sets of states: it computes the successors of a whole level at once. */
export class DiagramSearch<V extends Vocabulary> implements SetSearch<V> {
  readonly counts: SearchCounts = { states: 0, initial: 0, transitions: 0, cut: 0, terminal: 0, depth: 0, frontier: 0 };
  readonly sets: StateSets<V>;
  readonly levels: States[] = [];
  all: States = new Map();

  readonly #deepest: number;
  /** The number of expanded levels. */
  #expanded = 0;

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], sizes: SetSizes = {}) {
    this.sets = new StateSets(space, claims, new VectorLayout(space), sizes);
    this.#deepest = space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
  }

  *run(): Generator<boolean, void> {
    const { sets, counts } = this;
    yield* this.#endLevel(yield* sets.findingInitial());
    counts.initial = counts.states;
    yield true;
    while (counts.frontier > 0) {
      let next: States = new Map();
      if (counts.depth < this.#deepest) {
        yield* sets.learning(this.levels.at(-1)!);
        next = yield* sets.expanding(this.levels.at(-1)!, this.levels.length);
        this.#expanded = this.levels.length;
      }
      yield* this.#endLevel(next);
      yield true;
      sets.sweep([...this.levels, this.all]);
    }
  }

  *counting(): Generator<false, void> {
    const { sets, counts } = this;
    const levels = this.levels;
    const expanded: States = new Map(this.all);
    for (const [environment, root] of levels.slice(this.#expanded).flatMap((level) => [...level])) {
      const all = expanded.get(environment)!;
      expanded.set(environment, yield* sets.diagrams.computing(() => sets.diagrams.minus(all, root)));
    }
    if (levels.length > this.#deepest && counts.frontier === 0) counts.cut += sets.sizeOf(levels[this.#deepest]!);
    yield* countingSteps(sets, expanded, counts);
  }

  /** The path is a shortest one. */
  pathTo(decision: Decision): Path {
    return pathBack(this.sets.space, {}, decision, (depth, target) => {
      const source = this.sets.findSource(this.levels[depth]!, target);
      return source === null ? [] : [source];
    });
  }

  /** Stores the new states as the next level. */
  *#endLevel(found: States): Generator<false, void> {
    const { counts, sets } = this;
    const { diagrams } = sets;
    const level: States = new Map();
    // A copy, since the search may end in the middle of this.
    const visited: States = new Map(this.all);
    for (const [environment, root] of found) {
      const before = visited.get(environment) ?? none;
      const fresh = yield* diagrams.computing(() => diagrams.minus(root, before));
      if (fresh === none) continue;
      level.set(environment, fresh);
      visited.set(environment, yield* diagrams.computing(() => diagrams.union(before, fresh)));
    }
    this.all = visited;
    counts.frontier = sets.sizeOf(level);
    if (level.size === 0) return;
    counts.depth = this.levels.length;
    counts.states += counts.frontier;
    this.levels.push(level);
    for (const [environment, root] of level) yield* sets.evaluating(root, environment, counts.depth);
  }
}
