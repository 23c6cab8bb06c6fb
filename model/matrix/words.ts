/** The words of the crisis matrix. The terminal, the manual and the page all take them from here. */

import type { LeadersFinding } from "../catalogue/leaders.ts";
import type { Recovery } from "../catalogue/recoveries.ts";
import type { Scenario } from "../checker/index.ts";
import { listed } from "../output/text/words.ts";

/** What each answer to "how many can lead at the same time?" means. */
export const leadersWords = {
  one: "two processes never lead at the same time",
  fenced: "two may lead for a while, but a store that compares epochs refuses one of them, and it steps down",
  two: "two can lead, and epochs do not protect a store; the number is the steps of the counterexample",
  nobody: "nobody ever leads",
  "fenced ?": "two can lead; undecided whether epochs always protect a store",
  "?": "undecided: there are too many states, or no leader is replaced within the bounds",
} as const;

/** An answer without its number and its sign for bounds. */
export type LeadersWord = keyof typeof leadersWords;

/** What the sign ≤ means. */
export const withinBoundsWords =
  "within bounds, such as on epochs or messages in flight; searches beyond them found nothing worse";

/** What the word *proved* means. */
export const provedWords =
  "for any number of processes and epochs, without bounds; the link from the proof to the code is tested, not proved";

/** The word for an answer. */
export function nameLeaders({ leaders, isVacuous, because }: LeadersFinding): LeadersWord {
  if (isVacuous) return "nobody";
  if (leaders !== "undecided") return leaders;
  return because === null ? "?" : "fenced ?";
}

/**
 * An answer as every table shows it.
 *
 * @param steps - the length of the counterexample, if it is finite
 */
export function markLeaders(finding: LeadersFinding, steps: number | undefined): string {
  const word = nameLeaders(finding);
  const scope = finding.isProved ? " proved" : finding.isWithinBounds ? " ≤" : "";
  return `${word}${scope}${word === "two" && steps !== undefined ? ` ${steps}` : ""}`;
}

/** What each answer to "does one lead for good after the last fault?" means. */
export const recoveryWords = {
  stays: "one leads for good; the number is the most ticks after the last fault (~: the average)",
  returns: "one leads again and again, but none for good",
  loops: "elections can fail forever",
  stuck: "the processes can reach a state after which there is never exactly one leader again",
  "?": "undecided",
} as const;

/** An answer about recovery, without a number or sign. */
export type RecoveryWord = keyof typeof recoveryWords;

const recoveryMarks: Readonly<Record<Recovery, readonly [word: RecoveryWord, mark: string]>> = {
  surely: ["returns", "returns"],
  "almost surely": ["returns", "returns"],
  perhaps: ["loops", "loops"],
  "perhaps within bounds": ["loops", "loops ≤"],
  "not always": ["loops", "loops ?"],
  "never again": ["stuck", "stuck"],
  "can within bounds": ["?", "?"],
  undecided: ["?", "?"],
};

/** The word for a recovery, and the same with its sign. */
export function nameRecovery(recovery: Recovery, stays: boolean): readonly [word: RecoveryWord, mark: string] {
  return stays ? ["stays", "stays"] : recoveryMarks[recovery];
}

/** How long the fault of a cell lasts. */
export interface Amount {
  /** The name of the row, as the table shows it. */
  readonly row: string;
  readonly crisis: string;
  /** The most ticks; 0 if the fault is not measured in ticks. */
  readonly ticks: number;
}

/** The ticks that the fault of a scenario of the matrix can last. */
export function countTicks({ missedTicks, extraTicks, lateTicks = 0 }: Scenario): number {
  return missedTicks + extraTicks + lateTicks;
}

/** The faults that are measured in ticks, and what is counted. */
export const tickWords: Readonly<Record<string, string>> = {
  "paused process": "the most ticks that processes miss",
  "fast clock": "the most extra ticks",
  "late messages": "the most ticks that pass while messages are in flight",
};

/** What holds for the faults that are not measured in ticks. */
export const onceWords = "Each crash, partition, and lost or duplicated message happens once.";

/** The ticks of one crisis in some rows, the most common first: `2; 3 for raft and synod`. Empty if no row has it. */
export function listTicks(amounts: readonly Amount[], crisis: string): string {
  const rows = new Map<number, string[]>();
  for (const { row, ticks } of amounts.filter((one) => one.crisis === crisis)) {
    rows.set(ticks, [...(rows.get(ticks) ?? []), row]);
  }
  const groups = [...rows].sort(([a], [b]) => a - b);
  const [usual] = groups.toSorted(([, a], [, b]) => b.length - a.length);
  const isUsual = usual !== undefined && (groups.length === 1 || usual[1].length > 2);
  const named = groups
    .filter((group) => !isUsual || group !== usual)
    .map(([ticks, ids]) => `${ticks} for ${listed(ids)}`);
  return [...(isUsual ? [String(usual[0])] : []), ...named].join("; ");
}

/** How much of each fault was explored: a sentence for each kind, to stand under a table. */
export function describeAmounts(amounts: readonly Amount[]): readonly string[] {
  const timed = Object.entries(tickWords).flatMap(([crisis, words]) => {
    const ticks = listTicks(amounts, crisis);
    return ticks === "" ? [] : `${crisis[0]!.toUpperCase()}${crisis.slice(1)}, ${words}: ${ticks}.`;
  });
  return [onceWords, ...timed];
}
