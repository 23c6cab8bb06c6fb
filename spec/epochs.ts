import type { Vocabulary } from "./vocabulary.ts";

/** Returns the new number of an epoch. The order of epochs is kept. Epochs that are long past can become negative. */
export type Shift = (epoch: number) => number;

/**
 * Where epochs (terms, ballots, generations) occur in a protocol's values. Each function returns
 * its value with every epoch in it replaced.
 *
 * @remarks
 * Declare this only if nothing but the differences between epochs matters: they are compared,
 * copied and increased, and no epoch is special. The checker then treats states that differ only
 * by a shift of all epochs as one, so protocols that begin new epochs forever have finitely many
 * states.
 *
 * An epoch is an integer of at least 0. If a function is left out, its values contain no epochs.
 * The epoch of a leadership is always shifted. The checker checks the declaration wherever it uses
 * it.
 *
 * In some protocols the remainder of an epoch, divided by the number of processes, says which
 * process owns it. Then only shifts by a multiple of that number are valid: return it from
 * `period`. Each function gets the number of processes as `size`. It is needed if a process stores
 * a counter, and its epochs are `counter * size` and the next ones: the shifted counter is then
 * `shift(counter * size) / size`.
 *
 * @example
 * ```ts
 * interface Reigns {
 *   readonly State: { readonly reign: number; readonly leads: boolean };
 *   readonly Message: { readonly reign: number };
 *   readonly Timer: never;
 *   readonly Request: never;
 *   readonly Durable: null;
 *   readonly Parameters: null;
 * }
 * const epochs: Epochs<Reigns> = {
 *   state: (state, shift) => ({ ...state, reign: shift(state.reign) }),
 *   message: ({ reign }, shift) => ({ reign: shift(reign) }),
 * };
 * ```
 */
export interface Epochs<V extends Vocabulary = Vocabulary> {
  /** A local state, shifted. */
  state(state: V["State"], shift: Shift, size: number): V["State"];
  /** A message, shifted. */
  message(message: V["Message"], shift: Shift, size: number): V["Message"];
  /** The durable value, shifted. */
  durable?(durable: V["Durable"], shift: Shift, size: number): V["Durable"];
  /**
   * Epochs may only be shifted by multiples of this number, an integer of at least 1. It is 1 by
   * default.
   *
   * @param size - the number of processes
   */
  period?(size: number): number;
  /**
   * Declares that the protocol treats all gaps of this width or more between epochs alike: an integer of at least 2.
   * It is 2 if epochs are only compared by their order, copied and raised by 1. The checker can then decide claims
   * about infinite runs although epochs drift apart without end. It tests the declaration.
   */
  readonly saturation?: number;
  /**
   * Whether only the first process makes epochs, as the grantor of a lease does. A host then lets only this process
   * begin with a later epoch: any other would ignore all that it is granted.
   */
  readonly areMadeByFirst?: boolean;
}
