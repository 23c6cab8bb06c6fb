import { raftPrioritiesRow } from "../../../model/catalogue/algorithms/raft-production.ts";
import { type Ending, endings } from "../../../model/catalogue/connectivity/elect.ts";
import { rowsOnGraphs as rows } from "../../../model/catalogue/index.ts";
import { grouped } from "../../../model/output/text/words.ts";
import { type FoundCell, graphsOf, keptCells, sizes, undecidedButElecting } from "./record.ts";

/** The page *Missing links*. */
export function connectivityPage(): string {
  return `---
title: Missing links
---

<!-- Written by docs/generator/connectivity/main.ts from docs/reference/connectivity/*.jsonl. -->

# Missing links

Which algorithms can still elect a leader if some links fail? A network can fail without splitting into two groups: two processes
both reach a third one, but not each other. This page has the answer for every network of three, four and five processes that is
still connected, as far as it could be decided.

\`\`\`sh
npx interregnum connectivity
npx interregnum connectivity bully --nodes 4
\`\`\`

## Results

- **Omni-Paxos keeps a leader** on every graph of three and four, wherever the processes are. It was made for missing links.
- **Raft elects a leader if a majority is connected, but does not always keep it.** On a chain of three, on a square, and on a square with one
  diagonal, leaders come and go forever; on a star of four, one stays. With pre-votes, check-quorum and priorities (the row *${nameRow("raft-production")}*) one leader stays on every graph
  of three and four, wherever the processes are. This agrees with the literature on partial network failures (Howard and Abraham 2020; Jensen,
  Howard and Mortier 2021).
- **The lease always elects a leader**, since one process grants the lead. All processes follow the same leader if and only if all reach the
  grantor: in 2, 8 and 64 placements, 2^((*n* - 1)(*n* - 2)/2).
- **The complete token ring can always elect a leader**, and never has two in one generation. But it often keeps none: elections livelock in
  9 of 38 placements of four processes, and in 405 of 728 of five.
- **Bully and Stoller's version keep a leader** if and only if every process except the highest has a link to a higher one: in 3, 21 and
  315 placements, (2 - 1)(2^2 - 1)...(2^(*n* - 1) - 1). With five processes, ten placements of Bully are undecided.
  A process without such a link leads at the same time as the highest one, forever.
  Stoller's version and Invitation still have one leader per epoch, because the leaders are in different epochs.
- **Invitation keeps a leader** if and only if the highest process reaches all others: in 2, 8 and 64 placements, 2^((*n* - 1)(*n* - 2)/2).
- **Elections in a ring need all links of the ring** (Le Lann; Chang and Roberts; Hirschberg and Sinclair; Dolev, Klawe and Rodeh; Itai and
  Rodeh). With 3, 4 and 5 processes these are 1, 4 and 32 placements, 2^(*n*(*n* - 3)/2).

## How to read the pictures and tables

For each connected graph of links, the processes are placed on it in every way that matters, and every state is explored. No other
fault happens: messages arrive in order, timers run out in time, nobody crashes. Each square of a picture is one algorithm on one graph.
Its colours show how many placements end in which way:

- **one leads for good**: in every [fair run](../start/glossary.md#fair-run) exactly one process leads from some moment on (with probability 1, if timers are random).
- **one leads again and again**: in every fair run exactly one process leads again and again (or with probability 1), but leaders come and go.
- **livelock**: a leader can be elected, but in some fair run there is never exactly one leader for good: there are none, or several.
- **standstill**: a leader can be elected, but some run stops without exactly one leader.
- **nobody can lead**: nobody is elected in any run.
- **not decided**: a bound on epochs, or the limit on states, left out states that could matter. A paler colour, and brackets in the tables,
  mean that a leader can be elected all the same.

A cross means that in some placement the algorithm violates its main claim: one leader at a time, or in each epoch.

Placements that an algorithm cannot distinguish are explored once: those that exchange equal processes, and those with the same working
links among the links that the algorithm uses.

**Undecided cases** have two reasons:

- There are more states than the limit: elections in terms, ballots or views with five processes, and Bully with few missing links. A higher
  \`--max-states\` decides more of them.
- Numbers grow without end, and no limit decides the case. The log of Raft grows while leaders come and go, and ZooKeeper's rounds grow while
  nobody is elected. The ballots of the synod and of Paxos, and the views of Viewstamped Replication, drift apart if a process that gets no
  answers counts more slowly than others.

${sizes.map(sectionOf).join("\n\n")}
`;
}

function sectionOf(nodes: number): string {
  const cells = keptCells(nodes);
  const graphs = graphsOf(nodes);
  const [explored, states] = [sum(cells, ({ explored }) => explored), sum(cells, ({ states }) => states)];
  const limits = cells.map(({ maxStates }) => maxStates);
  const [least, most] = [grouped(Math.min(...limits)), grouped(Math.max(...limits))];
  return `## ${capitalNumber(nodes)} processes

![Who can elect on which connected graph of ${nodes} processes](connectivity/${nodes}.svg)

[Full size](connectivity/${nodes}.svg)

${grouped(explored)} explorations, ${grouped(states)} states; a placement was given up after ${least === most ? most : `${least} to ${most}`} states.

| algorithm | graphs × placements | ${endings.join(" | ")} | claim violated |
|---|${"--:|".repeat(endings.length + 2)}
${rows.map(({ id }) => totalsOf(id, cells)).join("\n")}

| graph | links | one leads for good in every placement | livelock in some placement |
|--:|---|---|---|
${graphs.map(({ links }, row) => graphLine(row + 1, links, cells)).join("\n")}`;
}

/** The number of placements for each way in which an algorithm's elections end, over all graphs. */
function totalsOf(id: string, cells: readonly FoundCell[]): string {
  const own = cells.filter(({ algorithm }) => algorithm === id);
  const total = (ending: Ending): number => sum(own, ({ ends }) => ends[ending]);
  const broken = sum(own, ({ breaks }) => breaks.count);
  const doubtful = sum(own, ({ breaks }) => breaks.open);
  const shown = (value: number): string => (value === 0 ? "" : grouped(value));
  const stillElecting = sum(own, undecidedButElecting);
  const electing = stillElecting === 0 ? "" : ` (${grouped(stillElecting)})`;
  return `| ${[
    nameRow(id),
    grouped(sum(own, ({ placements }) => placements)),
    ...endings.map((ending) => shown(total(ending)) + (ending === "open" ? electing : "")),
    doubtful === 0 ? shown(broken) : `${grouped(broken)}; ${grouped(doubtful)} undecided`,
  ].join(" | ")} |`;
}

function graphLine(number: number, links: string, cells: readonly FoundCell[]): string {
  const own = cells.filter((cell) => cell.links === links);
  const names = (is: (cell: FoundCell) => boolean): string =>
    own
      .filter(is)
      .map(({ algorithm }) => nameRow(algorithm))
      .join(", ");
  return `| ${[
    number,
    links.replaceAll("-", "–").replaceAll(",", ", "),
    names(({ ends, placements }) => ends["for good"] === placements) || "none",
    names(({ ends }) => ends.livelock > 0) || "none",
  ].join(" | ")} |`;
}

/** The name that a row has in the crisis matrix. */
function nameRow(id: string): string {
  return id === "raft-production" ? raftPrioritiesRow.id : id;
}

function sum<T>(all: readonly T[], of: (one: T) => number): number {
  return all.reduce((total, one) => total + of(one), 0);
}

function capitalNumber(nodes: number): string {
  return ["Three", "Four", "Five"][nodes - 3]!;
}
