/** The orders in which processes can stand on a ring. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Choose } from "../../checker/index.ts";

/** Every order of the processes 1 to `size`. There are 6 for a size of 3. */
export function arrangements(size: number): readonly (readonly ProcessId[])[] {
  return ordersOf(Array.from({ length: size }, (_, index) => size - index));
}

/** Every order that starts with the highest process. These are all rings, if it does not matter where a ring starts. */
export function arrangementsUpToRotation(size: number): readonly (readonly ProcessId[])[] {
  return arrangements(size - 1).map((others) => [size, ...others]);
}

/** A random order. All orders are equally likely (Fisher and Yates). */
export function drawnRing(size: number, choose: Choose): readonly ProcessId[] {
  const ring = Array.from({ length: size }, (_, index) => index + 1);
  for (let i = size - 1; i > 0; i--) {
    const j = choose(i + 1);
    [ring[i], ring[j]] = [ring[j]!, ring[i]!];
  }
  return ring;
}

function ordersOf(processes: readonly ProcessId[]): readonly (readonly ProcessId[])[] {
  if (processes.length <= 1) return [processes];
  return processes.flatMap((first) =>
    ordersOf(processes.filter((process) => process !== first)).map((rest) => [first, ...rest]),
  );
}
