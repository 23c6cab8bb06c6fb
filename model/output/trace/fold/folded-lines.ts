/** Prints a trace for a report, and says which steps it has folded. Files and replays use `traceLines` instead. */

import type { Trace } from "../../../checker/index.ts";
import { hanging } from "../../text/layout.ts";
import { counted } from "../../text/words.ts";
import { type CausalStep, type CausalTrace, causalTraceOf } from "../causes.ts";
import {
  changesLeaders,
  gapLines,
  type Lanes,
  lanesFor,
  layOutTrace,
  type Page,
  type Passage,
  stepLines,
} from "../lines.ts";
import { cutToOneTurn } from "./one-turn.ts";
import { findRepetitions, mayRise } from "./repetitions.ts";
import { continuesSeries, describeSeries } from "./series.ts";

const inTraceFile = "The trace file has every step: run check with --trace json --trace-out FILE.";

/** A run that is no counterexample has no trace file. */
const inJson = "For every step, run check with --json.";

/** How to fold a trace. */
export interface Folding {
  /** A sentence that says where the folded steps are. */
  readonly whole?: string;
  /** The numbers of the steps that show the violation. It is called only if there is something to fold. */
  readonly listDecisive?: (() => readonly number[]) | undefined;
}

/** A trace as lines of text, without its repetitions. */
export function foldedLines(trace: Trace, page: Page, folding: Folding = {}): readonly string[] {
  const { whole = page.isSuspected === true ? inJson : inTraceFile } = folding;
  const shown = chooseTurns(trace, folding);
  const story = causalTraceOf(shown);
  const lanes = lanesFor(story, page);
  const passages = splitIntoPassages(story, page, folding);
  const afterGaps = new Set(passages.filter((_, i) => passages[i - 1]?.isGap));
  const lines = layOutTrace(story, page, passages, (passage) => {
    const { steps, isGap } = passage;
    if (isGap) return gapLines(describeGap(steps), page);
    const namesLeaders = page.isShort !== true || changesLeaders(steps[0]!) || afterGaps.has(passage);
    return seriesLines(steps, namesLeaders ? page : { ...page, isLeaderless: true }, lanes);
  });
  const notes = [
    ...(shown === trace ? [] : [explainTurns(trace, shown)]),
    ...(passages.some(({ isGap }) => isGap) ? [explainGaps(trace)] : []),
  ];
  if (notes.length === 0) return lines;
  return [...lines, "", ...[...notes, whole].flatMap((sentence) => hanging("  ", sentence, page.width))];
}

/** One turn of the loop, unless only a later turn shows the violation. */
function chooseTurns(trace: Trace, { listDecisive }: Folding): Trace {
  const turn = cutToOneTurn(trace);
  if (turn === trace) return trace;
  return (listDecisive?.() ?? []).every((step) => step <= turn.steps.length) ? turn : trace;
}

function explainTurns({ steps, repeatsFrom = 0 }: Trace, shown: Trace): string {
  const turns = (steps.length - repeatsFrom) / (shown.steps.length - repeatsFrom);
  return `The whole loop has ${turns} such turns, which differ at most in the order of their steps and in their timers.`;
}

function splitIntoPassages(
  story: CausalTrace,
  { isShort, isSuspected }: Page,
  { listDecisive }: Folding,
): readonly Passage[] {
  const { repeatsFrom } = story.trace;
  // A run that ends in its violation has no gaps, since each of its steps leads there.
  const isEndless = repeatsFrom !== undefined || isSuspected === true;
  const hasGaps = isEndless && findRepetitions(story, new Set()).length > 0;
  const repeated = new Set(hasGaps ? findRepetitions(story, new Set(listDecisive?.())).flat() : []);
  const passages: { readonly steps: CausalStep[]; readonly isGap: boolean }[] = [];
  for (const [i, step] of story.episodes.entries()) {
    const isGap = repeated.has(step);
    const last = i === repeatsFrom ? undefined : passages.at(-1);
    const joins = last?.isGap === isGap && (isGap || (isShort === true && continuesSeries(last.steps.at(-1)!, step)));
    if (joins) last.steps.push(step);
    else passages.push({ steps: [step], isGap });
  }
  return passages;
}

function seriesLines(steps: readonly CausalStep[], page: Page, lanes: Lanes): readonly string[] {
  const first = steps[0]!;
  if (steps.length === 1) return stepLines(first, page, lanes);
  const narration = { action: describeSeries(steps), why: "", facts: [] };
  // One arrow cannot stand for messages on several links.
  const isAlike = steps.every((step) => lanes.at(step) === lanes.at(first));
  return stepLines({ ...first, narration }, page, isAlike ? lanes : { ...lanes, at: ({ after }) => lanes.of(after) });
}

function describeGap(steps: readonly CausalStep[]): string {
  const folded = `${counted(steps.length, "step")} are folded (${steps[0]!.step} to ${steps.at(-1)!.step})`;
  const changes = steps.filter(changesLeaders).length;
  return changes === 0 ? folded : `${folded}, with ${counted(changes, "change")} of who leads`;
}

function explainGaps(trace: Trace): string {
  return `Folded steps repeat earlier actions${mayRise(trace) ? ", apart from numbers such as epochs" : ""}.`;
}
