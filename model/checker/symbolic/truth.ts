/** Finds the states of a set in which the predicates of claims about infinite runs are false. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { PairMap, VectorMap } from "../util/int-maps.ts";
import { type Depth, evaluationsAtOnce } from "./claims.ts";
import { end, none, type States } from "./decision-diagrams.ts";
import type { StateSets } from "./state-sets.ts";

/** Evaluates predicates once for each vector of observations. Sets of predicates are numbers with a bit for each. */
export class SetTruth<V extends Vocabulary> {
  /** The predicates that were true in some state, and those that were false. */
  readonly seen = { good: 0, bad: 0 };
  readonly #sets: StateSets<V>;
  readonly #predicates: number;
  /** By depth and environment: the predicates that are true, by vector. */
  readonly #answers = new Map<string, VectorMap>();

  constructor(sets: StateSets<V>, predicates: number) {
    this.#sets = sets;
    this.#predicates = predicates;
  }

  /** Evaluates until each predicate was both true and false, so that {@link seen} is right for all these states. */
  *sampling(states: States): Generator<false, void> {
    const { seen } = this;
    const isEnough = (): boolean => (seen.good & seen.bad) === this.#predicates;
    for (const [environment, root] of states) if (!isEnough()) yield* this.#evaluating(root, environment, isEnough);
  }

  /** The states in which one of some predicates is false. */
  *failing(states: States, predicates: number): Generator<false, States> {
    const failing: States = new Map();
    for (const [environment, root] of states) {
      const [depth, vectors, answers] = yield* this.#evaluating(root, environment, () => false);
      const bad = this.#filter(vectors, new Int32Array(this.#sets.space.size), 0, answers, predicates);
      yield* this.#sets.adding(failing, environment, this.#restrict(root, bad, depth, 0, new PairMap()));
    }
    return failing;
  }

  /** Begins again with observations if a predicate reads more than projections. */
  *#evaluating(
    root: number,
    environment: number,
    isEnough: () => boolean,
  ): Generator<false, readonly [Depth, vectors: number, answers: VectorMap]> {
    const { space, diagrams, fields, observationSets, setClaims } = this.#sets;
    const { evaluator, size } = space;
    const findDepth = (): Depth => (evaluator.reads.states ? "observations" : "projections");
    const depth = findDepth();
    const answers = this.#answers.get(`${depth} ${environment}`) ?? new VectorMap(size);
    this.#answers.set(`${depth} ${environment}`, answers);
    const vectors = yield* diagrams.computing(() => observationSets.of(root, depth));
    for (const vector of diagrams.vectors(vectors, size)) {
      if (answers.get(vector) >= 0) continue;
      const state = observationSets.stateIn(root, depth, vector);
      const cores = fields.coreOf.map((field) => state[field]!);
      const good = evaluator.checkedByState(this.#predicates, cores, environment);
      setClaims.refuseInboxes();
      if (findDepth() !== depth) return yield* this.#evaluating(root, environment, isEnough);
      answers.set(vector, good);
      this.seen.good |= good;
      this.seen.bad |= this.#predicates & ~good;
      if (isEnough()) break;
      if (answers.size % evaluationsAtOnce === 0) yield false;
    }
    return [depth, vectors, answers];
  }

  /** The vectors of observations in which one of some predicates is false. */
  #filter(node: number, vector: Int32Array, position: number, answers: VectorMap, predicates: number): number {
    if (node === end) return (predicates & ~answers.get(vector)) === 0 ? none : end;
    const { diagrams } = this.#sets;
    const from = diagrams.open;
    for (let i = diagrams.starts[node]!; i < diagrams.starts[node + 1]!; i += 2) {
      vector[position] = diagrams.edges[i]!;
      const rest = this.#filter(diagrams.edges[i + 1]!, vector, position + 1, answers, predicates);
      if (rest !== none) diagrams.edge(vector[position]!, rest);
    }
    return diagrams.close(from);
  }

  /** The states whose observations are among some vectors. */
  #restrict(node: number, vectors: number, depth: Depth, field: number, known: PairMap): number {
    if (vectors === none || vectors === end) return vectors === end ? node : none;
    const before = known.get(node, vectors);
    if (before >= 0) return before;
    const { diagrams, fields, observationSets } = this.#sets;
    const position = fields.positionOf[field]!;
    const from = diagrams.open;
    for (let i = diagrams.starts[node]!; i < diagrams.starts[node + 1]!; i += 2) {
      const value = diagrams.edges[i]!;
      const others = position < 0 ? vectors : diagrams.follow(vectors, observationSets.seen(position, value, depth));
      const rest = this.#restrict(diagrams.edges[i + 1]!, others, depth, field + 1, known);
      if (rest !== none) diagrams.edge(value, rest);
    }
    return known.add(node, vectors, diagrams.close(from));
  }
}
