import { rowsOnGraphs as rows } from "../../../model/catalogue/index.ts";
import { grouped } from "../../../model/output/text/words.ts";
import { type FoundCell, keptCells, nameRow, sizes } from "./record.ts";

/** With more undecided placements, a range such as 26–728 tells the reader nothing. */
const mostUndecidedPercent = 10;

/** The page *Missing links*. */
export function connectivityPage(): string {
  const cells = sizes.map(keptCells);
  const limits = cells.flat().map(({ maxStates }) => maxStates);
  const lines = rows
    .map(({ id }) => ({ id, counts: cells.map((all) => describeKept(id, all)) }))
    .filter(({ counts }) => counts.some((count) => count !== ""))
    .map(({ id, counts }) => `| ${nameRow(id)} | ${counts.join(" | ")} |`);
  return `---
title: Missing links
---

<!-- Written by docs/generator/connectivity/main.ts from docs/reference/connectivity/*.jsonl. -->

# Missing links

A network can fail without splitting in two. In such a *partial partition*, two processes both reach a third one, but not each other. This page shows which algorithms then keep a leader, on every connected graph of three to five processes. The command prints all counts:

\`\`\`sh
npx interregnum connectivity bully --nodes 4
\`\`\`

## Results

- **Omni-Paxos** keeps a leader on every graph of three and four processes. So does Raft with PreVote, CheckQuorum and priorities.
- **Plain Raft** elects a leader, but on a chain of three processes or a square of four, leaders come and go forever. This agrees with Howard and Abraham (2020), and Jensen, Howard and Mortier (2021).
- **The lease** always elects a leader. All follow it only if all reach the grantor.
- **The token ring** never has two leaders in one generation, but often keeps none.
- **Bully and Stoller's version** keep a leader if every process but the highest has a link to a higher one. Otherwise two processes lead forever; in Stoller's version, they have different epochs.
- **Invitation** keeps a leader only if the highest process reaches all others.
- **Elections in a ring** need all links of the ring.

## Placements that keep a leader

The processes are placed on each graph in every way that the algorithm can distinguish, and all states are explored, without other faults. The table counts the placements in which every [fair run](../concepts/glossary.md#fair-run) ends with one lasting leader, at least with probability 1.

Plain Raft treats all processes alike, so it has one placement on each graph. A range includes undecided placements, which exceeded a limit of ${grouped(Math.min(...limits))} to ${grouped(Math.max(...limits))} states, or whose logs or epochs grow without end. The table leaves out a count if more than ${mostUndecidedPercent}% of its placements are undecided.

| algorithm | ${sizes.map((nodes, i) => `${nodes} processes, of ${countPlacements(cells[i]!)}`).join(" | ")} |
|---|${"--:|".repeat(sizes.length)}
${lines.join("\n")}

## Each graph

A square shows how the placements of one algorithm on one graph end. *One leader stays* means that one process leads permanently. Where *leaders come and go*, there is exactly one leader infinitely often. In a *livelock*, some fair run goes on forever with no leader or with several. A *standstill* is a deadlock: a run stops with no leader or with several. A cross marks two leaders where the algorithm promises one, at a time or in each epoch.

${sizes.map((nodes) => `![Who can elect on which connected graph of ${nodes} processes](connectivity/${nodes}.svg)\n\n[${nodes} processes, in full size](connectivity/${nodes}.svg)`).join("\n\n")}
`;
}

/** The placements of an algorithm over all graphs. By default, of one that tells all processes apart. */
function countPlacements(cells: readonly FoundCell[], id = "bully"): number {
  return sum(cells, id, ({ placements }) => placements);
}

/** In how many placements one leader lasts; empty if too many are undecided. */
function describeKept(id: string, cells: readonly FoundCell[]): string {
  const [kept, open] = [sum(cells, id, ({ ends }) => ends["for good"]), sum(cells, id, ({ ends }) => ends.open)];
  const all = countPlacements(cells, id);
  if (100 * open > mostUndecidedPercent * all) return "";
  return `${kept}${open === 0 ? "" : `–${kept + open}`}${all === countPlacements(cells) ? "" : ` of ${all}`}`;
}

function sum(cells: readonly FoundCell[], id: string, of: (cell: FoundCell) => number): number {
  return cells.reduce((total, cell) => total + (cell.algorithm === id ? of(cell) : 0), 0);
}
