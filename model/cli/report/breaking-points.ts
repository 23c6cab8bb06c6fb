/** Breaking points in words, and the commands that show their runs. The terminal and the pages share them. */

import type { BudgetName } from "../../../spec/scenario.ts";
import type { Entry } from "../../catalogue/index.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { calmScenario } from "../../checker/index.ts";
import { budgetIn, budgetNames } from "../../checker/semantics/scenario.ts";
import { isInTicks } from "../../matrix/breaking/faults.ts";
import { lowerLimit, mostWalks, type Run } from "../../matrix/breaking/probe.ts";
import type { BreakingPoints, Combination, Combinations, FaultPoints } from "../../matrix/breaking/search.ts";
import type { Threshold } from "../../matrix/breaking/threshold.ts";
import { linksAsTyped } from "../../output/text/links.ts";
import { counted, grouped, plainName } from "../../output/text/words.ts";
import { flagsOf, quoted } from "./check-command.ts";

/** The words for the answers to one question. */
export interface Answers {
  /** By the number of broken guarantees, if the next one holds. */
  readonly decided: readonly string[];
  /** If a guarantee is broken, and the next one is undecided. */
  readonly partly: string;
  /** If a witness was not reached. */
  readonly vacuous: string;
}

/** How many can lead at the same time. */
export const leadersAnswers: Answers = {
  decided: ["one", "fenced", "two"],
  partly: "two at once",
  vacuous: "nobody leads",
};

/** Whether a claim holds. */
export const claimAnswers: Answers = { decided: ["holds", "violated"], partly: "violated", vacuous: "not tested" };

/** What the amount of a fault counts: the first of these budgets that it sets. */
const units: readonly (readonly [BudgetName, one: string, many?: string])[] = [
  ["tornSteps", "torn step"],
  ["lostWrites", "lost write"],
  ["amnesia", "wiped disk"],
  ["restarts", "restart"],
  ["crashes", "crash", "crashes"],
  ["losses", "lost message"],
  ["duplicates", "duplicate"],
  ["partitions", "partition"],
  ["missedTicks", "missed tick"],
  ["extraTicks", "extra tick"],
  ["lateTicks", "late tick"],
  ["requests", "request"],
];

function describeAmount({ budgets }: FaultPoints, amount: number): string {
  const [, one, many] = units.find(([budget]) => budgets.includes(budget))!;
  return counted(amount, one, many);
}

/** The amounts of a fault that have the same answer. */
interface Range {
  readonly answer: string;
  /** `null` if it begins where the range before it ends. */
  readonly from: number | null;
  /** `null` if it has no end. */
  readonly to: number | null;
  /** Whether all smaller amounts are decided. */
  readonly isSmallest: boolean;
}

function findRanges(thresholds: readonly Threshold[], { decided, partly, vacuous }: Answers): readonly Range[] {
  const ranges: Range[] = [];
  let from: number | null = null;
  let isSmallest = true;
  for (const [level, { holdsUpTo, isVacuous, searchedUpTo, broken }] of thresholds.entries()) {
    const isOpen = searchedUpTo !== holdsUpTo;
    if (holdsUpTo !== null) {
      ranges.push({ answer: isVacuous ? vacuous : decided[level]!, from, to: holdsUpTo, isSmallest });
    } else if (isOpen && from !== null) ranges.push({ answer: partly, from, to: null, isSmallest });
    if (isOpen && searchedUpTo !== from) {
      ranges.push({
        answer: level === 0 ? "nothing found" : "nothing worse found",
        from: null,
        to: searchedUpTo,
        isSmallest,
      });
    }
    if (broken === null) return ranges;
    isSmallest = isOpen ? false : holdsUpTo !== null || isSmallest;
    from = broken.amount;
  }
  return [...ranges, { answer: decided.at(-1)!, from, to: null, isSmallest }];
}

/**
 * Where a fault breaks a protocol: `one up to 4 missed ticks, fenced from 5 to 12`.
 *
 * @param tickMs - the duration of a tick, if amounts are to be given in milliseconds
 */
export function describePoints(points: FaultPoints, answers: Answers, tickMs?: number): string {
  const all = findRanges(points.thresholds, answers);
  if (points.budgets.length === 0) return all[0]!.answer;
  const ranges = all.filter(({ from, to }) => from !== null || to !== 0);
  const phrases = ranges.map(({ answer, from, to, isSmallest }, i) => {
    const hasUnit = ranges.slice(0, i).every((before) => (before.to ?? before.from) === 0);
    const bare = (amount: number): string => grouped(amount * (tickMs ?? 1));
    const full = (amount: number): string => {
      if (tickMs !== undefined) return `${bare(amount)} ms`;
      return hasUnit ? describeAmount(points, amount) : bare(amount);
    };
    const begin = isSmallest ? "from" : "with";
    if (from === 0 && (to ?? 0) === 0) return `${answer} even without the fault`;
    if (to === null) return `${answer} ${begin} ${full(from!)}`;
    if (to === 1 || from === to) return `${answer} with ${full(to)}`;
    return (from ?? 0) === 0 ? `${answer} up to ${full(to)}` : `${answer} ${begin} ${bare(from!)} to ${full(to)}`;
  });
  return phrases.join(", ");
}

/** A line of a table of breaking points. */
export interface Line {
  readonly name: string;
  readonly answer: string;
  /** The violations behind the answer. */
  readonly runs: readonly Run[];
}

/** The lines for single faults, for pairs, and for one more process. */
export function listLines(
  { faults, pairs, oneMoreProcess }: BreakingPoints,
  answers: Answers,
): Readonly<Record<keyof BreakingPoints, readonly Line[]>> {
  const describeCombination = ({ amounts, broken, run, isRestKept, isKeptAlone }: Combination): Line => {
    const names = Object.entries(amounts).map(([name, amount]) => {
      const points = faults.find(({ fault }) => fault === name)!;
      return isInTicks(points) ? describeAmount(points, amount) : name;
    });
    const answer = isRestKept || broken === answers.decided.length - 1 ? answers.decided[broken]! : answers.partly;
    return { name: names.join(" + "), answer: isKeptAlone ? answer : `${answer} †`, runs: [run] };
  };
  return {
    faults: faults.map((points) => {
      const found = points.thresholds.flatMap(({ broken }) => broken ?? []);
      const runs = found.filter(({ amount }, i) => amount !== found[i + 1]?.amount).map(({ run }) => run);
      return { name: points.fault, answer: describePoints(points, answers), runs };
    }),
    pairs: pairs.found.map(describeCombination),
    oneMoreProcess: oneMoreProcess.found.map(describeCombination),
  };
}

/** What became of the combinations that are not listed, in a sentence; `what` is their name in the singular. */
export function describeOthers({ found, harmless, unfinished }: Combinations, what: string): string {
  const count = harmless.length + unfinished.length;
  if (count === 0) return `No ${found.length === 0 ? "" : "other "}${what} is left that could be worse.`;
  const parts = [
    ...(harmless.length === 0 ? [] : [`no worse in ${harmless.length}, explored completely`]),
    ...(unfinished.length === 0 ? [] : [`nothing worse found in ${unfinished.length}`]),
  ];
  return `${counted(count, found.length === 0 ? what : `other ${what}`)}: ${parts.join("; ")}.`;
}

function describeLimits(maxStates: number): string {
  const [most, lower] = [maxStates, lowerLimit(maxStates)].map(grouped);
  return `A search ends at ${most} states; at ${lower} for a pair, for one more process, and beyond an undecided amount; or at a quarter as many states of single processes. A search with few messages in flight and ${mostWalks} aimed walks follow`;
}

/** The meaning of those words that occur in a text and are not answers of the matrix. */
export function explainWords(text: string, maxStates: number): readonly (readonly [word: string, meaning: string])[] {
  const all = [
    [/ from \d/, "from", "the smallest amount that does this: all smaller ones were explored completely"],
    [/nothing (worse )?found/, "nothing found", `undecided: a violation may exist. ${describeLimits(maxStates)}`],
    [/two at once/, "two at once", "two can lead; it is undecided whether epochs protect a store"],
    [
      /not tested/,
      "not tested",
      "the claim says nothing here: what it needs is missing, or its witness was not reached",
    ],
    [/†/, "†", "nothing so bad was found for each fault alone, but not all of these searches were complete"],
  ] as const;
  return all.filter(([pattern]) => pattern.test(text)).map(([, word, meaning]) => [word, meaning]);
}

/** The command that finds a violation again, and shows its run. */
export function writeCommand(entry: Pick<Entry, "algorithm" | "model" | "parameters">, run: Run): string {
  const scenario = { ...calmScenario, ...run.scenario };
  const { nodes, network, links, crashing } = scenario;
  const spell = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const flags = [
    ...(nodes === calmScenario.nodes ? [] : [`--nodes ${nodes}`]),
    ...budgetNames
      .filter((name) => budgetIn(scenario, name) > 0)
      .map((name) => `--${spell(name)} ${budgetIn(scenario, name)}`),
    ...(crashing === undefined ? [] : [`--crashing ${crashing.join()}`]),
    ...(network === calmScenario.network ? [] : [`--network ${network}`]),
    ...(links === null ? [] : [`--links ${linksAsTyped(links)}`]),
    ...(run.walks === undefined ? [] : [`--strategy aimed --walks ${run.walks.walks} --steps ${run.walks.steps}`]),
    // Infinite runs are decided after the search, and that may not end by itself.
    ...(isSteppingDown(run.claim) ? [`--max-states ${Math.ceil(run.states / 10_000) * 20_000}`] : []),
  ];
  const model =
    flagsOf({ ...entry, scenario, relativeEpochs: run.relativeEpochs }) + (run.symmetry ? " --symmetry" : "");
  return `${["npx interregnum check", quoted(entry.algorithm), ...flags].join(" ")}${model} --claim ${quoted(plainName(run.claim))}`;
}
