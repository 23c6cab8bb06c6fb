/** Prints a trace as numbered steps: the action, its results, and the leader after it. */

import type { Snapshot, Trace } from "../../checker/index.ts";
import { isDrifting } from "../../checker/trace/trace.ts";
import { actionInWords } from "../text/actions.ts";
import { atBothEnds, columns, hanging, padded, wrapped } from "../text/layout.ts";
import { namesIn } from "../text/names.ts";
import { leadersInWords, portraitOf } from "../text/states.ts";
import { inWords } from "../text/values.ts";
import { grouped } from "../text/words.ts";
import { type CausalStep, type CausalTrace, causalTraceOf, whyInWords } from "./causes.ts";
import { laneNames, lanesAt, lanesOf, lanesWidth } from "./lanes.ts";
import { type Fact, outcomeOf } from "./results.ts";

/** The page that a trace is printed on. */
export interface Page {
  /** The width in columns: at least 40. */
  readonly width: number;
  readonly paint: (format: "bold" | "dim" | "red" | "green" | "yellow" | "cyan", text: string) => string;
  /** Whether leaders are not mentioned, because the protocol has none; `false` by default. */
  readonly isLeaderless?: boolean;
  /** Whether a step takes one line, and no states are shown; `false` by default. */
  readonly isShort?: boolean;
  /** Whether it is not certain that the loop can repeat forever; `false` by default. */
  readonly isSuspected?: boolean;
}

/** A remark on a step of a trace. Step 0 is the beginning. */
export interface Remark {
  readonly step: number;
  readonly words: string;
}

/** Consecutive steps that are printed together. A loop begins with a passage of its own. */
export interface Passage {
  readonly steps: readonly CausalStep[];
  /** Whether the steps are only counted. */
  readonly isGap: boolean;
}

/** The most passages that are all printed. Of a longer trace, only the first and the last ones are. */
const most = 2_000;
const fromEachEnd = 200;

/** A trace as lines of text, step by step. */
export function traceLines(trace: Trace, page: Page, remark: Remark | null = null): readonly string[] {
  const story = causalTraceOf(trace);
  const lanes = lanesFor(story, page);
  const passages = story.episodes.map((step): Passage => ({ steps: [step], isGap: false }));
  return layOutTrace(story, page, passages, ({ steps }) => stepLines(steps[0]!, page, lanes), remark);
}

/** The beginning, the passages, and the state of every process at the end. */
export function layOutTrace(
  story: CausalTrace,
  page: Page,
  passages: readonly Passage[],
  print: (passage: Passage) => readonly string[],
  remark: Remark | null = null,
): readonly string[] {
  const { trace, episodes } = story;
  const { repeatsFrom } = trace;
  const lanes = lanesFor(story, page);
  const middle = passages.length > most ? passages.slice(fromEachEnd, -fromEachEnd) : [];
  const leftOut = new Set(middle);
  const count = middle.reduce((sum, passage) => sum + passage.steps.length, 0);
  const gap = `${grouped(count)} steps are left out here; --trace json has all of them`;
  const firstOfLoop = repeatsFrom === undefined ? undefined : episodes[repeatsFrom];
  const steps = passages.flatMap((passage, i) => [
    ...(passage === middle[0] ? ["", ...gapLines(gap, page)] : []),
    ...(passage.steps[0] === firstOfLoop ? repeatLines(againInWords(trace, passages.slice(i), page), page) : []),
    ...(leftOut.has(passage) ? [] : [...(page.isShort ? [] : [""]), ...print(passage)]),
    ...passage.steps.flatMap(({ step }) => remarkLines(remark, step, page)),
  ]);
  return [
    ...beginningLines(story, page, lanes),
    ...remarkLines(remark, 0, page),
    ...steps,
    ...(repeatsFrom === undefined ? [] : repeatLines(endInWords(trace, repeatsFrom), page)),
    ...(story.episodes.length === 0 || page.isShort
      ? []
      : [
          "",
          `${" ".repeat(indent)}${page.paint("bold", "in the end")}`,
          ...indented(portraitOf(story.episodes.at(-1)!.after, page.width - indent, page.isLeaderless, namesIn(trace))),
        ]),
  ];
}

/** A note in the place of steps that are not printed. */
export function gapLines(text: string, { width }: Page): readonly string[] {
  return indented(wrapped(`… ${text}`, width - indent));
}

/** The remark, if it is about this step. */
export function remarkLines(remark: Remark | null, step: number, { width, paint }: Page): readonly string[] {
  if (remark?.step !== step) return [];
  return indented(wrapped(`! ${remark.words}`, width - indent).map((line) => paint("yellow", line)));
}

/** The heading of the steps that repeat. */
function againInWords(trace: Trace, loop: readonly Passage[], { isSuspected }: Page): string {
  const { epochsRise = 0, repeatsFrom = 0, steps } = trace;
  // If some steps are folded, the printed ones are no loop by themselves.
  const which = loop.some(({ isGap }) => isGap) ? `steps ${repeatsFrom + 1} to ${steps.length}` : "these steps";
  if (isSuspected === true) return `${which} repeated as often as they were tried:`;
  if (isDrifting(trace)) return `${which} repeat forever, each time with some epochs higher:`;
  if (epochsRise === 0) return `${which} repeat forever:`;
  return `${which} repeat forever, each time with all epochs higher by ${epochsRise}:`;
}

/** How a trace begins, as lines of text. */
export function beginningLines({ trace }: CausalTrace, page: Page, lanes: Lanes): readonly string[] {
  const { initial } = trace;
  const parameters = page.isShort ? dropEmpty(trace.parameters) : trace.parameters;
  const names = namesIn(trace);
  const isKnown = parameters === null || parameters === undefined;
  return [
    ...headline(
      0,
      lanes.names,
      "",
      "the beginning",
      page.isLeaderless === true ? "" : leadersInWords(initial, names),
      page,
    ),
    ...(isKnown ? [] : indented(hanging("parameters  ", inWords(parameters), page.width - indent))),
    ...(page.isShort ? [] : indented(portraitOf(initial, page.width - indent, page.isLeaderless, names))),
  ];
}

/** The parameters without empty lists and records, such as Raft's logs; `null` if no other is left. */
function dropEmpty(parameters: unknown): unknown {
  if (typeof parameters !== "object" || parameters === null || Array.isArray(parameters)) return parameters;
  const kept = Object.entries(parameters).filter(([, value]) => !["{}", "[]"].includes(inWords(value)));
  if (kept.length === 0) return null;
  return Object.fromEntries(kept);
}

/** The lanes for a page; none if the page is too narrow, or if there is only one process. */
export function lanesFor({ processes }: CausalTrace, { width }: Page): Lanes {
  const hasRoom = processes.length > 1 && width - indent - lanesWidth(processes.length) - gap >= leastBesideLanes;
  return hasRoom ? { names: laneNames(processes), of: lanesOf, at: lanesAt } : noLanes;
}

function repeatLines(text: string, { width, paint }: Page): readonly string[] {
  return ["", ...wrapped(`↻ ${text}`, width - indent).map((line) => " ".repeat(indent) + paint("bold", line))];
}

/** The text after the last step of an infinite run. */
function endInWords(trace: Trace, from: number): string {
  if (from === trace.steps.length) return "nothing happens any more";
  const where = from === 0 ? "the initial state" : `the state after step ${from}`;
  return `back to ${where}${isDrifting(trace) ? ", but for its epochs" : ""}: continue with step ${from + 1}`;
}

/** The lanes beside the text, or none if the page is too narrow. */
export interface Lanes {
  readonly names: string;
  of(snapshot: Snapshot): string;
  at(step: CausalStep): string;
}

const noLanes: Lanes = { names: "", of: () => "", at: () => "" };

/** The space between the lanes and the text, in columns. */
const gap = 2;

/** The least width of the text beside lanes, in columns. With less room, the lanes are left out. */
const leastBesideLanes = 56;

/** Whether a step changes who leads, or the epoch of a leader. */
export function changesLeaders({ before, after }: CausalStep): boolean {
  return leadersInWords(before) !== leadersInWords(after);
}

/** One step as lines of text. */
export function stepLines(episode: CausalStep, page: Page, lanes: Lanes = noLanes): readonly string[] {
  const { after, action, step, names } = episode;
  const changed = changesLeaders(episode);
  const leaders = page.isLeaderless === true ? "" : page.paint(changed ? "bold" : "dim", leadersInWords(after, names));
  const rest = behind(lanes.of(after));
  const facts: readonly Fact[] = page.isShort ? [] : [["why", whyInWords(episode)], ...outcomeOf(episode)];
  const details = facts
    .filter(([, text]) => text !== "")
    .flatMap(([label, text]) =>
      hanging(page.paint("dim", padded(label, 8)), text, page.width - indent - rest.length).map(
        (line) => " ".repeat(indent) + rest + line,
      ),
    );
  return [
    ...headline(
      step,
      lanes.at(episode),
      lanes.of(after),
      episode.narration?.action ?? actionInWords(action, names),
      leaders,
      page,
    ),
    ...details,
  ];
}

/** The indentation of everything but a step's number, in columns. */
const indent = 6;

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => " ".repeat(indent) + line);
}

function behind(lanes: string): string {
  return lanes === "" ? "" : lanes + " ".repeat(gap);
}

/** Wraps an action before a phrase such as `from 2`, and not within it. */
function wrapAction(text: string, width: number): readonly string[] {
  const lines = wrapped(text, width);
  const [, head, phrase] = /^(.*) (from [^{}]*)$/.exec(text) ?? [];
  const isSplit = phrase !== undefined && lines.at(-1)!.length < phrase.length;
  return isSplit ? [...wrapped(head!, width), ...wrapped(phrase, width)] : lines;
}

/** The first lines of a step: the number, the lanes, the action and, on the right, the leader. */
function headline(
  number: number,
  lanes: string,
  below: string,
  text: string,
  right: string,
  { width, paint, isShort }: Page,
): readonly string[] {
  const first = `${String(number).padStart(indent - 2)}  ${behind(lanes)}`;
  const further = " ".repeat(indent) + behind(below.padEnd(lanes.length));
  const parts = (isShort ? wrapAction : wrapped)(text, width - first.length);
  const lines = parts.map((line, i) => (i === 0 ? first : further) + paint("bold", line));
  if (right === "") return lines;
  const [last, over] = atBothEnds(lines.at(-1)!, right, width);
  return [
    ...lines.slice(0, -1),
    last!,
    ...(over === undefined ? [] : [further + over.trimStart().padStart(width - columns(further))]),
  ];
}
