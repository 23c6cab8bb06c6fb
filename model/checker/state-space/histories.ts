/**
 * The history variables of claims: their values by number, and how steps change them.
 */

import type { Claim } from "../../../spec/claim.ts";
import { identify } from "../../../spec/copies.ts";
import type { History } from "../../../spec/history.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { View } from "../../../spec/world.ts";
import { frozen, writeOwn } from "../util/canonical-json.ts";
import { InputError, ProtocolError, placeOf, said, shown } from "../util/errors.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Register } from "../util/interner.ts";
import { Interner } from "../util/interner.ts";
import type { ReadSet } from "./observations.ts";

/** A process before and after a step. */
type Views<V extends Vocabulary> = readonly [before: View<V>, after: View<V>];

/** A value of a history variable. */
interface HistoryValue {
  /** The number of the history variable. */
  readonly history: number;
  readonly value: unknown;
}

/**
 * Numbers the values of history variables. The values of all variables together have a number, too:
 * most methods take or return that one.
 */
export class HistoryValues<V extends Vocabulary> {
  readonly histories: readonly History<V, unknown>[];
  readonly values: Interner<HistoryValue> = new Interner(valueFromKey);

  readonly #combinations = new Interner<readonly number[]>((key) => (key === "" ? [] : key.split(",").map(Number)));
  readonly #readSet: ReadSet;
  /** The value after a change, by value and change. Each variable has few values, but their combinations are many. */
  readonly #moved = new PairMap();

  constructor(claims: readonly Claim<V>[], readSet: ReadSet) {
    this.histories = historiesOf(claims);
    this.#readSet = readSet;
  }

  /** The numbers that several searches must share. What consists of others comes after them. */
  get registers(): readonly Register[] {
    return [this.values, this.#combinations];
  }

  /** How many combinations of values there are. */
  get size(): number {
    return this.#combinations.size;
  }

  /** The values before any process has started. */
  initial(): number {
    return this.number(
      this.histories.map(({ name, initial }, history) => {
        try {
          return this.remember(history, initial);
        } catch (error) {
          throw new InputError(
            "history-initial",
            `the history variable ${shown(name)} has an invalid initial value: ${said(error)}\n  Use plain data.`,
          );
        }
      }),
    );
  }

  /** The number of these values together. */
  number(values: readonly number[]): number {
    return this.#combinations.number(values.join(), () => values);
  }

  /** The numbers of the single values. */
  parts(values: number): readonly number[] {
    return this.#combinations.value(values);
  }

  /** The value of one history variable. */
  value(values: number, history: number): unknown {
    return this.values.value(this.#combinations.value(values)[history]!).value;
  }

  /** The values by name of the history variable. */
  valuesOf(values: number): Readonly<Record<string, unknown>> {
    return Object.fromEntries(this.histories.map(({ name }, i) => [name, this.value(values, i)]));
  }

  /**
   * The values after a process has changed from one view to another.
   *
   * @param viewsOf - makes the two views; it is not called if the results for all variables are stored
   * @param change - a number of this change, by which the result is stored; without it, nothing is
   * stored
   */
  moved(values: number, viewsOf: () => Views<V>, change = -1): number {
    let views: Views<V> | undefined;
    const parts = this.parts(values);
    const moved = parts.map((value) => {
      const known = change < 0 ? -1 : this.#moved.get(value, change);
      if (known >= 0) return known;
      views ??= viewsOf();
      const found = this.#next(value, views[0], views[1]);
      if (change >= 0) this.#moved.add(value, change, found);
      return found;
    });
    return moved.every((value, i) => value === parts[i]) ? values : this.number(moved);
  }

  #next(number: number, before: View<V>, after: View<V>): number {
    const { history: which, value } = this.values.value(number);
    const history = this.histories[which]!;
    this.#readSet.inbox = false;
    let next: number;
    try {
      const moved = history.next(value, before, after);
      // Most steps leave a history as it is. It is frozen, so the same object has the same text.
      next = moved === value ? number : this.remember(which, moved);
    } catch (error) {
      if (error instanceof ProtocolError && error.code === "claim-field") throw error;
      if (error instanceof TypeError && "code" in error && error.code === "claim-answer")
        throw new InputError(error.code, error.message);
      throw new InputError(
        "history-throws",
        `the history variable ${shown(history.name)} threw ${said(error)}${placeOf(error)}\n  at the value ${shown(value)}\n  Make it return plain data for every step.`,
      );
    }
    if (!this.#readSet.inbox) return next;
    throw new InputError(
      "history-inbox",
      "a history variable read an inbox\n  History variables change only when the status, state or leadership of a process changes: read nothing else.",
    );
  }

  /** The number of a value of one history variable. */
  remember(history: number, value: unknown): number {
    return this.rememberText(history, writeOwn(value));
  }

  /** The number of the value of one history variable with this canonical text. */
  rememberText(history: number, text: string): number {
    return this.values.number(`${history} ${text}`, () => ({ history, value: frozen(text) }));
  }
}

/** Reads a value from its key. */
function valueFromKey(key: string): HistoryValue {
  const end = key.indexOf(" ");
  return { history: Number(key.slice(0, end)), value: frozen(key.slice(end + 1)) };
}

/** The history variables of some claims, without duplicates. */
function historiesOf<V extends Vocabulary>(claims: readonly Claim<V>[]): readonly History<V, unknown>[] {
  const histories = new Map<string, History<V, unknown>>();
  for (const { history } of claims) {
    if (history === undefined) continue;
    const known = histories.get(history.name);
    if (known !== undefined && identify(known) !== identify(history)) {
      throw new InputError(
        "history-name",
        `two history variables are called ${shown(history.name)}\n  Give each a name of its own, or let the claims share one value. Take the claims of a built-in algorithm all from interregnum or all from interregnum-elect.`,
      );
    }
    histories.set(history.name, history);
  }
  return [...histories.values()];
}
