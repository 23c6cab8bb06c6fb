/**
 * Relative epochs: stores only the differences between epochs.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { keyOf, type Shifting, shiftBy, shiftedText } from "../../state-space/epochs.ts";
import type { ForgettingWatch, RelativeStates } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { PairMap, VectorMap } from "../../util/int-maps.ts";

/**
 * Shifts all epochs of a state so that the least one is 0, or below the period if epochs have one.
 * One stored state represents all states that differ by such a shift.
 *
 * @remarks
 * A shift is a bisimulation if the protocol, the claims and the history variables treat all epochs
 * alike. `protocol-check.ts` and `claim-check.ts` test this. Then a state and its representative
 * have the same successors, up to the same shift, and claims are decided alike. So every verdict is
 * true of all epochs, and a trace of representatives is as long as a real one.
 *
 * With symmetry, a state is shifted first and then renamed. The order makes no difference: a value
 * has the same least and greatest epoch whatever its names are, and renaming commutes with
 * shifting. Both are tested on every value that occurs and on all its images
 * (`symmetry/epoch-check.ts`); a model in which they fail is refused. So all states that differ by
 * names and by a shift have one representative. Claims are evaluated on a state, on its images, and
 * on the same states with epochs higher by one period.
 *
 * Only epochs of processes that can still act and of messages in flight count for the least epoch.
 * If nobody restarts, the start step of a process may treat epochs below the period in any way: no
 * state is shifted until that process has started.
 */
export class RelativeEpochs<V extends Vocabulary> implements RelativeStates {
  readonly shifting: Shifting<V>;
  forgetting: ForgettingWatch | null = null;
  readonly #space: StateSpace<V>;
  readonly #before: Int32Array;
  /** The observations and the environment of a state, and the answers of the watched predicates by these. */
  readonly #seen: Int32Array;
  readonly #answers: VectorMap;
  /** The values of all history variables after a shift, by their number and {@link keyOf} the shift. */
  readonly #historyValues = new PairMap();
  /** The value of one history variable after a shift, by its number and {@link keyOf} the shift. */
  readonly #values = new PairMap();

  constructor(space: StateSpace<V>, epochs: Shifting<V>) {
    this.#space = space;
    this.shifting = epochs;
    this.#before = new Int32Array(space.size + 1);
    this.#seen = new Int32Array(space.size + 1);
    this.#answers = new VectorMap(space.size + 1);
  }

  normalise(state: Int32Array): number {
    const least = this.shifting.least(state);
    if (least < this.shifting.period) return 0;
    const by = least - (least % this.shifting.period);
    const { forgetting } = this;
    if (forgetting !== null) for (let i = 0; i < this.#before.length; i++) this.#before[i] = state[i]!;
    this.shift(state, -by);
    if (forgetting !== null) this.watch(this.#before, state);
    return by;
  }

  watch(state: Int32Array, lowered: Int32Array): void {
    const { listImages } = this.forgetting!;
    if (listImages === undefined) {
      this.#compare(state, lowered);
      return;
    }
    const others = listImages(lowered);
    for (const [i, image] of listImages(state).entries()) this.#compare(image, others[i]!);
  }

  #compare(state: Int32Array, lowered: Int32Array): void {
    const { predicates, noteChange } = this.forgetting!;
    const changed = this.#ask(predicates, state) ^ this.#ask(predicates, lowered);
    if (changed !== 0) noteChange(changed);
  }

  /** Which of the predicates are true in a state. The tests of the reductions are left out: they cost far more. */
  #ask(bits: number, state: Int32Array): number {
    const { evaluator, cells, size } = this.#space;
    const seen = this.#seen;
    for (let i = 0; i < size; i++) seen[i] = cells.tables[i]!.observation[state[i]!]!;
    seen[size] = state[size]!;
    const known = this.#answers.get(seen);
    if (known >= 0) return known;
    let answers = 0;
    let readsMessages = false;
    for (let claim = 0; bits >>> claim !== 0 && claim < 32; claim++) {
      if ((bits & (1 << claim)) === 0) continue;
      if (evaluator.predicates.askUntested(claim, { vector: state, environment: state[size]! })) answers |= 1 << claim;
      readsMessages ||= evaluator.predicates.lastRead.inbox;
    }
    if (!readsMessages) this.#answers.set(seen, answers);
    return answers;
  }

  /** Shifts all epochs of a state, in place; what histories remember of epochs that come out below 0 they forget. */
  shift(state: Int32Array, by: number): void {
    const { size } = this.#space;
    for (let i = 0; i < size; i++) state[i] = this.shifting.cell(i, state[i]!, by);
    state[size] = this.shiftEnvironment(state[size]!, by);
  }

  shiftEnvironment(environment: number, by: number): number {
    const { environments } = this.#space;
    const values = this.shiftedHistories(environments.historyValues[environment]!, by);
    return environments.withHistoryValues(environment, values);
  }

  /** All history variables with their epochs shifted, by number. */
  shiftedHistories(values: number, by: number): number {
    if (by === 0) return values;
    const key = keyOf(by);
    const known = this.#historyValues.get(values, key);
    return known >= 0 ? known : this.#historyValues.add(values, key, this.#shiftedValues(values, by));
  }

  #shiftedValues(values: number, by: number): number {
    const { historyValues } = this.#space.evaluator;
    return historyValues.number(historyValues.parts(values).map((value) => this.#shiftedValue(value, by)));
  }

  /** The value of one history variable with its epochs shifted, by number. */
  #shiftedValue(number: number, by: number): number {
    const known = this.#values.get(number, keyOf(by));
    if (known >= 0) return known;
    const { historyValues } = this.#space.evaluator;
    const { history: which, value } = historyValues.values.value(number);
    const history = historyValues.histories[which]!;
    const text = shiftedText(
      `shift of the history variable “${history.name}”`,
      () => history.shift!(value, shiftBy(by)),
      value,
    );
    const after = historyValues.rememberText(which, text);
    this.#values.add(number, keyOf(by), after);
    this.shifting.listener?.shift("history", number, after, (other) => this.#shiftedValue(other, by));
    return after;
  }
}
