/** The end of a plain `check`: its status with the cause, what a pass covers, and the next step. */
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { calm, transientFaults } from "../../../spec/crisis.ts";
import { isAboutRuns, isAskedWithRequests, isUntested } from "../../checker/decide/index.ts";
import type { ClaimResult, Reason, Scenario } from "../../checker/index.ts";
import { hazards, nameHazards } from "../../checker/semantics/scenario.ts";
import { listClaimArguments } from "../../output/text/claim-names.ts";
import { describeDeclarations, quoteAll } from "../../output/text/declarations.ts";
import { linksAsTyped } from "../../output/text/links.ts";
import { nameFaultsOfRun, writeMilderClaim } from "../../output/text/needed-faults.ts";
import { capitalize, counted, listed, plainName } from "../../output/text/words.ts";
import { isCombination } from "../../promises/questions.ts";
import type { FaultResult, PromiseDecision } from "../../promises/summary.ts";
import type { Paint } from "../process/terminal.ts";
import { describeRecovery } from "./alarms.ts";
import { type Call, type NextStep, repeatOptions, suggestPlaying } from "./ending.ts";
import { describeGrowth } from "./growth.ts";
import {
  countRequests,
  describeBounds,
  describeIsolation,
  describeMissingRoom,
  describeNarrowBounds,
  describePause,
  findCommonBounds,
} from "./left-out.ts";
import { describeHunt, describeOtherParameters } from "./random-runs.ts";
import type { Told } from "./report.ts";
import { exitStatuses, judgeCheck, labelResult } from "./status.ts";
import { nameOf } from "./verdicts.ts";

/** What the report needs beside the decision. */
export interface AboutPromises extends Told {
  /** Whether the model is a user's, and no election. */
  readonly isLeaderless: boolean;
  /** The number of processes for which a claim needs a yes. */
  readonly nodes: number;
}

/** The result. Each text begins a line. */
export function describePromises(result: PromiseDecision, told: AboutPromises, paint: Paint): readonly string[] {
  const label = labelResult(exitStatuses[judgeCheck(result, told).outcome], paint);
  const { outcome, failed, open, reasons = [] } = judgeCheck(result, { ...told, isSmoke: false });
  const [first, ...rest] =
    outcome === "failed"
      ? describeFailure(failed[0] as ClaimResult, result, told)
      : outcome === "passed"
        ? describePass(result)
        : describeOpen(open.map(nameOf), reasons, result, told);
  const notes = outcome === "failed" ? describeIsolation([result]) : describePause([result]);
  const leaders =
    outcome === "passed" && told.isLeaderless
      ? ["No process ever leads, so it counts as no election. If it is one, add oneLeadsForGood() to its claims."]
      : [];
  return [`${label} ${first}`, ...rest, ...leaders, ...notes, ...describeDeclarations([result])];
}

function describeFailure(verdict: ClaimResult, result: PromiseDecision, told: AboutPromises): readonly string[] {
  const { trace, kind, evidence } = verdict;
  const { scenario } = evidence;
  const name = `“${nameOf(verdict)}”`;
  if (kind === "sometimes" || trace === undefined) return describeAbsence(verdict, told);
  const requests = trace.steps.filter(({ action }) => action.type === "request").length;
  const isLarger = scenario.nodes > told.nodes;
  const needs = [
    ...(isLarger ? [`${scenario.nodes} processes`] : []),
    ...(requests > 0 ? [counted(requests, "request")] : []),
  ];
  const where = `${nameFaultsOfRun(trace, scenario)}${needs.length === 0 ? "" : `, with ${listed(needs)}`}`;
  const what = verdict.claim === epochsTellLeadersApart().name ? twoLeaders : describeRecovery(result, told);
  return [
    `${name} is violated ${where}${what === undefined ? "" : `: ${what}`}.`,
    ...describeOtherParameters(result),
    ...suggestSize(scenario, told),
    ...suggestPremises(verdict, result),
  ];
}

function describeAbsence(verdict: ClaimResult, told: AboutPromises): readonly string[] {
  const { scenario } = verdict.evidence;
  const faults = nameHazards(hazards(scenario));
  const where = faults.length === 0 ? "without faults" : `under ${listed(faults)}`;
  const size = suggestSize(scenario, told);
  const isOwn = size.length === 0 && verdict.witnessOf === undefined;
  const advice =
    faults.length === 0
      ? "If it needs a fault, give it premises, such as { under: [leaderCrash] }."
      : "If it needs more faults than one, give it { under: [] }, and ask for it with --claim and those faults.";
  return [
    `“${nameOf(verdict)}” never happens with ${counted(scenario.nodes, "process", "processes")} ${where}, although it is promised.`,
    ...size,
    ...(isOwn ? [advice] : []),
  ];
}

function suggestSize({ nodes }: Scenario, { nodes: usual }: AboutPromises): readonly string[] {
  return nodes > usual ? [`If the protocol is only meant for ${usual} processes, add --nodes ${usual}.`] : [];
}

const twoLeaders = "two processes can lead, and no epoch tells them apart (a split brain)";

/** The line that withdraws a promise which the user may not have meant. */
function suggestPremises(
  { claim, under, trace, evidence }: ClaimResult,
  { implied }: PromiseDecision,
): readonly string[] {
  const isImplied = implied.includes(claim);
  const isDefault = claim === oneLeadsForGood().name && under.some(({ name }) => name === transientFaults.name);
  if (!isImplied && !isDefault) return [];
  return [
    isImplied
      ? "Every election promises that, unless its model says otherwise. If yours promises less, add this to its claims:"
      : `That claim is promised under ${transientFaults.words}. If you promise less, give it premises:`,
    `  ${writeMilderClaim(claim, trace!, evidence.scenario)},`,
  ];
}

function describePass(result: PromiseDecision): readonly string[] {
  const holding = result.verdicts.filter((one) => !isUntested(one));
  const untested = result.verdicts.length - holding.length;
  const promises = holding.length === 1 ? `“${nameOf(holding[0]!)}” holds` : `${holding.length} promises hold`;
  const rest = untested === 0 ? "" : `, and ${untested} ${untested === 1 ? "was" : "were"} not tested`;
  return [`${promises}${rest}.`, ...describeCoverage(result), ...describeHunt(result)];
}

/** The processes, the faults, the requests and the bounds for which the promises hold. */
function describeCoverage(result: PromiseDecision): readonly string[] {
  const { scenario, verdicts, promises } = result;
  const hasFaults = (some: typeof promises): boolean => some.some(({ crisis }) => crisis !== calm.name);
  const atOnce = verdicts.filter(({ claim }) =>
    hasFaults(promises.filter((one) => one.claim === claim && one.isForAll)),
  );
  const bounds = describeBounds(findCommonBounds(verdicts));
  const parts = [
    `${counted(scenario.nodes, "process", "processes")} ${hasFaults(promises) ? "under each promised fault, one at a time" : "without faults"}`,
    ...describeRequests(result),
    ...(bounds === "" ? [] : [`within ${bounds} where a line says so`]),
  ];
  const names = atOnce.length > 3 ? `${atOnce.length} claims` : quoteAll(atOnce.map(nameOf));
  const any = "any delays, and any number of crashes, restarts, requests and lost or duplicated messages at once";
  return [
    `That covers ${parts.join(", ")}.`,
    ...describeCombinations(promises),
    ...(atOnce.length === 0 ? [] : [`For ${names} it covers ${any}.`]),
  ];
}

/** The combinations of faults under which claims have needed a search of their own. */
function describeCombinations(promises: readonly FaultResult[]): readonly string[] {
  const combined = promises.filter(({ crisis }) => isCombination(crisis));
  const crises = [...new Set(combined.map(({ crisis }) => crisis))];
  return crises.length === 0 ? [] : [`Where it is promised, safety also holds under ${crises.join(", and under ")}.`];
}

function describeRequests({ scenario, verdicts, requests }: PromiseDecision): readonly string[] {
  if (requests === undefined && scenario.requests === 0) return [];
  const counts = verdicts.filter(isAskedWithRequests).flatMap(({ withRequests }) => withRequests?.withinBounds ?? []);
  const most = Math.max(scenario.requests, counts.length === 0 ? 0 : Math.min(...counts));
  if (most === 0) return ["without requests"];
  const others = verdicts.filter(({ withoutRequests }) => withoutRequests).map(nameOf);
  return [`with ${countRequests(most)}${others.length === 0 ? "" : ` (none for ${quoteAll(others)})`}`];
}

/** @param names - those of the open claims */
function describeOpen(
  names: readonly string[],
  reasons: readonly Reason[],
  result: PromiseDecision,
  told: AboutPromises,
): readonly string[] {
  if (reasons.includes("interrupted")) return ["the check was interrupted. So far, no promise is broken."];
  const isAccepted = judgeCheck(result, { ...told, isSmoke: true }).outcome === "passed";
  const open = names.length > 3 ? `${names.length} promises` : quoteAll(names);
  const explanations = reasons.flatMap((reason) => explainReason(reason, result, told, names.length > 0));
  const isGivenUp = result.promises.some(({ verdict }) => verdict === "not searched");
  return [
    `no promise was found broken${names.length === 0 ? "" : `, but ${open} ${names.length === 1 ? "is" : "are"} not decided`}.`,
    ...explanations,
    ...(isGivenUp ? ["Under the faults that a line does not name, such a promise had only random runs."] : []),
    ...(names.length === 0 ? [] : describeHunt(result)),
    ...(!isAccepted ? [] : [told.isSmoke ? "That is enough for --smoke." : "To accept that in CI, add --smoke."]),
  ];
}

function explainReason(
  reason: Reason,
  result: PromiseDecision,
  told: AboutPromises,
  hasOpenClaim: boolean,
): readonly string[] {
  const { growth, verdicts } = result;
  switch (reason) {
    case "may loop": {
      const looping = verdicts.filter(({ longWalk }) => longWalk !== undefined);
      const lines = looping.flatMap((one) =>
        suggestPremises(
          { ...one, trace: one.longWalk!.trace, evidence: { ...one.evidence, scenario: one.longWalk!.scenario } },
          result,
        ),
      );
      const sizes = looping.flatMap(({ longWalk }) => suggestSize(longWalk!.scenario, told));
      return ["The livelock above is only suspected, but it rules out a pass.", ...new Set(sizes), ...lines];
    }
    case "undecided":
      if (cutsInfiniteRuns(result)) return ["Bounds cut runs short, so they decide no claim about infinite runs."];
      if (verdicts.every(({ verdict, kind }) => verdict !== "undecided" || kind === "sometimes") && hasOpenClaim)
        return [describeUnseen(result)];
      if (
        verdicts.every(({ verdict, withRequests }) => verdict !== "undecided" || withRequests !== undefined) &&
        hasOpenClaim
      )
        return ["Only the runs with requests are not decided there. To leave them out, add --requests 0."];
      return [growth === undefined ? "There are too many states. --max-states allows more." : describeGrowth(growth)];
    case "no room":
      return [`The bound ${describeMissingRoom(result)}. Raise that --bound, or leave it out.`];
    case "no failover":
      return [`${capitalize(describeNarrowBounds(result)!)}. Give a higher --bound, so that a second election fits.`];
    case "not tested":
      return ["A claim that --claim names must be tested."];
    case "nothing tested":
      return hasOpenClaim ? [] : ["A pass needs a claim of the model that is promised and tested."];
    default:
      return [];
  }
}

/** Whether bounds keep a claim about infinite runs open. No longer search within them can decide it. */
function cutsInfiniteRuns({ scenario, verdicts }: PromiseDecision): boolean {
  const hasBounds = Object.keys(scenario.bounds).length > 0;
  return hasBounds && verdicts.some(({ verdict, kind }) => verdict === "undecided" && isAboutRuns({ kind }));
}

/** For a `sometimes` that was neither seen nor ruled out. */
function describeUnseen({ scenario, requests }: PromiseDecision): string {
  const remedies = [
    ...(requests === undefined ? [] : ["more --requests"]),
    ...(Object.keys(scenario.bounds).length === 0 ? [] : ["a higher --bound"]),
    "a higher --max-states",
  ];
  return `No run was found in which it happens. It may need ${listed(remedies, "or")}.`;
}

/** The options that write something. A suggested command has its own. */
const notRepeated: readonly string[] = ["trace", "trace-out", "junit", "github", "notes", "progress", "smoke"];

/** `undefined` after a pass. */
export function suggestNextStep(result: PromiseDecision, told: AboutPromises, call: Call): NextStep | undefined {
  const { outcome, failed, reasons = [] } = judgeCheck(result, told);
  const again = ["check", call.subject, ...repeatOptions(call, (name) => !notRepeated.includes(name))];
  if (outcome === "passed" || result.stopped === "interrupted") return undefined;
  if (failed[0]?.trace !== undefined) return suggestPlaying(result, call, again);
  if (outcome === "failed") {
    const last = result.promises.findLast(({ verdict }) => verdict !== "not searched");
    return ["see which events never come", [...again, ...(last ? nameScenario(last, told) : []), "--profile"]];
  }
  const isCutByUser = call.options.some(([name]) => name === "bound") && cutsInfiniteRuns(result);
  if (isCutByUser || reasons.includes("no room") || reasons.includes("no failover")) {
    const others = repeatOptions(call, (name) => name !== "bound" && !notRepeated.includes(name));
    return ["check it without your bounds", ["check", call.subject, ...others]];
  }
  // If something grows without end, no search decides a claim about infinite runs.
  const hopeless = result.growth === undefined ? [] : result.verdicts.filter(isAboutRuns).map(({ claim }) => claim);
  const open = result.promises.find(({ claim, verdict }) => verdict === "undecided" && !hopeless.includes(claim));
  if (open === undefined) return undefined;
  const others = call.options.some(([name]) => name === "claim")
    ? []
    : listClaimArguments(open.claim, told.claims ?? []);
  return ["give the first open question a longer search", [...again, ...nameScenario(open, told), ...others]];
}

/** The options of `check` for the scenario of a question. */
function nameScenario({ crisis, scenario: { nodes, links } }: FaultResult, told: AboutPromises): readonly string[] {
  if (links !== null) return ["--links", linksAsTyped(links)];
  return nodes > told.nodes ? ["--crisis", calm.name, "--nodes", String(nodes)] : ["--crisis", plainName(crisis)];
}
