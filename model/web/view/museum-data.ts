/** The scripts with exhibits. That of the museum has all of its own, and each change of the manual has one. */
import type { DiffLine, Exhibit } from "../../museum/index.ts";
import { findPath, versionsOf } from "../play/exhibited.ts";
import { type Addition, addAlgorithms, additions } from "../play/game.ts";
import type { Recorded } from "../play/tour.ts";
import { loadScript } from "./load-script.ts";
import { renewWorker } from "./use-lookahead.ts";

/** The parts of an exhibit that are shown. */
export interface ShownExhibit extends Pick<Exhibit, "title" | "story" | "seen" | "claim"> {
  /** Its address: `museum/NAME` or `change/NAME`. */
  readonly path: string;
  /** The lines that cause the bug. */
  readonly lines: readonly DiffLine[];
  /** The run that shows it. */
  readonly recorded: Recorded;
  /** In the museum, the name of the algorithm. */
  readonly of?: string;
  /** For a change, the faults of its run. */
  readonly conditions?: string;
  readonly file: string;
}

/** The exhibits of the scripts that were loaded. */
export function listExhibits(): readonly ShownExhibit[] {
  const all: readonly (Addition & { readonly exhibits?: readonly ShownExhibit[] })[] = additions();
  return all.flatMap(({ exhibits = [] }) => exhibits);
}

/** The scripts that an address needs, in their order. */
export function listScripts(address: string): readonly string[] {
  const [first = "", second = ""] = address.replace(/^watch\//, "").split("/");
  const [kind, name = ""] = findPath(first)?.split("/") ?? [first, second];
  if (kind === "museum") return ["museum.js"];
  return kind === "change" && /^[a-z\d-]+\.[a-z\d-]+$/.test(name) ? ["changes/models.js", `changes/${name}.js`] : [];
}

/** Loads scripts with exhibits. After a failure, the next call tries again. */
export async function loadExhibits(scripts: readonly string[]): Promise<void> {
  const before = additions().length;
  for (const script of scripts) await loadScript(script);
  if (additions().length === before) return;
  addAlgorithms();
  renewWorker();
}

/** The exhibit that an algorithm belongs to, and whether it is the version with the bug. */
export function exhibitOf(algorithm: string): { readonly exhibit: ShownExhibit; readonly isBuggy: boolean } | null {
  const path = findPath(algorithm);
  const exhibit = listExhibits().find((one) => one.path === path);
  return exhibit === undefined ? null : { exhibit, isBuggy: algorithm === versionsOf(exhibit.path).buggy };
}
