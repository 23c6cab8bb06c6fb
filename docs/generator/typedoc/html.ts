/** Text in HTML, and the HTML in pages that are written in Markdown. */

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** A text as HTML that shows it, also where TypeDoc would take `{`, `}` and `@` for tags of its own. */
export function escaped(text: string): string {
  return text.replaceAll(/[&<>"]/g, (sign) => entities[sign]!).replaceAll(/[{}@`\\]/g, (s) => `&#${s.charCodeAt(0)};`);
}

/** Terms, each with its explanation below it: readable in a narrow window, where a table is not. */
export function definitions(
  entries: readonly { readonly term: string; readonly text: string; readonly id?: string }[],
): string {
  const rows = entries.map(({ term, text, id }) => {
    return `<dt${id === undefined ? "" : ` id="${escaped(id)}"`}>${term}</dt><dd>${text}</dd>`;
  });
  return `<dl class="terms">\n${rows.join("\n")}\n</dl>`;
}
