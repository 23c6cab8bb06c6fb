/** The short answers of the crisis matrix, with their colours and their legend. */

import type { Leaders, LeadersFinding } from "../../catalogue/leaders.ts";
import { type Recovery, type RecoveryEvidence, soonIn } from "../../catalogue/recoveries.ts";
import type { StaysAfter } from "../../checker/index.ts";
import { hanging } from "../../output/text/layout.ts";
import type { Format, Terminal } from "../process/terminal.ts";

/** The colour and the explanation of each answer. An answer that needs no explanation is not in the legend. */
type Words<A extends string> = Readonly<Record<A, readonly [format: Format, words: string | null]>>;

const leaders: Words<Leaders | "nobody"> = {
  one: ["green", null],
  nobody: ["yellow", "nobody ever leads"],
  fenced: ["green", "two may lead for a while, but a store that compares epochs refuses one of them"],
  two: ["red", "two can lead, and epochs do not protect a store; the number is the steps of the counterexample"],
  undecided: ["yellow", "undecided (fenced ?: undecided whether an old leader steps down)"],
};

/** How many processes lead at the same time. */
export function leadersMark(
  { leaders: answer, isWithinBounds, isVacuous, because }: LeadersFinding,
  steps: number | undefined,
  paint: Terminal["paint"],
): string {
  if (isVacuous) return paint("yellow", `nobody${isWithinBounds ? " ≤" : ""}`);
  const word = answer !== "undecided" ? answer : because === null ? "?" : "fenced ?";
  const length = answer === "two" && steps !== undefined ? ` ${steps}` : "";
  return paint(leaders[answer][0], `${word}${isWithinBounds ? " ≤" : ""}${length}`);
}

/** The results for a recovery, in short. */
type Return = "stays" | "returns" | "loops" | "stuck" | "?";

const returns: Words<Return> = {
  stays: ["green", "one leads for good; the number is the most ticks after the last fault (~: the average)"],
  returns: ["yellow", "one leads again and again, but none for good"],
  loops: ["yellow", "elections can fail forever"],
  stuck: ["red", "the processes can reach a state after which there is never exactly one leader again"],
  "?": ["yellow", "undecided"],
};

const returnOf: Readonly<Record<Recovery, readonly [answer: Return, mark: string]>> = {
  surely: ["returns", "returns"],
  "almost surely": ["returns", "returns"],
  perhaps: ["loops", "loops"],
  "perhaps within bounds": ["loops", "loops ≤"],
  "not always": ["loops", "loops ?"],
  "never again": ["stuck", "stuck"],
  "can within bounds": ["?", "?"],
  undecided: ["?", "?"],
};

/** Whether a leader returns, whether it stays, and how soon. */
export function recoveryMark(evidence: RecoveryEvidence, paint: Terminal["paint"]): string {
  const [answer, mark] = answerOf(evidence);
  const soon = answer === "stays" ? soonMark(soonIn(evidence.exploration)) : "";
  return paint(returns[answer][0], `${mark}${soon}`);
}

function soonMark(soon: StaysAfter | null): string {
  if (soon === null) return "";
  const { worst, mean } = soon;
  if (worst !== null) return ` ${worst}`;
  return mean === null ? "" : ` ~${Math.round(mean)}`;
}

function answerOf({ recovery, stays }: Pick<RecoveryEvidence, "recovery" | "stays">): readonly [Return, string] {
  return stays === "surely" || stays === "almost surely" ? ["stays", "stays"] : returnOf[recovery];
}

/** The legend of {@link leadersMark}. */
export function leadersLegend(all: readonly LeadersFinding[], page: Terminal): readonly string[] {
  const met = new Set(all.map(({ leaders: answer, isVacuous }) => (isVacuous ? "nobody" : answer)));
  return legend(leaders, (answer) => met.has(answer), page);
}

/** The legend of {@link recoveryMark}. */
export function recoveryLegend(all: readonly RecoveryEvidence[], page: Terminal): readonly string[] {
  const met = new Set(all.map((evidence) => answerOf(evidence)[0]));
  return legend(returns, (answer) => met.has(answer), page);
}

function legend<A extends string>(
  words: Words<A>,
  isMet: (answer: A) => boolean,
  { width, paint }: Terminal,
): readonly string[] {
  return (Object.entries(words) as [A, Words<A>[A]][]).flatMap(([answer, [format, text]]) => {
    if (text === null || !isMet(answer)) return [];
    return hanging(`  ${paint(format, (answer === "undecided" ? "?" : answer).padEnd(10))}`, text, width);
  });
}
