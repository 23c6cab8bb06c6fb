/** The paragraph of a report that says whether the check has passed, and why it ends with its status. */
import { describeMissingFault } from "../../catalogue/missing-fault.ts";
import { isAboutRuns, isFinished, isOpenClaim, isRefutable } from "../../checker/decide/index.ts";
import { type Decision, type Exploration, judge, type Scenario, type Verdict } from "../../checker/index.ts";
import { hazards } from "../../checker/semantics/scenario.ts";
import { quoteAll } from "../../output/text/declarations.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Paint } from "../process/terminal.ts";
import { describeAlarms } from "./alarms.ts";
import { describeGrowth, growthInWords } from "./growth.ts";
import { countRequests, holdsWithinChosenBounds, isForAllTermsWithoutRequests, writeBounds } from "./left-out.ts";
import { isUntested } from "./own-claims.ts";
import {
  type Advice,
  describeExtent,
  findDecidingSearch,
  findWidestSearch,
  isGivenUp,
  restsOnRecorded,
} from "./summary.ts";
import { describeUnpromised } from "./unpromised.ts";
import { isExpected, nameOf } from "./verdicts.ts";

/**
 * The exit status of `check`. An interruption comes before a violation, because the rest was not explored.
 *
 * @param isSmoke - whether an unfinished exploration also ends with 0 if it found no violation
 * @param named - the claims that were asked for by name. If one of them was not tested, the question is still open
 */
export function statusOf(result: Exploration, isSmoke = false, named: readonly string[] = []): ExitStatus {
  const { outcome } = judge(result, { countsUnclaimed: true, mustBeTested: named, isSmoke });
  return result.stopped === "interrupted" ? 3 : ({ passed: 0, failed: 1, open: 3 } as const)[outcome];
}

/** The label of a pass in which a user's protocol can get stuck, or can have two leaders. */
export const passedWithWarnings = "Passed with warnings";

/** The words that begin a result, such as `Failed (exit status 1):`. */
export function labelResult(word: string, status: ExitStatus, paint: Paint): string {
  const colour = word === "Passed" ? "green" : word === "Failed" ? "red" : "yellow";
  return `${paint("bold", paint(colour, word))} (exit status ${status}):`;
}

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
  const status = statusOf(result, advice.isSmoke, advice.mustBeTested);
  const alarms = describeAlarms(result, advice);
  if (lacksOnlyBounds(result) && status === 3) return [describeChosenBounds(result, alarms, paint)];
  const isExcused = status !== statusOf(result, false, advice.mustBeTested);
  const word = isExcused ? "No violation found" : chooseWord(result, status);
  const opening = word === "Undecided" && result.verdicts.length > 0 ? "no violation was found; " : "";
  const counts = `${opening}${tally(result.verdicts) || "there is no claim to check"}`;
  const label = labelResult(word === "Passed" && alarms ? passedWithWarnings : word, status, paint);
  const isUnpromised = status === 1 && advice.isNamed !== true && judge(result).failed.length === 0;
  const sentences = isUnpromised
    ? [paint("bold", describeUnpromised(result, advice)), explainUnpromised(result)]
    : [
        `${label} ${alarms ? `${alarms}; ` : ""}${counts}.`,
        ...(isExcused ? ["That is no pass, but --smoke accepts it."] : explainStatus(result, status, advice)),
      ];
  const allTerms = describeAllTerms(result);
  const isSaid = allTerms.length > 0 && findDecidingSearch(result).isOneGraph === true && advice.hasNotes !== true;
  const scope = isSaid ? [] : describeScope(result, advice);
  return [...(isUnpromised ? sentences : [sentences.join(" ")]), ...scope, ...allTerms];
}

/** Why the status is 1, although no promise is broken. */
function explainUnpromised({ verdicts }: Decision): string {
  const counting = verdicts.filter(isExpected);
  const violated = tally(counting.filter(({ verdict }) => verdict === "violated"));
  const open = tally(counting.filter(isOpenClaim));
  return [
    `The exit status is 1, because it also counts what is not promised here: ${violated}.`,
    ...(open === "" ? [] : [`Besides, ${open}.`]),
    "To count only promises, add --claimed.",
  ].join(" ");
}

/** What a verdict for all terms covers, if there is one. */
function describeAllTerms(result: Decision): readonly string[] {
  const { verdicts, scenario, stopped } = result;
  const fields = [...new Set(verdicts.flatMap((one) => (one.verdict === "holds" && one.trackedFields) || []))];
  if (fields.length === 0 || stopped === "interrupted") return [];
  const processes = counted(scenario.nodes, "process", "processes");
  const faults = hazards(scenario).length === 0 ? "without faults" : "with these faults";
  if (verdicts.some((one) => isRefutable(one) && one.verdict !== "holds"))
    return [`What holds for all terms was checked only for ${processes}, and ${faults}.`];
  return [
    `${nameFollowedCode(result)} only compares, copies and raises ${quoteAll(fields)}, so every term is covered. But that is only for ${processes}, and ${faults}.`,
  ];
}

/** The subject of a sentence on the code that the tracker has followed. More requests may reach other code. */
function nameFollowedCode({ verdicts, scenario, requests }: Decision): string {
  if (requests === undefined && scenario.requests === 0) return "Your code";
  const tracked = verdicts.filter((one) => isRefutable(one) && one.trackedFields !== undefined);
  const counts = tracked.map(({ withRequests }) => withRequests?.same ?? 0);
  const most = Math.max(scenario.requests, counts.length === 0 ? 0 : Math.min(...counts));
  return most === 0 ? "Without requests, your code" : `With ${countRequests(most)}, your code`;
}

function chooseWord({ verdicts, stopped }: Decision, status: ExitStatus): string {
  if (stopped === "interrupted") return "Interrupted";
  if (status === 1) return "Failed";
  if (status === 3) return "Undecided";
  const claims = verdicts.filter(isExpected).filter(({ witnessOf }) => witnessOf === undefined);
  if (claims.some(isOpenClaim)) return "Open";
  return claims.every(isUntested) ? "Nothing tested" : "Passed";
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
  if (isOpenClaim(one)) return (one.longRun ?? one.longWalk) === undefined ? "undecided" : "looping";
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

/** A sentence if the status is not the one that the verdicts suggest. */
function explainStatus(
  result: Decision,
  status: ExitStatus,
  { mustBeTested, missingFault }: Advice,
): readonly string[] {
  if (result.stopped === "interrupted")
    return result.verdicts.some(({ verdict }) => verdict.startsWith("holds"))
      ? ["What holds is only provisional."]
      : [];
  if (status === 0 && result.verdicts.filter(isExpected).some(isOpenClaim))
    return ["A long run is no counterexample, so it does not change the status."];
  if (status === 3 && missingFault !== undefined)
    return [`The crisis was not tried, since ${describeMissingFault(missingFault)}.`];
  if (status === 3 && mustBeTested !== undefined && statusOf(result) === 0)
    return ["A claim that --claim names must be tested."];
  return [];
}

function describeChosenBounds(
  { covered, growth, scenario }: Decision,
  alarms: string | undefined,
  paint: Paint,
): string {
  const { bounds } = covered!;
  const isOne = Object.keys(bounds).length === 1;
  const areAll = Object.keys(scenario.bounds).every((name) => name in bounds);
  const which = !areAll ? nameBounds(bounds) : isOne ? "this bound" : "these bounds";
  const cause = growth?.field ? `“${printable(growth.field)}” keeps growing` : "There are too many states";
  return [
    paint(
      "bold",
      `No violation up to ${nameBounds({ ...scenario.bounds, ...bounds })}${alarms ? `, but ${alarms}` : ""}.`,
    ),
    `${cause}, so the checker chose ${which}, and exits with status 3.`,
    `To accept ${isOne ? "it" : "them"} as a pass, add ${writeBounds(bounds).join(" ")}.`,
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
  const isRefutedElsewhere = isFinished(result) && findWidestSearch(result) !== findDecidingSearch(result);
  if (isSettled && (isRefutedElsewhere || (stopped === "decided" && advice.hasNotes !== true))) return [];
  // The search that gave the verdicts had ended before the interruption.
  if (stopped === "interrupted" && findDecidingSearch(result) !== result) return [];
  if (isFinished(result)) return [describeExtent(result, advice)];
  const open = verdicts.filter((one) => isExpected(one) && one.verdict === "undecided");
  const isEarned = verdicts.some(holdsWithinChosenBounds);
  const sentences = isGivenUp(result, advice) ? [] : [describeExtent(result, advice)];
  // A bound decides next to nothing about infinite runs.
  const needsBound = !isEarned && (open.length === 0 || !open.every(isAboutRuns));
  if (growth !== undefined && advice.wasWarned !== true)
    sentences.push(needsBound ? growthInWords(growth) : describeGrowth(growth));
  const bounded = restsOnRecorded(result) ? result.trial!.recorded! : (result.trial?.raised ?? result);
  const given = bounded.scenario.bounds;
  const holding = verdicts.filter(({ verdict }) => verdict === "holds within bounds");
  const bounds = nameBounds({ ...given, ...(isEarned && covered?.bounds) });
  if (holding.length > 0 && bounds !== "") sentences.push(`What holds within bounds was checked up to ${bounds}.`);
  if (covered !== undefined && needsBound && stopped !== "interrupted")
    sentences.push(
      `All states up to ${nameBounds({ ...given, ...covered.bounds })} were explored, too few for a verdict.`,
    );
  return sentences;
}
