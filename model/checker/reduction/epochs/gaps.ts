/**
 * Gaps between epochs: how saturation stores them, and which other epochs the protocol is tested
 * with.
 *
 * @remarks
 * Two epochs that differ by `widest` or more, with no other epoch between them, are stored as if
 * they differed by `widest`. The stored state is the *narrowest* case: in every state that it
 * represents, such a gap is at least as wide.
 */
import type { Shift } from "../../../../spec/epochs.ts";
import { shiftBy } from "../../state-space/epochs.ts";

/** Each of some epochs once, in ascending order. */
export function ascending(epochs: readonly number[]): readonly number[] {
  return [...new Set(epochs)].sort((a, b) => a - b);
}

/**
 * The epochs above a gap that may be wider than it is stored, given all epochs of a state in
 * ascending order without duplicates.
 */
export function openingsIn(epochs: readonly number[], widest: number): readonly number[] {
  return epochs.filter((epoch, i) => i > 0 && epoch - epochs[i - 1]! >= widest);
}

/**
 * Every way to store epochs, as values in the same order: the least is 0, and no gap is wider than
 * `widest`.
 *
 * @remarks
 * A gap that contains an opening may be wider than it is here by any number. It is stored with its
 * own width, or with any width from there up to `widest`. Each opening lies in one gap, so the gaps
 * are chosen independently of each other.
 *
 * @param epochs - in ascending order without duplicates
 * @param openings - the epochs below which the gap may be wider than it is
 */
export function storedWays(
  epochs: readonly number[],
  openings: readonly number[],
  widest: number,
): readonly (readonly number[])[] {
  let paths: readonly (readonly number[])[] = [epochs.length === 0 ? [] : [0]];
  for (let i = 1; i < epochs.length; i++) {
    const [below, above] = [epochs[i - 1]!, epochs[i]!];
    const gap = Math.min(widest, above - below);
    const isOpen = openings.some((opening) => below < opening && opening <= above);
    const gaps = isOpen ? Array.from({ length: widest - gap + 1 }, (_, wider) => gap + wider) : [gap];
    paths = paths.flatMap((path) => gaps.map((width) => [...path, path.at(-1)! + width]));
  }
  return paths;
}

/**
 * Whether a step leaves a wide gap narrower than `widest`, if all wide gaps were exactly that wide before it.
 *
 * @param before - the epochs before the step, in ascending order without duplicates; `after` likewise
 */
export function mayCloseGap(before: readonly number[], after: readonly number[], widest: number): boolean {
  const openings = openingsIn(before, widest);
  const measureExcess = (opening: number): number => opening - before[before.indexOf(opening) - 1]! - widest;
  return after.slice(1).some((above, i) => {
    const within = openings.filter((opening) => after[i]! < opening && opening <= above);
    const narrowest = within.reduce((width, opening) => width - measureExcess(opening), above - after[i]!);
    return within.length > 0 && narrowest < widest;
  });
}

/** Shifts all epochs from `opening` on by `by`, so that the gap below it gets wider. */
export function widening(opening: number, by: number): Shift {
  return (epoch) => (epoch < opening ? epoch : epoch + by);
}

/**
 * The epochs below which there may be a wider gap, given only some of the epochs of a state: the
 * least of them; one above the greatest; and for each wide gap between two of them, its lowest and
 * its highest possible opening.
 *
 * @remarks
 * An opening between the lowest and the highest would shift the same of these epochs. An epoch that
 * the protocol creates between the two would be shifted with one and not with the other. So these
 * two are enough to detect it.
 *
 * @param epochs - some of the epochs, in ascending order without duplicates
 */
export function possibleOpenings(epochs: readonly number[], widest: number): readonly number[] {
  const above = epochs.flatMap((epoch, i) => {
    const [lowest, highest] = [epoch + widest, epochs[i + 1] ?? epoch + widest];
    return lowest > highest ? [] : lowest === highest ? [lowest] : [lowest, highest];
  });
  return [...epochs.slice(0, 1), ...above];
}

/** Other epochs for a call of the protocol: the answer must be the same, with these epochs. */
export interface Raising {
  readonly shift: Shift;
  /** Describes the epochs: completes “with …”. */
  readonly words: string;
}

/** A test of the protocol: which other epochs it is called with, and the error if it answers differently. */
export interface Trial {
  /** Equal for trials that make the same tests. */
  readonly name: string;
  /**
   * @param epochs - returns the epochs in the arguments, in ascending order without duplicates
   * @param kind - returns a text that is equal for calls that are likely to take the same path through the code
   */
  raisingsOf(epochs: () => readonly number[], kind?: () => string): readonly Raising[];
  /** Whether all epochs are raised by the same number. Then the first epochs of a process need no test. */
  readonly isOfShifts: boolean;
  /** The code of the error. */
  readonly code: string;
  /** What is wrong: follows the name of a function of the protocol. */
  readonly problem: string;
  readonly remedy: string;
}

/** A raise beyond 32 bits, and beyond any number that a protocol counts to. */
export const farRaise = 1_000_000_000_007;

/** By how much epochs are raised in a test of the protocol. */
const raises = [1, 1_000, farRaise] as const;

/**
 * By how much epochs are raised in a test of a claim or a history variable. The first tests try each raise up to 100,
 * and later ones fewer and fewer, so that a large search does not pay for them. The far raise is always tried.
 *
 * @param times - the number of tests so far
 */
export function listRaises(times: number): readonly number[] {
  const most = Math.floor(2_000 / (times + 20));
  return most < 2 ? [farRaise] : [...Array.from({ length: most }, (_, i) => i + 1), 1_000, farRaise];
}

/** All epochs higher by a number. */
export function raiseAll(by: number): Raising {
  return { shift: shiftBy(by), words: `epochs higher by ${by}` };
}

/** The gaps below some epochs wider by a number. */
export function widenGaps(openings: readonly number[], by: number): Raising {
  return {
    shift: (epoch) => openings.reduce((moved, opening) => widening(opening, by)(moved), epoch),
    words: `epochs from ${ascending(openings).join(" and from ")} on higher by ${by}`,
  };
}

/**
 * Other epochs for what may only compare and copy some epochs: every gap is wider, even a gap of 1. The far raise widens
 * each gap in turn, and also the one just above each epoch.
 *
 * @remarks
 * Claims about steps and history variables get this strict test. They see a step before its gaps are merged, so the
 * step may have used up the room that a wide gap has for raises. And their results are reused in states with other gaps.
 */
export function widenEveryGap(epochs: readonly number[], by: number): readonly Raising[] {
  if (by !== farRaise) return [widenGaps(ascending(epochs).toReversed(), by)];
  return ascending(epochs.flatMap((epoch) => [epoch, epoch + 1])).map((opening) => widenGaps([opening], by));
}

/**
 * Tests that only the differences between epochs matter: all epochs are higher by 1, by 1,000 and by 10^12 periods.
 *
 * @param period - epochs are raised by multiples of it
 */
export function alikeInAllEpochs(period: number): Trial {
  const allHigher = raises.map((periods) => raiseAll(periods * period));
  return {
    name: "shifts",
    raisingsOf: () => allHigher,
    isOfShifts: true,
    code: "epochs-protocol",
    problem: "distinguishes epochs, or epochs does not shift all of them",
    remedy:
      "Compare epochs with each other only, make sure that epochs shifts every epoch in a value, or explore without relative epochs.",
  };
}

/**
 * Tests that wide gaps between epochs are treated alike.
 *
 * @remarks
 * Every call of the protocol whose arguments contain a gap of `widest` or more is repeated with
 * that gap wider by 1, by 1,000 and by 10^12: at the lowest and at the highest place where the gap can be
 * wider, in all such gaps together, below the least epoch and above the greatest. The answer must
 * be the same with the same wider gaps. A step reads only some of the epochs of a state; the others
 * may lie anywhere between them.
 *
 * So a protocol may compare epochs by their order, copy them and raise them by less than `widest`.
 * One that subtracts them, tests for a difference of `widest` + 1, or raises an epoch by `widest`
 * in one transition is refused. This is a test, not a proof.
 *
 * @param pinned - the highest epoch that keeps its number, so that no gap below it is wider; none by default
 */
export function alikeAcrossGaps(widest: number, pinned = -1): Trial {
  return {
    name: `gaps of ${widest} above ${pinned}`,
    raisingsOf: (epochs) => {
      const openings = listOpeningsAbove(pinned, epochs(), widest);
      const single = openings.map((opening) => [opening]);
      return [...single, ...(openings.length > 1 ? [openings.toReversed()] : [])].flatMap((some) =>
        raises.map((by) => widenGaps(some, by)),
      );
    },
    isOfShifts: false,
    code: "saturation-protocol",
    problem: `distinguishes gaps between epochs of ${widest} and more, or raises an epoch by ${widest} at once`,
    remedy:
      "Compare epochs by their order only and raise them by less than the saturation, give a higher saturation, or explore without.",
  };
}

/** The {@link possibleOpenings} above the pinned epochs; all of them if `pinned` is negative. */
export function listOpeningsAbove(pinned: number, epochs: readonly number[], widest: number): readonly number[] {
  if (pinned < 0) return possibleOpenings(epochs, widest);
  return possibleOpenings([pinned, ...epochs.filter((epoch) => epoch > pinned)], widest).slice(1);
}
