/** What all searches on sets of states do: they find successors, evaluate claims, and remove unused nodes. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { TransitionKind } from "../semantics/transition-kinds.ts";
import type { Decision } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError } from "../util/errors.ts";
import { ObservationSets, SetClaims } from "./claims.ts";
import { Diagrams, none, type States } from "./decision-diagrams.ts";
import { RelationLearning } from "./learning.ts";
import { RelationUnion } from "./relation-union.ts";
import { Relations } from "./relations.ts";
import type { VectorLayout } from "./state-vector.ts";
import { type Draw, TransitionGroups } from "./transition-groups.ts";
import { type RelationStep, TransitionRelation } from "./transition-relation.ts";

/** Sizes that only tests change. */
export interface SetSizes {
  /** The number of nodes from which unused ones are removed. */
  readonly fewNodes?: number;
  /** The work after which a long operation yields. */
  readonly workAtOnce?: number;
}

/** Sets of states of one state space. A set is a diagram for each environment. Long work yields `false`. */
export class StateSets<V extends Vocabulary> {
  readonly decisions: Decision[] = [];
  /** The most cores that a node has had while a closure added to it. Each stands for another state. */
  mostCores = 0;
  readonly space: StateSpace<V>;
  readonly diagrams: Diagrams;
  readonly fields: VectorLayout<V>;
  readonly relations: Relations;
  readonly groups: TransitionGroups<V>;
  readonly steps: TransitionRelation<V>;
  readonly mostInFlight: number;
  readonly observationSets: ObservationSets<V>;
  readonly setClaims: SetClaims<V>;
  /** What all closures share: images by chains on channels alone, and by position the key of the envelopes in a node. */
  readonly ofChannels: RelationUnion;
  readonly arrivalKeys: readonly number[];

  readonly #union: RelationUnion;
  readonly #learning: RelationLearning<V>;
  /** By the number of messages that may still be in flight: the vectors of a node within this bound. */
  #within: Map<number, number>[] = [];
  readonly #fewNodes: number;
  #sweepFrom: number;

  constructor(
    space: StateSpace<V>,
    claims: readonly Claim<V>[],
    fields: VectorLayout<V>,
    { fewNodes = 1 << 21, workAtOnce }: SetSizes,
  ) {
    this.#fewNodes = fewNodes;
    this.#sweepFrom = fewNodes;
    this.space = space;
    this.fields = fields;
    this.diagrams = new Diagrams(workAtOnce);
    this.relations = new Relations(this.diagrams, (field, value) => fields.inFlight(field, value));
    this.#union = new RelationUnion(this.diagrams, this.relations);
    this.ofChannels = new RelationUnion(this.diagrams, this.relations);
    this.arrivalKeys = fields.coreOf.map(() => this.diagrams.cache.newKey());
    this.groups = new TransitionGroups(space, fields, this.relations);
    this.steps = new TransitionRelation(space, fields, this.groups, this.relations);
    this.observationSets = new ObservationSets(this.diagrams, space, fields);
    this.setClaims = new SetClaims(space, claims, fields, this.observationSets);
    this.#learning = new RelationLearning(this.diagrams, fields, this.groups);
    this.mostInFlight = space.scenario.bounds["inflight"] ?? Number.POSITIVE_INFINITY;
  }

  /** The initial states. */
  *findingInitial(): Generator<false, States> {
    const initial: States = new Map();
    let given = 0;
    for (const _ of this.space.initial((cells, environment, violated) => {
      this.#refuseBeyond(cells);
      this.space.evaluator.decide(violated, (claim) => {
        this.decisions.push({ claim, depth: 0, state: Int32Array.of(...cells, environment), before: null });
      });
      const root = this.diagrams.single(this.fields.vectorOf(cells));
      initial.set(environment, this.diagrams.union(initial.get(environment) ?? none, root));
    })) {
      if (++given % 1024 === 0) yield false;
    }
    return initial;
  }

  /** Refuses initial states beyond a bound. For other states it is enough to check the process that acts. */
  #refuseBeyond(cells: Int32Array): void {
    if (!this.space.isBeyond(cells)) return;
    throw new InputError(
      "diagrams-initial-bound",
      "an initial state is beyond a bound, and diagrams only check whether a step leads beyond one\n  Explore breadth first, or with a wider bound.",
    );
  }

  /** Computes the transitions from some states: of some kinds, or of all. */
  *learning(states: States, isNeeded: (kind: TransitionKind) => boolean = () => true): Generator<false, void> {
    for (const [environment, root] of states) {
      const kinds = this.steps.kindsIn(environment).filter(isNeeded);
      if (kinds.length > 0) yield* this.#learning.learning(root, kinds);
    }
    for (const [field, core] of this.groups.takeGrown()) this.#union.renew(field, core);
  }

  /**
   * The successors of some states whose transitions are learned. Evaluates claims about the steps.
   *
   * @param depth - that of the decisions
   * @param isTaken - chooses the steps; all by default
   */
  *expanding(
    states: States,
    depth: number,
    isTaken: (step: RelationStep, environment: number) => boolean = () => true,
    draw: Draw = null,
  ): Generator<false, States> {
    const { evaluator } = this.space;
    const next: States = new Map();
    for (const [environment, root] of states) {
      // Transitions about which no claim is open are applied together.
      const together = new Map<number, number[]>();
      for (const all of this.steps.of(environment)) {
        if (all.isBeyond || !isTaken(all, environment)) continue;
        const step = draw === null ? all : { ...all, chain: this.groups.chainUnder(draw, all.group!) };
        const then = evaluator.knownAfterChange(step.after, step.change);
        if (then < 0) yield* this.#taking(step, root, environment, next, depth);
        else if (together.has(then)) together.get(then)!.push(step.chain);
        else together.set(then, [step.chain]);
      }
      for (const [then, chains] of together) {
        const chainSet = this.#union.of(chains);
        yield* this.adding(next, then, yield* this.#withinBound(() => this.#union.image(root, chainSet)));
      }
    }
    return next;
  }

  /** Takes a step that claims or history variables have to see. */
  *#taking(
    { chain, after, change }: RelationStep,
    root: number,
    environment: number,
    next: States,
    depth: number,
  ): Generator<false, void> {
    const image = yield* this.#withinBound(() => this.relations.image(root, chain));
    if (image === none) return;
    const then = this.space.evaluator.afterChange(after, change);
    yield* this.setClaims.evaluatingSteps(image, change, then, (claim, observations) => {
      const vector = this.observationSets.stateIn(image, "observations", observations);
      const before = this.stateOf(this.relations.sourceOf(root, chain, vector)!, environment);
      this.decisions.push({ claim, depth, state: this.stateOf(vector, then), before });
    });
    yield* this.adding(next, then, image);
  }

  /** Adds to a set, in place. */
  *adding(states: States, environment: number, root: number): Generator<false, void> {
    const before = states.get(environment) ?? none;
    if (root !== none) states.set(environment, yield* this.diagrams.computing(() => this.diagrams.union(before, root)));
  }

  *uniting(some: States, others: States): Generator<false, States> {
    const all = new Map(some);
    for (const [environment, root] of others) yield* this.adding(all, environment, root);
    return all;
  }

  *subtracting(some: States, others: States): Generator<false, States> {
    return yield* this.mapping(some, (root, environment) => this.diagrams.minus(root, others.get(environment) ?? none));
  }

  *intersecting(some: States, others: States): Generator<false, States> {
    return yield* this.subtracting(some, yield* this.subtracting(some, others));
  }

  /** Applies an operation on diagrams in each environment. */
  *mapping(states: States, compute: (root: number, environment: number) => number): Generator<false, States> {
    const mapped: States = new Map();
    for (const [environment, root] of states) {
      const result = yield* this.diagrams.computing(() => compute(root, environment));
      if (result !== none) mapped.set(environment, result);
    }
    return mapped;
  }

  /** The states of an image in which the number of messages in flight is within the bound. */
  *#withinBound(findImage: () => number): Generator<false, number> {
    if (this.mostInFlight === Number.POSITIVE_INFINITY) return yield* this.diagrams.computing(findImage);
    return yield* this.diagrams.computing(() => this.relations.within(findImage(), this.mostInFlight, this.#within));
  }

  /** Evaluates the claims about states. */
  *evaluating(root: number, environment: number, depth: number): Generator<false, void> {
    yield* this.setClaims.evaluatingStates(root, environment, (claim, observations) => {
      const vector = this.observationSets.stateIn(root, "observations", observations);
      this.decisions.push({ claim, depth, state: this.stateOf(vector, environment), before: null });
    });
  }

  /** Converts a vector to a state: a cell for each position, and the environment. */
  stateOf(vector: Int32Array, environment: number): Int32Array {
    return Int32Array.of(...this.fields.cellsOf(vector), environment);
  }

  sizeOf(states: States): number {
    return [...states.values()].reduce((sum, root) => sum + this.diagrams.size(root), 0);
  }

  /** A state of a set that has a transition to the target; null if there is none. */
  findSource(states: States, target: Int32Array): Int32Array | null {
    const { size, evaluator, environments } = this.space;
    const environment = target[size]!;
    const vector = this.fields.vectorOf(target.subarray(0, size));
    for (const [from, root] of states) {
      for (const { chain, after, change, isBeyond } of this.steps.of(from)) {
        if (isBeyond || environments.faultStateOf[after] !== environments.faultStateOf[environment]) continue;
        const source = this.relations.sourceOf(root, chain, vector);
        if (source === null || (change === 0 ? after : evaluator.afterChange(after, change)) !== environment) continue;
        return this.stateOf(source, from);
      }
    }
    return null;
  }

  /**
   * Removes the nodes that these sets do not need, once they may be more than half of all.
   *
   * @returns whether it did: all other numbers of nodes are invalid then
   */
  sweep(sets: readonly States[]): boolean {
    const { diagrams } = this;
    if (diagrams.count < this.#sweepFrom) return false;
    const renamed = diagrams.sweep([
      ...sets.flatMap((states) => [...states.values()]),
      ...this.setClaims.roots,
      ...this.#learning.roots,
    ]);
    for (const states of sets) for (const [environment, root] of states) states.set(environment, renamed[root]!);
    this.setClaims.rename(renamed);
    this.#learning.rename(renamed);
    this.#within = [];
    this.#sweepFrom = Math.max(this.#fewNodes, 2 * diagrams.count);
    return true;
  }
}
