/** Lays out text in columns. Only visible characters count, not colours. */
import stringWidth from "string-width";
import wrapAnsi from "wrap-ansi";

/** The width of `text` in columns. Wide characters take two. */
export function columns(text: string): number {
  return stringWidth(text);
}

/** Pads `text` with spaces to `width` columns. */
export function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - columns(text)));
}

/**
 * Wraps `text` at spaces into lines of at most `width` columns.
 *
 * @remarks
 * A word that is wider than a line is broken at the end of the line. Such words are
 * data without spaces. A colour ends with each line, and begins again in the next one.
 *
 * @param width - the width in columns: an integer of at least 1
 */
export function wrapped(text: string, width: number): readonly string[] {
  return wrapAnsi(text, width, { hard: true }).split("\n");
}

/**
 * Puts `text` after `head`, and indents its further lines to the start of the first.
 *
 * @remarks
 * If `head` leaves less than twenty columns, and less than half of them, it is on a line of
 * its own.
 */
export function hanging(head: string, text: string, width: number): readonly string[] {
  const indent = columns(head);
  if (width - indent < Math.min(20, width / 2)) {
    const below = " ".repeat(Math.min(indent - columns(head.trimStart()), 4) + 2);
    return [head.trimEnd(), ...wrapped(text, width - below.length).map((line) => below + line)].filter(
      (line) => line !== "",
    );
  }
  return wrapped(text, width - indent).map((line, i) => (i === 0 ? head : " ".repeat(indent)) + line);
}

/** Puts `left` at the left edge and `right` at the right one, on a single line if they fit. */
export function atBothEnds(left: string, right: string, width: number): readonly string[] {
  const gap = width - columns(left) - columns(right);
  return gap >= 2 ? [left + " ".repeat(gap) + right] : [left, " ".repeat(Math.max(0, width - columns(right))) + right];
}

/** Shortens `text` in the middle if it has more than `most` characters. */
export function shortened(text: string, most: number): string {
  const letters = [...text];
  if (letters.length <= most) return text;
  const tail = Math.floor(most / 4);
  return `${letters.slice(0, most - tail - 3).join("")} … ${letters.slice(letters.length - tail).join("")}`;
}
