/** Evaluates claims on sets of states, once for each distinct vector of observations instead of once for each state. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { ClaimRefusal, shown } from "../util/errors.ts";
import { type Diagrams, end, none } from "./decision-diagrams.ts";
import { operation } from "./operation-cache.ts";
import type { VectorLayout } from "./state-vector.ts";

/** The number of evaluations between two yields. */
export const evaluationsAtOnce: number = 1 << 10;

/** Called with a claim that is decided, and the observations of the processes in the state that decides it. */
export type DecidedAt = (claim: number, observations: Int32Array) => void;

/**
 * Evaluates claims on sets of states: once for each vector of observations that is new in an
 * environment.
 *
 * @remarks
 * If claims read only statuses and leaderships, the vectors of projections are enough, and there
 * are few of them. Once a claim reads local states, all vectors of observations are evaluated.
 */
export class SetClaims<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];
  readonly #fields: VectorLayout<V>;
  readonly #observationSets: ObservationSets<V>;
  /** The vectors that were evaluated already, by depth and environment, and for steps also by change. */
  readonly #evaluated = new Map<string, number>();
  /** The environments in which claims read more than projections. */
  readonly #needingObservations = new Set<number>();
  #evaluations = 0;

  constructor(
    space: StateSpace<V>,
    claims: readonly Claim<V>[],
    fields: VectorLayout<V>,
    observationSets: ObservationSets<V>,
  ) {
    this.#space = space;
    this.#claims = claims;
    this.#fields = fields;
    this.#observationSets = observationSets;
  }

  /** The diagrams that are still needed. */
  get roots(): Iterable<number> {
    return this.#evaluated.values();
  }

  /** Replaces the numbers of diagrams after a sweep. */
  rename(renamed: Int32Array): void {
    for (const [key, root] of this.#evaluated) this.#evaluated.set(key, renamed[root]!);
  }

  /** Evaluates the claims about states. */
  *evaluatingStates(root: number, environment: number, decided: DecidedAt): Generator<false, void> {
    const { evaluator } = this.#space;
    if (evaluator.open === 0) return;
    if (!this.#needingObservations.has(environment)) {
      for (const projections of yield* this.#unevaluated(root, "projections", environment)) {
        const cells = this.#coresOf(this.#observationSets.stateIn(root, "projections", projections));
        const isSettled = evaluator.evaluateState(cells, environment, (claim) =>
          decided(claim, this.#observationsOf(cells)),
        );
        if (!isSettled) this.#needingObservations.add(environment);
        this.refuseInboxes();
        if (++this.#evaluations % evaluationsAtOnce === 0) yield false;
      }
    }
    if (!this.#needingObservations.has(environment)) return;
    for (const observations of yield* this.#unevaluated(root, "observations", environment)) {
      const cells = this.#coresLike(observations);
      evaluator.evaluateState(cells, environment, (claim) => decided(claim, observations.slice()));
      this.refuseInboxes();
      if (++this.#evaluations % evaluationsAtOnce === 0) yield false;
    }
  }

  /** Evaluates the claims about steps with a change of observation: `root` is the set of states after the step. */
  *evaluatingSteps(root: number, change: number, environment: number, decided: DecidedAt): Generator<false, void> {
    const { evaluator } = this.#space;
    if (!evaluator.needsEvaluation(change, environment)) return;
    for (const observations of yield* this.#unevaluated(root, "observations", environment, change)) {
      const cells = this.#coresLike(observations);
      evaluator.evaluateStep(change, cells, cells, environment, (claim) => decided(claim, observations.slice()));
      this.refuseInboxes();
      if (++this.#evaluations % evaluationsAtOnce === 0) yield false;
      if (!evaluator.needsEvaluation(change, environment)) return;
    }
  }

  /** The vectors of a set that were not evaluated before. The same array is yielded each time. */
  *#unevaluated(root: number, depth: Depth, environment: number, change = 0): Generator<false, Iterable<Int32Array>> {
    const key = `${depth} ${environment} ${change}`;
    const { diagrams } = this.#observationSets;
    const evaluated = this.#evaluated.get(key) ?? none;
    const fresh = yield* diagrams.computing(() => diagrams.minus(this.#observationSets.of(root, depth), evaluated));
    this.#evaluated.set(key, diagrams.union(evaluated, fresh));
    return diagrams.vectors(fresh, this.#space.size);
  }

  /** The cores of a state. They are cells with the same observations as the cells of the state. */
  #coresOf(vector: Int32Array): Int32Array {
    return Int32Array.from(this.#fields.coreOf, (field) => vector[field]!);
  }

  #observationsOf(cores: Int32Array): Int32Array {
    return cores.map((core, position) => this.#space.cells.tables[position]!.observation[core]!);
  }

  /** Cores with these observations. */
  #coresLike(observations: Int32Array): Int32Array {
    return observations.map((observation, position) =>
      this.#fields.core(position, this.#space.observations.origin(observation).cell),
    );
  }

  /** Throws if a claim has read messages. */
  refuseInboxes(): void {
    const { inboxOf } = this.#space.evaluator.reads;
    if (inboxOf < 0) return;
    throw new ClaimRefusal(
      "diagrams-inbox",
      this.#claims[inboxOf]!.name,
      `the claim ${shown(this.#claims[inboxOf]!.name)} reads messages in flight, and diagrams evaluate claims once for all states with the same observations\n  Explore breadth first, or choose other claims.`,
    );
  }
}

/** What claims read of each process: its observation, or only its projection. */
export type Depth = "projections" | "observations";

/** Converts sets of states to what claims see of them: vectors of observations or projections, one for each process. */
export class ObservationSets<V extends Vocabulary> {
  readonly diagrams: Diagrams;
  readonly #space: StateSpace<V>;
  readonly #fields: VectorLayout<V>;

  constructor(diagrams: Diagrams, space: StateSpace<V>, fields: VectorLayout<V>) {
    this.diagrams = diagrams;
    this.#space = space;
    this.#fields = fields;
  }

  /** The observations of a set of states: a set of vectors with a field for each process. */
  of(node: number, depth: Depth, field = 0): number {
    if (node === none || node === end) return node;
    const { diagrams } = this;
    const key = operation.observation - (depth === "observations" ? 1 : 0);
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    let observationOf: number = none;
    const position = this.#fields.positionOf[field]!;
    const past = diagrams.starts[node + 1]!;
    if (position < 0) {
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        observationOf = diagrams.union(observationOf, this.of(diagrams.edges[i + 1]!, depth, field + 1));
      }
    } else {
      const from = diagrams.open;
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const value = this.seen(position, diagrams.edges[i]!, depth);
        diagrams.edge(value, this.of(diagrams.edges[i + 1]!, depth, field + 1));
      }
      observationOf = diagrams.closeUnordered(from);
    }
    diagrams.cache.set(node, key, observationOf, begun);
    return observationOf;
  }

  /** The observation or projection of a core. */
  seen(position: number, core: number, depth: Depth): number {
    const observation = this.#space.cells.tables[position]!.observation[core]!;
    return depth === "observations" ? observation : this.#space.observations.projection[observation]!;
  }

  /** The first state of a set, in ascending order, with these observations; there must be one. */
  stateIn(root: number, depth: Depth, wanted: ArrayLike<number>): Int32Array {
    const vector = new Int32Array(this.#fields.length);
    const failed = new Set<number>();
    const { starts, edges } = this.diagrams;
    const find = (node: number, field: number): boolean => {
      if (node === none || failed.has(node)) return false;
      if (field === vector.length) return true;
      const position = this.#fields.positionOf[field]!;
      for (let i = starts[node]!; i < starts[node + 1]!; i += 2) {
        const value = edges[i]!;
        if (position >= 0 && this.seen(position, value, depth) !== wanted[position]) continue;
        if (!find(edges[i + 1]!, field + 1)) continue;
        vector[field] = value;
        return true;
      }
      failed.add(node);
      return false;
    };
    if (!find(root, 0)) throw new Error("no state has the observations of its set: the engine contradicts itself");
    return vector;
  }
}
