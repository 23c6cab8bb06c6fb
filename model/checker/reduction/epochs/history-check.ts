/** Tests that history variables treat all epochs alike. */
import type { Claim } from "../../../../spec/claim.ts";
import type { History } from "../../../../spec/history.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { View } from "../../../../spec/world.ts";
import { shiftBy } from "../../state-space/epochs.ts";
import type { Change } from "../../state-space/observations.ts";
import type { Lens } from "../../state-space/predicates.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";
import { ClaimRefusal, said, shown } from "../../util/errors.ts";
import { PairMap } from "../../util/int-maps.ts";
import { isMarked, refuseUnmarked } from "./allowed.ts";
import type { ShiftTrial } from "./claim-shifts.ts";
import { listRaises, type Raising, raiseAll, widenEveryGap } from "./gaps.ts";
import { listHistoryEpochs } from "./history-epochs.ts";
import type { EpochLenses } from "./lenses.ts";

/** With `widest`, gaps between epochs are widened. Otherwise all epochs are raised alike. */
type HistoryTrial = Pick<ShiftTrial, "needsMark" | "isBuiltIn" | "widest">;

/** Repeats every call of a history variable with other epochs, and checks that the result has these epochs. */
export class HistoryCheck<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];
  readonly #lenses: EpochLenses<V>;
  readonly #trial: HistoryTrial;
  /** The values whose changes were tested, by value and change. */
  readonly #tried = new PairMap();
  #done = 0;
  /** How many calls were tested with the small raises. */
  #times = 0;

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[], lenses: EpochLenses<V>, trial: HistoryTrial) {
    this.#space = space;
    this.#claims = claims;
    this.#lenses = lenses;
    this.#trial = trial;
  }

  /** Tests every call since the last run. */
  run(): void {
    const { evaluator } = this.#space;
    const { historyValues, moved } = evaluator;
    for (; this.#done < moved.length; this.#done++) {
      const [values, change, after] = moved[this.#done]!;
      for (const [i, value] of historyValues.parts(values).entries()) {
        // Many combinations of history variables contain the same value.
        if (this.#tried.get(value, change) >= 0) continue;
        this.#tried.add(value, change, 0);
        const history = historyValues.histories[i] as History<Vocabulary, unknown>;
        this.#test(history, evaluator.change(change), historyValues.value(values, i), historyValues.value(after, i));
      }
    }
  }

  #test(history: History<Vocabulary, unknown>, change: Change, value: unknown, after: unknown): void {
    const { observations, epochs, evaluator } = this.#space;
    const { period } = epochs!;
    const lenses = this.#lenses;
    const isTested = (claim: number): boolean => (evaluator.predicates.untested & (1 << claim)) === 0;
    const readers = this.#claims.filter((claim, i) => claim.history?.name === history.name && isTested(i));
    if (readers.length === 0) return;
    const next = (from: unknown, lens: Lens): unknown => {
      try {
        const [before, then] = [change.before, change.after].map((one) => lens.view(observations.view(one) as View));
        return history.next(from, before!, then!);
      } catch (error) {
        return `an exception: ${said(error)}`;
      }
    };
    // A value with epochs counts as reading them, since a shift may make it forget some.
    const hasEpochs = (one: unknown): boolean => canonical(history.shift!(one, shiftBy(period))) !== canonical(one);
    const { needsMark, isBuiltIn, widest } = this.#trial;
    const unmarked = needsMark ? readers.find((claim) => !isMarked(claim, this.#claims, widest)) : undefined;
    const raises = listRaises(isBuiltIn ? Number.POSITIVE_INFINITY : this.#times);
    if (unmarked !== undefined || raises.length > 1) {
      // The result may contain a part of a view that `next` has not opened.
      canonical(next(value, lenses.watching()));
      if (!lenses.hasRead && !hasEpochs(value) && !hasEpochs(after)) return;
      if (unmarked !== undefined) throw refuseUnmarked(unmarked.name, widest);
      this.#times++;
    }
    const seen = widest === undefined ? [] : [...listHistoryEpochs(history, value), ...this.#listEpochs(change)];
    const raisingsOf = (by: number): readonly Raising[] =>
      widest === undefined ? [raiseAll(by * period)] : widenEveryGap(seen, by);
    for (const by of [...new Set([1, ...raises])].flatMap(raisingsOf)) {
      const shifted = history.shift!(value, by.shift);
      const other = next(shifted, lenses.raising(by));
      // In most steps nothing changes, in both cases.
      if (other === shifted && after === value) continue;
      const expected = history.shift!(after, by.shift);
      if (canonical(other) === canonical(expected)) continue;
      throw new ClaimRefusal(
        "epochs-history",
        readers[0]!.name,
        `the history variable ${shown(history.name)} distinguishes epochs\n  from ${shown(value)} it changed to ${shown(after)};\n  with ${by.words} it changed to ${shown(other)},\n  but ${shown(expected)} was expected\n  Use differences of epochs only, and make sure that shift replaces every epoch; or explore without relative epochs.`,
      );
    }
  }

  /** The epochs that a history variable can read in a change. */
  #listEpochs({ before, after }: Change): readonly number[] {
    const { observations, epochs } = this.#space;
    return [before, after].flatMap((observation) => {
      const { status, local } = observations.origin(observation).cell;
      const { state, leadership } = observations.view(observation);
      return [
        ...(status === "down" ? [...epochs!.epochsOf("durable", local), ...epochs!.epochsIn("state", state)] : []),
        ...(status === "up" || status === "waiting" ? epochs!.epochsOf("state", local) : []),
        ...(leadership.epoch === undefined ? [] : [leadership.epoch]),
      ];
    });
  }
}
