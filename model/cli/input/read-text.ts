/** Reads text files in the usual encodings: PowerShell writes UTF-16, and some editors add a byte-order mark. */
import { closeSync, openSync, readSync } from "node:fs";
import { checkHeap } from "../../output/input/limits.ts";
import { type InputFile, readBytes } from "./read-bytes.ts";

/**
 * Reads a file in UTF-8 or UTF-16, without its byte-order mark.
 *
 * @throws InputError if it cannot be read or is too large
 */
export function readText(file: InputFile): string {
  // The chunks lie outside of the heap.
  const bytes = Buffer.concat(Array.from(readBytes(file), (chunk) => chunk.slice()));
  checkHeap(file.path, 2 * bytes.length);
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Like {@link readText}, but in pieces, for files that may be larger than the longest string. */
export function* readPieces(file: InputFile): Generator<string, void> {
  let start = Buffer.alloc(0);
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for (const chunk of readBytes(file)) {
    if (decoder !== undefined) {
      yield decoder.decode(chunk, { stream: true });
      continue;
    }
    // A pipe may deliver fewer bytes than the four that show the encoding.
    start = Buffer.concat([start, chunk]);
    if (start.length < 4) continue;
    decoder = new TextDecoder(encodingOf(start));
    yield decoder.decode(start, { stream: true });
  }
  yield decoder?.decode() ?? new TextDecoder(encodingOf(start)).decode(start);
}

/** Whether a file starts as UTF-16 does; false if it cannot be read. */
export function isUtf16(file: string): boolean {
  const start = Buffer.alloc(4);
  try {
    const descriptor = openSync(file, "r");
    try {
      return encodingOf(start.subarray(0, readSync(descriptor, start))) !== "utf-8";
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
}

/** Uses the byte-order mark or, without one, the zero bytes of the first letters: files read here start with ASCII. */
function encodingOf([first, second, third, fourth]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return "utf-16le";
  return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? "utf-16be" : "utf-8";
}
