import type { Graph } from "../../../model/catalogue/graphs.ts";
import { orders } from "../../../model/catalogue/graphs.ts";
import type { Link } from "../../../model/checker/index.ts";
import { element } from "../../../model/output/trace/svg/elements.ts";

/** A place on a plane: x grows to the right, y downwards. */
export interface Place {
  readonly x: number;
  readonly y: number;
}

/**
 * Places the processes of a graph on a circle of radius 1, with as few crossing links as possible. Among such
 * placements, the links are as short as possible.
 */
export function placesOf({ size, edges }: Graph): ReadonlyMap<number, Place> {
  const processes = Array.from({ length: size }, (_, i) => i + 1);
  const corner = (i: number): Place => {
    const angle = (2 * Math.PI * i) / size - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  };
  const best = orders(processes)
    .map((order) => new Map(order.map((process, i) => [process, i])))
    .map((position) => ({ position, cost: crossings(edges, position) * 1_000 + length(edges, position, size) }))
    .reduce((one, other) => (other.cost < one.cost ? other : one));
  return new Map([...best.position].map(([process, i]) => [process, corner(i)]));
}

/** A graph as a small picture around a point: processes are dots, links are lines. */
export function drawing(graph: Graph, middle: Place, radius: number): readonly string[] {
  const places = placesOf(graph);
  const at = (process: number): Place => {
    const { x, y } = places.get(process)!;
    return { x: middle.x + radius * x, y: middle.y + radius * y };
  };
  return [
    ...graph.edges.map(([from, to]) => {
      const [a, b] = [at(from), at(to)];
      return element("line", { class: "link", x1: a.x, y1: a.y, x2: b.x, y2: b.y });
    }),
    ...[...places.keys()].map((process) =>
      element("circle", { class: "process", cx: at(process).x, cy: at(process).y, r: 3 }),
    ),
  ];
}

/** How many pairs of links cross if the processes are placed on a circle. */
function crossings(edges: readonly Link[], position: ReadonlyMap<number, number>): number {
  const chords = edges.map(([a, b]) => [position.get(a)!, position.get(b)!].sort((p, q) => p - q) as [number, number]);
  return chords.flatMap(([a, b], i) =>
    chords
      .slice(i + 1)
      .filter(([c, d]) => (a < c && c < b) !== (a < d && d < b) && a !== c && a !== d && b !== c && b !== d),
  ).length;
}

function length(edges: readonly Link[], position: ReadonlyMap<number, number>, size: number): number {
  return edges.reduce((sum, [a, b]) => {
    const apart = Math.abs(position.get(a)! - position.get(b)!);
    return sum + Math.min(apart, size - apart);
  }, 0);
}
