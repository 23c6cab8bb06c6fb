/**
 * A list of different states, with a table that finds the number of a state. It is exact: states are compared, not
 * their hashes.
 *
 * @remarks
 * The table has only numbers, and a state is compared with the one in the list. A map with the states themselves took
 * a tenth of the time of a state graph, most of it for growing.
 */
export class NumberedStates {
  readonly #fields: number;
  /** The states, one after the other. */
  #list = new Int32Array(1 << 10);
  /**
   * The numbers of the states plus one, by hash, with linear probing; 0 if free. At most half of them are in use. The bits
   * that a number does not need have those of the hash, so that few other states are read: each is a cache miss.
   */
  #slots = new Int32Array(1 << 10);
  #size = 0;

  /** @param fields - how many integers a state has */
  constructor(fields: number) {
    this.#fields = fields;
  }

  /** How many states there are. They have the numbers below. */
  get size(): number {
    return this.#size;
  }

  /** The number of a state. A new one gets the next number. */
  numberOf(state: Int32Array): number {
    const fields = this.#fields;
    const list = this.#list;
    const slots = this.#slots;
    const mask = slots.length - 1;
    const hash = hashOf(state, 0, fields);
    let slot = hash & mask;
    for (; slots[slot] !== 0; slot = (slot + 1) & mask) {
      if (((slots[slot]! ^ hash) & ~mask) !== 0) continue;
      const number = (slots[slot]! & mask) - 1;
      let i = 0;
      while (i < fields && list[number * fields + i] === state[i]) i++;
      if (i === fields) return number;
    }
    slots[slot] = (hash & ~mask) | (this.#size + 1);
    return this.#add(state);
  }

  #add(state: Int32Array): number {
    const fields = this.#fields;
    const number = this.#size++;
    if (this.#size * fields > this.#list.length) {
      const longer = new Int32Array(2 * this.#size * fields);
      longer.set(this.#list);
      this.#list = longer;
    }
    for (let i = 0; i < fields; i++) this.#list[number * fields + i] = state[i]!;
    if (this.#size * 2 >= this.#slots.length) this.#grow();
    return number;
  }

  /** Writes the state with a number into `state`. */
  read(number: number, state: Int32Array): void {
    const at = number * this.#fields;
    for (let i = 0; i < this.#fields; i++) state[i] = this.#list[at + i]!;
  }

  /** The state with a number. */
  at(number: number): Int32Array {
    return this.#list.slice(number * this.#fields, (number + 1) * this.#fields);
  }

  #grow(): void {
    const fields = this.#fields;
    const slots = new Int32Array(this.#slots.length * 2);
    this.#slots = slots;
    const mask = slots.length - 1;
    for (let number = 0; number < this.#size; number++) {
      const hash = hashOf(this.#list, number * fields, fields);
      let slot = hash & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = (hash & ~mask) | (number + 1);
    }
  }
}

/** The hash of the integers from `from` on. */
function hashOf(values: Int32Array, from: number, length: number): number {
  let hash = 0;
  for (let i = from; i < from + length; i++) {
    hash = Math.imul(hash ^ values[i]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
