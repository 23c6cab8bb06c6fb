/** Parts of a page in Markdown that a git host and TypeDoc both show. */
import { plainName, printable } from "../text/words.ts";

/** Signs that mean something within a line to Markdown, to HTML, to a git host (`$`, `:`) or to TypeDoc (`@`, `=`). */
const signs =
  /[\\`*[\]<>&|~$@#]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|:(?=\/\/|[\w+-]+:)|(?<=www)\.|(?<=\w)\.(?=\p{L}{2})|(?<=href|src|srcset)=/giu;

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };

/** Any text as Markdown that shows exactly this text, on one line. */
export function escapeText(text: string): string {
  return escapeStart(joinLines(text).replaceAll(signs, toEntity)).replace(/!$/, toEntity);
}

/** Markdown that begins no list and underlines no heading, if it stands at the start of a line. */
export function escapeStart(line: string): string {
  return line.replace(/^(\s*\d*)([-+=.)])/, (_, before: string, sign: string) => before + toEntity(sign));
}

function toEntity(sign: string): string {
  return entities[sign] ?? `&#${sign.charCodeAt(0)};`;
}

/** Any text as code within a line. */
export function writeCode(text: string): string {
  const line = joinLines(text).trim();
  if (line === "") return "";
  const fence = makeFence(line, 1);
  return fence.length === 1 ? `\`${line}\`` : `${fence} ${line} ${fence}`;
}

/**
 * Any text as Markdown, in which only the given pieces are code. Other backticks stay text.
 *
 * @param quoted - each stands in backticks. Those of a template literal belong to its code
 */
export function escapeAroundCode(text: string, quoted: readonly string[]): string {
  const [piece, ...others] = quoted.toSorted((a, b) => b.length - a.length);
  if (piece === undefined) return escapeText(text);
  const isTemplate = /^`[^`]*\$\{[^`]*`$/.test(piece);
  const around = text.split(piece).map((part) => escapeAroundCode(part, others));
  return around.join(writeCode(isTemplate ? piece : piece.slice(1, -1)));
}

/** Any text as a block of code. */
export function writeBlock(language: string, text: string): string {
  const fence = makeFence(text, 3);
  const lines = text.split(/\r\n?|\n/).map((line) => printable(line.replaceAll("\t", "  ")));
  return `${fence}${language}\n${lines.join("\n")}\n${fence}`;
}

/** A table of cells in Markdown. `aligned` has the alignment of each column: `--:` for numbers. */
export function writeTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  aligned: readonly string[] = [],
): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return [line(head), line(head.map((_, column) => aligned[column] ?? "---")), ...rows.map(line)].join("\n");
}

/** Markdown that is shown after a click on the summary. */
export function writeFolded(summary: string, text: string): string {
  return `<details><summary>${summary}</summary>\n\n${text}\n\n</details>`;
}

/** A list of items in Markdown. */
export function writeList(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join("\n");
}

/** Makes a place for links that is not in `taken`, and adds it there. */
export function makePlace(text: string, taken: Set<string>): string {
  const wanted = plainName(text.replaceAll(/[^\w]/g, " ")).slice(0, 60).replace(/-$/, "") || "claim";
  let place = wanted;
  for (let number = 2; taken.has(place); number++) place = `${wanted}-no-${number}`;
  taken.add(place);
  return place;
}

/**
 * A heading that links find at this place.
 *
 * @remarks
 * Renderers agree on the place of a heading only if it consists of simple words. Any other place gets an anchor.
 */
export function writeHeading(level: number, text: string, place: string): string {
  const isSimple = /^[a-z]+([ -][a-z]+)*$/i.test(text);
  const heading = `${"#".repeat(level)} ${escapeText(text)}`;
  return isSimple && place === plainName(text) ? heading : `<a id="${place}"></a>\n\n${heading}`;
}

function joinLines(text: string): string {
  return printable(text.replaceAll(/\s+/g, " "));
}

function makeFence(text: string, least: number): string {
  const longest = [...text.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length), 0);
  return "`".repeat(Math.max(least, longest + 1));
}
