/** Calls the predicates of claims, and records what they read. */
import type { Claim, StateClaim, StepClaim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { World } from "../../../spec/world.ts";
import type { Cells } from "./cells.ts";
import { answered } from "./claims.ts";
import type { Environments } from "./environments.ts";
import type { HistoryValues } from "./histories.ts";
import type { Change, Observations, ReadSet, WorldSource } from "./observations.ts";
import { WorldView } from "./observations.ts";

/**
 * The predicates of all claims.
 *
 * @remarks
 * The views that a predicate gets are created for each call, so that it cannot remember by them what
 * it has read before.
 */
export class Predicates<V extends Vocabulary> {
  /**
   * What claims have read so far, other than projections, faults, history variables and the step
   * itself: whether they have read local states, and which claim has read messages, or -1.
   */
  readonly reads: { states: boolean; inboxOf: number } = { states: false, inboxOf: -1 };
  /** What the last predicate has read. */
  readonly lastRead: ReadSet;

  readonly #claims: readonly Claim<V>[];
  readonly #observations: Observations<V>;
  readonly #source: WorldSource;
  #cells!: Cells<V>;

  /** The state that is evaluated, and the one before the step that is evaluated. */
  #vector: ArrayLike<number> = [];
  #vectorBefore: ArrayLike<number> = [];
  #environment = 0;

  constructor(
    claims: readonly Claim<V>[],
    environments: Environments,
    observations: Observations<V>,
    historyValues: HistoryValues<V>,
    readSet: ReadSet,
  ) {
    this.#claims = claims;
    this.#observations = observations;
    this.lastRead = readSet;
    const historyOf = claims.map(({ history }) =>
      historyValues.histories.findIndex(({ name }) => name === history?.name),
    );
    this.#source = {
      processes: () =>
        this.#cells.tables.map(({ observation }, i) => observations.view(observation[this.#vector[i]!]!)),
      history: (environment, claim) => {
        const history = historyOf[claim]!;
        return history < 0 ? undefined : historyValues.value(environments.historyValues[environment]!, history);
      },
      faults: (environment) => environments.struck(environment),
      isPartitioned: (environment) => environments.cutIn[environment]! >= 0,
    };
    readSet.inboxAt = (position, time) => {
      const vector = time === "now" ? this.#vector : this.#vectorBefore;
      return this.#cells.inbox(position, vector[position]!);
    };
  }

  /** Sets the cells; call it once, before anything else. */
  attach(cells: Cells<V>): void {
    this.#cells = cells;
  }

  /** Sets the state that the next predicates are called with. */
  setState(vector: ArrayLike<number>, environment: number): void {
    this.#vector = vector;
    this.#environment = environment;
  }

  /** Sets the step that the next predicates are called with. */
  setStep(before: ArrayLike<number>, vector: ArrayLike<number>, environment: number): void {
    this.#vectorBefore = before;
    this.setState(vector, environment);
  }

  /** What a claim about states says of the current state. */
  ofState(claim: number): boolean {
    const called = this.#start(claim) as StateClaim<V>;
    const answer = answered(called.name, () => called.holds(this.#world(claim)));
    this.#note(claim, this.lastRead.state);
    return answer;
  }

  /** What a claim about steps says of a change in the current step. */
  ofStep(claim: number, change: Pick<Change, "before" | "after">): boolean {
    const answer = this.#ofChange(claim, change);
    this.#note(claim, this.lastRead.world && this.lastRead.state);
    return answer;
  }

  /** Whether a claim about steps holds for a change, whatever the rest of the state is. */
  holdsAnywhere(claim: number, change: Pick<Change, "before" | "after">): boolean {
    const { lastRead } = this;
    return this.#ofChange(claim, change) && !lastRead.world && !lastRead.inbox && !lastRead.history;
  }

  #ofChange(claim: number, { before, after }: Pick<Change, "before" | "after">): boolean {
    const called = this.#start(claim) as StepClaim<V>;
    return answered(called.name, () =>
      called.holds(this.#observations.view(before, "before"), this.#observations.view(after), this.#world(claim)),
    );
  }

  /** The claim with a number; from now on, what is read is recorded for it. */
  #start(claim: number): Claim<V> {
    const { lastRead } = this;
    lastRead.state = false;
    lastRead.inbox = false;
    lastRead.environment = false;
    lastRead.history = false;
    lastRead.world = false;
    return this.#claims[claim]!;
  }

  #note(claim: number, hasReadStates: boolean): void {
    if (hasReadStates) this.reads.states = true;
    if (this.lastRead.inbox) this.reads.inboxOf = claim;
  }

  #world(claim: number): World<V> {
    return new WorldView(this.#source, this.lastRead, this.#environment, claim) as unknown as World<V>;
  }
}
