/** Which view an address opens. */
import type { MapCell, MapOfCrises } from "../../matrix/map.ts";
import { type Opened, open } from "../play/address.ts";
import { algorithms } from "../play/game.ts";
import { type GivenRun, openGiven } from "../play/given.ts";
import { listShowings, openCell, openExhibit, type Recorded, type Showing } from "../play/tour.ts";
import { prepareRules } from "../watch/cluster.ts";
import { exhibitsNow } from "./museum-data.ts";

/** Inserted by the build: see `.scripts/page.js`. */
declare const interregnumMap: MapOfCrises;
declare const interregnumTours: Readonly<Record<string, Recorded>>;

/** The crisis matrix. */
export const crisisMap: MapOfCrises = interregnumMap;

/** The cell or the exhibit that a run belongs to. */
export type About =
  | { readonly view: "map"; readonly cell: MapCell; readonly path: string; readonly showing: Showing }
  | { readonly view: "museum" };

/** A cluster that runs by itself: in Watch, or alone in a frame of the manual. */
interface ClusterView {
  readonly name: "watch" | "embedded";
  readonly algorithm: string;
  readonly nodes: number;
  readonly problem: string | null;
}

/** A view with its content. */
export type View =
  | { readonly name: "map" | "museum" | "help" | "front"; readonly problem: string | null }
  | ClusterView
  | ({ readonly name: "play"; readonly about?: About } & Opened);

/** The most processes that the picture has room for. */
const mostNodes = 9;

/** The view of an address. For a wrong address it is the nearest view, with a message. */
export function findView(address: string): View {
  const [first, name = "", second = "", third] = address.split("/");
  if (address === "map" || address === "museum" || address === "help" || address === "front")
    return { name: address, problem: null };
  if (first === "" || first === "watch") return findWatch(name, second);
  if (first === "embedded") return { ...findWatch(name, second), name: "embedded" };
  if (first === "map") {
    const cell =
      Object.hasOwn(crisisMap, name) && Object.hasOwn(crisisMap[name]!, second) ? crisisMap[name]![second]! : null;
    const showing = cell && listShowings(cell).find((one) => one === (third ?? one));
    const path = `map/${name}/${second}`;
    const recorded = interregnumTours[`${path}/${showing}`];
    if (!cell || !showing || recorded === undefined)
      return { name: "map", problem: `The map has no run “${address}”.` };
    return { name: "play", ...openCell(recorded, showing), about: { view: "map", cell, path, showing } };
  }
  if (first === "museum") {
    const exhibit = exhibitsNow()?.find((one) => one.name === name);
    if (exhibit === undefined) return { name: "museum", problem: `The museum has no exhibit “${name}”.` };
    const opened = openExhibit(exhibit, exhibit.recorded, second !== "mended");
    return { name: "play", ...opened, about: { view: "museum" } };
  }
  const given = address === "trace" ? (self as { interregnumTrace?: GivenRun }).interregnumTrace : undefined;
  return { name: "play", ...(given === undefined ? open(address) : openGiven(given)) };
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
