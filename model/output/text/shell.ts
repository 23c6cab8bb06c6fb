/** Words in the commands that reports print. */
import { printable } from "./words.ts";

/** Quotes a word for a shell if necessary. */
export function quoted(word: string): string {
  return /^[\w=.,/-]+$/.test(word) ? word : `'${printable(word).replaceAll("'", "'\\''")}'`;
}
