/**
 * Merged gaps between epochs in the simplest way: a stored state is widened in many ways, each of them takes
 * its steps, and the results are narrowed again.
 */
import type { Shift } from "../../../../spec/epochs.ts";
import { epochsIn, shifted } from "./epochs.ts";
import type { NaiveState, Setting } from "./state.ts";
import { tidy } from "./state.ts";
import type { Cause, Move } from "./successors.ts";
import { successors } from "./successors.ts";

/** A step of one of the states that a stored state represents. */
export interface NaiveWay {
  /** The state after it, narrowed. */
  readonly after: NaiveState;
  /** The same object for all outcomes of one step of the same state. Its message has the epochs of the stored state. */
  readonly cause: Cause | undefined;
  /** Whether it changes the stored numbers of epochs. */
  readonly renames: boolean;
}

/** `state` with its lowest epoch at 0, and no gap between epochs wider than `widest`. */
export function narrowed(setting: Setting, state: NaiveState, widest: number): NaiveState {
  return renumbered(setting, state, narrowing(sortedEpochs(setting, state), widest));
}

/** The steps of the states that a stored state represents, with merged gaps that are up to `widest` wider. */
export function waysFrom(setting: Setting, state: NaiveState, widest: number): readonly NaiveWay[] {
  return widenings(sortedEpochs(setting, state), widest).flatMap(({ widen, back }) => {
    const causes = new Map<Cause, Cause>();
    const named = (cause: Cause | undefined): Cause | undefined => {
      if (cause === undefined) return undefined;
      if (!causes.has(cause)) causes.set(cause, { ...cause, what: withEpochs(setting, cause.what, back) });
      return causes.get(cause)!;
    };
    return [...successors(setting, renumbered(setting, state, widen))].map(({ after, cause }: Move): NaiveWay => {
      const epochs = sortedEpochs(setting, after);
      const narrow = narrowing(epochs, widest);
      return {
        after: renumbered(setting, after, narrow),
        cause: named(cause),
        renames: epochs.some((epoch) => narrow(epoch) !== back(epoch)),
      };
    });
  });
}

/** Whether the event is a message with an epoch. */
export function hasEpochs(setting: Setting, { what }: Cause): boolean {
  let found = false;
  withEpochs(setting, what, (epoch) => {
    found = true;
    return epoch;
  });
  return found;
}

/** The event of a cause, with the epochs of its message replaced. */
function withEpochs({ model, scenario }: Setting, what: unknown, shift: Shift): unknown {
  if (typeof what !== "object" || what === null || !("message" in what)) return what;
  return { ...what, message: model.epochs!.message(what.message, shift, scenario.nodes) };
}

/** Maps each of the given epochs to its number after no gap is wider than `widest`. */
function narrowing(epochs: readonly number[], widest: number): Shift {
  return (epoch) => {
    const lower = epochs.filter((other) => other <= epoch);
    return lower.slice(1).reduce((sum, other, i) => sum + Math.min(widest, other - lower[i]!), 0);
  };
}

/** Every way to widen the merged gaps, each by 0 to `widest`, and how to undo it in the state after a step. */
function widenings(
  epochs: readonly number[],
  widest: number,
): readonly { readonly widen: Shift; readonly back: Shift }[] {
  const full = epochs.filter((epoch, i) => i > 0 && epoch - epochs[i - 1]! === widest);
  let all: readonly (readonly number[])[] = [[]];
  for (const _ of full) all = all.flatMap((some) => Array.from({ length: widest + 1 }, (_, by) => [...some, by]));
  return all.map((bys) => {
    const widen: Shift = (epoch) => epoch + sum(bys.filter((_, i) => full[i]! <= epoch));
    return {
      widen,
      back: (epoch) => epoch - sum(bys.filter((_, i) => widen(full[i]!) <= epoch)),
    };
  });
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0);
}

function sortedEpochs(setting: Setting, state: NaiveState): readonly number[] {
  return [...new Set(epochsIn(setting, state))].sort((a, b) => a - b);
}

function renumbered(setting: Setting, state: NaiveState, shift: Shift): NaiveState {
  return tidy(setting, { ...state, processes: state.processes.map((process) => shifted(process, setting, shift)) });
}
