/** The script of the museum, which is loaded when the user opens the museum. */
import type { DiffLine, Exhibit } from "../../museum/index.ts";
import { addAlgorithms } from "../play/game.ts";
import type { Recorded } from "../play/tour.ts";
import { loadScript } from "./load-script.ts";
import { renewWorker } from "./use-lookahead.ts";

/** The parts of an exhibit that are shown. */
export interface ShownExhibit extends Pick<Exhibit, "name" | "title" | "story" | "seen" | "claim"> {
  /** The lines that cause the bug. */
  readonly lines: readonly DiffLine[];
  /** The run that shows it. */
  readonly recorded: Recorded;
  readonly of: string;
  readonly file: string;
}

/** All exhibits; `null` until they are loaded. */
export function exhibitsNow(): readonly ShownExhibit[] | null {
  const { interregnumMuseum } = self as unknown as {
    readonly interregnumMuseum?: { readonly exhibits: readonly ShownExhibit[] };
  };
  return interregnumMuseum?.exhibits ?? null;
}

let loading: Promise<void> | undefined;

/** Loads the museum once. */
export function loadMuseum(): Promise<void> {
  loading ??= loadScript("museum.js").then(() => {
    addAlgorithms();
    renewWorker();
  });
  return loading;
}

/** The exhibit that an algorithm belongs to, and whether it is the version with the bug. */
export function exhibitOf(algorithm: string): { readonly exhibit: ShownExhibit; readonly isBuggy: boolean } | null {
  const name = /^museum-(.*?)(-mended)?$/.exec(algorithm);
  const exhibit = exhibitsNow()?.find((one) => one.name === name?.[1]);
  return exhibit === undefined ? null : { exhibit, isBuggy: name?.[2] === undefined };
}
