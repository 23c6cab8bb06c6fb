/** Breadth-first search on sets of states, stored as decision diagrams. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Decision, SearchCounts } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { type Path, pathBack } from "../trace/path.ts";
import { InputError } from "../util/errors.ts";
import { ObservationSets, SetClaims } from "./claims.ts";
import { Diagrams, none, type States } from "./decision-diagrams.ts";
import { RelationLearning } from "./learning.ts";
import { RelationUnion } from "./relation-union.ts";
import { Relations } from "./relations.ts";
import { VectorLayout } from "./state-vector.ts";
import { TransitionGroups } from "./transition-groups.ts";
import { countSteps, TransitionRelation } from "./transition-relation.ts";

/** The number of nodes from which unused ones are removed. */
const fewNodes = 1 << 21;

/** If applying chains together makes this many new nodes, it took too long: about a second. */
const manyNewNodes = 1 << 20;

/**
 * Breadth-first search on sets of states: it computes the successors of a whole level at once. A
 * set is a diagram for each environment.
 */
export class DiagramSearch<V extends Vocabulary> {
  /** `transitions`, `cut` and `terminal` are counted at the end: see {@link DiagramSearch.count}. */
  readonly counts: SearchCounts = { states: 0, initial: 0, transitions: 0, cut: 0, terminal: 0, depth: 0, frontier: 0 };
  readonly decisions: Decision[] = [];
  /** The states by levels. */
  readonly levels: States[] = [];
  readonly diagrams: Diagrams = new Diagrams();
  readonly fields: VectorLayout<V>;
  readonly relations: Relations;
  readonly steps: TransitionRelation<V>;

  readonly #space: StateSpace<V>;
  readonly #observationSets: ObservationSets<V>;
  readonly #setClaims: SetClaims<V>;
  readonly #union: RelationUnion;
  readonly #groups: TransitionGroups<V>;
  readonly #learning: RelationLearning<V>;
  readonly #visited: States = new Map();
  readonly #deepest: number;
  readonly #mostInFlight: number;
  /** By the number of messages that may still be in flight: the vectors of a node within this bound. */
  #within: Map<number, number>[] = [];
  /** The number of expanded levels. */
  #expanded = 0;
  readonly #fewNodes: number;
  #sweepFrom: number;
  /**
   * The greatest number of chains to apply together. It is reduced if this takes so long that
   * limits are checked too rarely.
   */
  #mostTogether = Number.MAX_SAFE_INTEGER;

  /** @param few - the number of nodes from which unused ones are removed */
  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], few: number = fewNodes) {
    this.#fewNodes = few;
    this.#sweepFrom = few;
    this.#space = space;
    this.fields = new VectorLayout(space);
    this.relations = new Relations(this.diagrams, (field, value) => this.fields.inFlight(field, value));
    this.#union = new RelationUnion(this.diagrams, this.relations);
    this.#groups = new TransitionGroups(space, this.fields, this.relations);
    this.steps = new TransitionRelation(space, this.fields, this.#groups, this.relations);
    this.#observationSets = new ObservationSets(this.diagrams, space, this.fields);
    this.#setClaims = new SetClaims(space, claims, this.fields, this.#observationSets);
    this.#learning = new RelationLearning(this.diagrams, this.fields, this.#groups);
    this.#deepest = space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
    this.#mostInFlight = space.scenario.bounds["inflight"] ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Runs until all states are found, or the caller stops.
   *
   * @returns yields whether a level is complete
   */
  *run(): Generator<boolean, void> {
    yield* this.#first();
    yield true;
    while (this.counts.frontier > 0) {
      const frontier = this.levels.at(-1)!;
      const next: States = new Map();
      if (this.counts.depth < this.#deepest) yield* this.#expand(frontier, next);
      this.#endLevel(next);
      yield true;
      this.#sweep();
    }
  }

  /** Counts the transitions from the expanded states, some of which may be cut, and the states without any. */
  count(): void {
    const { counts, levels } = this;
    const expanded: States = new Map(this.#visited);
    for (const level of levels.slice(this.#expanded)) {
      for (const [environment, root] of level) {
        expanded.set(environment, this.diagrams.minus(expanded.get(environment)!, root));
      }
    }
    const { transitions, cut, terminal } = countSteps(this.relations, this.steps, expanded, this.#mostInFlight);
    counts.transitions = transitions;
    counts.terminal = terminal;
    const atTheBound = levels.length > this.#deepest && counts.frontier === 0;
    counts.cut = cut + (atTheBound ? this.#sizeOf(levels[this.#deepest]!) : 0);
  }

  /** The first level: the initial states. */
  *#first(): Generator<boolean, void> {
    const initial: States = new Map();
    let given = 0;
    for (const _ of this.#space.initial((cells, environment) => {
      this.#refuseBeyond(cells);
      const root = this.diagrams.single(this.fields.vectorOf(cells));
      initial.set(environment, this.diagrams.union(initial.get(environment) ?? none, root));
    })) {
      if (++given % 1024 === 0) yield false;
    }
    this.#endLevel(initial);
    this.counts.initial = this.counts.states;
  }

  /** Refuses initial states beyond a bound. For other states it is enough to check the process that acts. */
  #refuseBeyond(cells: Int32Array): void {
    if (!this.#space.isBeyond(cells)) return;
    throw new InputError(
      "diagrams-initial-bound",
      "an initial state is beyond a bound, and diagrams only check whether a step leads beyond one\n  Explore breadth first, or with a wider bound.",
    );
  }

  /** Finds the successors of a level, and evaluates claims about the steps there. */
  *#expand(frontier: States, next: States): Generator<boolean, void> {
    for (const [environment, root] of frontier) this.#learning.learn(root, this.steps.kindsIn(environment));
    for (const [field, core] of this.#groups.takeGrown()) this.#union.renew(field, core);
    const { diagrams } = this;
    for (const [environment, root] of frontier) {
      for (const [then, image] of this.#images(root, environment)) {
        if (image !== none) next.set(then, diagrams.union(next.get(then) ?? none, image));
        yield false;
      }
    }
    this.#expanded = this.levels.length;
  }

  /**
   * The successors of some states, by their environment. Transitions about which no claim is open
   * are applied together.
   */
  *#images(root: number, environment: number): Generator<readonly [then: number, image: number], void> {
    const { evaluator } = this.#space;
    const together = new Map<number, number[]>();
    for (const { chain, after, change, isBeyond } of this.steps.of(environment)) {
      if (isBeyond) continue;
      if (evaluator.isClosedFor(change)) {
        const chains = together.get(after) ?? [];
        together.set(after, chains);
        chains.push(chain);
        continue;
      }
      const image = this.#withinBound(this.relations.image(root, chain));
      if (image === none) continue;
      const then = evaluator.afterChange(after, change);
      this.#evaluateSteps(image, change, then, root, chain, environment);
      yield [then, image];
    }
    for (const [after, chains] of together) {
      for (let next = 0; next < chains.length; ) {
        const some = chains.slice(next, next + this.#mostTogether);
        next += some.length;
        const before = this.diagrams.count;
        yield [after, this.#withinBound(this.#union.image(root, this.#union.of(some)))];
        if (this.diagrams.count - before > manyNewNodes) this.#mostTogether = Math.ceil(some.length / 2);
      }
    }
  }

  /** The states in which the number of messages in flight is within the bound. */
  #withinBound(root: number): number {
    if (this.#mostInFlight === Number.POSITIVE_INFINITY) return root;
    return this.relations.within(root, this.#mostInFlight, this.#within);
  }

  /** Stores the new states as the next level. */
  #endLevel(found: States): void {
    const { counts, diagrams } = this;
    const level: States = new Map();
    for (const [environment, root] of found) {
      const before = this.#visited.get(environment) ?? none;
      const fresh = diagrams.minus(root, before);
      if (fresh === none) continue;
      level.set(environment, fresh);
      this.#visited.set(environment, diagrams.union(before, fresh));
    }
    counts.frontier = this.#sizeOf(level);
    if (level.size === 0) return;
    counts.depth = this.levels.length;
    counts.states += counts.frontier;
    this.levels.push(level);
    for (const [environment, root] of level) this.#evaluateStates(root, environment);
  }

  #evaluateStates(root: number, environment: number): void {
    this.#setClaims.evaluateStates(root, environment, (claim, observations) => {
      const vector = this.#observationSets.stateIn(root, "observations", observations);
      this.decisions.push({ claim, depth: this.counts.depth, state: this.#stateOf(vector, environment), before: null });
    });
  }

  #evaluateSteps(image: number, change: number, then: number, root: number, chain: number, environment: number): void {
    this.#setClaims.evaluateSteps(image, change, then, (claim, observations) => {
      const vector = this.#observationSets.stateIn(image, "observations", observations);
      const before = this.relations.sourceOf(root, chain, vector)!;
      this.decisions.push({
        claim,
        depth: this.levels.length,
        state: this.#stateOf(vector, then),
        before: this.#stateOf(before, environment),
      });
    });
  }

  /** Converts a vector to a state: a cell for each position, and the environment. */
  #stateOf(vector: Int32Array, environment: number): Int32Array {
    return Int32Array.of(...this.fields.cellsOf(vector), environment);
  }

  #sizeOf(states: States): number {
    return [...states.values()].reduce((sum, root) => sum + this.diagrams.size(root), 0);
  }

  /** Removes unused nodes, once these may be more than half of all. */
  #sweep(): void {
    const { diagrams } = this;
    if (diagrams.count < this.#sweepFrom) return;
    const sets = [...this.levels, this.#visited];
    const renamed = diagrams.sweep([
      ...sets.flatMap((states) => [...states.values()]),
      ...this.#setClaims.roots,
      ...this.#learning.roots,
    ]);
    for (const states of sets) for (const [environment, root] of states) states.set(environment, renamed[root]!);
    this.#setClaims.rename(renamed);
    this.#learning.rename(renamed);
    this.#within = [];
    this.#sweepFrom = Math.max(this.#fewNodes, 2 * diagrams.count);
  }
}

/** A shortest path to a state or a step that decides a claim. */
export function pathByDiagrams<V extends Vocabulary>(
  space: StateSpace<V>,
  search: DiagramSearch<V>,
  decision: Decision,
): Path {
  return pathBack(space, {}, decision, (depth, target) => [sourceOf(space, search, depth, target)]);
}

/** A state of a level that has a transition to the target. */
function sourceOf<V extends Vocabulary>(
  space: StateSpace<V>,
  { levels, steps, relations, fields }: DiagramSearch<V>,
  level: number,
  target: Int32Array,
): Int32Array {
  const environment = target[space.size]!;
  const vector = fields.vectorOf(target.subarray(0, space.size));
  for (const [from, root] of levels[level]!) {
    for (const { chain, after, change, isBeyond } of steps.of(from)) {
      if (isBeyond || (change === 0 ? after : space.evaluator.afterChange(after, change)) !== environment) continue;
      const source = relations.sourceOf(root, chain, vector);
      if (source !== null) return Int32Array.of(...fields.cellsOf(source), from);
    }
  }
  throw new Error("no parent was found for a state that was reached: the engine contradicts itself");
}
