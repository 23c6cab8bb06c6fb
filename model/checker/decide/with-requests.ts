/** What the rungs with requests add to a verdict on the given scenario. */
import type { Claim } from "../../../spec/claim.ts";
import { isTracked } from "../all-epochs/index.ts";
import type { Verdict } from "../explore/result.ts";
import { type Decision, isAskedWithRequests, isRefutable, leaveUndecided } from "./decision.ts";
import type { ClaimResult } from "./evidence.ts";
import type { Finding } from "./findings.ts";
import type { Inquiry } from "./inquiry.ts";
import { hasRequests, type Rung } from "./questions.ts";
import { obstacleCodes } from "./steps/all-terms.ts";

type WithRequests = NonNullable<Verdict["withRequests"]>;

/** A verdict that says how far it was decided with requests. */
export function addRequests(inquiry: Inquiry, claim: Claim, given: ClaimResult): ClaimResult {
  const { findings } = inquiry;
  const rungs = listAsked(inquiry);
  const hasAny = rungs.length > 0 || inquiry.given.scenario.requests > 0;
  if (claim.withoutRequests === true && hasAny) return leaveRequestsOut(inquiry, claim, given);
  if (rungs.length === 0 || given.verdict === "undecided") return given;
  const answers = rungs.flatMap((rung) => findings.findAnswer(claim.name, rung) ?? []).filter(isYes);
  if (claim.kind === "sometimes") {
    // What is promised may need more requests than a search has ended with.
    const isUnseen = given.verdict !== "holds" && given.notTested === undefined && given.claimed;
    return isUnseen && answers.at(-1)?.rung !== rungs.at(-1) ? leaveUndecided(given) : given;
  }
  if (!isRefutable(given)) return given;
  // If only requests reach the witness, only a search with as many can say that the claim holds.
  if (needsMoreRequests(inquiry, claim, answers.at(-1)?.rung ?? inquiry.given)) return leaveUndecided(given);
  const withRequests = countDecided(inquiry, given, answers);
  return {
    ...weakenLiveness(meetNeed(given, answers), answers),
    withRequests: addObstacle(inquiry, given, withRequests),
  };
}

/** Whether the witness of a claim was seen only with more requests than a rung has. */
function needsMoreRequests({ findings }: Inquiry, { witness }: Claim, rung: Rung): boolean {
  return witness !== undefined && findings.list(witness.name, "run").length > 0 && !findings.hasRun(witness, rung);
}

/** The verdict on a claim that is made only without requests. A run with one does not test it either. */
function leaveRequestsOut(inquiry: Inquiry, claim: Claim, given: ClaimResult): ClaimResult {
  const isUntested = given.verdict.startsWith("holds") && needsMoreRequests(inquiry, claim, inquiry.given);
  return { ...given, withoutRequests: true, ...(isUntested && { notTested: { witness: claim.witness!.name } }) };
}

/** With how many requests all states were searched for every claim that holds, and with how many some were. */
export function countRequests(inquiry: Inquiry, verdicts: readonly Verdict[]): Decision["requests"] {
  const { model, given, parameters, findings, budget } = inquiry;
  const rungs = listAsked(inquiry);
  if (rungs.length === 0) {
    const lacksRequests = given.scenario.requests === 0 && hasRequests(model, { scenario: given.scenario, parameters });
    return lacksRequests ? { explored: 0, tried: 0 } : undefined;
  }
  const isSearched = (rung: Rung): boolean => findings.listSearches(rung).length > 0;
  const hasEnded = (rung: Rung): boolean => findings.listSearches(rung).some(({ search }) => search.stopped === null);
  const isHunted = budget.moves > 0 && verdicts.some(isAskedWithRequests) && !inquiry.isOneSearch && !inquiry.isOver;
  const tried = rungs.findLast((rung) => isHunted || isSearched(rung))?.scenario.requests ?? 0;
  const counts = verdicts.flatMap(({ withRequests }) => withRequests?.same ?? []);
  return { explored: Math.min(rungs.findLast(hasEnded)?.scenario.requests ?? 0, ...counts), tried };
}

function listAsked({ rungs }: Inquiry): readonly Rung[] {
  return rungs.filter(({ change }) => change === "requests");
}

function isYes({ kind, scope, rung }: Finding): boolean {
  // No step tests the default bounds of a rung that no verdict needs.
  return kind === "all" || (kind === "bounded" && (scope !== "untested" || !rung.isRequired));
}

/** More requests include the runs with fewer. Bounds that leave nothing out without requests may do so with them. */
function countDecided({ findings, given: rung }: Inquiry, given: Verdict, answers: readonly Finding[]): WithRequests {
  const own = findings.findAnswer(given.claim, rung);
  const { bounds: widest = {} } = own?.kind === "bounded" ? own.search.scenario : {};
  const isNarrower = ({ kind, scope, search }: Finding): boolean =>
    kind === "bounded" &&
    (scope === "chosen" || own?.kind === "bounded") &&
    Object.entries(search.scenario.bounds).some(([name, most]) => most < (widest[name] ?? Number.POSITIVE_INFINITY));
  const wide = answers.filter((one) => !isNarrower(one));
  const narrower = answers.findLast((one) => one.scope === "chosen" && isNarrower(one));
  const count = (some: readonly Finding[]): number => some.at(-1)?.rung.scenario.requests ?? 0;
  return {
    same: count(wide.filter(({ kind }) => kind === "all" || kind === own?.kind)),
    withinBounds: count(wide),
    ...(narrower && { narrower: { requests: count([narrower]), bounds: narrower.bounds! } }),
  };
}

/** What a claim needs, such as a leader with an epoch, may appear only after a request. */
function meetNeed(given: ClaimResult, answers: readonly Finding[]): ClaimResult {
  const { notTested, ...tested } = given;
  const isMet = answers.some(({ verdict, scope }) => !("needs" in (verdict.notTested ?? {})) && scope !== "chosen");
  return notTested !== undefined && "needs" in notTested && isMet ? tested : given;
}

/** A claim about infinite runs that holds with requests may need luck with them, and may no longer be vacuous. */
function weakenLiveness(given: ClaimResult, answers: readonly Finding[]): ClaimResult {
  const { liveness } = given;
  if (liveness === undefined) return given;
  const all = [liveness, ...answers.flatMap(({ verdict }) => verdict.liveness ?? [])];
  const almostSurely = all.some((one) => one.almostSurely);
  const vacuous = all.every((one) => one.vacuous === liveness.vacuous) ? liveness.vacuous : null;
  return { ...given, liveness: { ...liveness, almostSurely, vacuous } };
}

/** Adds the place at which the tracker has given up only in runs with further requests. */
function addObstacle(inquiry: Inquiry, { claim, trackedFields }: Verdict, counts: WithRequests): WithRequests {
  if (trackedFields === undefined || !isTracked(inquiry.model)) return counts;
  const found = inquiry.graphs
    .listRefusals(listAsked(inquiry).at(-1)!.scenario)
    .filter(({ error: { code } }) => obstacleCodes.includes(code) && code !== "tracker-size")
    .filter(({ scenario }) => scenario.requests > counts.same)
    .find(({ refused }) => refused.length === 0 || refused.some(({ name }) => name === claim));
  return found === undefined ? counts : { ...counts, obstacle: found.error.message };
}
