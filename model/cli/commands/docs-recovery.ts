/** The section of a page on whether an election recovers from each fault. */

import type { Claim } from "../../../spec/claim.ts";
import { partition } from "../../../spec/crisis.ts";
import { hasRequests } from "../../checker/decide/index.ts";
import { lacksRequests } from "../../matrix/any-entry.ts";
import {
  type CellResult,
  foundIn,
  hasRecovery,
  type RecoveryResult,
  recoveryOf,
  safetyOf,
} from "../../matrix/cell-result.ts";
import { formatMark, isOpen, type Mark, markOf, markRecovery, markSafety } from "../../matrix/marks.ts";
import { countTicks, tickWords } from "../../matrix/words.ts";
import { escapeText, writeBlock, writeList, writeTable } from "../../output/pages/markdown.ts";
import type { Answer, FaultAnswers, ImpliedPromise } from "../../output/pages/subject.ts";
import { explainWords } from "../../output/text/vocabulary.ts";
import { breachCommandOf } from "../report/found.ts";
import { describeBounds } from "../report/left-out.ts";
import { findMatrixEntry, type PageQuestion } from "./docs-fault.ts";
import { listCells } from "./matrix/cells.ts";
import { breaksImplied } from "./matrix/implied.ts";
import { describeLoops, describeRecoveryWithRequests } from "./matrix/matrix-notes.ts";
import { listRecoveriesLeftOut } from "./matrix/matrix-report.ts";
import type { Gathered } from "./matrix/matrix-runs.ts";

const minorityIsOpen = "It was not checked whether the minority can elect a leader.";

const moreEffort = "A higher `--max-states` adds no effort for recovery here. Give it to `interregnum matrix` instead.";

/** The cells of `matrix` for those faults whose searches have ended. */
function findCells(faults: readonly Gathered[], question: PageQuestion): readonly (CellResult & RecoveryResult)[] {
  const answered = faults.filter(({ answer }) => answer.safety !== undefined);
  const asInMatrix = answered.map(({ entry, answer }) => {
    const asked = findMatrixEntry(entry, question);
    // A counterexample to a claim of the protocol may also refute recovery.
    const hasOwn = entry.own !== undefined && asked.given !== undefined;
    return hasOwn ? { entry, answer: { ...answer, own: answer.page!.decision } } : { entry: asked, answer };
  });
  return foundIn(asInMatrix).filter(hasRecovery);
}

/** Each implied promise, with the faults under which it is broken. */
export function judgeImplied(
  faults: readonly Gathered[],
  question: PageQuestion,
  implied: readonly Claim[],
): readonly ImpliedPromise[] {
  const cells = findCells(faults, question);
  return implied.map((claim) => ({
    claim,
    brokenUnder: cells.filter((cell) => breaksImplied(cell, claim)).map(({ entry }) => entry.crisis!),
  }));
}

/** The answers of `matrix` under one fault. */
interface FaultMarks extends FaultAnswers {
  readonly leaders: Mark & Answer;
  readonly recovery: Mark & Answer;
}

/** How many can lead under each fault, and whether one leads again. */
export function listAnswers(faults: readonly Gathered[], question: PageQuestion): readonly FaultMarks[] {
  const cells = findCells(faults, question);
  return faults.map(({ entry: { crisis } }) => {
    const cell = cells.find(({ entry }) => entry.crisis === crisis);
    if (cell === undefined) return { fault: crisis!, leaders: markOf("undecided"), recovery: markOf("undecided") };
    const { entry, exploration } = cell;
    const holding = exploration.verdicts.filter(
      ({ kind, verdict }) => kind !== "sometimes" && verdict.startsWith("holds"),
    );
    const leaders = {
      ...markSafety(safetyOf(cell)),
      lacksRequests: holding.some((one) => lacksRequests(entry.model, exploration, one)),
    };
    const recovery = { ...markRecovery(recoveryOf(cell)), lacksRequests: lacksRequestsForRecovery(cell) };
    const remarks = crisis === partition.name && leaders.word === "fenced" ? [minorityIsOpen] : [];
    return { fault: crisis!, leaders, remarks, recovery };
  });
}

function lacksRequestsForRecovery({
  entry,
  recovery: { exploration, withRequests = 0 },
}: CellResult & RecoveryResult): boolean {
  return exploration.scenario.requests === 0 && withRequests === 0 && hasRequests(entry.model, exploration);
}

/** Markdown: the word of `matrix` for each fault, a legend, and the commands that show the failures. */
export function writeRecovery(faults: readonly Gathered[], question: PageQuestion): readonly string[] {
  const cells = findCells(faults, question);
  const marks = listAnswers(faults, question).map(({ recovery }) => recovery);
  const rows = faults.map(({ entry }, i) => [entry.crisis!, formatMark(marks[i]!)]);
  const meanings = explainWords(marks.map(formatMark));
  const otherAmounts = cells.flatMap(({ recovery: { entry } }) => {
    const crisis = entry.crisis!;
    const ticks = countTicks(entry.scenario);
    const usual = countTicks(faults.find((fault) => fault.entry.crisis === crisis)!.entry.scenario);
    return ticks === usual || !(crisis in tickWords) ? [] : `Under ${crisis}, ${tickWords[crisis]} here: ${ticks}.`;
  });
  const problems = faults.flatMap(({ entry, answer: { page } }) =>
    page?.problem === undefined ? [] : `Under ${entry.crisis}, the search ended with an error: ${page.problem}`,
  );
  const outlooks = cells.flatMap(listCells).flatMap(({ crisis, word, isPromised, bounds, faults }) => {
    if (!isPromised) return [];
    if (word === "may loop") return `Under ${crisis}, interregnum matrix with --trace shows the long run.`;
    const limits = { ...bounds, ...(faults["requests"] && { requests: faults["requests"] }) };
    const isBounded = word === "can recover" && Object.keys(limits).length > 0;
    return isBounded ? `Under ${crisis}, it can recover within ${describeBounds(limits)}.` : [];
  });
  const commands = cells.flatMap((cell) => breachCommandOf(cell) ?? []);
  const leftOut = listRecoveriesLeftOut(cells);
  return [
    "Does one process lead again after the last fault? These are the answers of `interregnum matrix`.",
    writeTable(["fault", "recovery"], rows, ["---", "---"]),
    writeList(meanings.map(([word, meaning]) => `**${word}**: ${meaning}.`)),
    ...(leftOut.length === 0 ? [] : [`Left out: ${leftOut.join("; ")}.`]),
    ...(marks.some(isOpen) ? [moreEffort] : []),
    ...[...describeRecoveryWithRequests(cells), ...describeLoops(cells), ...outlooks, ...otherAmounts, ...problems].map(
      escapeText,
    ),
    ...(commands.length === 0 ? [] : ["These commands show the failures:", writeBlock("sh", commands.join("\n"))]),
  ];
}
