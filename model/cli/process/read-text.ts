/** Reads text files in the usual encodings: PowerShell writes UTF-16, and some editors add a byte-order mark. */
import { closeSync, openSync, readFileSync, readSync } from "node:fs";

/** Reads a file in UTF-8 or UTF-16, without its byte-order mark. */
export function readText(file: string): string {
  const bytes = readFileSync(file);
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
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
