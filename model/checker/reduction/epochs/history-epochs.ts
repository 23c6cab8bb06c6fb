/** The epochs in the values of history variables, for saturation. */
import type { Shift } from "../../../../spec/epochs.ts";
import type { History } from "../../../../spec/history.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { shiftedText } from "../../state-space/epochs.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { PairMap } from "../../util/int-maps.ts";
import { ascending } from "./gaps.ts";

/** The epochs in a value of a history variable, in ascending order. A negative number stands for a forgotten one. */
export function listHistoryEpochs<V extends Vocabulary>(
  history: History<V, unknown>,
  value: unknown,
): readonly number[] {
  const found: number[] = [];
  shiftHistory(history, value, (epoch) => {
    found.push(epoch);
    return epoch;
  });
  return ascending(found.filter((epoch) => epoch >= 0));
}

/** Finds and renames the epochs of all history variables. Each result is computed once. */
export class HistoryEpochs<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  /** By the values of all history variables and a renaming: the values afterwards. */
  readonly #renamed = new PairMap();
  /** The same for the value of one history variable. */
  readonly #renamedValues = new PairMap();

  constructor(space: StateSpace<V>) {
    this.#space = space;
  }

  /** The epochs in the values of all history variables. */
  list(values: number): readonly number[] {
    const { historyValues } = this.#space.evaluator;
    return historyValues.histories.flatMap((history, i) => listHistoryEpochs(history, historyValues.value(values, i)));
  }

  /**
   * An environment with other epochs in its history variables.
   *
   * @param renaming - a number for `names`
   * @param names - the new epochs by the old ones, in ascending order. An epoch below all of them is forgotten
   */
  rename(environment: number, renaming: number, names: ReadonlyMap<number, number>): number {
    const { environments, evaluator } = this.#space;
    const values = environments.historyValues[environment]!;
    let after = this.#renamed.get(values, renaming);
    if (after < 0) {
      const parts = evaluator.historyValues.parts(values).map((value) => this.#renameValue(value, renaming, names));
      after = this.#renamed.add(values, renaming, evaluator.historyValues.number(parts));
    }
    return environments.withHistoryValues(environment, after);
  }

  #renameValue(number: number, renaming: number, names: ReadonlyMap<number, number>): number {
    const known = this.#renamedValues.get(number, renaming);
    if (known >= 0) return known;
    const { evaluator, epochs } = this.#space;
    const { history, value } = evaluator.historyValues.values.value(number);
    const [least = 0] = names.keys();
    const shift: Shift = (epoch) => names.get(epoch) ?? epoch - least;
    const text = shiftHistory(evaluator.historyValues.histories[history]!, value, shift);
    const after = this.#renamedValues.add(number, renaming, evaluator.historyValues.rememberText(history, text));
    epochs!.listener?.shift("history", number, after, (other) => this.#renameValue(other, renaming, names));
    return after;
  }
}

/** The canonical text of a value with other epochs. */
function shiftHistory<V extends Vocabulary>(history: History<V, unknown>, value: unknown, shift: Shift): string {
  return shiftedText(`shift of the history variable “${history.name}”`, () => history.shift!(value, shift), value);
}
