/** Caches the results of operations on decision diagrams. */
/** The greatest size of the cache: 16 million entries, 192 MB. */
const mostEntries = 1 << 24;

/** The least number of entries for each node. */
const entriesPerNode = 4;

/** The length of an entry: two operands and the result. */
const entryLength = 3;

/** The length of two entries, the later one first. */
const pairLength = 2 * entryLength;

/** The number of pairs at the beginning. */
const fewPairs = 1 << 8;

/**
 * Keys of operations on a diagram and something else, for example a chain.
 *
 * @remarks
 * The second operand is the key minus the number of the chain or field, which is below 2^28. So it
 * differs from the number of any diagram.
 */
export const operation: Readonly<
  Record<"imageByChain" | "imageByChainSet" | "domainOfChain" | "observation" | "valuesOfField", number>
> = {
  imageByChain: -(2 ** 28),
  imageByChainSet: -2 * 2 ** 28,
  domainOfChain: -3 * 2 ** 28,
  observation: -4 * 2 ** 28,
  valuesOfField: -5 * 2 ** 28,
};

/**
 * Stores results by two operands that are not both 0. An entry may be overwritten by another one:
 * then the operation is done again.
 *
 * @remarks
 * Each entry has two possible places, side by side in a cache line of the processor. With one
 * place, a table would have to be twice as large to lose as few entries: a twelfth of all
 * operations on the raft-election reference model.
 */
export class OperationCache {
  #entries = new Int32Array(pairLength * fewPairs);
  /** The number of bits of a hash, out of 32, that are not part of the number of a pair. */
  #shift = 32 - Math.log2(fewPairs);

  /** The result for two operands, or -1 if it is unknown. */
  get(first: number, second: number): number {
    const entries = this.#entries;
    const at = slotOf(first, second, this.#shift) * pairLength;
    if (entries[at] === first && entries[at + 1] === second) return entries[at + 2]!;
    if (entries[at + 3] === first && entries[at + 4] === second) return entries[at + 5]!;
    return -1;
  }

  /** Stores the result for two operands. */
  set(first: number, second: number, result: number): void {
    const entries = this.#entries;
    const at = slotOf(first, second, this.#shift) * pairLength;
    entries[at + 3] = entries[at]!;
    entries[at + 4] = entries[at + 1]!;
    entries[at + 5] = entries[at + 2]!;
    entries[at] = first;
    entries[at + 1] = second;
    entries[at + 2] = result;
  }

  /** Grows the cache for this many nodes. */
  growTo(nodes: number): void {
    const needed = Math.min(mostEntries, nodes * entriesPerNode) / 2;
    const before = this.#entries;
    const pairs = grown(before.length / pairLength, needed);
    if (pairs * pairLength === before.length) return;
    this.#entries = new Int32Array(pairs * pairLength);
    this.#shift = 32 - Math.log2(pairs);
    for (let at = before.length - entryLength; at >= 0; at -= entryLength) {
      if (before[at] !== 0 || before[at + 1] !== 0) this.set(before[at]!, before[at + 1]!, before[at + 2]!);
    }
  }

  clear(): void {
    this.#entries.fill(0);
  }
}

/** Uses the upper bits of a sum of products, which depend on all bits of both operands. */
function slotOf(first: number, second: number, shift: number): number {
  return (Math.imul(first, 0x9e3779b1) + Math.imul(second, 0x85ebca6b)) >>> shift;
}

/**
 * A length of at least `needed`.
 *
 * @remarks
 * Small arrays grow fourfold, so that few old ones are left to the garbage collector. Large ones
 * double.
 */
export function grown(length: number, needed: number): number {
  let longer = length;
  while (longer < needed) longer *= longer < 1 << 20 ? 4 : 2;
  return longer;
}
