import type { Shift } from "./epochs.ts";
import type { Rename } from "./symmetry.ts";
import type { Vocabulary } from "./vocabulary.ts";
import type { View } from "./world.ts";

/**
 * A history variable: a value that records the past, so that a claim about the past can be decided
 * from one state.
 *
 * @remarks
 * It is a reducer over the steps of processes and not part of the protocol: no process can read it.
 * Its value is plain data. `next` is called for every step that changes the view of a
 * process. (The term is from Abadi and Lamport, "The Existence of Refinement Mappings", 1991.)
 */
export interface History<V extends Vocabulary, H> {
  readonly name: string;
  readonly words: string;
  /** The value before any process has started. */
  readonly initial: H;
  /** The value after one process went from `before` to `after`. It must not read `inbox`. */
  next(history: H, before: View<V>, after: View<V>): H;
  /** The value with every process name in it replaced: see `Symmetry`. Required if symmetry is used. */
  rename?(history: H, rename: Rename): H;
  /**
   * The value with every epoch in it replaced: see `Epochs`. Required if relative epochs are
   * explored. Remove entries whose epoch becomes negative, or the value grows forever. No process
   * and no message has such an old epoch any more. A claim that needs none of them says so with
   * `mayForget`.
   */
  shift?(history: H, shift: Shift): H;
}
