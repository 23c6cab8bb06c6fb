/**
 * Condition 1 of the partial-order reduction: which changes of a process no claim can observe.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { isInputError } from "./cores.ts";

/**
 * How much of a process claims read: its status and leadership only (its *projection*), or its
 * local state as well (its *observation*).
 */
export type Depth = "projections" | "observations";

/**
 * Decides which changes of a process are invisible to claims.
 *
 * @remarks
 * A change is *unseen* if no history variable changes with it, whatever its value is, and every
 * claim about steps holds for it, whatever the event and the rest of the state are. A change is *invisible* if it
 * is unseen and changes nothing that claims about states read. History variables are checked at the
 * values that have occurred so far; {@link Visibility.isRight} checks the later ones.
 */
export class Visibility<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #depth: Depth;
  readonly #unseen = new Map<string, boolean>();
  /** The changes that were found unseen, as observations. */
  readonly #trusted: (readonly [before: number, after: number])[] = [];
  readonly #historyValues = new Set<number>();
  #read = 0;

  constructor(space: StateSpace<V>, depth: Depth) {
    this.#space = space;
    this.#depth = depth;
  }

  /** Whether a change of the process at `position` from one observation to another is invisible. */
  isInvisible(position: number, before: number, after: number): boolean {
    if (before === after) return this.isUnseen(position, before, after);
    if (this.#depth === "observations") return false;
    const { projection } = this.#space.observations;
    return projection[before] === projection[after] && this.isUnseen(position, before, after);
  }

  /** Whether a change is unseen. */
  isUnseen(position: number, before: number, after: number): boolean {
    if (before === after && this.#space.evaluator.aboutSteps === 0) return true;
    const key = `${position}/${before}/${after}`;
    const known = this.#unseen.get(key);
    if (known !== undefined) return known;
    this.#readHistoryValues();
    const isUnseen =
      [...this.#historyValues].every((values) => this.#isUnchanged(values, before, after)) &&
      this.#holds(before, after);
    this.#unseen.set(key, isUnseen);
    if (isUnseen) this.#trusted.push([before, after]);
    return isUnseen;
  }

  /**
   * Whether every change that was found unseen is also unseen at the values of history variables
   * that occurred since.
   */
  isRight(): boolean {
    return this.#readHistoryValues().every((values) =>
      this.#trusted.every(([before, after]) => this.#isUnchanged(values, before, after)),
    );
  }

  /** Adds the values of history variables that occurred since the last call, and returns them. */
  #readHistoryValues(): readonly number[] {
    const { historyValues } = this.#space.environments;
    const found: number[] = [];
    for (; this.#read < historyValues.length; this.#read++) {
      const number = historyValues[this.#read]!;
      if (this.#historyValues.has(number)) continue;
      this.#historyValues.add(number);
      found.push(number);
    }
    return found;
  }

  #isUnchanged(values: number, before: number, after: number): boolean {
    const { observations, evaluator } = this.#space;
    if (before === after || evaluator.historyValues.histories.length === 0) return true;
    try {
      return (
        evaluator.historyValues.moved(values, () => [observations.view(before), observations.view(after)]) === values
      );
    } catch (error) {
      if (isInputError(error)) return false;
      throw error;
    }
  }

  #holds(before: number, after: number): boolean {
    try {
      return this.#space.evaluator.holdsAnywhere(before, after);
    } catch (error) {
      if (isInputError(error)) return false;
      throw error;
    }
  }
}
