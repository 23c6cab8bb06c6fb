import { type Ending, endings } from "../../../model/catalogue/connectivity/elect.ts";
import { rowsOnGraphs as rows } from "../../../model/catalogue/index.ts";
import { element, text } from "../../../model/output/trace/svg/elements.ts";
import { drawing } from "./drawing.ts";
import { type FoundCell, graphsOf, nameRow, undecidedButElecting } from "./record.ts";

/** How elections end, or that this was not decided although a process can be elected. */
type Mark = Ending | "electing";

const marks: readonly Mark[] = [...endings.filter((ending) => ending !== "open"), "electing", "open"];

/** How each of them looks, also in the key of the picture. */
export const looks: Readonly<Record<Mark, { readonly mark: string; readonly words: string }>> = {
  "for good": { mark: "good", words: "one leader stays" },
  again: { mark: "again", words: "leaders come and go" },
  livelock: { mark: "livelock", words: "livelock" },
  standstill: { mark: "standstill", words: "standstill" },
  nobody: { mark: "nobody", words: "nobody can lead" },
  electing: { mark: "electing", words: "somebody can lead; how it ends is not decided" },
  open: { mark: "open", words: "not decided" },
};

/** Colours that people with colour blindness can distinguish (Okabe and Ito 2008). Each one also has a sign. */
const style = [
  ":root{--ground:#fff;--ink:#1b1f24;--faint:#5b6570;--line:#8a949e;--good:#009e73;--again:#8fcdf2;--livelock:#e69f00;--standstill:#b07aa1;--nobody:#d5d9de;--electing:#e4f3ec;--break:#b3261e}",
  "@media (prefers-color-scheme:dark){:root{--ground:#14171b;--ink:#e7eaee;--faint:#a3adb8;--line:#6d7781;--good:#12a37c;--again:#5aa9d6;--livelock:#d99a1c;--standstill:#b98bb0;--nobody:#3b424a;--electing:#1c3129;--break:#ff8a80}}",
  "text{font:13px system-ui,-apple-system,'Segoe UI',Roboto,'DejaVu Sans',sans-serif;fill:var(--ink)}",
  ".faint{fill:var(--faint)}.ground{fill:var(--ground)}",
  ".link{stroke:var(--ink);stroke-width:1.4}.process{fill:var(--ink)}",
  ...marks.map((mark) => `.${looks[mark].mark}{fill:var(--${looks[mark].mark})}`),
  ".open{fill:none}.frame{fill:none;stroke:var(--line);stroke-width:1}.break{stroke:var(--break);stroke-width:2.4;fill:none}",
  ".rule{stroke:var(--line);stroke-width:1;opacity:.5}",
].join("");

const cell = { width: 34, height: 46, side: 24 } as const;
const left = 96;
const top = 190;

/**
 * The results as a picture. There is a row for each graph and a column for each algorithm. Each cell shows in
 * which share of the placements elections end in each way.
 */
export function pictureOf(nodes: number, cells: readonly FoundCell[]): string {
  const graphs = graphsOf(nodes);
  const width = left + rows.length * cell.width + 64;
  const key = keyAt(top + graphs.length * cell.height + 24, width);
  const height = top + graphs.length * cell.height + 24 + key.height;
  return `${element(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      viewBox: `0 0 ${width} ${height}`,
      width,
      height,
      role: "img",
      "aria-label": `Who can elect on which connected graph of ${nodes} processes; the table on the page has the totals.`,
    },
    element("style", {}, style),
    element("rect", { class: "ground", x: 0, y: 0, width, height, rx: 8 }),
    ...rows.map(({ id }, column) => headingAt(id, column)),
    ...graphs.flatMap(({ graph, links }, row) => {
      const y = top + row * cell.height;
      const middle = y + cell.height / 2;
      return [
        ...(row > 0 && graphs[row - 1]!.graph.edges.length < graph.edges.length
          ? [element("line", { class: "rule", x1: 10, y1: y, x2: left + rows.length * cell.width, y2: y })]
          : []),
        element("text", { class: "faint", x: 12, y: middle + 4 }, text(`${row + 1}`)),
        ...drawing(graph, { x: 60, y: middle }, 17),
        ...rows.flatMap(({ id }, column) => {
          const found = cells.find((one) => one.links === links && one.algorithm === id);
          return found === undefined ? [] : cellAt(found, left + column * cell.width, middle);
        }),
      ];
    }),
    ...key.elements,
  )}\n`;
}

function headingAt(id: string, column: number): string {
  const x = left + column * cell.width + cell.width / 2;
  return element("text", { transform: `translate(${x} ${top - 10}) rotate(-55)` }, text(nameRow(id)));
}

/** A square that shows the shares of the endings from top to bottom, and whether the promise is violated. */
function cellAt(found: FoundCell, x: number, middle: number): readonly string[] {
  const { placements, ends, breaks } = found;
  const { side } = cell;
  const electing = undecidedButElecting(found);
  const count = (mark: Mark): number =>
    mark === "electing" ? electing : mark === "open" ? ends.open - electing : ends[mark];
  const [at, y] = [x + (cell.width - side) / 2, middle - side / 2];
  let from = y;
  const bars = marks.flatMap((mark) => {
    const height = (side * count(mark)) / placements;
    if (height === 0) return [];
    const bar = markAt(mark, { x: at, y: from, width: side, height });
    from += height;
    return bar;
  });
  return [
    ...bars,
    element("rect", { class: "frame", x: at, y, width: side, height: side }),
    ...(breaks.count > 0 ? [breakAt(at, y, side)] : []),
  ];
}

function markAt(
  mark: Mark,
  box: { readonly x: number; readonly y: number; readonly width: number; readonly height: number },
): readonly string[] {
  const bar = element("rect", { class: looks[mark].mark, ...box });
  if ((mark !== "open" && mark !== "electing") || box.height < 11) return [bar];
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 + 4.5 };
  return [bar, element("text", { class: "faint", "text-anchor": "middle", ...middle }, "?")];
}

function breakAt(x: number, y: number, side: number): string {
  const inset = 5;
  const [a, b] = [inset, side - inset];
  return element("path", {
    class: "break",
    d: `M${x + a} ${y + a}L${x + b} ${y + b}M${x + b} ${y + a}L${x + a} ${y + b}`,
  });
}

function keyAt(y: number, width: number): { readonly elements: readonly string[]; readonly height: number } {
  const side = 16;
  const entries = [
    ...marks.map((mark) => ({ mark, words: looks[mark].words })),
    { mark: null, words: "what is promised is broken in some placement" },
  ];
  const elements: string[] = [];
  let [x, line] = [12, y];
  for (const { mark, words } of entries) {
    const room = side + 8 + words.length * 7.2 + 18;
    if (x + room > width) [x, line] = [12, line + 26];
    if (mark !== null) elements.push(...markAt(mark, { x, y: line, width: side, height: side }));
    elements.push(element("rect", { class: "frame", x, y: line, width: side, height: side }));
    if (mark === null) elements.push(breakAt(x, line, side));
    elements.push(element("text", { x: x + side + 8, y: line + 13 }, text(words)));
    x += room;
  }
  return { elements, height: line - y + side + 16 };
}
