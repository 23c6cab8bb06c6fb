/**
 * All permutations of the positions of processes, and the images of values under them.
 */

/**
 * A generator of the group of all permutations: 0 exchanges the first two positions, 1 moves every
 * position one up and the last to the front. Two positions need only the first, and fewer need
 * none.
 */
export type Generator = 0 | 1;

/** One step of a path from the identity to a permutation: a generator applied after another permutation. */
interface Edge {
  readonly permutation: number;
  readonly generator: Generator;
  /** The permutation before the generator is applied. Its own edge comes earlier in the list. */
  readonly after: number;
}

/** All permutations of `size` positions by number, with their tables. The identity is 0. */
export class Permutations {
  readonly size: number;
  readonly count: number;
  readonly generators: readonly Generator[];
  /** To which position a permutation moves a position, at `permutation * size + position`. */
  readonly images: Uint8Array;
  /** Which position a permutation moves to this one, at `permutation * size + position`. */
  readonly sources: Uint8Array;
  /** The product `one`, then `other`, at `other * count + one`. */
  readonly products: Uint16Array;
  /** The permutation that sorts an order, by {@link codeOf} the order: it moves `order[k]` to `k`. */
  readonly sorting: Uint16Array;
  /** Paths from the identity to every other permutation. */
  readonly edges: readonly Edge[];

  /** By generator: the number of its permutation. */
  readonly #generated: readonly number[];
  readonly #within = new Map<number, Uint16Array>();

  constructor(size: number) {
    const all = orders(Array.from({ length: size }, (_, i) => i));
    this.size = size;
    this.count = all.length;
    this.images = Uint8Array.from(all.flat());
    this.sources = new Uint8Array(all.length * size);
    const numbers = new Uint16Array(size ** size);
    this.sorting = new Uint16Array(size ** size);
    for (const [number, images] of all.entries()) {
      for (const [from, to] of images.entries()) this.sources[number * size + to] = from;
      numbers[codeOf(images, size)] = number;
      this.sorting[codeOf(this.sources.subarray(number * size, (number + 1) * size), size)] = number;
    }
    this.products = new Uint16Array(all.length * all.length);
    const product = new Uint8Array(size);
    for (let other = 0; other < all.length; other++) {
      for (let one = 0; one < all.length; one++) {
        for (let i = 0; i < size; i++) product[i] = this.images[other * size + this.images[one * size + i]!]!;
        this.products[other * all.length + one] = numbers[codeOf(product, size)]!;
      }
    }
    this.generators = size < 2 ? [] : size === 2 ? [0] : [0, 1];
    const positions = all[0]!;
    this.#generated = [positions.map((i) => (i < 2 ? 1 - i : i)), positions.map((i) => (i + 1) % size)].map((images) =>
      size < 2 ? 0 : numbers[codeOf(images, size)]!,
    );
    this.edges = this.#edges();
  }

  /** To which position a generator moves a position. */
  moved(generator: Generator, position: number): number {
    return this.images[this.#generated[generator]! * this.size + position]!;
  }

  /** To which position a permutation moves a position. */
  image(permutation: number, position: number): number {
    return this.images[permutation * this.size + position]!;
  }

  /**
   * The permutations that only move positions within blocks of neighbours.
   *
   * @param ties - bit k is set if position k and the next one are in the same block
   */
  within(ties: number): Uint16Array {
    const known = this.#within.get(ties);
    if (known !== undefined) return known;
    const block: number[] = [];
    for (let k = 0, at = 0; k < this.size; k++) {
      if (k > 0 && ((ties >> (k - 1)) & 1) === 0) at++;
      block.push(at);
    }
    const found = Uint16Array.from(
      Array.from({ length: this.count }, (_, permutation) => permutation).filter((permutation) =>
        block.every((at, k) => block[this.image(permutation, k)] === at),
      ),
    );
    this.#within.set(ties, found);
    return found;
  }

  #edges(): readonly Edge[] {
    const reached = new Set([0]);
    const edges: Edge[] = [];
    // This set grows during the loop.
    for (const after of reached) {
      for (const generator of this.generators) {
        const permutation = this.products[this.#generated[generator]! * this.count + after]!;
        if (reached.has(permutation)) continue;
        reached.add(permutation);
        edges.push({ permutation, generator, after });
      }
    }
    return edges;
  }
}

/** A number for a list of positions. */
export function codeOf(positions: ArrayLike<number>, size: number): number {
  let code = 0;
  for (let k = 0; k < positions.length; k++) code = code * size + positions[k]!;
  return code;
}

function orders(positions: readonly number[]): readonly (readonly number[])[] {
  if (positions.length === 0) return [[]];
  return positions.flatMap((first) =>
    orders(positions.filter((other) => other !== first)).map((rest) => [first, ...rest]),
  );
}

/** Creates the error for a value that is renamed inconsistently, with the two results that should be equal. */
export type RenamingError = (value: number, what: string, first: number, second: number) => Error;

/**
 * The images of numbered values when processes are renamed.
 *
 * @remarks
 * The model renames only by exchanges of two neighbours, once for each value. All other renamings
 * are composed of these. Each value is checked for the relations that define the symmetric group
 * (Coxeter and Moser, "Generators and Relations for Discrete Groups", section 6.2): exchanging the
 * same two names twice changes nothing; exchanges s and t that overlap obey s t s = t s t; those
 * that do not overlap commute. Then the result of a renaming does not depend on how its permutation
 * is composed: the permutations act on the values as a group. Nothing more is required of a
 * renaming, except that the rest of the model agrees with it.
 */
export class Images {
  readonly #size: number;
  /** By exchange of a position with the next one, and by value: the value afterwards. */
  readonly #exchanged: readonly number[][];
  readonly #turned: number[] = [];
  readonly #exchange: (value: number, first: number) => number;
  readonly #errorOf: RenamingError;
  readonly #most: number;

  /**
   * @param size - how many positions there are
   * @param exchange - the number of the value in which the processes at `first` and at the next position have changed names
   */
  constructor(size: number, exchange: (value: number, first: number) => number, errorOf: RenamingError) {
    this.#size = size;
    this.#exchange = exchange;
    this.#errorOf = errorOf;
    this.#exchanged = Array.from({ length: Math.max(0, size - 1) }, () => []);
    this.#most = Array.from({ length: size }, (_, i) => i + 1).reduce((product, factor) => product * factor, 1);
  }

  /** The image of a value under a generator. */
  of(generator: Generator, value: number): number {
    const exchanged = this.ofExchange(0, value);
    if (generator === 0) return exchanged;
    // Generator 1 is the product of all exchanges, from the last to the first.
    return (this.#turned[value] ??= this.#exchanged.reduceRight((turned, exchanged) => exchanged[turned]!, value));
  }

  /** The image of a value under the exchange of a position with the next one. */
  ofExchange(first: number, value: number): number {
    if (this.#exchanged[first]![value] === undefined) this.#close(value);
    return this.#exchanged[first]![value]!;
  }

  /**
   * Computes the images of a value under all renamings, and checks the relations on all of them.
   *
   * @remarks
   * A new image needs a number, on which several searches must agree. While this search waits for
   * that number, it learns what others have found, and that may need images of the same value. So
   * the images are entered all at once, never in part.
   */
  #close(value: number): void {
    const orbit = new Set([value]);
    const found: number[][] = [];
    // This set grows during the loop.
    for (const one of orbit) {
      const others = this.#exchanged.map((_, k) => {
        const other = this.#exchange(one, k);
        const back = this.#exchange(other, k);
        if (back !== one)
          throw this.#errorOf(one, "exchanging two names twice does not give the value back", one, back);
        return other;
      });
      found.push(others);
      for (const other of others) orbit.add(other);
      if (orbit.size > this.#most) {
        throw this.#errorOf(value, `it has more than ${this.#most} images under the renamings`, value, one);
      }
    }
    const ones = [...orbit];
    for (const [i, others] of found.entries()) {
      for (const [k, other] of others.entries()) this.#exchanged[k]![ones[i]!] = other;
    }
    for (const one of orbit) this.#checkRelations(one);
  }

  #checkRelations(one: number): void {
    const after = (...exchanges: readonly number[]): number =>
      exchanges.reduce((value, k) => this.#exchanged[k]![value]!, one);
    const same = (first: number, second: number): void => {
      if (first !== second) {
        throw this.#errorOf(one, "the same renaming gives different values, depending on its order", first, second);
      }
    };
    for (let k = 0; k < this.#size - 1; k++) {
      if (k + 1 < this.#size - 1) same(after(k, k + 1, k), after(k + 1, k, k + 1));
      for (let j = k + 2; j < this.#size - 1; j++) same(after(j, k), after(k, j));
    }
  }
}
