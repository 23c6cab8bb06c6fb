/**
 * The hash of a state. It says in which partition of the visited set a state is.
 *
 * @remarks
 * It is computed from the fields, not from the packed words. So a state keeps its hash when the
 * layout grows wider. It is the sum of the fields, each multiplied by a factor of its own. Only its first bits are
 * used, which depend on all bits of the fields: mixing them further made Bully with four processes 4 % slower.
 */

/**
 * The odd factors by which the fields are multiplied. They come from a multiplicative generator:
 * if factors were small multiples of each other, fields could cancel out.
 */
export function hashFactors(fields: number): readonly number[] {
  const factors: number[] = [];
  for (let factor = 0x9e3779b1 | 0; factors.length < fields; factor = Math.imul(factor, 0x915f77f5))
    factors.push(factor);
  return factors;
}

/** The number of the partition to which a state with this hash belongs, of 2^`bits` partitions: the first bits of the hash. */
export function partitionOf(hash: number, bits: number): number {
  return (hash >>> 1) >>> (31 - bits);
}
