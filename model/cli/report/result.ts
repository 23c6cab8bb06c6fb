/** The paragraph of a report that says whether the check has passed, and why it ends with its status. */
import { describeMissingFault } from "../../catalogue/missing-fault.ts";
import {
  isAboutRuns,
  isAskedWithRequests,
  isElsewhere,
  isFinished,
  isRefutable,
  isUntested,
} from "../../checker/decide/index.ts";
import {
  type ClaimResult,
  type Decision,
  judge,
  type Reason,
  type Scenario,
  type Verdict,
} from "../../checker/index.ts";
import { hazards } from "../../checker/semantics/scenario.ts";
import { quoteAll } from "../../output/text/declarations.ts";
import { describeNeededFaults } from "../../output/text/needed-faults.ts";
import { capitalize, counted, listed, printable } from "../../output/text/words.ts";
import type { Paint } from "../process/terminal.ts";
import { describeAlarms } from "./alarms.ts";
import { describeCoverage } from "./coverage.ts";
import { describeGrowth, growthInWords } from "./growth.ts";
import {
  countRequests,
  describeMissingRoom,
  describeNarrowBounds,
  findCommonBounds,
  holdsWithinChosenBounds,
  isForAllTermsWithoutRequests,
  writeBounds,
} from "./left-out.ts";
import { exitStatuses, judgeCheck, labelResult } from "./status.ts";
import { type Advice, describeExtent, findMainSearch, isGivenUp } from "./summary.ts";
import { describeUnpromised } from "./unpromised.ts";
import { findFirstViolation, isExpected, nameOf } from "./verdicts.ts";

/** Whether only the bounds that the checker has chosen keep a decision from a pass. */
export function lacksOnlyBounds({ verdicts, stopped, covered }: Decision): boolean {
  const counting = verdicts.filter(isExpected);
  return (
    stopped !== "interrupted" &&
    covered !== undefined &&
    counting.some((one) => holdsWithinChosenBounds(one) && !isUntested(one)) &&
    counting.every(({ verdict }) => verdict.startsWith("holds"))
  );
}

/** The result of `check`, and how far the searches went. Each text begins a line. */
export function describeResult(result: Decision, advice: Advice, paint: Paint): readonly string[] {
  const { outcome, reasons = [] } = judgeCheck(result, advice);
  const label = labelResult(exitStatuses[outcome], paint);
  const explanations = reasons.flatMap((reason) => explainReason(reason, result, advice));
  if (outcome === "open" && lacksOnlyBounds(result) && reasons.includes("chosen bounds"))
    return [[label, describeChosenBounds(result, describeAlarms(result, advice)), ...explanations].join(" ")];

  const isSmokePass = outcome === "passed" && judgeCheck(result, { ...advice, isSmoke: false }).outcome === "open";
  const isWholePass = outcome === "passed" && !isSmokePass;
  const isUnpromised = outcome === "failed" && advice.isNamed !== true && judge(result).failed.length === 0;
  const sentences = [
    isUnpromised ? describeUnpromised(result, advice) : describeVerdicts(result, advice),
    ...explanations,
    ...(isSmokePass ? ["No violation was found, which is enough for --smoke."] : []),
  ];
  const allTerms = describeAllTerms(result, isWholePass);
  const { isOneGraph, isOneTerm } = findMainSearch(result);
  const isSaid =
    (isOneTerm === true && isFinished(result)) ||
    (allTerms.length > 0 && isOneGraph === true && advice.hasNotes !== true);
  const claims = result.verdicts.filter(({ kind }) => kind !== "sometimes");
  const isAllWatched = claims.length > 0 && claims.every(isWatched);
  return [
    [label, ...sentences].join(" "),
    ...(isUnpromised ? [] : describeNeededFaults(findFirstViolation(result.verdicts)?.trace, result.scenario)),
    ...(isWholePass && !isAllWatched ? [describeCoverage(result)] : []),
    ...describeOneTerm(result, isAllWatched),
    ...(isSaid || isAllWatched ? [] : describeScope(result, advice)),
    ...allTerms,
  ];
}

/** The sentence after the label: two leaders or a deadlock in plain words, and then the count of the claims. */
function describeVerdicts(result: Decision, advice: Advice): string {
  const isOpen = judgeCheck(result, advice).outcome === "open" && result.verdicts.length > 0;
  const parts = [
    describeAlarms(result, advice),
    isOpen ? "no violation was found" : undefined,
    tally(result.verdicts) || "there is no claim to check",
  ];
  return `${parts.filter((part) => part !== undefined).join("; ")}.`;
}

/** Why the result is no pass, and the option that helps. Nothing if the count of the claims or the scope says it. */
function explainReason(reason: Reason, result: Decision, { missingFault, narrowedBy }: Advice): readonly string[] {
  switch (reason) {
    case "interrupted":
      return result.verdicts.some(({ verdict }) => verdict.startsWith("holds"))
        ? ["What holds is only provisional."]
        : [];
    case "may loop":
      return ["A suspected livelock rules out a pass. To check only other claims, name them with --claim."];
    case "no room":
      return [`The bound ${describeMissingRoom(result)}. Raise that --bound, or leave it out.`];
    case "no failover":
      return [`${capitalize(describeNarrowBounds(result)!)}. Give a higher --bound, so that a second election fits.`];
    case "requests":
      return ["Runs with requests are not decided. To leave them out, add --requests 0."];
    case "not tested":
      return missingFault === undefined
        ? ["A claim that --claim names must be tested."]
        : [`The crisis was not tried, since ${describeMissingFault(missingFault)}.`];
    case "nothing tested":
      return missingFault === undefined ? ["A pass needs a tested claim: add one, or choose another --crisis."] : [];
    case "no faults":
      return [
        `No fault was tried, since ${narrowedBy} applies to a single scenario. Name one with --crisis, or add --crisis calm if you want no faults.`,
      ];
    default:
      return [];
  }
}

function isWatched({ evidence }: ClaimResult): boolean {
  return evidence.method === "one term" && evidence.shows === "all";
}

/** What a yes of the search for one term covers. That is more than the scenario has. */
function describeOneTerm({ verdicts, scenario }: Decision, isAll: boolean): readonly string[] {
  const names = verdicts.filter(isWatched).map(nameOf);
  if (names.length === 0) return [];
  const subject = isAll
    ? "That covers"
    : `For ${names.length > 3 ? `${names.length} claims` : quoteAll(names)}, the check covers`;
  const processes = counted(scenario.nodes, "process", "processes");
  const faults = "any number of crashes, restarts, requests and lost or duplicated messages";
  return [`${subject} ${processes} in all terms, with any delays and ${faults}, but no lost disk or write.`];
}

/**
 * What a verdict of the graph for all terms covers, if there is one.
 *
 * @param isCovered - whether another sentence names the processes and the faults
 */
function describeAllTerms(result: Decision, isCovered: boolean): readonly string[] {
  const { verdicts, scenario, stopped } = result;
  const holding = verdicts.filter((one) => one.verdict === "holds" && !isWatched(one));
  const fields = [...new Set(holding.flatMap(({ trackedFields }) => trackedFields ?? []))];
  if (fields.length === 0 || stopped === "interrupted") return [];
  const processes = counted(scenario.nodes, "process", "processes");
  const faults = hazards(scenario).length === 0 ? "without faults" : "with these faults";
  if (verdicts.some((one) => isRefutable(one) && one.verdict !== "holds"))
    return isCovered ? [] : [`What holds for all terms was checked only for ${processes}, and ${faults}.`];
  const why = `${nameFollowedCode(result)} only compares, copies and raises ${quoteAll(fields)}, so every term is covered.`;
  return [isCovered ? why : `${why} But that is only for ${processes}, and ${faults}.`];
}

/** The subject of a sentence on the code that the tracker has followed. More requests may reach other code. */
function nameFollowedCode({ verdicts, scenario, requests }: Decision): string {
  if (requests === undefined && scenario.requests === 0) return "Your code";
  const tracked = verdicts.filter(
    (one) => isAskedWithRequests(one) && one.trackedFields !== undefined && !isWatched(one),
  );
  const counts = tracked.map(({ withRequests }) => withRequests?.same ?? 0);
  const most = Math.max(scenario.requests, counts.length === 0 ? 0 : Math.min(...counts));
  return most === 0 ? "Without requests, your code" : `With ${countRequests(most)}, your code`;
}

/** What a tally says of one claim and of several, the worst first. */
const outcomes = {
  violated: ["is violated", "are violated"],
  unseen: ["never happens", "never happen"],
  looping: ["may loop", "may loop"],
  undecided: ["is undecided", "are undecided"],
  forAllTerms: ["holds for all terms", "hold for all terms"],
  withoutRequests: ["holds for all terms without requests", "hold for all terms without requests"],
  holding: ["holds", "hold"],
  bounded: ["holds within bounds", "hold within bounds"],
  untested: ["was not tested", "were not tested"],
  unpromised: ["is not promised here", "are not promised here"],
} as const;

function findOutcome(one: Verdict): keyof typeof outcomes {
  if (one.verdict === "violated")
    return !isExpected(one) ? "untested" : one.kind === "sometimes" ? "unseen" : "violated";
  if (one.verdict === "undecided" && !isExpected(one)) return "unpromised";
  if ((one.longRun ?? one.longWalk) !== undefined) return "looping";
  if (one.verdict === "undecided") return "undecided";
  if (isUntested(one)) return "untested";
  if (one.verdict !== "holds") return "bounded";
  if (isForAllTermsWithoutRequests(one)) return "withoutRequests";
  return one.trackedFields === undefined ? "holding" : "forAllTerms";
}

/** Counts the claims by their verdicts, such as `“safe” is violated, 2 claims hold, 1 was not tested`. */
export function tally(verdicts: readonly Verdict[]): string {
  const shown = verdicts.filter((one) => one.witnessOf === undefined || (isExpected(one) && one.verdict !== "holds"));
  const parts: string[] = [];
  let hasNoun = false;
  for (const [outcome, [ofOne, ofSeveral]] of Object.entries(outcomes)) {
    const some = shown.filter((one) => findOutcome(one) === outcome);
    if (some.length === 0) continue;
    const isNamed: boolean = some.length === 1 && parts.length === 0;
    const subject = isNamed ? `“${nameOf(some[0]!)}”` : hasNoun ? some.length : counted(some.length, "claim");
    parts.push(`${subject} ${some.length === 1 ? ofOne : ofSeveral}`);
    hasNoun = !isNamed;
  }
  return parts.join(", ");
}

function describeChosenBounds({ covered, growth, scenario }: Decision, alarms: string | undefined): string {
  const { bounds } = covered!;
  const isOne = Object.keys(bounds).length === 1;
  const areAll = Object.keys(scenario.bounds).every((name) => name in bounds);
  const which = !areAll ? nameBounds(bounds) : isOne ? "this bound" : "these bounds";
  const cause = growth?.field ? `“${printable(growth.field)}” keeps growing` : "There are too many states";
  return [
    `no violation was found up to ${nameBounds({ ...scenario.bounds, ...bounds })}${alarms ? `, but ${alarms}` : ""}.`,
    `${cause}, so the checker chose ${which}.`,
    `To accept ${isOne ? "it" : "them"}, add ${writeBounds(bounds).join(" ")}.`,
  ].join(" ");
}

function nameBounds(bounds: Scenario["bounds"]): string {
  return listed(Object.entries(bounds).map(([name, most]) => `${printable(name.replace(/^state\./, ""))} ${most}`));
}

/** How far the searches went for the claims that are not violated, and why they went no further. */
function describeScope(result: Decision, advice: Advice): readonly string[] {
  const { verdicts, covered, growth, stopped } = result;
  const claims = verdicts.filter(({ kind }) => kind !== "sometimes");
  const isSettled = claims.length > 0 && !claims.some(isRefutable);
  const isRefutedElsewhere = isFinished(result) && claims.some((one) => isElsewhere(one, result.scenario));
  if (isSettled && (isRefutedElsewhere || (stopped === "decided" && advice.hasNotes !== true))) return [];
  // The search that gave the verdicts had ended before the interruption.
  if (stopped === "interrupted" && findMainSearch(result) !== result) return [];
  if (isFinished(result)) return [describeExtent(result, advice)];
  const open = verdicts.filter((one) => isExpected(one) && one.verdict === "undecided");
  const isEarned = verdicts.some(holdsWithinChosenBounds);
  const sentences = isGivenUp(result, advice) ? [] : [describeExtent(result, advice)];
  // A bound decides next to nothing about infinite runs.
  const needsBound = !isEarned && (open.length === 0 || !open.every(isAboutRuns));
  if (growth !== undefined && advice.wasWarned !== true)
    sentences.push(needsBound ? growthInWords(growth) : describeGrowth(growth));
  const bounds = nameBounds(findCommonBounds(verdicts));
  if (bounds !== "") sentences.push(`What holds within bounds was checked up to ${bounds}.`);
  if (covered !== undefined && needsBound && stopped !== "interrupted")
    sentences.push(
      `All states up to ${nameBounds({ ...result.scenario.bounds, ...covered.bounds })} were explored, too few for a verdict.`,
    );
  return sentences;
}
