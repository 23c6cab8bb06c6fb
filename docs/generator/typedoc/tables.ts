/** Adds to the tables of a page what only the site has: colours that repeat the verdicts, and a layout for phones. */

/** The colour of a cell, by its text. */
const tones: readonly (readonly [string, RegExp])[] = [
  ["holds", /^(✓(\s≤)?|proved|(one|recovers)( ≤| proved)?)$/],
  ["fenced", /^(fenced( ≤| proved)?|loops|\(✗\))$/],
  ["refuted", /^(✗|two|stuck|refused)$/],
  ["open", /^(\((✓|one|fenced)(\s≤)?\)|undecided|can recover ≤|may loop|not tested|\w+ or \w+)$/],
];

/** A longer text in a cell may take several lines. */
const longText = 24;

/** The HTML of a page with these additions. */
export function decorateTables(html: string): string {
  return html.replaceAll(/<table>(.*?)<\/table>/gs, (_, table: string) => {
    const heads = [...table.matchAll(/<th\b[^>]*>(.*?)<\/th>/gs)].map(([, head]) => readText(head!));
    const texts = [...table.matchAll(/<td\b[^>]*>(.*?)<\/td>/gs)].map(([, cell]) => readText(cell!));
    const colours = [...table.matchAll(/<td\b[^>]*>(.*?)(?:<br|<\/td>)/gs)].map(([, line]) => findTone(line!));
    const hasVerdicts = colours.filter((tone) => tone !== undefined && tone !== "open").length * 4 > texts.length;
    // On a phone, each row of a table with a longer text becomes a list of its cells.
    const mostLetters = (hasVerdicts ? 2.5 : heads.length > 2 ? 1 : 1.25) * longText;
    const isStacked = texts.some(({ length }) => length > mostLetters);
    let cell = 0;
    const decorated = table.replaceAll(/<td\b/g, () => {
      const i = cell++;
      const name = hasVerdicts && colours[i] ? `verdict ${colours[i]}` : texts[i]!.length >= longText ? "long" : "";
      const label = isStacked ? ` data-label="${heads[i % heads.length]!.replaceAll('"', "&quot;")}"` : "";
      return `<td${name === "" ? "" : ` class="${name}"`}${label}`;
    });
    // The lower line of a cell of the crisis matrix answers another question, so it has a colour of its own.
    const twoLined = decorated.replaceAll(/<br ?\/?>\s*((?:(?!<br|<\/td>).)*)<\/td>/g, (whole, line: string) => {
      const tone = findTone(line);
      return tone === undefined ? whole : `<br><span class="verdict ${tone}">${line}</span></td>`;
    });
    const names = [...(hasVerdicts ? ["verdicts"] : []), ...(isStacked ? ["stacked"] : [])];
    return `<table${names.length === 0 ? "" : ` class="${names.join(" ")}"`}>${twoLined}</table>`;
  });
}

function findTone(html: string): string | undefined {
  return tones.find(([, pattern]) => pattern.test(readText(html)))?.[0];
}

function readText(html: string): string {
  return html
    .replaceAll(/<[^>]*>/g, "")
    .replaceAll("&nbsp;", " ")
    .trim();
}
