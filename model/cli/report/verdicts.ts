/** The verdicts of a report: one line for each claim. */

import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { type Crisis, covers, hasHazard, slowNetwork, storeCrash } from "../../../spec/crisis.ts";
import { isCounted, isOpenClaim } from "../../checker/decide/index.ts";
import { circumstances, type Decision, type Scenario, type Verdict } from "../../checker/index.ts";
import { nameHazards } from "../../checker/semantics/scenario.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { nameVerdict } from "../../output/text/claims.ts";
import { columns, hanging, padded, wrapped } from "../../output/text/layout.ts";
import { reasonInWords } from "../../output/text/not-tested.ts";
import { bracket } from "../../output/text/vocabulary.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { breachInWords, remarkOn, soonInWords } from "../options/fairness.ts";
import type { Format } from "../process/terminal.ts";
import { listChanges } from "./check-command.ts";
import { partsInWords } from "./failed-parts.ts";
import { countRequests, describeBounds, isForAllTermsWithoutRequests, qualifyRequests } from "./left-out.ts";
import { howToClaim } from "./own-claims.ts";
import type { Advice } from "./summary.ts";

/** Whether the verdict on a claim affects the outcome. A `sometimes` need not happen outside its premises. */
export function isExpected(verdict: Pick<Verdict, "claim" | "kind" | "claimed">): boolean {
  return isCounted(verdict, { countsUnclaimed: true });
}

/** Whether a claim stands in brackets: the scenario is outside its premises, and it was not selected by name. */
export function isApart({ kind, claimed }: Verdict, { isNamed = false }: Pick<Advice, "isNamed">): boolean {
  return kind !== "sometimes" && !claimed && !isNamed;
}

/** The violation whose run a reader should see first: a broken promise, if there is one. */
export function findFirstViolation(verdicts: readonly Verdict[]): Verdict | undefined {
  const shown = verdicts.filter((one) => isExpected(one) && one.verdict === "violated" && one.trace !== undefined);
  return shown.find(({ claimed }) => claimed) ?? shown[0];
}

/** The name of a claim, as a report shows it. */
export function nameOf(verdict: Pick<Verdict, "claim" | "kind" | "title">): string {
  return printable(nameVerdict(verdict));
}

/** A line for each claim, and for each witness that is missed. `--notes` adds the others, and what the brackets mean. */
export function verdictLines(
  result: Decision,
  advice: Advice,
  page: Page,
  describe: typeof describeClaim = describeClaim,
): readonly string[] {
  const { width, paint } = page;
  const reached = result.verdicts.filter(({ witnessOf = [], verdict }) => witnessOf.length > 0 && verdict === "holds");
  // The line of a claim says that its witness was not reached.
  const isSaid = (one: Verdict): boolean =>
    advice.hasNotes !== true && one.witnessOf !== undefined && one.verdict === "violated" && !isExpected(one);
  const shown = result.verdicts
    .filter((one) => !reached.includes(one) && !isSaid(one))
    .sort((a, b) => findPlace(a, advice) - findPlace(b, advice));
  if (shown.length === 0) return wrapped(advice.noClaims, width);
  const rows = shown.map((verdict): Row => {
    const [mark, format] = chooseMark(verdict);
    const isOutside = isApart(verdict, advice);
    return {
      mark: mark === "" ? "" : bracket(mark, !isOutside),
      format: isOutside ? "yellow" : format,
      name: `${nameOf(verdict)}:`,
      text: verdict.kind === "sometimes" ? describeExample(verdict, result) : describe(verdict, result, advice),
    };
  });
  if (advice.hasNotes !== true) return layOut(rows, page);
  const notes = [
    ...(reached.length === 0 ? [] : [`Witnesses reached: ${listed(reached.map((one) => `“${nameOf(one)}”`))}.`]),
    ...explainBrackets(shown, advice),
  ];
  return [...layOut(rows, page), ...notes.flatMap((note) => wrapped(note, width)).map((line) => paint("dim", line))];
}

/** Violations come first, and what was not tested comes last. Of each sort, the promises come first. */
function findPlace(one: Verdict, advice: Advice): number {
  const aside = Number(isApart(one, advice));
  if (one.verdict === "violated" && isExpected(one)) return aside;
  if (one.notTested !== undefined || !isExpected(one)) return 5;
  return one.kind === "sometimes" ? 4 : 2 + aside;
}

/** A sentence if `--recovers` has taken the place of the protocol's claims. */
export function describeSkipped({ skipsOwn }: Advice): readonly string[] {
  return skipsOwn === true ? ["The protocol's own claims were not checked. For them, leave out --recovers."] : [];
}

interface Row {
  readonly mark: string;
  readonly format: Format;
  readonly name: string;
  readonly text: string;
}

function chooseMark(one: Verdict): readonly [mark: string, format: Format] {
  if (one.notTested !== undefined || isOpenClaim(one)) return ["", "yellow"];
  return one.verdict !== "violated" ? ["✓", "green"] : isExpected(one) ? ["✗", "red"] : ["", "dim"];
}

function layOut(rows: readonly Row[], { width, paint }: Page): readonly string[] {
  const markWidth = Math.max(1, ...rows.map(({ mark }) => mark.length));
  const lengths = rows.map(({ name }) => columns(name));
  const nameWidth = Math.max(0, ...lengths.filter((length) => length <= width / 2));
  return rows.flatMap(({ mark, format, name, text }, i) => {
    const head = `${paint(format, padded(mark.length < markWidth ? ` ${mark}` : mark, markWidth))} `;
    // A long name has no column of its own.
    if (lengths[i]! > nameWidth) return hanging(head, `${name} ${text}`, width);
    return hanging(`${head}${padded(name, nameWidth)} `, text, width);
  });
}

function explainBrackets(shown: readonly Verdict[], advice: Advice): readonly string[] {
  const outside = shown.filter((one) => isApart(one, advice) && chooseMark(one)[0] !== "");
  const violated = outside.filter(({ verdict }) => verdict === "violated");
  if (outside.length === 0) return [];
  return [
    "( ): outside the claim's premises. --claimed leaves such claims out.",
    ...(violated.length === 0
      ? []
      : [`To see a counterexample: ${writeClaimOption(violated[0]!.claim, advice.claims ?? [])}`]),
    ...(violated.length > 0 && advice.isOwn === true ? [howToClaim(violated)] : []),
  ];
}

function describeClaim(result: Verdict, decision: Decision, advice: Advice): string {
  const { isNamed = false, hasNotes = false, isOwn = false, proved = [] } = advice;
  const { scenario } = decision;
  const { claimed, under, liveness, notTested } = result;
  if (notTested !== undefined) {
    const most = hasNotes && "isCondition" in notTested ? (result.withRequests?.withinBounds ?? 0) : 0;
    const reason = reasonInWords(notTested, decision.verdicts);
    return most === 0
      ? `not tested: ${reason}`
      : `not tested without requests: ${reason}; no violation with ${countRequests(most)}`;
  }
  const remark = liveness === undefined ? "" : remarkOn(liveness);
  const soon = remark === "" && liveness?.staysAfter ? soonInWords(liveness.staysAfter) : "";
  const requests = result.verdict.startsWith("holds") ? qualifyRequests(result, decision) : "";
  const briefly = result.verdict === "holds" && isForAllTermsWithoutRequests(result) ? " without requests" : "";
  // A claim without premises is only a question. But two leaders of a built-in algorithm would look like a bug.
  const isSplit = !isOwn && result.claim === atMostOneLeads().name && result.verdict === "violated";
  const isExpected = claimed || (isNamed && under.length === 0 && !isSplit);
  const gap = isExpected ? "" : describeGap(under, scenario);
  const isAboutRequests = result.withoutRequests === true && (claimed || scenario.requests > 0);
  const premises = isAboutRequests ? "promised only without requests" : gap;
  return [
    outcomeOf(result) + (hasNotes ? conditionOf(result, scenario) + requests : briefly),
    proved.includes(result.claim) ? (result.verdict === "holds" ? "proved" : "proved without bounds") : "",
    describeOutlook(result, scenario),
    remark,
    soon,
    premises,
  ]
    .filter((part) => part !== "")
    .join("; ");
}

/** What is known about an open claim, in the words of the matrix. */
function describeOutlook({ verdict, longRun, longWalk, wayBack }: Verdict, scenario: Scenario): string {
  if (verdict.startsWith("holds") && longWalk !== undefined)
    return ["may loop with", ...listChanges(longWalk.scenario, scenario)].join(" ");
  if (verdict !== "undecided") return "";
  if ((longRun ?? longWalk) !== undefined) return "may loop";
  const bounds = describeBounds(wayBack?.bounds ?? {});
  return wayBack === undefined ? "" : `can recover${bounds && ` within ${bounds}`}`;
}

/** The condition of a claim that holds with late messages: it may fail if messages take longer than was explored. */
function conditionOf({ verdict }: Verdict, { lateTicks = 0 }: Scenario): string {
  if (lateTicks === 0 || verdict === "violated" || verdict === "undecided") return "";
  return ` if at most ${counted(lateTicks, "tick passes", "ticks pass")} while messages are in flight`;
}

export function outcomeOf(result: Verdict): string {
  const { verdict, steps = 0, liveness, failed } = result;
  const terms = result.trackedFields === undefined ? "" : " for all terms";
  if (verdict === "holds") return `holds${terms}${liveness?.almostSurely ? " with probability 1" : ""}`;
  if (verdict !== "violated") return verdict;
  if (liveness !== undefined) return breachInWords(result);
  return `violated in ${steps === 0 ? "the initial state" : counted(steps, "step")}${partsInWords(failed)}`;
}

/** Why a scenario is outside some premises: no crisis has one of its faults, or they occur too often or together. */
function describeGap(under: readonly Crisis[], scenario: Scenario): string {
  if (under.length === 0) return "never promised";
  const { hazards, times } = circumstances(scenario);
  // With timely timers, only the start can make a scenario asynchronous.
  const name = (fault: string): string =>
    fault === slowNetwork.name && scenario.timing === "timely" ? "a staggered start" : fault;
  const never = hazards.filter((hazard) => !under.some((crisis) => hasHazard(crisis.hazards, hazard)));
  if (never.length > 0) return `not promised under ${listed(nameHazards(never).map(name), "or")}`;
  const isCovered = under.some((crisis) => hazards.every((hazard) => hasHazard(crisis.hazards, hazard)));
  // Then only the process that may crash is outside the premises.
  if (under.some((crisis) => covers(crisis, { hazards, times })))
    return under.some(({ name }) => name === storeCrash.name)
      ? "promised only for a crash of the store"
      : "not promised if the store stops permanently";
  return isCovered
    ? `promised for one fault, not for ${times}`
    : `not promised under ${listed(nameHazards(hazards).map(name))} together`;
}

function describeExample(example: Verdict, decision: Decision): string {
  const { saturation, stopped, verdicts } = decision;
  const { verdict, steps = 0, witnessOf = [], claimed, under, notTested } = example;
  if (verdict === "holds") return `holds: it happens after ${counted(steps, "step")}`;
  if (notTested !== undefined) return `not tested: ${reasonInWords(notTested)}`;
  const claims = verdicts.filter(({ claim }) => witnessOf.includes(claim)).map((one) => `“${nameOf(one)}”`);
  const crises = under.map(({ name }) => printable(name));
  const isMerged = saturation !== undefined && stopped === null;
  const open = isMerged
    ? `it happens only with gaps of ${saturation} or more treated as equal`
    : example.undeclared === "mayForget"
      ? "it was not seen, but its history variable forgets old epochs: check it with a bound on epochs"
      : "it has not happened so far";
  return [
    verdict === "undecided"
      ? `${claimed ? "undecided" : "not promised here"}: ${open}`
      : claimed
        ? "violated: it never happens"
        : "not tested: it never happens here",
    ...(claims.length === 0 ? [] : [`witness of ${listed(claims)}`]),
    ...(claimed || crises.length === 0 ? [] : [`promised under ${listed(crises, "or")}`]),
  ].join("; ");
}
