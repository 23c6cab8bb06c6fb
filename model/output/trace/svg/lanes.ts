/** Draws the lanes: which processes are up or down, and which lead in which epoch. */

import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { ProcessSnapshot, Snapshot } from "../../../checker/index.ts";
import { type Names, namesIn } from "../../text/names.ts";
import { type CausalTrace, processIn } from "../causes.ts";
import { element, epochColours, text } from "./elements.ts";
import type { Plan } from "./layout.ts";

/** Returns the class for an epoch's colour, which is the same in the whole diagram. */
export type ColourOf = (leader: ProcessId, epoch: number | undefined) => string;

/** Gives colours to epochs in the order in which they appear. Without epochs, leaders get the colours. */
export function coloursOf({ trace }: CausalTrace): ColourOf {
  const known: string[] = [];
  const keyOf = (leader: ProcessId, epoch: number | undefined): string =>
    epoch === undefined ? `leader ${leader}` : `epoch ${epoch}`;
  for (const { processes } of [trace.initial, ...trace.steps.map(({ after }) => after)]) {
    for (const { process, leadership } of processes) {
      const key = keyOf(process, leadership.epoch);
      if (leadership.leader === process && !known.includes(key)) known.push(key);
    }
  }
  return (leader, epoch) => `e${Math.max(0, known.indexOf(keyOf(leader, epoch))) % epochColours}`;
}

/** The width of a letter in a name, in pixels. It is wide enough for common fonts. */
const letterWidth = 7.2;

/** All lanes with their names, and with bands for leaders. */
export function lanesOf(story: CausalTrace, plan: Plan, colourOf: ColourOf): readonly string[] {
  return story.processes.flatMap((process) => laneOf(process, story, plan, colourOf));
}

/** A part of a lane without a visible change. */
interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly is: ProcessSnapshot;
}

function laneOf(process: ProcessId, { trace }: CausalTrace, plan: Plan, colourOf: ColourOf): readonly string[] {
  const x = plan.laneOf(process);
  const states: readonly (readonly [number, Snapshot])[] = [
    [plan.names.bottom, trace.initial],
    ...plan.rows.map(({ middle, episode: step }) => [middle, step.after] as const),
  ];
  const stretches: Stretch[] = [];
  for (const [from, snapshot] of states) {
    const is = processIn(snapshot, process);
    const last = stretches.at(-1);
    if (last !== undefined && looksOf(last.is) === looksOf(is)) continue;
    if (last !== undefined) stretches[stretches.length - 1] = { ...last, to: from };
    stretches.push({ from, to: plan.end, is });
  }
  const bands = stretches.filter(({ is }) => is.status === "up" && is.leadership.leader === process);
  return [
    ...bands.map(({ from, to, is }) =>
      element("rect", {
        class: `lead ${colourOf(process, is.leadership.epoch)}`,
        x: x - 11,
        y: from,
        width: 22,
        height: Math.max(2, to - from),
        rx: 6,
      }),
    ),
    ...stretches.map(({ from, to, is }) => element("path", { class: `lane ${is.status}`, d: `M${x} ${from}V${to}` })),
    element("rect", {
      class: "box",
      x: x - plan.names.width / 2,
      y: plan.names.top,
      width: plan.names.width,
      height: plan.names.bottom - plan.names.top,
      rx: 6,
    }),
    element(
      "text",
      { class: "strong", x, y: plan.names.bottom - 8, "text-anchor": "middle" },
      text(nameIn(plan.names.width, process, namesIn(trace))),
    ),
  ];
}

/** The name of a process, shortened to fit into the box above its lane. */
function nameIn(width: number, process: ProcessId, { whole, short }: Names): string {
  const widest = Math.floor(width / letterWidth);
  const name = whole(process).length > widest ? short(process) : whole(process);
  const letters = [...name];
  return letters.length > widest ? `${letters.slice(0, widest - 1).join("")}…` : name;
}

function looksOf({ process, status, leadership: { leader, epoch } }: ProcessSnapshot): string {
  return status === "up" && leader === process ? `leads ${epoch}` : status;
}
