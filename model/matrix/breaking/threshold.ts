/** Finds the smallest amount of a fault that breaks a guarantee. */

import type { Outcome, Run } from "./probe.ts";

/** Where a guarantee breaks. A budget is an upper limit, so an amount includes every smaller one. */
export interface Threshold {
  /** The greatest amount that was explored completely without a violation; `null` if none was. */
  readonly holdsUpTo: number | null;
  /** Whether a witness was not reached with that amount. */
  readonly isVacuous: boolean;
  /** The greatest amount that was searched without a violation, completely or not; `null` if there is none. */
  readonly searchedUpTo: number | null;
  /** The smallest amount with which a violation was found; `null` if none was. */
  readonly broken: { readonly amount: number; readonly run: Run } | null;
}

/**
 * Searches the amounts from `least` to `most`.
 *
 * @remarks
 * The amount grows by half until a search finds a violation, and doubles after an unfinished search: a larger amount
 * may have a shorter counterexample. Then the gap is closed from both ends, as long as searches are decided.
 */
export function* findThreshold<P>(
  least: number,
  most: number,
  search: (amount: number) => Generator<P, Outcome>,
): Generator<P, Threshold> {
  const outcomes = new Map<number, Outcome>();
  function* tryAmount(amount: number): Generator<P, Outcome> {
    if (!outcomes.has(amount)) outcomes.set(amount, yield* search(amount));
    return outcomes.get(amount)!;
  }
  for (let amount = least; ; ) {
    const outcome = yield* tryAmount(amount);
    if (typeof outcome === "object" || amount === most) break;
    amount = Math.min(most, Math.max(amount + 1, Math.ceil(amount * (outcome === "nothing found" ? 2 : 1.5))));
  }
  for (const side of ["above", "below"]) {
    for (;;) {
      const { holdsUpTo, broken } = summarise(outcomes);
      const [low, high] = [(holdsUpTo ?? least - 1) + 1, (broken?.amount ?? most + 1) - 1];
      if (low > high || (yield* tryAmount(side === "above" ? high : low)) === "nothing found") break;
    }
  }
  return summarise(outcomes);
}

function summarise(outcomes: ReadonlyMap<number, Outcome>): Threshold {
  const all = [...outcomes].toSorted(([a], [b]) => a - b);
  const [broken = null] = all.flatMap(([amount, run]) => (typeof run === "object" ? [{ amount, run }] : []));
  const below = all.filter(([amount]) => amount < (broken?.amount ?? Number.POSITIVE_INFINITY));
  const [holdsUpTo = null, outcome] = below.findLast(([, one]) => one !== "nothing found") ?? [];
  return { holdsUpTo, isVacuous: outcome === "not tested", searchedUpTo: below.at(-1)?.[0] ?? null, broken };
}
