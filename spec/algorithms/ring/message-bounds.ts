/**
 * The worst-case numbers of messages of elections in a ring, as formulas from their papers. Compare
 * them with measured numbers.
 *
 * They count only the messages of the election itself. For the announcement of the elected process,
 * add {@link announcementMessages}.
 */

/**
 * Le Lann, 1977: each of *n* ids travels past *n* processes, whatever their order. So this is also
 * the minimum.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function leLannMessagesAtMost(size: number): number {
  return checked(size) ** 2;
}

/**
 * Chang and Roberts, 1979: the worst case is a ring in which ids decrease. There, the *i*-th lowest
 * id travels past *i* processes.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function changRobertsMessagesAtMost(size: number): number {
  return (checked(size) * (size + 1)) / 2;
}

/**
 * Chang and Roberts, 1979: the best case is a ring in which ids increase. There, every id except
 * the highest is dropped at once.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function changRobertsMessagesAtLeast(size: number): number {
  return 2 * checked(size) - 1;
}

/**
 * Chang and Roberts, 1979: the average over all orders of the ring is *n* times the *n*-th harmonic
 * number.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function changRobertsMessagesOnAverage(size: number): number {
  let harmonic = 0;
  for (let i = 1; i <= checked(size); i++) harmonic += 1 / i;
  return size * harmonic;
}

/**
 * Hirschberg and Sinclair, 1980: at most 8*n* messages in each of 1 + ⌈log₂ *n*⌉ phases.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function hirschbergSinclairMessagesAtMost(size: number): number {
  return 8 * checked(size) * (1 + Math.ceil(Math.log2(size)));
}

/**
 * Dolev, Klawe and Rodeh, 1982: 2*n* messages in each of at most ⌊log₂ *n*⌋ phases, and *n* in the
 * last one.
 *
 * @remarks
 * The paper gives 2*n* log *n* + O(*n*) for this, its simple algorithm. At most half of the
 * processes stay active in a phase. So after ⌊log₂ *n*⌋ phases one is left, and its value travels
 * round once more.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function dolevKlaweRodehMessagesAtMost(size: number): number {
  return 2 * checked(size) * Math.floor(Math.log2(size)) + size;
}

/**
 * Itai and Rodeh, 1990: in one round, each of *n* identities travels past at most *n* processes.
 *
 * @remarks
 * The number of rounds is random, so there is no bound for all of them together.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function itaiRodehMessagesOfARoundAtMost(size: number): number {
  return checked(size) ** 2;
}

/**
 * The messages of the announcement, once round the ring. Le Lann's algorithm needs none.
 *
 * @param size - the size of the ring: an integer of at least 1
 * @throws RangeError if `size` is not such an integer
 */
export function announcementMessages(size: number): number {
  return checked(size);
}

function checked(size: number): number {
  if (Number.isInteger(size) && size >= 1) return size;
  throw new RangeError(`message bound: a ring of ${size} processes; give its size, an integer of at least 1`);
}
