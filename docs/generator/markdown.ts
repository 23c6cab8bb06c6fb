/** Small parts of generated pages. */

/** A table. `aligned` has the alignment of each column: `--:` for numbers. */
export function table(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  aligned: readonly string[] = [],
): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return [line(head), line(head.map((_, column) => aligned[column] ?? "---")), ...rows.map(line)].join("\n");
}

/** A table with verdicts in all columns but the first, whose heads stand upright. */
export function matrixOf(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  return `<div class="matrix">\n\n${table(["", ...columns], rows, ["---", ...columns.map(() => ":-:")])}\n\n</div>`;
}

/** A cell whose text may take several lines. */
export function long(text: string): string {
  return text.length < 24 ? text : `<span class="long">${text}</span>`;
}

/** A place to which links lead. */
export function place(id: string): string {
  return `<a id="${id}"></a>`;
}

/** Text that is shown after a click. */
export function folded(summary: string, text: string): string {
  return `<details><summary>${summary}</summary>\n\n${text}\n\n</details>`;
}
