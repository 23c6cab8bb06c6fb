/** Which view an address opens. */
import type { MapCell, MapOfCrises } from "../../matrix/map.ts";
import { describeUnknown, type Opened, open } from "../play/address.ts";
import type { Showing } from "../play/ending.ts";
import { algorithms } from "../play/game.ts";
import { type GivenRun, openGiven } from "../play/given.ts";
import { listShowings, openCell, openExhibit, type Recorded } from "../play/tour.ts";
import { prepareRules } from "../watch/cluster.ts";
import { listExhibits } from "./museum-data.ts";

/** Inserted by the build: see `.scripts/page.js`. */
declare const interregnumMap: MapOfCrises;
declare const interregnumTours: Readonly<Record<string, Recorded>>;

/** The crisis matrix. */
export const crisisMap: MapOfCrises = interregnumMap;

/** The cell or the exhibit that a run belongs to. */
export type About =
  | { readonly view: "map"; readonly cell: MapCell; readonly path: string; readonly showing: Showing }
  | { readonly view: "museum" | "change" };

/** A cluster that runs by itself: in Watch, or alone in a frame of the manual. */
interface ClusterView {
  readonly name: "watch" | "embedded";
  readonly algorithm: string;
  readonly nodes: number;
  readonly problem: string | null;
}

/** A view with its content. */
export type View =
  | { readonly name: "map" | "museum" | "help" | "front" | "missing"; readonly problem: string | null }
  | ClusterView
  | ({ readonly name: "play"; readonly about?: About } & Opened);

/** The most processes that the picture has room for. */
const mostNodes = 9;

/** The view of an address. For a wrong address it is the nearest view, with a message. */
export function findView(address: string): View {
  const [first = "", ...parts] = address.split("/");
  const view = findNearest(first, parts, address);
  const rest = parts.slice(mostParts.get(first) ?? parts.length).join("/");
  if (rest === "" || view.problem !== null) return view;
  return { ...view, problem: `The end of this address, “${rest}”, means nothing here.` };
}

/** How many parts can follow the name of a view. */
const mostParts: ReadonlyMap<string, number> = new Map(
  Object.entries({ "": 2, watch: 2, embedded: 2, map: 3, museum: 2, change: 2, help: 0, front: 0 }),
);

function findNearest(first: string, [name = "", second = "", third = ""]: readonly string[], address: string): View {
  if (first === "help" || first === "front") return { name: first, problem: null };
  if ((first === "map" || first === "museum") && name === "") return { name: first, problem: null };
  if (first === "" || first === "watch") return findWatch(name, second);
  if (first === "embedded") return { ...findWatch(name, second), name: "embedded" };
  if (first === "map") return findCell(name, second, third);
  if (first === "museum" || first === "change") return findExhibit(first, name, second);
  const given = address === "trace" ? (self as { interregnumTrace?: GivenRun }).interregnumTrace : undefined;
  return { name: "play", ...(given === undefined ? open(address) : openGiven(given)) };
}

function findCell(algorithm: string, fault: string, wanted: string): View {
  const row = Object.hasOwn(crisisMap, algorithm) ? crisisMap[algorithm]! : {};
  const cell = Object.hasOwn(row, fault) ? row[fault]! : null;
  const showing = cell && listShowings(cell).find((one) => wanted === "" || one === wanted);
  const path = `map/${algorithm}/${fault}`;
  const recorded = interregnumTours[`${path}/${showing}`];
  if (!cell || !showing || recorded === undefined) {
    return { name: "map", problem: `The map has no run “${path}${wanted && `/${wanted}`}”.` };
  }
  return { name: "play", ...openCell(recorded, showing), about: { view: "map", cell, path, showing } };
}

function findExhibit(kind: "museum" | "change", name: string, version: string): View {
  const nearest = kind === "museum" ? "museum" : "missing";
  const exhibit = listExhibits().find(({ path }) => path === `${kind}/${name}`);
  if (exhibit === undefined) {
    return { name: nearest, problem: `There is no ${kind === "museum" ? "exhibit" : "change"} “${name}”.` };
  }
  // Stored links have `mended`.
  if (!["", "fixed", "mended"].includes(version)) {
    return { name: nearest, problem: describeUnknown("version", version, ["fixed"]) };
  }
  return { name: "play", ...openExhibit(exhibit, exhibit.recorded, version === ""), about: { view: kind } };
}

function findWatch(name: string, size: string): ClusterView {
  const usual = "own" in algorithms ? "own" : "raft";
  const algorithm = Object.hasOwn(algorithms, name) ? name : usual;
  const isSize = /^\d+$/.test(size) && Number(size) >= 2 && Number(size) <= mostNodes;
  const problems = [
    ...(name === "" || name === algorithm ? [] : [`There is no algorithm “${name}”. Choose one from the list.`]),
    ...(size === "" || isSize ? [] : [`Watch shows 2 to ${mostNodes} processes, not “${size}”.`]),
  ];
  const nodes = isSize ? Number(size) : 5;
  try {
    prepareRules(algorithm, nodes, 1);
    return { name: "watch", algorithm, nodes, problem: problems.join(" ") || null };
  } catch (error) {
    // A user's model may accept only some sizes. Three is the default of every command.
    const why = error instanceof Error ? error.message : String(error);
    return {
      name: "watch",
      algorithm,
      nodes: 3,
      problem: nodes === 3 ? null : `It cannot run with ${nodes} processes: ${why}`,
    };
  }
}
