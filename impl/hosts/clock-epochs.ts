/**
 * The least epoch that a host may begin now. A store can lose epochs, as in the restore of a backup. The clock still
 * knows that they were used, so each new epoch is at least the clock's.
 *
 * Epochs never go back, so a clock that is far ahead would raise them for good. Kubernetes and integer columns end at
 * 2^31, which the clock reaches in January 2037. A clock that shows 2036 or later therefore counts as wrong, and gives
 * no epoch. No clock can take the last 127 million epochs below 2^31.
 */

import type { Time } from "./clock.ts";
import { HostError } from "./error.ts";
import { epochAt } from "./first-epoch.ts";

const endYear = 2036;

/**
 * The least epoch for a time; 0 if the time is before 2020 or counts as wrong.
 *
 * @param ms - in milliseconds since 1970
 */
export function findLeastEpoch(ms: number): number {
  return isBelieved(ms) ? epochAt(ms) : 0;
}

/** Returns a function that gives the least epoch now. It warns once if the clock counts as wrong. */
export function watchClock(time: Pick<Time, "wallMs">, warn: (warning: HostError) => void): () => number {
  let hasWarned = false;
  return () => {
    const ms = time.wallMs();
    if (!isBelieved(ms) && !hasWarned) {
      hasWarned = true;
      warn(describeLateClock());
    }
    return findLeastEpoch(ms);
  };
}

function isBelieved(ms: number): boolean {
  return ms < Date.UTC(endYear, 0);
}

function describeLateClock(): HostError {
  const cause = `the clock shows ${endYear} or a later year, so this process only counts epochs, and they can go back if the store loses its record`;
  return new HostError("clock", `${cause}\nCorrect the clock. If it is right, upgrade this package.`);
}
