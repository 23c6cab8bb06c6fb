/** The orders in which rings of named processes are explored. */
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** The processes `size`, ..., 2, 1: ids decrease along the ring, so the highest ids travel farthest. */
export function falling(size: number): readonly ProcessId[] {
  return Array.from({ length: size }, (_, index) => size - index);
}

/** High and low processes in turns, as in 4, 1, 3, 2: as many processes as possible are higher than both neighbours. */
export function alternating(size: number): readonly ProcessId[] {
  return Array.from({ length: size }, (_, index) => (index % 2 === 0 ? size - index / 2 : (index + 1) / 2));
}
