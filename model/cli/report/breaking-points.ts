/** Breaking points in words, and the commands that show their runs. */

import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import type { BudgetName } from "../../../spec/scenario.ts";
import type { Entry } from "../../catalogue/index.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { isOnePromisedIn, isPromisedIn } from "../../catalogue/promised.ts";
import { findProvedClaim } from "../../catalogue/proved.ts";
import { calmScenario } from "../../checker/index.ts";
import { budgetIn, budgetNames, hazards } from "../../checker/semantics/scenario.ts";
import { addFaults, type Dose, isInTicks } from "../../matrix/breaking/faults.ts";
import { lowerLimit, type Run } from "../../matrix/breaking/probe.ts";
import {
  type BreakingPoints,
  type Combination,
  type Combinations,
  type FaultPoints,
  planSearch,
} from "../../matrix/breaking/search.ts";
import type { Threshold } from "../../matrix/breaking/threshold.ts";
import { linksAsTyped } from "../../output/text/links.ts";
import { quoted } from "../../output/text/shell.ts";
import { bracket } from "../../output/text/vocabulary.ts";
import { counted, grouped } from "../../output/text/words.ts";
import { flagsOf, selectClaim } from "./check-command.ts";

/** The words for the answers to one question. */
export interface Answers {
  /** By the number of broken guarantees, if the next one holds. */
  readonly decided: readonly string[];
  /** The same if the next one is undecided. */
  readonly open: readonly string[];
  /** If a witness was not reached. */
  readonly vacuous: string;
  /** The entries of the row, if its proofs and premises count. */
  readonly entries?: readonly Entry[];
}

/** How many can lead at once in a row. */
export function answerLeaders(entries: readonly Entry[]): Answers {
  return { decided: ["one", "fenced", "two"], open: ["undecided", "fenced or two"], vacuous: "not tested", entries };
}

/** Whether a claim holds. */
export const claimAnswers: Answers = { decided: ["holds", "violated"], open: ["undecided"], vacuous: "not tested" };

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

/** An amount of a fault that has one, such as `2 wiped disks`. */
export function describeAmount({ budgets }: FaultPoints, amount: number): string {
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

function findRanges(thresholds: readonly Threshold[], { decided, open, vacuous }: Answers): readonly Range[] {
  const ranges: Range[] = [];
  let from: number | null = null;
  let isSmallest = true;
  for (const [level, { holdsUpTo, isVacuous, searchedUpTo, broken }] of thresholds.entries()) {
    const isOpen = searchedUpTo !== holdsUpTo;
    const beginsOpen = holdsUpTo === null && isOpen && from !== null;
    if (holdsUpTo !== null) {
      ranges.push({ answer: isVacuous ? vacuous : decided[level]!, from, to: holdsUpTo, isSmallest });
    } else if (beginsOpen) ranges.push({ answer: open[level]!, from, to: searchedUpTo, isSmallest });
    if (isOpen && searchedUpTo !== from && !beginsOpen)
      ranges.push({ answer: open[level]!, from: null, to: searchedUpTo, isSmallest });
    if (broken === null) return ranges;
    isSmallest = isOpen ? false : holdsUpTo !== null || isSmallest;
    from = broken.amount;
  }
  return [...ranges, { answer: decided.at(-1)!, from, to: null, isSmallest }];
}

/** An entry of a row with these amounts of faults, or with the greatest that are searched. */
function withFaults(entries: readonly Entry[], amounts: Combination["amounts"]): Entry {
  const { calm, faults } = planSearch(entries, { maxStates: 0 });
  const doses = faults.map((fault): Dose => [fault, Math.min(amounts[fault.name] ?? 0, fault.most)]);
  return { ...entries[0]!, crisis: null, scenario: addFaults(calm, doses) };
}

/** The ranges of a fault with what proofs and premises add. A leader that is refused is no worse for safety. */
function findSafetyRanges({ fault, thresholds, safeWrites }: FaultPoints, answers: Answers): readonly Range[] {
  const entry = answers.entries!.find(({ crisis }) => crisis === fault)!;
  const [alone, rest] = thresholds;
  // Its search begins where the one before has ended.
  const fenced = safeWrites && {
    ...safeWrites,
    holdsUpTo: safeWrites.holdsUpTo ?? rest!.holdsUpTo,
    searchedUpTo: safeWrites.searchedUpTo ?? rest!.searchedUpTo,
  };
  const next = fenced ?? rest;
  const proved = findProvedClaim(withFaults(answers.entries!, { [fault]: Number.POSITIVE_INFINITY }));
  if (proved === atMostOneLeads().name && alone!.broken === null && !alone!.isVacuous) {
    return [{ answer: "one proved", from: null, to: null, isSmallest: true }];
  }
  const isProved = proved === oneLeaderPerEpoch().name && (next?.broken ?? null) === null;
  const one = bracket("one", isOnePromisedIn(entry));
  const safe = bracket("fenced", isPromisedIn(entry));
  return isProved
    ? findRanges([alone!], { ...answers, decided: [one, "fenced proved"], open: ["one or fenced"] })
    : findRanges([alone!, ...(next ? [next] : [])], { ...answers, decided: [one, safe, "two"] });
}

/** Where a fault breaks a protocol: `one up to 4 missed ticks, fenced from 5 to 12`. */
export function describePoints(points: FaultPoints, answers: Answers): string {
  const all = answers.entries ? findSafetyRanges(points, answers) : findRanges(points.thresholds, answers);
  const refused = answers.entries && points.safeWrites && points.thresholds.at(-1)!.broken!.amount;
  if (points.budgets.length === 0 || (all[0]!.from === null && all[0]!.to === null)) {
    return `${all[0]!.answer}${refused === undefined ? "" : "; refused"}`;
  }
  const ranges = all.filter(({ from, to }) => from !== null || to !== 0);
  const phrases = ranges.map(({ answer, from, to, isSmallest }, i) => {
    const hasUnit = ranges.slice(0, i).every((before) => (before.to ?? before.from) === 0);
    const full = (amount: number): string => (hasUnit ? describeAmount(points, amount) : grouped(amount));
    const begin = isSmallest ? "from" : "with";
    if (from === 0 && (to ?? 0) === 0) return `${answer} even without the fault`;
    if (to === null) return `${answer} ${begin} ${full(from!)}`;
    if (to === 1 || from === to) return `${answer} with ${full(to)}`;
    return (from ?? 0) === 0 ? `${answer} up to ${full(to)}` : `${answer} ${begin} ${grouped(from!)} to ${full(to)}`;
  });
  const end = refused === undefined ? "" : `; refused with ${describeAmount(points, refused)}`;
  return phrases.join(", ") + end;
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
  const describeCombination = ({ amounts, broken, run, isRestKept }: Combination): Line => {
    const names = Object.entries(amounts).map(([name, amount]) => {
      const points = faults.find(({ fault }) => fault === name)!;
      return isInTicks(points) ? describeAmount(points, amount) : name;
    });
    const isLast = broken === answers.decided.length - 1;
    const answer = isRestKept || isLast ? answers.decided[broken]! : answers.open[broken]!;
    const name = names.join(" + ");
    if (isSteppingDown(run.claim)) return { name, answer: "refused", runs: [run] };
    if (answers.entries === undefined || isLast) return { name, answer, runs: [run] };
    // The run may be one of a milder scenario, so the faults of the combination say what is proved and promised.
    const entry = withFaults(answers.entries, amounts);
    const isProved = findProvedClaim(entry) === oneLeaderPerEpoch().name;
    return {
      name,
      answer: isProved ? "fenced proved" : bracket(answer, !isRestKept || isPromisedIn(entry)),
      runs: [run],
    };
  };
  return {
    faults: faults.map((points) => {
      const found = points.thresholds.flatMap(({ broken }) => broken ?? []);
      const runs = found.filter(({ amount }, i) => amount !== found[i + 1]?.amount).map(({ run }) => run);
      if (points.safeWrites?.broken) runs.push(points.safeWrites.broken.run);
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
    ...(harmless.length === 0 ? [] : [`${harmless.length} explored completely and as good`]),
    ...(unfinished.length === 0 ? [] : [`${unfinished.length} undecided`]),
  ];
  return `${counted(count, found.length === 0 ? what : `other ${what}`)}: ${parts.join(", ")}.`;
}

/** How far the searches go before an amount is undecided. */
export function describeLimits(maxStates: number): string {
  const [most, lower] = [maxStates, lowerLimit(maxStates)].map(grouped);
  return `A search ends at ${most} states; at ${lower} for a pair, for one more process, and beyond an undecided amount; or at a quarter as many states of single processes. Random runs and searches within narrower bounds follow, as in the command check.`;
}

/** The command that finds a violation again, and shows its run. */
export function writeCommand(entry: Pick<Entry, "algorithm" | "model" | "own" | "parameters">, run: Run): string {
  const scenario = { ...calmScenario, ...run.scenario };
  const { nodes, network, links, crashing } = scenario;
  const spell = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const flags = [
    // Otherwise `check` could show a run with other faults, with more processes, or with a request.
    ...(hazards(scenario).length === 0 ? ["--crisis calm"] : []),
    `--nodes ${nodes}`,
    ...(entry.model.requests === undefined || scenario.requests > 0 ? [] : ["--requests 0"]),
    ...budgetNames
      .filter((name) => budgetIn(scenario, name) > 0)
      .map((name) => `--${spell(name)} ${budgetIn(scenario, name)}`),
    ...(crashing === undefined ? [] : [`--crashing ${crashing.join()}`]),
    ...(network === calmScenario.network ? [] : [`--network ${network}`]),
    ...(links === null ? [] : [`--links ${linksAsTyped(links)}`]),
    ...(run.states === 0 ? ["--max-states 1000"] : []),
    // Infinite runs are decided after the search, and that may not end by itself.
    ...(isSteppingDown(run.claim) ? [`--max-states ${Math.ceil(run.states / 10_000) * 20_000}`] : []),
  ];
  const model =
    flagsOf({ ...entry, scenario, relativeEpochs: run.relativeEpochs }) + (run.symmetry ? " --symmetry" : "");
  return `${["npx interregnum check", quoted(entry.algorithm), ...flags].join(" ")}${model} ${selectClaim(entry, run.claim)}`;
}
