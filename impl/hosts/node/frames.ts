/** Frames in a stream of bytes: each has a length of four bytes, and then this number of bytes of UTF-8. */
import { mostBytes } from "../portable/frames.ts";

/** The bytes of a frame. */
export function encodeText(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const bytes = Buffer.allocUnsafe(4 + length);
  bytes.writeUInt32BE(length, 0);
  bytes.write(text, 4);
  return bytes;
}

/** Splits a stream of bytes into frames. It stops at one that is too long, without waiting for its bytes. */
export class Decoder {
  #bytes: Buffer = Buffer.alloc(0);

  /** The texts of the frames that are complete with these bytes, and whether the next one is too long. */
  push(bytes: Buffer): { readonly texts: readonly string[]; readonly isOversized: boolean } {
    const texts: string[] = [];
    this.#bytes = this.#bytes.length === 0 ? bytes : Buffer.concat([this.#bytes, bytes]);
    while (this.#bytes.length >= 4) {
      const length = this.#bytes.readUInt32BE(0);
      if (length > mostBytes) return { texts, isOversized: true };
      if (this.#bytes.length < 4 + length) break;
      texts.push(this.#bytes.toString("utf8", 4, 4 + length));
      this.#bytes = this.#bytes.subarray(4 + length);
    }
    return { texts, isOversized: false };
  }
}
