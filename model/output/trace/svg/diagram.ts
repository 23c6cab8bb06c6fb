/** Draws a trace as a sequence diagram: a single SVG file without external fonts, scripts or other resources. */

import { isEqual } from "../../../../spec/values.ts";
import type { ProcessSnapshot, Trace } from "../../../checker/index.ts";
import { actionInWords } from "../../text/actions.ts";
import { counted, grouped, printable } from "../../text/words.ts";
import { type CausalTrace, causalTraceOf, processIn, whyInWords } from "../causes.ts";
import { clausesOf, outcomeOf } from "../results.ts";
import { element, style, text } from "./elements.ts";
import { type ColourOf, coloursOf, lanesOf } from "./lanes.ts";
import { lineHeight, margin, type Plan, planOf, type Row } from "./layout.ts";
import { isTick, markOf } from "./marks.ts";
import { arrivalOf, leftOf } from "./messages.ts";
import { partitionsOf, severedOf } from "./partitions.ts";

/** The text of a diagram, in addition to its trace. */
export interface Shown {
  /** What the trace shows, in one line. */
  readonly heading: string;
  /** Further lines, such as the protocol and the scenario. */
  readonly about: readonly string[];
  /** The result at the end: a violated claim, or a state that was searched for. */
  readonly end: { readonly is: "violated" | "seen"; readonly words: string };
}

/**
 * Draws a trace.
 *
 * @returns the text of an SVG file; colours follow the reader's preference for light or dark
 */
export function diagramOf(whole: Trace, { heading, about: facts, end }: Shown): string {
  const { trace, note } = shortened(whole);
  const about = [...facts, ...note];
  const story = causalTraceOf(trace);
  const plan = planOf(story, heading, about);
  const { width, height } = plan;
  return `${element(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      class: "trace",
      role: "img",
      "aria-label": heading,
      width: Math.ceil(width),
      height: Math.ceil(height),
      viewBox: `0 0 ${Math.ceil(width)} ${Math.ceil(height)}`,
    },
    element("title", {}, text(heading)),
    element("desc", {}, text(inSentences(story, about))),
    element("style", {}, text(style)),
    element("rect", { class: "ground", width: "100%", height: "100%" }),
    ...headingOf(plan),
    ...drawingOf(story, plan),
    ...loopOf(trace, plan),
    ...stillnessOf(plan),
    ...endOf(end, plan),
  ).replaceAll("><", ">\n<")}\n`;
}

/** The lanes, messages, partitions and steps, without the text above and below them. */
export function drawingOf(story: CausalTrace, plan: Plan): readonly string[] {
  const colourOf = coloursOf(story);
  const arrows = plan.rows.map((row) => arrivalOf(row, plan));
  return [
    ...plan.rows.filter((_, i) => i % 2 === 1).map((row) => stripe(row, plan)),
    ...severedOf(story, plan),
    ...lanesOf(story, plan, colourOf),
    ...partitionsOf(plan),
    ...leftOf(story, plan),
    ...arrows.flatMap(({ lines }) => lines),
    ...plan.rows.map((row) => rowOf(row, plan)),
    ...arrows.flatMap(({ names }) => names),
    ...leadershipsOf(story, plan, colourOf),
  ];
}

/** The most steps that are drawn. Some programs cannot show a taller diagram. */
const mostSteps = 1_000;

/** The last steps of a trace that is too long, and a note about the others. */
function shortened(trace: Trace): { readonly trace: Trace; readonly note: readonly string[] } {
  const { steps, repeatsFrom, ...rest } = trace;
  const from = steps.length - mostSteps;
  if (from <= 0) return { trace, note: [] };
  const note = [`the last ${grouped(mostSteps)} of ${grouped(steps.length)} steps`];
  const last = { ...rest, initial: steps[from - 1]!.after, steps: steps.slice(from) };
  if (repeatsFrom === undefined) return { trace: last, note };
  if (repeatsFrom >= from) return { trace: { ...last, repeatsFrom: repeatsFrom - from }, note };
  return { trace: last, note: [...note, `they repeat from step ${grouped(repeatsFrom + 1)} on`] };
}

/** The whole trace in sentences, for screen readers. */
function inSentences({ episodes }: CausalTrace, about: readonly string[]): string {
  const steps = episodes.map((step) => `Step ${step.step}: ${sentencesOf(step).join("; ")}.`);
  return [...about.map((line) => line.replace(/\.?$/, ".")), `${counted(episodes.length, "step")}.`, ...steps].join(
    "\n",
  );
}

function sentencesOf(step: Row["episode"]): readonly string[] {
  const why = whyInWords(step);
  return [
    (step.narration?.action ?? actionInWords(step.action, step.names)) + (why === "" ? "" : ` (${why})`),
    ...clausesOf(outcomeOf(step)),
  ];
}

function headingOf({ heading, about }: Plan): readonly string[] {
  const first = margin + 14;
  const below = first + heading.length * 24;
  return [
    ...heading.map((line, i) => element("text", { class: "heading", x: margin, y: first + i * 24 }, text(line))),
    ...about.map((line, i) => element("text", { class: "faint", x: margin, y: below + i * lineHeight }, text(line))),
  ];
}

function stripe({ top, bottom }: Row, { width }: Plan): string {
  return element("rect", { class: "stripe", x: 0, y: top, width, height: bottom - top });
}

function rowOf(row: Row, plan: Plan): string {
  const { episode, middle, caption } = row;
  const { action, actor, step } = episode;
  return element(
    "g",
    {},
    element("title", {}, text(sentencesOf(episode).join("\n"))),
    element("text", { class: "faint", x: plan.numbersAt, y: middle + 4, "text-anchor": "end" }, text(String(step))),
    ...(isTick(action) ? [element("path", { class: action.type, d: `M${plan.left} ${middle}H${plan.right}` })] : []),
    ...(actor === null ? [] : markOf(action, plan.laneOf(actor), middle)),
    ...caption.map(({ text: line, looks }, i) =>
      element(
        "text",
        { class: looks === "leaders" ? "strong" : looks, x: plan.captionsAt, y: middle + 4 + i * lineHeight },
        text(line),
      ),
    ),
  );
}

/** A label where a process becomes the leader, with its epoch. */
function leadershipsOf({ trace }: CausalTrace, plan: Plan, colourOf: ColourOf): readonly string[] {
  const first = trace.initial.processes
    .filter(({ process, status, leadership }) => status === "up" && leadership.leader === process)
    .map((process) => leadershipAt(process, plan.names.bottom, 1, plan, colourOf));
  const later = plan.rows.flatMap(({ episode: step, middle }) => {
    const { action, actor, before, after } = step;
    if (actor === null) return [];
    const was = processIn(before, actor);
    const is = processIn(after, actor);
    const isSame = was.status === "up" && isEqual(was.leadership, is.leadership);
    if (is.status !== "up" || is.leadership.leader !== actor || isSame) return [];
    // Put the label on the side without an arriving message.
    const comesFromRight = "message" in action && plan.laneOf(action.from) >= plan.laneOf(actor);
    return [leadershipAt(is, middle, comesFromRight ? -1 : 1, plan, colourOf)];
  });
  return [...first, ...later];
}

function leadershipAt(
  { process, leadership }: ProcessSnapshot,
  y: number,
  side: 1 | -1,
  plan: Plan,
  colourOf: ColourOf,
): string {
  return element(
    "text",
    {
      class: `small rim ${colourOf(process, leadership.epoch)}`,
      x: plan.laneOf(process) + side * 15,
      y: y + 17,
      "text-anchor": side < 0 ? "end" : "start",
    },
    text(leadership.epoch === undefined ? "leads" : `leads, epoch ${leadership.epoch}`),
  );
}

/** The bracket around the steps that repeat. */
function loopOf({ repeatsFrom, epochsRise = 0 }: Trace, { rows, right, end }: Plan): readonly string[] {
  const first = repeatsFrom === undefined ? undefined : rows[repeatsFrom];
  if (first === undefined) return [];
  const [top, bottom, x] = [first.top + 4, end - 14, right + 16];
  return [
    element("path", { class: "bracket", d: `M${x - 12} ${bottom}H${x}V${top}H${x - 12}m6 -5l-6 5l6 5` }),
    element(
      "text",
      {
        class: "small strong loop rim",
        "text-anchor": "middle",
        transform: `translate(${x + 4} ${(top + bottom) / 2}) rotate(-90)`,
      },
      text(epochsRise === 0 ? "forever" : `forever, epochs +${epochsRise}`),
    ),
  ];
}

/** The line after which nothing happens any more. There are no steps for a bracket. */
function stillnessOf({ stillness, left, right }: Plan): readonly string[] {
  if (stillness === null) return [];
  return [
    element("path", { class: "bracket", d: `M${left} ${stillness}H${right}m0 4H${left}` }),
    element(
      "text",
      { class: "small strong loop rim", "text-anchor": "middle", x: (left + right) / 2, y: stillness + 22 },
      text("nothing happens any more"),
    ),
  ];
}

function endOf({ is, words }: Shown["end"], { end, left, width }: Plan): readonly string[] {
  const box = { x: left - 30, y: end + 4, width: width - left + 30 - margin, height: 32 };
  const looks = is === "violated" ? "fault" : "good";
  return [
    element("rect", { class: `end ${is}`, ...box }),
    element(
      "text",
      { class: `strong ${looks}`, x: box.x + 12, y: end + 25 },
      text(`${is === "violated" ? "✗" : "✓"} ${printable(words)}`),
    ),
  ];
}
