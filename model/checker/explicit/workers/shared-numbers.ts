import type { Register } from "../../util/interner.ts";
import { readText, type SharedMemory, words, writeText } from "./shared-memory.ts";

/**
 * Makes all workers give the same numbers to the same values. The keys of all numbered values are
 * in an append-only text in shared memory.
 *
 * @remarks
 * A worker that meets a new value takes the lock, reads the keys that others have appended since,
 * and appends the new key, unless another worker has done so first. All workers read the keys in
 * the same order and number them in that order. New values are rare: a few thousand in millions of
 * states.
 */
export class SharedNumbers {
  readonly #control: Int32Array;
  readonly #text: Uint16Array;
  readonly #registers: readonly Register[];
  /** Up to which character this worker has read the text. */
  #read = 0;

  constructor(memory: SharedMemory, registers: readonly Register[]) {
    this.#control = new Int32Array(memory.control);
    this.#text = new Uint16Array(memory.ledger);
    this.#registers = registers;
  }

  /** Appends all keys that have numbers so far. One worker calls it before the others begin. */
  open(): void {
    for (const [number, register] of this.#registers.entries()) {
      for (const key of register.keys()) this.#append(number, key);
    }
    this.#read = this.#control[words.numbersLength]!;
  }

  /** From now on, new values get their numbers by agreement with the other workers. */
  share(): void {
    this.catchUp();
    for (const [number, register] of this.#registers.entries()) register.shareBy((key) => this.#enter(number, key));
  }

  /** Numbers the values that other workers have appended. */
  catchUp(): void {
    const end = Atomics.load(this.#control, words.numbersLength);
    while (this.#read < end) {
      const length = this.#text[this.#read + 1]! + this.#text[this.#read + 2]! * 2 ** 16;
      const register = this.#registers[this.#text[this.#read]!]!;
      const key = readText(this.#text, this.#read + 3, length);
      this.#read += 3 + length;
      if (!register.has(key)) register.learn(key);
    }
  }

  #enter(number: number, key: string): void {
    const register = this.#registers[number]!;
    this.catchUp();
    if (register.has(key)) return;
    this.#lock();
    try {
      this.catchUp();
      if (register.has(key)) return;
      this.#append(number, key);
      this.catchUp();
    } finally {
      this.#unlock();
    }
  }

  #append(number: number, key: string): void {
    const at = this.#control[words.numbersLength]!;
    if (at + 3 + key.length > this.#text.length)
      throw new RangeError("Array buffer allocation failed: the shared numbers are full");
    this.#text[at] = number;
    this.#text[at + 1] = key.length & 0xffff;
    this.#text[at + 2] = key.length >>> 16;
    writeText(this.#text, at + 3, key);
    Atomics.store(this.#control, words.numbersLength, at + 3 + key.length);
  }

  #lock(): void {
    const control = this.#control;
    // 0: free; 1: taken; 2: taken, and another worker may be waiting.
    let was = Atomics.compareExchange(control, words.lock, 0, 1);
    while (was !== 0) {
      if (was === 2 || Atomics.compareExchange(control, words.lock, 1, 2) !== 0) {
        if (Atomics.wait(control, words.lock, 2, lockTimeout) === "timed-out") {
          throw new Error(
            `a worker has not released the lock of the shared numbers for ${lockTimeout / 1000} seconds: it may have died`,
          );
        }
      }
      was = Atomics.compareExchange(control, words.lock, 0, 2);
    }
  }

  #unlock(): void {
    if (Atomics.exchange(this.#control, words.lock, 0) === 2) Atomics.notify(this.#control, words.lock, 1);
  }
}

/**
 * How long, in milliseconds, a worker waits for the lock before it assumes that the worker that
 * holds it has died.
 */
const lockTimeout = 30_000;
