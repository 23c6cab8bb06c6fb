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
 * A word or a number stays whole, even if its line is then too wide. Only data of more than 32 columns without a space
 * is broken, and text in scripts that have no spaces. A colour ends with each line, and begins again in the next.
 *
 * @param width - the width in columns: an integer of at least 1
 */
export function wrapped(text: string, width: number): readonly string[] {
  const lines = wrapAnsi(text, width).split("\n");
  const isWord = (line: string): boolean => columns(line) <= longestWord && !withoutSpaces.test(line);
  return lines.every((line) => columns(line) <= width || isWord(line))
    ? lines
    : wrapAnsi(text, width, { hard: true }).split("\n");
}

/** Does the same as {@link wrapped}, and keeps an option such as `--bound term=2` on one line, so that it can be copied. */
export function wrapAdvice(text: string, width: number): readonly string[] {
  const glued = text.replaceAll(/(--[a-z-]+) (?=\S*[\d=])/g, "$1\u00a0");
  const fits = glued.split(" ").every((word) => columns(word) <= width);
  return wrapped(fits ? glued : text, width).map((line) => line.replaceAll(/(--[a-z-]+)\u00a0/g, "$1 "));
}

const longestWord = 32;
const withoutSpaces = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;

/**
 * Breaks the lines that are wider than `width` at spaces, and keeps the others as they are. A terminal would break them
 * anywhere. A command continues after a backslash, so that it can still be copied.
 */
export function fitLines(text: string, width: number): string {
  const fit = (line: string): readonly string[] => {
    if (columns(line) <= width) return [line];
    const [indent] = /^ */.exec(line)!;
    if (/^ *(\[\d+\] )?npx interregnum /.test(line)) return continueCommand(line, indent, width);
    const longest = Math.max(...line.split(" ").map(columns));
    const kept = indent.slice(0, Math.max(0, width - Math.max(longest, 20)));
    return wrapped(line.trimStart(), width - kept.length).map((part) => kept + part);
  };
  return text.split("\n").flatMap(fit).join("\n");
}

function continueCommand(line: string, indent: string, width: number): readonly string[] {
  // An option stays with its value, and a quoted word with its spaces.
  const [first, ...parts] = line.match(/(?:--[\w-]+ (?!--))?(?:\\.|'[^']*'|\S)+/g)!;
  const lines = [indent + first];
  for (const part of parts) {
    const longer = `${lines.at(-1)} ${part}`;
    if (columns(longer) <= width - 2) lines[lines.length - 1] = longer;
    else lines.push(`${indent}  ${part}`);
  }
  return lines.map((text, i) => (i < lines.length - 1 ? `${text} \\` : text));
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

/**
 * Chooses the widths of a table's columns, with two spaces between them. The last column is wrapped.
 *
 * @returns a function that gives the lines of a row
 */
export function layOutTable(
  rows: readonly (readonly string[])[],
  width: number,
): (row: readonly string[]) => readonly string[] {
  const widthOf = (i: number): number => Math.max(...rows.map((row) => columns(row[i] ?? ""))) + 2;
  const widths = (rows[0] ?? []).map((_, i) => widthOf(i));
  return (row) => {
    const head = row
      .slice(0, -1)
      .map((cell, i) => padded(cell, widths[i]!))
      .join("");
    const whole = head + row.at(-1);
    return (columns(whole) <= width ? [whole] : hanging(head, row.at(-1)!, width)).map((line) => line.trimEnd());
  };
}

/** Puts `left` at the left edge and `right` at the right one, on a single line if they fit. */
export function atBothEnds(left: string, right: string, width: number): readonly string[] {
  const gap = width - columns(left) - columns(right);
  return gap >= 2 ? [left + " ".repeat(gap) + right] : [left, " ".repeat(Math.max(0, width - columns(right))) + right];
}

/** The beginning of a line that fits into `width` columns. */
export function clipped(line: string, width: number): string {
  return wrapAnsi(line, width, { hard: true, wordWrap: false, trim: false }).split("\n", 1)[0]!;
}

/** Shortens `text` in the middle if it has more than `most` characters. */
export function shortened(text: string, most: number): string {
  const letters = [...text];
  if (letters.length <= most) return text;
  const tail = Math.floor(most / 4);
  return `${letters.slice(0, most - tail - 3).join("")} … ${letters.slice(letters.length - tail).join("")}`;
}
