/** Fits the rows of one protocol into straight columns. */
import { columns, layOutTable, wrapped } from "../../../output/text/layout.ts";

const allTitles = ["crisis", "leaders", "recovery", "in ticks", "its claims", "bounds"] as const;

type Title = (typeof allTitles)[number];

/** The text in each column. */
export type Row = Readonly<Partial<Record<Title, string>>>;

/** The columns of a table. Bounds that are too long for theirs become footnotes, so that no row wraps. */
export class Layout {
  readonly #titles: readonly Title[];
  readonly #linesOf: (row: readonly string[]) => readonly string[];
  readonly #roomForBounds: number;
  /** Set in a window that is too narrow for a row. Its name then has a line of its own. */
  readonly #isStacked: boolean;
  readonly #footnotes: string[];

  /**
   * @param rows - the widest ones. A column that is empty in all of them is left out
   * @param footnotes - the list to which it adds bounds
   */
  constructor(rows: readonly Row[], width: number, hasNotes: boolean, footnotes: string[]) {
    const measure = (titles: readonly Title[]): number =>
      titles.reduce(
        (sum, title) => sum + Math.max(title.length, ...rows.map((row) => columns(row[title] ?? ""))) + 2,
        0,
      );
    const filled = allTitles.filter((title) => rows.some((row) => row[title]));
    // The notes list the bounds, so they leave the room to the ticks.
    const spare: readonly Title[] = hasNotes && filled.includes("in ticks") ? ["bounds", "in ticks"] : ["in ticks"];
    let titles = filled;
    for (const one of spare) if (measure(titles) - 2 > width) titles = titles.filter((title) => title !== one);
    this.#titles = titles;
    this.#footnotes = footnotes;
    const room = width - measure(titles.filter((title) => title !== "bounds"));
    this.#isStacked = room < (titles.includes("bounds") ? "see [10]".length : -2);
    this.#roomForBounds = this.#isStacked ? room + measure(["crisis"]) - 2 : room;
    const cells = [titles, ...rows.map((row) => titles.map((title) => row[title] ?? ""))];
    this.#linesOf = layOutTable(
      cells.map((row) => this.#placeName(row)),
      width,
    );
  }

  get head(): readonly string[] {
    return this.#linesOf(this.#placeName(this.#titles));
  }

  get hasLeaders(): boolean {
    return this.#titles.includes("leaders");
  }

  draw(row: Row): readonly string[] {
    const cells = this.#titles.map((title) => (title === "bounds" ? this.#fit(row.bounds) : (row[title] ?? "")));
    return [...(this.#isStacked ? [row.crisis!] : []), ...this.#linesOf(this.#placeName(cells))];
  }

  #placeName(cells: readonly string[]): readonly string[] {
    return this.#isStacked ? cells.with(0, "") : cells;
  }

  #fit(bounds = ""): string {
    if (bounds === "" || columns(bounds) <= this.#roomForBounds) return bounds;
    if (!this.#footnotes.includes(bounds)) this.#footnotes.push(bounds);
    return `see [${this.#footnotes.indexOf(bounds) + 1}]`;
  }
}

/** The bounds that had no room in their column. */
export function drawFootnotes(footnotes: readonly string[], width: number): readonly string[] {
  return fillLines(
    footnotes.map((bounds, i) => `[${i + 1}] ${bounds}`),
    width,
  );
}

/** Puts as many texts into each line as fit, and breaks only one that is wider than a line. */
export function fillLines(texts: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const longer = `${lines.at(-1)}   ${text}`;
    if (lines.length > 0 && columns(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(...wrapped(text, width));
  }
  return lines;
}
