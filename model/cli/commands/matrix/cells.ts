/** The cells of a table one by one, each with what was explored for it and the run that shows its failure. */

import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../../spec/claims/fencing.ts";
import type { Entry } from "../../../catalogue/entry.ts";
import { isOpenClaim, isUntested } from "../../../checker/decide/index.ts";
import { listDecisiveSteps } from "../../../checker/explore/decisive-steps.ts";
import {
  type ClaimResult,
  type Decision,
  judge,
  type Scenario,
  type Trace,
  type Verdict,
} from "../../../checker/index.ts";
import { budgetIn, budgetNames } from "../../../checker/semantics/scenario.ts";
import {
  type CellResult,
  findLongRunIn,
  findLongRunOf,
  hasRecovery,
  type RecoveryResult,
  recoveryOf,
  safetyOf,
  shownOf,
} from "../../../matrix/cell-result.ts";
import {
  type Column,
  formatMark,
  type Mark,
  markOf,
  markRecovery,
  markSafety,
  parseMark,
} from "../../../matrix/marks.ts";
import { describeLongRun, nameVerdict } from "../../../output/text/claims.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { nameFaultsOfRun } from "../../../output/text/needed-faults.ts";
import { reasonInWords } from "../../../output/text/not-tested.ts";
import { counted, printable } from "../../../output/text/words.ts";
import { type Folding, foldedLines } from "../../../output/trace/fold/folded-lines.ts";
import { type Page, traceLines } from "../../../output/trace/lines.ts";
import { breachInWords } from "../../options/fairness.ts";
import { selectClaim, writeFairness } from "../../report/check-command.ts";
import { breachCommandOf, commandForRun, commandOf } from "../../report/found.ts";
import { describeIsolatedLeaders, holdsWithinChosenBounds } from "../../report/left-out.ts";
import { markOpen } from "../../report/own-claims.ts";

/** Where a cell stands, and what was explored for it. */
export interface CellScope {
  readonly crisis: string;
  readonly column: Column;
  /** The name of the protocol's claim, in that column. */
  readonly claim?: string;
  /** The amount of each fault, and of requests, for which the answer stands. */
  readonly faults: Readonly<Record<string, number>>;
  /** Empty unless the answer has the sign ≤. */
  readonly bounds: Scenario["bounds"];
}

/** A cell of this run or of an expected table. */
export interface PlainCell extends CellScope, Mark {}

/** A cell as JSON has it. An expected table has a line for each. */
export interface CellRecord extends CellScope {
  /** As tables show it, such as `(one ≤)`. */
  readonly answer: string;
}

/** A cell of this run. */
export interface Cell extends PlainCell {
  readonly entry: Entry;
  /** Set if the answer has the sign ≤ only because runs with requests are not decided. */
  readonly lacksRequests?: true;
  /** Why the answer is not better, if that is known. */
  readonly reason?: Reason | undefined;
}

interface Reason extends Pick<Folding, "listDecisive"> {
  readonly words: string;
  readonly trace?: Trace | undefined;
  /** A command that finds the run again. */
  readonly command?: string | undefined;
}

/** Many sentences of a report ask for the cells, and reading them took two thirds of its time. */
const knownCells = new WeakMap<CellResult, readonly Cell[]>();

/** The cells of a row. Each claim of the protocol has its own, and so has a witness that fails. */
export function listCells(found: CellResult): readonly Cell[] {
  if (!knownCells.has(found)) knownCells.set(found, readCells(found));
  return knownCells.get(found)!;
}

function readCells(found: CellResult): readonly Cell[] {
  const { entry, own } = found;
  const claims = own?.verdicts.filter((one) => one.witnessOf === undefined || judge(own).failed.includes(one)) ?? [];
  return [
    readLeaders(found),
    ...(hasRecovery(found) ? [readRecovery(found)] : []),
    ...claims.map((verdict) => readClaim(entry, own!, verdict)),
  ];
}

function readLeaders(found: CellResult): Cell {
  const answer = safetyOf(found);
  const { word, because, isWithinBounds } = answer;
  const { entry, exploration } = found;
  const shown = because === null ? undefined : shownOf(found, because);
  const chosen = exploration.verdicts.find(holdsWithinChosenBounds)?.bounds;
  const { name } = word === "one" ? atMostOneLeads() : epochsTellLeadersApart();
  const favourable = exploration.verdicts.find(({ claim }) => claim === name);
  const holding = word === "two" ? [] : exploration.verdicts.flatMap(({ withRequests }) => withRequests ?? []);
  return {
    entry,
    crisis: entry.crisis!,
    column: "leaders",
    ...markSafety(answer),
    faults: listFaults(
      exploration.scenario,
      holding.length === 0 ? 0 : Math.min(...holding.map((one) => one.withinBounds)),
    ),
    ...(isWithinBounds ? readLimits(favourable, { ...exploration.scenario.bounds, ...chosen }) : { bounds: {} }),
    reason: shown && explain(shown.verdict, commandOf(found, because!)),
  };
}

/** Why a cell has the sign ≤. Without requests, the bounds of its scenario may have cut off nothing. */
function readLimits(verdict: Verdict | undefined, bounds: Scenario["bounds"]): Pick<Cell, "bounds" | "lacksRequests"> {
  return verdict?.isWholeWithoutRequests ? { bounds: {}, lacksRequests: true } : { bounds };
}

function readRecovery(found: CellResult & RecoveryResult): Cell {
  const { entry, recovery } = found;
  const answer = recoveryOf(found);
  const { because, outlook, isWithinBounds } = answer;
  const { scenario, acceptedWithin } = recovery.exploration;
  const cell: Cell = {
    entry,
    crisis: entry.crisis!,
    column: "recovery",
    ...markRecovery(answer),
    faults: listFaults(scenario, recovery.withRequests),
    bounds: isWithinBounds ? (acceptedWithin ?? found.exploration.scenario.bounds) : {},
  };
  if (because !== null) return { ...cell, reason: explain(shownOf(found, because).verdict, breachCommandOf(found)) };
  if (outlook === undefined) return cell;
  const searched = recovery.wayBack ?? scenario;
  if (outlook === "can recover") return { ...cell, faults: listFaults(searched), bounds: searched.bounds };
  const { trace, steps } = findLongRunIn(recovery)!;
  const words =
    trace.repeatsFrom === undefined
      ? `No leader lasted in a fair run of ${counted(steps, "step")}. Its first ${trace.steps.length} have all its faults.`
      : "A loop without a lasting leader was replayed many times. It could still end at a wider gap between epochs.";
  return { ...cell, reason: { words, trace } };
}

function markClaim(verdict: Verdict): Mark {
  // What should happen sometimes need not do so outside its premises.
  const isExcused = verdict.kind === "sometimes" && verdict.verdict === "violated" && !verdict.claimed;
  if (isUntested(verdict) || isExcused) return markOf("not tested");
  if (isOpenClaim(verdict)) return markOpen(verdict);
  if (verdict.verdict === "holds within bounds") return { ...markOf("holds"), isWithinBounds: true };
  return markOf(verdict.verdict);
}

function readClaim(entry: Entry, own: Decision, verdict: ClaimResult): Cell {
  const { claim, claimed, notTested, withRequests, evidence: source } = verdict;
  const { word, isWithinBounds } = markClaim(verdict);
  const bounds = { ...own.scenario.bounds, ...source.scenario.bounds };
  const cell: Cell = {
    entry,
    crisis: entry.crisis!,
    column: "claim",
    claim,
    word,
    isPromised: claimed,
    isWithinBounds,
    faults: listFaults(source.scenario, withRequests?.withinBounds),
    ...(isWithinBounds ? readLimits(verdict, bounds) : { bounds: {} }),
  };
  if (notTested !== undefined)
    return { ...cell, reason: { words: `It was not tested: ${reasonInWords(notTested, own.verdicts)}.` } };
  if (word === "can recover") return { ...cell, faults: listFaults(verdict.wayBack!), bounds: verdict.wayBack!.bounds };
  const listDecisive = (): readonly number[] => listDecisiveSteps(entry.own!, source.scenario, verdict);
  const run = findLongRunOf(verdict, own.scenario);
  if (run !== undefined) return { ...cell, reason: { words: describeLongRun(run), trace: run.trace, listDecisive } };
  if (word !== "violated") return cell;
  const command = `${commandForRun(entry, verdict)}${writeFairness(entry, verdict)} ${selectClaim(entry, claim)}`;
  return { ...cell, reason: { ...explain(verdict, command), listDecisive } };
}

/** A violated promise, as plain data. */
export interface BrokenPromise {
  readonly crisis: string;
  readonly claim: string;
  readonly title?: string;
  /** The faults of its run, such as `under crash`. A part from an earlier version lacks them. */
  readonly faults?: string;
  readonly words: string;
  readonly command: string;
}

/** The faults that break a promise, such as `under crash` or `without faults`. */
export function nameFaults({ faults, crisis }: BrokenPromise): string {
  return faults ?? `under ${crisis}`;
}

/** The claims that are violated within their premises. */
export function listBrokenPromises(entry: Entry, own: Decision): readonly BrokenPromise[] {
  return judge(own)
    .failed.filter(({ kind }) => kind !== "sometimes")
    .map((verdict) => {
      const { words, command } = readClaim(entry, own, verdict).reason!;
      const { claim, title, trace, evidence } = verdict;
      const { scenario } = evidence;
      // The row “four nodes” differs from the others by more than its faults.
      const size = scenario.nodes > 3 ? ` with ${scenario.nodes} processes` : "";
      return {
        crisis: entry.crisis!,
        claim,
        ...(title !== undefined && { title }),
        ...(trace !== undefined && { faults: nameFaultsOfRun(trace, scenario) + size }),
        words,
        command: command!,
      };
    });
}

/** The amounts of the faults in a scenario, with at least this many requests. */
export function listFaults(scenario: Scenario, requests = 0): CellScope["faults"] {
  const all = { ...scenario, requests: Math.max(requests, scenario.requests) };
  return Object.fromEntries(
    budgetNames.flatMap((name) => (budgetIn(all, name) === 0 ? [] : [[name, budgetIn(all, name)]])),
  );
}

function explain(verdict: Verdict, command: string | undefined): Reason {
  const { kind, steps, liveness, trace } = verdict;
  const name = `“${printable(nameVerdict(verdict))}”`;
  if (kind === "sometimes") return { words: `${name} never happens.`, command };
  const how =
    liveness === undefined ? `violated in ${counted(steps ?? 0, "step")}` : trace ? breachInWords(verdict) : "violated";
  return { words: `${name} is ${how}.`, trace, command };
}

/** A cell for JSON. */
export function toRecord(cell: PlainCell): CellRecord {
  const { crisis, column, claim, faults, bounds } = cell;
  return { crisis, column, ...(claim !== undefined && { claim }), answer: formatMark(cell), faults, bounds };
}

/** The cell of a line in an expected table; `undefined` if its column cannot have that answer. */
export function fromRecord({ answer, ...scope }: CellRecord): PlainCell | undefined {
  const mark = parseMark(answer, scope.column);
  return mark && { ...scope, ...mark };
}

/** Where a cell stands, such as `partition, recovery`. */
export function nameCell({ crisis, column, claim }: CellScope): string {
  return printable(`${crisis}, ${claim === undefined ? column : `“${claim}”`}`);
}

/**
 * The reason of a cell, with its run and its command.
 *
 * @param isForFile - whether the run has every step, and no explanation
 */
export function reasonLines({ reason, word, column, entry }: Cell, page: Page, isForFile = false): readonly string[] {
  if (reason === undefined) return [];
  const { words, trace, command } = reason;
  const drawRun = (run: Trace): readonly string[] => {
    const marked = { ...page, isSuspected: word === "may loop" };
    if (isForFile) return traceLines(run, marked);
    const isolated = column === "recovery" ? describeIsolatedLeaders(run, entry.scenario, entry.model.store) : [];
    return [...foldedLines(run, marked, reason), ...isolated.flatMap((sentence) => wrapped(sentence, page.width))];
  };
  return [
    ...wrapped(words, page.width),
    ...(trace === undefined ? [] : drawRun(trace)),
    ...(command === undefined ? [] : [command]),
  ];
}
