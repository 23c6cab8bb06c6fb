/** How many cases the random tests try. */

/**
 * The number of random cases: INTERREGNUM_RUNS, or `usual` if that is not set. A test with slow cases takes a share.
 *
 * @throws Error if the variable is no whole number above 0, since a test would then pass without a case
 */
export function countRuns(usual: number): number {
  const given = process.env["INTERREGNUM_RUNS"];
  if (given === undefined) return usual;
  const runs = Number(given);
  if (Number.isSafeInteger(runs) && runs > 0) return runs;
  throw new Error(`INTERREGNUM_RUNS is "${given}". Give a whole number above 0.`);
}

/** Matches the failure of an assertion that has the message of {@link tooFew}. */
export const hadTooFew: RegExp = /^too few cases/;

/**
 * The message of an assertion that a random test has drawn enough cases of some kind. Any seed can miss such a kind. So
 * after this failure, and no other, the test runs again with the fixed cases of the usual seed: see `seed.ts`.
 */
export function tooFew(kind = "of a kind"): string {
  return `too few cases (${kind})`;
}
