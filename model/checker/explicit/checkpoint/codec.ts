import { damaged, frameHeader, framesOf, preamble, seal } from "./frames.ts";

/**
 * Writes numbers and texts into the frames of a checkpoint. The caller takes the current frame at
 * least whenever {@link Encoder.isFull} is true.
 *
 * @remarks
 * A number is written in groups of seven bits, the lowest first, each in a byte whose highest bit
 * says whether another group follows. A text is its length and its UTF-16 code units, so that every
 * string of JavaScript can be written.
 */
export class Encoder {
  #bytes = new Uint8Array(2 * fullFrame);
  #end = frameHeader;
  #frames = 0;

  /** Whether the current frame is empty. An empty frame that is taken ends the checkpoint. */
  get isEmpty(): boolean {
    return this.#end === frameHeader;
  }

  /** Whether the current frame is full. */
  get isFull(): boolean {
    return this.#end >= fullFrame;
  }

  /** The bytes before the first frame. */
  begin(): Uint8Array {
    return preamble();
  }

  /** Closes the current frame and returns it. The bytes are valid until more is written. */
  take(): Uint8Array {
    const end = this.#end;
    seal(this.#bytes, end, this.#frames++);
    this.#end = frameHeader;
    return this.#bytes.subarray(0, end);
  }

  /** Writes an integer from 0 to 2^53 - 1. */
  number(value: number): void {
    if (this.#end + 8 > this.#bytes.length) this.#grow();
    const bytes = this.#bytes;
    let rest = value;
    while (rest > 0x7fffffff) {
      bytes[this.#end++] = (rest % 128) | 128;
      rest = Math.floor(rest / 128);
    }
    while (rest > 127) {
      bytes[this.#end++] = (rest & 127) | 128;
      rest >>>= 7;
    }
    bytes[this.#end++] = rest;
  }

  /** Writes how many numbers there are, and the numbers. */
  numbers(values: readonly number[]): void {
    this.number(values.length);
    for (const value of values) this.number(value);
  }

  text(value: string): void {
    this.number(value.length);
    for (let i = 0; i < value.length; i++) this.number(value.charCodeAt(i));
  }

  #grow(): void {
    const longer = new Uint8Array(this.#bytes.length * 2);
    longer.set(this.#bytes);
    this.#bytes = longer;
  }
}

/** From how many bytes on a frame counts as full. */
const fullFrame = 1 << 16;

/** Reads the numbers and texts that an {@link Encoder} has written, in the same order. */
export class Decoder {
  readonly #frames: Iterator<Uint8Array>;
  #frame: Uint8Array = new Uint8Array(0);
  #at = 0;

  /** @param chunks - the bytes; each chunk may be overwritten after the next one is requested */
  constructor(chunks: Iterable<Uint8Array>) {
    this.#frames = framesOf(chunks)[Symbol.iterator]();
  }

  /** An integer from 0 to 2^53 - 1. */
  number(): number {
    let byte = this.#byte();
    if (byte < 128) return byte;
    let value = byte & 127;
    for (let weight = 128; ; weight *= 128) {
      byte = this.#byte();
      value += (byte & 127) * weight;
      if (byte < 128) break;
    }
    return value;
  }

  numbers(): readonly number[] {
    return Array.from({ length: this.number() }, () => this.number());
  }

  text(): string {
    const length = this.number();
    // In parts, because a function cannot be called with a million arguments.
    let text = "";
    for (let left = length; left > 0; left -= 1024) {
      text += String.fromCharCode(...Array.from({ length: Math.min(left, 1024) }, () => this.number()));
    }
    return text;
  }

  /** Checks that all data was read. */
  end(): void {
    if (this.#at < this.#frame.length || this.#frames.next().done !== true)
      throw damaged("it has data after the last value");
  }

  #byte(): number {
    while (this.#at === this.#frame.length) {
      const next = this.#frames.next();
      if (next.done === true) throw damaged("it ends before the last value");
      this.#frame = next.value;
      this.#at = 0;
    }
    return this.#frame[this.#at++]!;
  }
}
