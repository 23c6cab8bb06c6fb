/**
 * Makes one decision of the findings. It runs no search.
 *
 * A claim gets the verdict of its best run if it has one, and else its answer on the given rung. The rungs with requests
 * then say how far that answer reaches. The counts are those of the last search that has seen all states.
 */
import type { Claim } from "../../../spec/claim.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { isClaimedIn, lacksNeed, markUntested } from "../explore/tested.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { canonical } from "../util/canonical-json.ts";
import { type Decision, leaveUndecided } from "./decision.ts";
import { addEvidence, type ClaimResult, nameMethod, readShown } from "./evidence.ts";
import { isPartOf } from "./facts.ts";
import type { Finding, RungSearch } from "./findings.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { addRequests, countRequests } from "./with-requests.ts";

/** The decision of all steps so far. At least one search must have ended. */
export function conclude(inquiry: Inquiry): Decision {
  const { given, claims, findings } = inquiry;
  const sources = claims.map((claim) => findSource(inquiry, claim));
  const main = chooseMain(inquiry, sources);
  const isCombined = sources.some((one) => one !== undefined && one.search !== main && isHere(inquiry, one));
  const namesMethod = isCombined || (!inquiry.isOneSearch && !["breadth", "diagrams"].includes(nameMethod(main)));
  const plain = claims.map((claim, i) => writeVerdict(inquiry, claim, sources[i], namesMethod));
  const results = markAgain(inquiry, plain).map((verdict, i) => backUp(verdict, sources[i], main));
  const tested = demandWitnesses(results, sources);
  const verdicts = tested.map((verdict, i) => addRequests(inquiry, claims[i]!, verdict));

  const searches = findings.listSearches(given).map(({ search }) => search);
  const stopped = explainStop(inquiry, main);
  const { growth: _, ...counts } = main;
  const growth = isFinished({ stopped }) ? undefined : searches.findLast((one) => one.growth)?.growth;
  const unused = [...new Set(searches.flatMap((one) => one.unused ?? []))];
  const covered = isFinished({ stopped }) ? undefined : findCovered(inquiry);
  const failover = readFailover(inquiry, sources);
  const requests = countRequests(inquiry, verdicts);
  return {
    ...counts,
    scenario: given.scenario,
    stopped,
    exhaustive: main.exhaustive && stopped === null,
    verdicts,
    ...(searches.some(({ leaderless }) => leaderless) && { leaderless: true }),
    ...(unused.length > 0 && { unused }),
    ...(growth && { growth }),
    ...(covered && { covered }),
    ...(failover && { failover }),
    ...(requests && { requests }),
  };
}

/** The verdicts that are known while the steps go on. A later step may change them. */
export function listVerdictsSoFar(inquiry: Inquiry): readonly Verdict[] {
  return inquiry.claims.flatMap((claim) => findSource(inquiry, claim)?.verdict ?? []);
}

/** The finding that gives a claim its verdict. */
function findSource(inquiry: Inquiry, { name }: Claim): Finding | undefined {
  const { findings, given } = inquiry;
  const rate = (run: Finding): readonly number[] => [
    Number(run.verdict.trace === undefined && run.verdict.kind !== "sometimes"),
    // A run in the given scenario needs no further option, and one that a search has found has its counts.
    run.search.scenario.nodes,
    Number(!hasFaultsOf(inquiry, run)),
    run.search.scenario.requests,
    run.verdict.steps ?? Number.POSITIVE_INFINITY,
    Number(run.scope === "narrow"),
  ];
  const isBetter = (one: Finding, other: Finding): boolean =>
    (rate(one).flatMap((number, i) => number - rate(other)[i]! || [])[0] ?? -1) < 0;
  const best = findings.list(name, "run").reduce<Finding | undefined>((kept, one) => {
    return kept === undefined || isBetter(one, kept) ? one : kept;
  }, undefined);
  const answer = findings.findAnswer(name, given);
  return best ?? (answer?.scope === "untested" && answer.kind === "bounded" ? undefined : answer);
}

function hasFaultsOf({ given }: Inquiry, { search }: RungSearch): boolean {
  return canonical({ ...search.scenario, bounds: {} }) === canonical({ ...given.scenario, bounds: {} });
}

/** Whether a search has run in the given scenario, or within further bounds that its verdicts name. */
function isHere({ given }: Inquiry, { search, bounds = {} }: RungSearch): boolean {
  return (
    canonical(search.scenario) === canonical({ ...given.scenario, bounds: { ...given.scenario.bounds, ...bounds } })
  );
}

/** The search whose counts the decision has. */
function chooseMain(inquiry: Inquiry, sources: readonly (Finding | undefined)[]): Exploration {
  const all = inquiry.findings.listSearches(inquiry.given);
  const wide = all.filter((one) => one.scope !== "narrow" && one.scope !== "chosen");
  const here = wide.filter((one) => isHere(inquiry, one));
  const isWhole = ({ search }: RungSearch): boolean => search.stopped === null;
  const isUsed = ({ search }: RungSearch): boolean => sources.some((source) => source?.search === search);
  const isPlain = ({ search }: RungSearch): boolean => !search.relativeEpochs && !search.isOneGraph && !search.rounds;
  const furthest = (some: readonly RungSearch[]): RungSearch | undefined =>
    some.toSorted((a, b) => a.search.states - b.search.states).at(-1);
  const uncut = all.filter(({ search }) => search.exhaustive && hasFaultsOf(inquiry, { ...all[0]!, search }));
  const whole = here.findLast(isWhole) ?? wide.filter(isUsed).findLast(isWhole) ?? uncut.at(-1);
  const unfinished = furthest(here.filter((one) => isPlain(one) && !isWhole(one)));
  const decided = here.findLast(({ search }) => search.stopped === "decided" || search.stopped === "violated");
  if (inquiry.isInterrupted && !isAnswered(inquiry)) return (furthest(here) ?? all[0]!).search;
  if (!isAnswered(inquiry)) return ((inquiry.hasFailed ? decided : undefined) ?? unfinished ?? whole ?? all[0]!).search;
  return (whole ?? decided ?? unfinished ?? all[0]!).search;
}

/** Whether the given scenario has said all that it can about each claim. Bounds of the checker's choice do not count. */
function isAnswered({ claims, findings, given }: Inquiry): boolean {
  const hasEnded = findings.listSearches(given).some(({ search, scope }) => scope !== "narrow" && isFinished(search));
  const hasAnswer = (claim: Claim): boolean =>
    findings.list(claim.name, "run").length > 0 ||
    (findings.findAnswer(claim.name, given)?.scope ?? "chosen") !== "chosen";
  return claims.length === 0
    ? hasEnded
    : claims.every((claim) => hasAnswer(claim) || isLeftOpen(findings, claim, given));
}

/** A search that has seen all states may still leave a claim undecided, as one with merged gaps does. */
function isLeftOpen(findings: Inquiry["findings"], { name }: Claim, given: Inquiry["given"]): boolean {
  const { search, scope } = findings.listSearches(given)[0]!;
  return scope === "given" && search.stopped === null && search.verdicts.some(({ claim }) => claim === name);
}

function explainStop(inquiry: Inquiry, main: Exploration): Exploration["stopped"] {
  if (inquiry.isInterrupted) return "interrupted";
  if (isAnswered(inquiry)) return isFinished(main) || inquiry.options.toTheEnd === true ? main.stopped : "decided";
  if (inquiry.hasFailed) return "violated";
  return isFinished(main) ? "states" : main.stopped;
}

/** The greatest chosen bounds within which all states were explored. */
function findCovered({ findings, given }: Inquiry): Decision["covered"] {
  const ended = findings.listSearches(given).filter(({ search, bounds }) => bounds && search.stopped === null);
  const last = ended.findLast(({ scope }) => scope === "chosen") ?? ended.at(-1);
  return last && { bounds: last.bounds!, states: last.search.states };
}

function writeVerdict(inquiry: Inquiry, claim: Claim, source: Finding | undefined, namesMethod: boolean): Verdict {
  const { model, given, parameters, claims, findings, options } = inquiry;
  const { scenario } = given;
  const { name, kind, under } = claim;
  const owners = claims.filter(({ witness }) => witness?.name === name).map((owner) => owner.name);
  const witnessOf = owners.length > 0 && { witnessOf: owners };
  const longWalk = source?.kind === "run" ? undefined : findings.list(name, "suspect")[0]?.verdict.longWalk;
  const isShown =
    longWalk !== undefined && options.reportsLongRun?.(name) !== false && !isCleared(inquiry, name, longWalk);
  const wayBack = findings.list(name, "way back")[0]?.verdict.wayBack;
  const hints = { ...(isShown && { longWalk }), ...(wayBack && source?.kind !== "run" && { wayBack }) };
  if (source !== undefined) {
    const { witnessOf: _, ...verdict } = source.verdict;
    const isChosen = source.bounds !== undefined && source.kind !== "all";
    const origin = (namesMethod || isChosen) && isHere(inquiry, source) && describeOrigin(source);
    return { ...origin, ...verdict, ...witnessOf, ...(isChosen && { bounds: source.bounds! }), ...hints };
  }
  // The first search knows what a claim needs, such as leaders with epochs.
  const first = findings.listSearches(given)[0]!.search.verdicts.find((one) => one.claim === name);
  const claimed = isClaimedIn(
    claim,
    { scenario, configurations: configurationsOf(model, scenario.nodes, parameters) },
    model,
  );
  const about = first ?? { ...identifyClaim(claim), kind, claimed, under };
  return { ...about, verdict: "undecided", ...witnessOf, ...hints };
}

/** Whether a search has shown that the claim holds in a scenario that has the long run. */
function isCleared({ findings }: Inquiry, name: string, { scenario }: NonNullable<Verdict["longWalk"]>): boolean {
  return findings.list(name, "all").some(({ rung }) => isPartOf(scenario, { ...rung.scenario, bounds: {} }));
}

/** The kind of the search, and for a violation what it takes to run that again. */
function describeOrigin({ search, verdict, kind, bounds }: Finding): Pick<Verdict, "decidedBy" | "foundWith"> {
  const { symmetry, relativeEpochs, states, walks } = search;
  const decidedBy = bounds === undefined ? nameMethod(search) : "bounded";
  const isSearched = kind === "run" && verdict.kind !== "sometimes" && verdict.decidedBy === undefined;
  return { decidedBy, ...(isSearched && { foundWith: { symmetry, relativeEpochs, states, ...(walks && { walks }) } }) };
}

/** A verdict with the search that has given it. An open one gets the search whose counts the decision has. */
function backUp(verdict: Verdict, source: Finding | undefined, main: Exploration): ClaimResult {
  if (source === undefined) return addEvidence(verdict, main);
  const chosenBy = source.bounds !== undefined ? "checker" : source.scope === "given" ? "caller" : "model";
  const { evidence } = addEvidence(verdict, source.search, readShown(verdict, chosenBy));
  const method = source.bounds === undefined ? evidence.method : "bounded";
  return { ...verdict, evidence: { ...evidence, method, ...(source.isFitted && { isFitted: true }) } };
}

/** Says again which claims were not tested, since a claim and its witness may have been decided by different searches. */
function markAgain({ model, claims, given, parameters }: Inquiry, verdicts: readonly Verdict[]): readonly Verdict[] {
  const { scenario } = given;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const marked = markUntested(verdicts, claims, { scenario, configurations });
  return verdicts.map((verdict, i) => (lacksNeed(verdict) ? verdict : marked[i]!));
}

/** Within other bounds than the caller's, only a witness within them tests a claim. */
function demandWitnesses(
  results: readonly ClaimResult[],
  sources: readonly (Finding | undefined)[],
): readonly ClaimResult[] {
  return results.map((one, i) => {
    const source = sources[i];
    const lack = source?.kind === "bounded" && source.scope !== "given" ? source.verdict.notTested : undefined;
    const witness = results.find(({ claim }) => lack !== undefined && "witness" in lack && claim === lack.witness);
    if (witness?.verdict !== "holds") return one;
    return source!.scope === "chosen" || witness.claimed ? leaveUndecided(one) : { ...one, notTested: lack! };
  });
}

/** Whether the default bounds have passed their test; `undefined` if no verdict depends on that. */
function readFailover(inquiry: Inquiry, sources: readonly (Finding | undefined)[]): Decision["failover"] {
  const { findings, given, claims, hasDefaultBounds, isOver } = inquiry;
  const scopes = claims
    .flatMap((claim, i) => (sources[i]?.kind === "run" ? [] : (findings.findAnswer(claim.name, given) ?? [])))
    .filter(({ kind, scope }) => kind === "bounded" && scope !== "chosen")
    .map(({ scope }) => scope);
  if (!hasDefaultBounds || isOver || scopes.length === 0) return undefined;
  return scopes.includes("untested") ? "missing" : "had";
}
