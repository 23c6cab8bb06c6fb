/** Draws the lanes of a trace without text beside them, for a page that has its own text. */

import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { Trace } from "../../../checker/index.ts";
import { causalTraceOf } from "../causes.ts";
import { drawingOf } from "./diagram.ts";
import { element } from "./elements.ts";
import { bareLanesOf, type Row } from "./layout.ts";

/** A drawing, and the positions of its steps. */
export interface BareDiagram {
  /** An SVG element. The page must include its styles, which are in `style` in `elements.ts`. */
  readonly svg: string;
  readonly height: number;
  readonly rows: readonly Row[];
  /** The position of each process's lane. */
  readonly lanes: readonly { readonly process: ProcessId; readonly x: number }[];
}

/**
 * Draws the lanes of a trace.
 *
 * @param width - the width in pixels
 */
export function bareDiagramOf(trace: Trace, width: number): BareDiagram {
  const story = causalTraceOf(trace);
  const plan = bareLanesOf(story, width);
  const { height, rows } = plan;
  const size = { width, height, viewBox: `0 0 ${width} ${height}` };
  return {
    svg: element("svg", { class: "trace", "aria-hidden": "true", ...size }, ...drawingOf(story, plan)),
    height,
    rows,
    lanes: story.processes.map((process) => ({ process, x: plan.laneOf(process) })),
  };
}
