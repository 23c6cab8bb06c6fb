/**
 * Replaces a state by the representative of its orbit: the set of all states that differ from it by
 * a renaming of processes.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Symmetry } from "../../state-space/representatives.ts";
import type { Register } from "../../util/interner.ts";
import type { Generator, Permutations } from "./permutations.ts";
import type { ProtocolCheck } from "./protocol-check.ts";
import type { Renaming } from "./renaming.ts";

/**
 * Stores the orbits of cells and environments in tables, and computes from them the representatives
 * of states.
 *
 * @remarks
 * **Tables.** Each cell belongs to an orbit, and is the image of the first member of the orbit
 * under some permutation. The images of that first member under all permutations form a row. So the
 * image of any cell needs two look-ups, and the rows need no more memory than all cells times their
 * symmetries.
 *
 * **Representative.** Take the members of the orbit in which the orbits of the cells are in
 * ascending order of positions. The least of them, as a vector of numbers, is the representative. A
 * renaming of a state does not change the orbits of its cells, so this set and its least member are
 * the same for all members of the orbit: the representative is exact. Numbers never change, so it
 * stays the same during an exploration. If the orbits of all cells differ, exactly one permutation
 * sorts them, and nothing is compared. If some are equal, only the permutations among equals are
 * compared.
 *
 * **Distances.** Renaming maps transitions to transitions and initial states to initial states. So
 * an orbit is as far from the initial states as each of its members, and depth and lengths of
 * traces are the same as without symmetry.
 *
 * **Several workers.** Each one shifts, renames and tests what it finds. The representative of an
 * orbit depends on the order in which the orbits of cells were found, so the workers agree on that
 * order, as they do on all numbers.
 */
export class Orbits<V extends Vocabulary> implements Symmetry {
  readonly #renaming: Renaming<V>;
  readonly #check: ProtocolCheck<V>;
  readonly #permutations: Permutations;
  readonly #size: number;
  readonly #count: number;

  /**
   * By position, with the environment after the last one, and by number: two integers. The first is
   * the start of the orbit's row plus 1, or 0 if the orbit is unknown. The second is the
   * permutation under which it is the image of the first member of the orbit.
   */
  readonly #places: Int32Array[];
  /** By generator and environment: the image, if it is known. */
  readonly #environments: readonly number[][] = [[], []];
  /** The rows: for each orbit, the images of its first member by permutation. */
  #images = new Int32Array(1 << 12);
  #end = 0;

  /**
   * The first member of each orbit, as its position (for an environment the one after the last) and
   * its number, in the order in which orbits were found. Representatives depend only on this order
   * and on the numbers.
   */
  readonly found: (readonly [position: number, number: number])[] = [];

  /**
   * The orbits as something on which several searches agree, each given by its first member. A
   * search numbers all images of a member before it enters the orbit, so nothing else gets a number
   * while the others learn it.
   */
  readonly register: Register = {
    keys: () => this.found.map((member) => member.join()),
    has: (key) => {
      const [position, number] = memberOf(key);
      return this.#isFound(position, number);
    },
    learn: (key) => {
      this.#close(...memberOf(key));
    },
    shareBy: (enter) => {
      this.#enter = enter;
    },
  };

  #enter: ((key: string) => void) | null = null;

  readonly #row: Int32Array;
  readonly #origin: Int32Array;
  readonly #order: Int32Array;

  constructor(renaming: Renaming<V>, check: ProtocolCheck<V>) {
    this.#renaming = renaming;
    this.#check = check;
    this.#permutations = renaming.permutations;
    const { size, count } = renaming.permutations;
    this.#size = size;
    this.#count = count;
    const fields = Array.from({ length: size + 1 }, (_, i) => i);
    this.#places = fields.map(() => new Int32Array(64));
    this.#row = new Int32Array(size + 1);
    this.#origin = new Int32Array(size + 1);
    this.#order = new Int32Array(size);
  }

  /** Finds the orbit of a cell or an environment, unless it is known. */
  find(position: number, number: number): void {
    if (this.#isFound(position, number)) return;
    if (this.#enter === null) {
      this.#close(position, number);
      return;
    }
    this.#imagesOf(position, number);
    this.#enter(`${position},${number}`);
  }

  #isFound(position: number, number: number): boolean {
    const place = this.#places[position]!;
    return 2 * number < place.length && place[2 * number] !== 0;
  }

  canonicalise(state: Int32Array): void {
    if (this.#check.isDue) this.#check.run();
    this.#read(state);
    const { size, count, sorting, sources, products } = this.#permutations;
    const row = this.#row;
    const order = this.#order;
    // The list is short and mostly sorted, so insertion sort is the fastest.
    for (let i = 0; i < size; i++) {
      const own = row[i]!;
      let k = i;
      for (; k > 0 && row[order[k - 1]!]! > own; k--) order[k] = order[k - 1]!;
      order[k] = i;
    }
    let code = 0;
    let ties = 0;
    let previous = 0;
    for (let k = 0; k < size; k++) {
      const position = order[k]!;
      const own = row[position]!;
      code = code * size + position;
      if (own === previous) ties |= 1 << (k - 1);
      previous = own;
    }
    const sorted = sorting[code]!;
    const least = ties === 0 ? sorted : this.#leastOf(this.#permutations.within(ties), sorted);
    const images = this.#images;
    const origin = this.#origin;
    const product = least * count;
    for (let k = 0; k < size; k++) {
      const source = sources[least * size + k]!;
      state[k] = images[row[source]! - 1 + products[product + origin[source]!]!]!;
    }
    state[size] = images[row[size]! - 1 + products[product + origin[size]!]!]!;
  }

  /**
   * The permutation under which the state has the least image, among those that sort: `sorting`
   * followed by one of `ties`.
   */
  #leastOf(ties: Uint16Array, sorting: number): number {
    const size = this.#size;
    const { products, count } = this.#permutations;
    let least = sorting;
    for (let c = 1; c < ties.length; c++) {
      const permutation = products[ties[c]! * count + sorting]!;
      for (let k = 0; k <= size; k++) {
        const difference = this.#field(permutation, k) - this.#field(least, k);
        if (difference < 0) least = permutation;
        if (difference !== 0) break;
      }
    }
    return least;
  }

  /** The number at position `k` of the image of the state under a permutation; `k` may be that of the environment. */
  #field(permutation: number, k: number): number {
    const { products, sources, count, size } = this.#permutations;
    const source = k === size ? size : sources[permutation * size + k]!;
    return this.#images[this.#row[source]! - 1 + products[permutation * count + this.#origin[source]!]!]!;
  }

  /** Writes the image of a state under a permutation into `image`. */
  rename(permutation: number, state: ArrayLike<number>, image: Int32Array): void {
    this.#read(state);
    const { products, images } = this.#permutations;
    for (let i = 0; i <= this.#size; i++) {
      const to = i === this.#size ? i : images[permutation * this.#size + i]!;
      image[to] = this.#images[this.#row[i]! - 1 + products[permutation * this.#count + this.#origin[i]!]!]!;
    }
  }

  /** Reads the rows and origins of all cells of a state and of its environment. */
  #read(state: ArrayLike<number>): void {
    const row = this.#row;
    const origin = this.#origin;
    for (let i = 0; i < row.length; i++) {
      const at = 2 * state[i]!;
      let place = this.#places[i]!;
      if (at >= place.length || place[at] === 0) {
        this.find(i, state[i]!);
        place = this.#places[i]!;
      }
      row[i] = place[at]!;
      origin[i] = place[at + 1]!;
    }
  }

  /** Adds the orbit of a cell or an environment that is in none yet. */
  #close(position: number, number: number): void {
    const images = this.#imagesOf(position, number);
    const start = this.#end;
    this.#end += this.#count;
    this.found.push([position, number]);
    if (this.#end > this.#images.length) {
      const longer = new Int32Array(Math.max(this.#end, this.#images.length * 2));
      longer.set(this.#images);
      this.#images = longer;
    }
    this.#images.set(images, start);
    this.#belongs(position, number, start + 1, 0);
    for (const { permutation } of this.#permutations.edges)
      this.#belongs(this.#moved(permutation, position), images[permutation]!, start + 1, permutation);
  }

  /** The images of a cell or an environment, by permutation. */
  #imagesOf(position: number, number: number): Int32Array {
    const images = new Int32Array(this.#count);
    images[0] = number;
    for (const { permutation, generator, after } of this.#permutations.edges)
      images[permutation] = this.#generate(generator, this.#moved(after, position), images[after]!);
    return images;
  }

  #moved(permutation: number, position: number): number {
    return position === this.#size ? position : this.#permutations.image(permutation, position);
  }

  #belongs(position: number, number: number, row: number, origin: number): void {
    const at = 2 * number;
    if (at >= this.#places[position]!.length) {
      const longer = new Int32Array(2 ** (33 - Math.clz32(number)));
      longer.set(this.#places[position]!);
      this.#places[position] = longer;
    }
    const place = this.#places[position]!;
    if (place[at] !== 0) return;
    place[at] = row;
    place[at + 1] = origin;
  }

  #generate(generator: Generator, position: number, number: number): number {
    if (position < this.#size) return this.#renaming.cell(generator, position, number);
    return (this.#environments[generator]![number] ??= this.#renaming.environment(generator, number));
  }
}

/** The position and the number in a key of the register. */
function memberOf(key: string): [position: number, number: number] {
  const comma = key.indexOf(",");
  return [Number(key.slice(0, comma)), Number(key.slice(comma + 1))];
}
