/**
 * The least epoch that a host may begin now. A store can lose epochs, as in the restore of a backup. The clock still
 * knows that they were used, so each new epoch is at least the clock's.
 *
 * Epochs never go back, so a clock that is far ahead would raise them for good. Kubernetes and integer columns end at
 * 2^31, which the clock reaches in January 2037. So a clock that shows 2036 or later gives no epoch in two cases:
 *
 * - The store ends there. No clock can take its last 127 million epochs.
 * - The latest known epoch is from more than five years earlier, so the clock is probably wrong.
 *
 * A host that knows no epoch has nothing to doubt its clock with. To count from 0 would repeat epochs.
 */

import type { Time } from "./clock.ts";
import { HostError } from "./error.ts";
import { epochAt, msPerEpoch } from "./first-epoch.ts";

const firstDoubted = epochAt(Date.UTC(2036, 0));
const spareEpochs = 2 ** 31 - firstDoubted;
const mostYearsAhead = 5;
const epochsPerYear = (365.25 * 86_400_000) / msPerEpoch;

/** Gives the least epoch now, from the latest one that the host knows. Both are 0 if there is none. */
export type ReadClock = (known: number) => number;

/**
 * The least epoch for a time; 0 if the time is before 2020 or is doubted.
 *
 * @param ms - in milliseconds since 1970
 * @param known - the latest epoch that the host knows; 0 if there is none
 * @param mostEpoch - the end of the store's range
 */
export function findLeastEpoch(ms: number, known: number, mostEpoch?: number): number {
  const epoch = epochAt(ms);
  return findDoubt(epoch, known, mostEpoch) === null ? epoch : 0;
}

/** Like {@link findLeastEpoch} for the present time. It warns once if the clock is doubted. */
export function watchClock(
  time: Pick<Time, "wallMs">,
  warn: (warning: HostError) => void,
  mostEpoch?: number,
): ReadClock {
  let hasWarned = false;
  return (known) => {
    const epoch = epochAt(time.wallMs());
    const doubt = findDoubt(epoch, known, mostEpoch);
    if (doubt === null) return epoch;
    if (!hasWarned) {
      hasWarned = true;
      const cause = `${doubt}, so this process only counts epochs, and they can go back if stored data is lost`;
      const remedy = 'Correct the clock. If it is right, see "Epochs and the clock" in the manual.';
      warn(new HostError("clock", `${cause}\n${remedy}`));
    }
    return 0;
  };
}

/** Why the epoch of the clock is not used; `null` if it is used. */
function findDoubt(epoch: number, known: number, mostEpoch: number = Number.MAX_SAFE_INTEGER): string | null {
  if (epoch >= mostEpoch - spareEpochs) return "the clock shows a date at which the store runs out of epochs";
  if (epoch < firstDoubted || known === 0 || epoch - known <= mostYearsAhead * epochsPerYear) return null;
  return `the clock shows 2036 or later, more than ${mostYearsAhead} years after the latest epoch`;
}
