/**
 * Gives equal values the same small integer. Numbers are assigned from 0, in the order in which
 * values are first seen.
 */
export class Interner<T> implements Register {
  readonly #numbers = new Map<string, number>();
  readonly #values: T[] = [];
  readonly #keys: string[] = [];
  readonly #read: ((key: string) => T) | null;
  #enter: ((key: string) => void) | null = null;

  /** @param read - reads a value from its key; needed if several workers share the numbers */
  constructor(read: ((key: string) => T) | null = null) {
    this.#read = read;
  }

  /** The number of the value with this key; `make` is called if the value is new. */
  number(key: string, make: () => T): number {
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    if (this.#enter === null) return this.#add(key, make());
    this.#enter(key);
    return this.#numbers.get(key)!;
  }

  value(number: number): T {
    return this.#values[number]!;
  }

  key(number: number): string {
    return this.#keys[number]!;
  }

  get size(): number {
    return this.#values.length;
  }

  keys(): Iterable<string> {
    return this.#numbers.keys();
  }

  has(key: string): boolean {
    return this.#numbers.has(key);
  }

  learn(key: string): void {
    if (this.#read === null) throw new Error("workers share numbers of values that cannot be read from their keys");
    this.#add(key, this.#read(key));
  }

  shareBy(enter: (key: string) => void): void {
    this.#enter = enter;
  }

  #add(key: string, value: T): number {
    const number = this.#values.length;
    this.#numbers.set(key, number);
    this.#values.push(value);
    this.#keys.push(key);
    return number;
  }
}

/** Numbers on which several workers must agree. Each numbered value has a key: a text that determines it. */
export interface Register {
  /** All keys, in the order of their numbers. */
  keys(): Iterable<string>;
  /** Whether the key has a number. */
  has(key: string): boolean;
  /** Assigns the next number to a new key, as other workers have done before. */
  learn(key: string): void;
  /**
   * From now on, `enter` is called with the key of each new value. It returns when this key and all
   * keys that other workers entered before it have been learned.
   */
  shareBy(enter: (key: string) => void): void;
}
