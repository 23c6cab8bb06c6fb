import { existsSync, readFileSync } from "node:fs";
import { raftPrioritiesRow } from "../../../model/catalogue/algorithms/raft-production.ts";
import type { Ending, Share } from "../../../model/catalogue/connectivity/elect.ts";
import { connectedGraphs, type Graph } from "../../../model/catalogue/graphs.ts";
import { rowsOnGraphs as rows } from "../../../model/catalogue/index.ts";
import { bothWays } from "../../../model/checker/index.ts";
import { linksAsTyped } from "../../../model/output/text/links.ts";

/** The output of `interregnum connectivity --json` for an algorithm on a graph. */
export interface FoundCell {
  readonly nodes: number;
  /** The links of the graph as `--links` takes them. */
  readonly links: string;
  /** The row of the matrix. */
  readonly algorithm: string;
  readonly promise: string;
  readonly maxStates: number;
  readonly placements: number;
  readonly explored: number;
  readonly states: number;
  readonly elects: Share;
  readonly unites: Share;
  readonly breaks: Share;
  readonly ends: Readonly<Record<Ending, number>>;
  readonly broken: string | null;
  readonly livelocked: string | null;
}

/**
 * The number of placements in which a process can be elected, although it was not decided how elections end.
 * One run is enough to show that it can.
 */
export function undecidedButElecting({ elects, ends }: Pick<FoundCell, "elects" | "ends">): number {
  return elects.count - (ends["for good"] + ends.again + ends.livelock + ends.standstill);
}

/** The numbers of processes for which there are tables. */
export const sizes = [3, 4, 5] as const;

/** The file with the results for a number of processes. It has a line for each algorithm on each graph. */
export function keptFile(nodes: number): URL {
  return new URL(`../../reference/connectivity/${nodes}.jsonl`, import.meta.url);
}

/** The stored results for a number of processes. */
export function keptCells(nodes: number): readonly FoundCell[] {
  if (!existsSync(keptFile(nodes))) return [];
  const lines = readFileSync(keptFile(nodes), "utf8").split("\n");
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as FoundCell);
}

/**
 * The new contents of the file: new results, and old ones where there is no new one, in the order of graphs
 * and rows.
 */
export function written(nodes: number, news: readonly FoundCell[]): string {
  const all = [...news, ...keptCells(nodes)];
  const lines = graphsOf(nodes).flatMap(({ links }) =>
    rows.flatMap(({ id }) => {
      const cell = all.find((one) => one.links === links && one.algorithm === id);
      return cell === undefined ? [] : [`${JSON.stringify(cell)}\n`];
    }),
  );
  return lines.join("");
}

/** A connected graph, and its links as they are typed. */
interface NamedGraph {
  readonly graph: Graph;
  readonly links: string;
}

/** Finding the graphs of five processes takes a second, so they are stored. */
const known = new Map<number, readonly NamedGraph[]>();

/** The connected graphs with this many processes, those with the fewest links first. */
export function graphsOf(nodes: number): readonly NamedGraph[] {
  let graphs = known.get(nodes);
  if (graphs === undefined) {
    graphs = connectedGraphs(nodes).map((graph) => ({ graph, links: linksAsTyped(bothWays(graph.edges)) }));
    known.set(nodes, graphs);
  }
  return graphs;
}

/** The name that a row has in the crisis matrix. */
export function nameRow(id: string): string {
  return id === "raft-production" ? raftPrioritiesRow.id : id;
}
