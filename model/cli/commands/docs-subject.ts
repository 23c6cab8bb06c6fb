/** Turns the explorations of `interregnum docs` into the subject of a page. */

import { dirname, join } from "node:path";
import type { Claim } from "../../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { findCondition } from "../../catalogue/conditions/index.ts";
import { listUnmet } from "../../catalogue/conditions/search.ts";
import { findCrisis } from "../../catalogue/crises.ts";
import type { Entry } from "../../catalogue/entry.ts";
import { isLuckIn } from "../../catalogue/promised.ts";
import { addReason, findReasons } from "../../catalogue/reasons.ts";
import { asWidest, isOpenClaim, removeNeedlessPauses, usualStatesOfACell } from "../../checker/decide/index.ts";
import type { ClaimResult, Decision, Exploration } from "../../checker/index.ts";
import { findForeign } from "../../checker/semantics/foreign.ts";
import { asFound } from "../../matrix/answer.ts";
import { isCutWithRequests, lacksRequests } from "../../matrix/any-entry.ts";
import { findLongRunOf } from "../../matrix/cell-result.ts";
import { formatMark } from "../../matrix/marks.ts";
import { describeCast } from "../../output/pages/common-faults.ts";
import { escapeAroundCode, escapeText, writeCode } from "../../output/pages/markdown.ts";
import { sequenceDiagram } from "../../output/pages/pictures/sequence.ts";
import type { Explained } from "../../output/pages/subject.ts";
import {
  type Counterexample,
  type Explored,
  type Finding,
  listFailures,
  type SavedRun,
  type Subject,
} from "../../output/pages/subject.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { listQuotedCode } from "../../output/text/declarations.ts";
import { quoted } from "../../output/text/shell.ts";
import { standardClaimNames } from "../../output/text/standard-names.ts";
import type { Subject as Protocol } from "../load/subject.ts";
import { isShortest } from "../options/strategy.ts";
import { checkCommand, listChanges, writeFairness } from "../report/check-command.ts";
import { describeBounds, describeNarrowBounds, isForAllTermsWithoutRequests } from "../report/left-out.ts";
import { markOpen } from "../report/own-claims.ts";
import { renderedTrace } from "../report/trace-output.ts";
import type { Found } from "./docs-explore.ts";
import { origin, type Target } from "./docs-files.ts";
import { readSources } from "./docs-sources.ts";

/** Where the page is written, and where the command runs. */
interface Surroundings {
  readonly target: Target;
  readonly directory: string;
}

/** The subject of the page, without its roles. */
export function gatherSubject(
  protocol: Protocol,
  { claims: given, faults, recovery, answers, implied, hasEpochs, gaps, leftOut }: Found,
  { target, directory }: Surroundings,
): Subject {
  const { name, isBuiltIn } = protocol;
  const claims = isBuiltIn ? given.map((claim) => addReason(name, claim)) : given;
  const explored = faults.map((fault) => {
    const described = describeFault(fault, claims);
    return isBuiltIn ? removeEmptyTicks(described, fault, claims) : markUncalled(described, fault, claims);
  });
  const quotedCode = listQuotedCode(faults.map(({ decision }) => decision));
  const sources = readSources(protocol, directory, target.folder);
  const findCounterexample = (violated: Claim): Counterexample | undefined => {
    const claim = violated.name;
    const found = listFailures(explored, claim).flatMap(({ explored: one, finding }) => {
      const { entry, decision } = faults[explored.indexOf(one)]!;
      const verdict = decision.verdicts.find((other) => other.claim === claim)!;
      const { trace, evidence } = verdict;
      const { scenario } = evidence;
      const changes = listChanges(scenario, decision.scenario);
      const needs = changes.length === 0 ? undefined : `It needs ${changes.join(" ")}.`;
      // A defect comes first. Without faults, and without repeated messages, a trace is easier to follow.
      const effort = (finding.claimed ? 0 : 4) + (one.name === "calm" ? 0 : scenario.network === "duplicating" ? 2 : 1);
      const where = { scenario, parameters: decision.parameters };
      return trace === undefined ? [] : [{ explored: one, effort, needs, verdict, model: entry.model, where }];
    });
    const [easiest] = found.sort((a, b) => a.effort - b.effort);
    if (easiest === undefined) return undefined;
    const { verdict, model, where } = easiest;
    const trace = removeNeedlessPauses(model, where, violated, verdict.trace!);
    const readsDisk = trace.steps.some(({ action }) => action.type === "restart");
    return {
      explored: easiest.explored,
      needs: easiest.needs,
      trace,
      mayBeLonger: !isShortest(verdict),
      saved: saveRun({ ...verdict, trace }, protocol, { target, directory }),
      durable: readsDisk ? sources.findQuote("durable") : undefined,
    };
  };
  const explained = claims
    .filter(({ kind }) => kind !== "sometimes")
    .map((claim) => ({
      ...sources.explain(claim),
      standardName: isBuiltIn || isReadyMade(claim) ? standardClaimNames[claim.name] : undefined,
      counterexample: findCounterexample(claim),
      outlooks: faults.flatMap((fault) => findOutlook(fault, claim.name)),
    }));
  const original = explained.find(({ reasonFrom }) => reasonFrom !== undefined)?.reasonFrom;
  const { parameters } = faults[0]!.decision;
  return {
    ...{ file: target.name, origin, explored, recovery, title: name },
    opening: [
      `What ${writeCode(faults[0]!.entry.algorithm)} claims, and what the model checker found by running its code.${claims.length === 0 ? " The protocol has no claims yet." : ""}`,
      ...(parameters === null || parameters === undefined
        ? []
        : [`Parameters: ${writeCode(JSON.stringify(parameters))}`]),
      ...(original === undefined
        ? []
        : [
            `Some claims come from ${writeCode(original)}, with their reasons. Such a reason was written for the original, and may be wrong for changed code. The lines below it, and all results, are those of this protocol.`,
          ]),
      ...gaps.map(escapeText),
    ],
    election: answers && {
      answers,
      implied,
      recoveryLink: "#recovery-from-faults",
      epoch: hasEpochs ? "term" : undefined,
    },
    cast: describeCast(protocol.model),
    hasRequests: protocol.model.requests !== undefined,
    leftOut: leftOut.map((sentence) => escapeAroundCode(sentence, quotedCode)),
    claims: explained,
    examples: claims.filter(({ kind }) => kind === "sometimes"),
    terms: (isBuiltIn && findReasons(name)?.terms) || {},
    draw: (trace, title) => sequenceDiagram(trace, title),
  };
}

/** The counterexample of a verdict as a trace file. A browser cannot start the program of a foreign protocol. */
function saveRun(verdict: ClaimResult, protocol: Protocol, { target, directory }: Surroundings): SavedRun {
  // A trace file names its protocol by the path from its own folder.
  const file = join(target.folder, target.name, "run.json");
  const found = { verdict, trace: verdict.trace!, others: [verdict] };
  const command = findForeign(protocol.model.protocol) === undefined ? "explore" : "replay";
  return {
    text: renderedTrace({ format: "json", out: { path: file, file } }, found, protocol, directory),
    writeCommand: (path) =>
      `npx interregnum ${command} ${quoted(join(dirname(target.shown), path).replaceAll("\\", "/"))}`,
  };
}

/** A user's own claim may have the name of a built-in one, and mean something else. */
function isReadyMade({ name, formula }: Claim): boolean {
  return [atMostOneLeads(), oneLeaderPerEpoch()].some((ours) => ours.name === name && ours.formula === formula);
}

function findOutlook({ entry, decision }: Found["faults"][number], name: string): NonNullable<Explained["outlooks"]> {
  const verdict = decision.verdicts.find(({ claim }) => claim === name);
  if (verdict === undefined || !isOpenClaim(verdict)) return [];
  const run = findLongRunOf(verdict, decision.scenario);
  if (run !== undefined) return [{ fault: entry.crisis!, run }];
  return verdict.wayBack ? [{ fault: entry.crisis!, bounds: describeBounds(verdict.wayBack.bounds) }] : [];
}

function describeFault({ entry, decision }: Found["faults"][number], claims: Found["claims"]): Explored {
  const { verdicts, stopped, covered, coversAllLinks } = decision;
  const isBounded = verdicts.some(({ verdict }) => verdict === "holds within bounds");
  const { scenario, states, cut, relativeEpochs, isOneTerm } = asWidest(decision);
  // The searches with requests keep no counts. The page only asks whether a bound was reached.
  const leastCut = Math.max(cut, Number(verdicts.some(isCutWithRequests)));
  return {
    ...{
      scenario,
      states: covered?.states ?? states,
      ...(isOneTerm && covered === undefined && { isLocal: true }),
      cut: leastCut,
      relativeEpochs,
      ...(!isBounded && verdicts.some(({ trackedFields }) => trackedFields) && { hasAllTerms: true }),
      ...(coversAllLinks && { coversAllLinks }),
      isFault: true,
      name: entry.crisis!,
    },
    words: findCrisis(entry.crisis!).words,
    ...(stopped !== null && {
      stopped:
        covered === undefined ? describeStop(stopped) : `unfinished: all states with ${describeBounds(covered.bounds)}`,
    }),
    narrow: describeNarrowBounds(decision),
    findings: verdicts.map(({ claim, kind, verdict, notTested, claimed, steps = null }, index) => ({
      ...{ claim, claimed, steps, isLuck: isLuckIn(entry, claim) },
      ...describeRequests(entry, decision, verdicts[index]!),
      ...(isOpenClaim(verdicts[index]!) &&
        notTested === undefined && { outlook: formatMark(markOpen(verdicts[index]!)) }),
      ...(notTested === undefined || kind === "sometimes" ? { verdict } : { verdict: "not tested", reason: notTested }),
    })),
    writeCommand: (claim) => {
      const verdict = verdicts.find((one) => one.claim === claim)!;
      const explored = asFound(entry, verdict);
      return `${checkCommand(explored)}${writeFairness(explored, verdict)} ${writeClaimOption(claim, claims)}`;
    },
  };
}

/** What requests have to do with a result. */
function describeRequests({ model }: Entry, decision: Decision, verdict: ClaimResult): Partial<Finding> {
  const { requests } = verdict.evidence.scenario;
  if (verdict.verdict === "violated") return { needsRequest: requests > 0 && decision.scenario.requests === 0 };
  return {
    lacksRequests: lacksRequests(model, decision, verdict),
    isWholeWithoutRequests: verdict.isWholeWithoutRequests === true && isForAllTermsWithoutRequests(verdict),
  };
}

/** The search for a condition ends after so many states, since nobody can interrupt it. */
const mostConditionStates = 20_000;

/** As in the manual, a built-in claim gets a tick only where its condition was seen. */
function removeEmptyTicks(
  explored: Explored,
  { entry, decision }: Found["faults"][number],
  claims: Found["claims"],
): Explored {
  const { scenario, relativeEpochs, findings } = explored;
  const holding = findings.filter(({ verdict }) => verdict.startsWith("holds")).map(({ claim }) => claim);
  const ticked = claims.filter(({ name, kind }) => kind !== "sometimes" && holding.includes(name));
  const searched = { ...entry, scenario, relativeEpochs, parameters: decision.parameters };
  const unmet = listUnmet(searched, ticked, { maxStates: mostConditionStates });
  return {
    ...explored,
    findings: findings.map((finding) => {
      if (!unmet.includes(finding.claim)) return finding;
      const { words } = findCondition(entry.algorithm, ticked.find(({ name }) => name === finding.claim)!)!;
      return { ...finding, verdict: "not tested", reason: { needs: words } };
    }),
  };
}

/** Of a user's claims, only `leadsTo` has a known condition. It gets a tick only where that was seen. */
function markUncalled(
  explored: Explored,
  { entry, decision }: Found["faults"][number],
  claims: Found["claims"],
): Explored {
  const maxStates = Math.min(Math.max(explored.states, mostConditionStates), usualStatesOfACell);
  const findings = explored.findings.map((finding): Finding => {
    const claim = claims.find(({ name }) => name === finding.claim);
    if (claim?.kind !== "leadsTo" || !finding.verdict.startsWith("holds")) return finding;
    const { withRequests } = decision.verdicts.find((verdict) => verdict.claim === claim.name)!;
    const scenario = { ...explored.scenario, requests: withRequests?.withinBounds ?? explored.scenario.requests };
    const searched = { ...entry, scenario, relativeEpochs: false, symmetry: false, parameters: decision.parameters };
    if (listUnmet(searched, [claim], { maxStates }).length === 0) return finding;
    return {
      ...finding,
      verdict: "not tested",
      reason: { needs: "a state in which its first part is true, and none was seen" },
    };
  });
  return { ...explored, findings };
}

function describeStop(stopped: NonNullable<Exploration["stopped"]>): string {
  return stopped === "decided"
    ? "stopped when all claims were decided"
    : `unfinished: stopped at the limit of ${stopped}`;
}
