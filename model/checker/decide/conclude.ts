/**
 * Makes one decision of the findings. It runs no search.
 *
 * A claim gets the verdict of its best run if it has one, and else its answer on the given rung. The rungs with requests
 * then say how far that answer reaches. The counts are those of the last search that has seen all states.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import type { DecidedBy, Exploration, Verdict } from "../explore/result.ts";
import { isClaimedIn, lacksNeed, markUntested } from "../explore/tested.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { canonical } from "../util/canonical-json.ts";
import { type Decision, keepOnly, leaveUndecided, type Trial } from "./decision.ts";
import { isPartOf } from "./facts.ts";
import type { Evidence, Finding } from "./findings.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { addRequests, countRequests } from "./with-requests.ts";

/** The decision of all steps so far. At least one search must have ended. */
export function conclude(inquiry: Inquiry): Decision {
  const { given, claims, findings } = inquiry;
  const sources = claims.map((claim) => findSource(inquiry, claim));
  const main = chooseMain(inquiry, sources);
  const isCombined = sources.some((one) => one !== undefined && one.search !== main && isHere(inquiry, one));
  const namesMethod = isCombined || (!inquiry.isOneSearch && !["breadth", "diagrams"].includes(classify(main)));
  const plain = claims.map((claim, i) => writeVerdict(inquiry, claim, sources[i], namesMethod));
  const tested = markTested(inquiry, plain, sources);
  const verdicts = tested.map((verdict, i) => addRequests(inquiry, claims[i]!, verdict));

  const searches = findings.listEvidence(given).map(({ search }) => search);
  const stopped = explainStop(inquiry, main);
  const { growth: _, ...counts } = main;
  const growth = isFinished({ stopped }) ? undefined : searches.findLast((one) => one.growth)?.growth;
  const unused = [...new Set(searches.flatMap((one) => one.unused ?? []))];
  const covered = isFinished({ stopped }) ? undefined : findCovered(inquiry);
  const trial = describeTrial(inquiry, sources, verdicts);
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
    ...(trial && { trial }),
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

function hasFaultsOf({ given }: Inquiry, { search }: Evidence): boolean {
  return canonical({ ...search.scenario, bounds: {} }) === canonical({ ...given.scenario, bounds: {} });
}

/** Whether a search has run in the given scenario, or within further bounds that its verdicts name. */
function isHere({ given }: Inquiry, { search, bounds = {} }: Evidence): boolean {
  return (
    canonical(search.scenario) === canonical({ ...given.scenario, bounds: { ...given.scenario.bounds, ...bounds } })
  );
}

/** The search whose counts the decision has. */
function chooseMain(inquiry: Inquiry, sources: readonly (Finding | undefined)[]): Exploration {
  const all = inquiry.findings.listEvidence(inquiry.given);
  const wide = all.filter((one) => one.scope !== "narrow" && one.scope !== "chosen");
  const here = wide.filter((one) => isHere(inquiry, one));
  const isWhole = ({ search }: Evidence): boolean => search.stopped === null;
  const isUsed = ({ search }: Evidence): boolean => sources.some((source) => source?.search === search);
  const isPlain = ({ search }: Evidence): boolean => !search.relativeEpochs && !search.isOneGraph && !search.rounds;
  const furthest = (some: readonly Evidence[]): Evidence | undefined =>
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
  const hasEnded = findings.listEvidence(given).some(({ search, scope }) => scope !== "narrow" && isFinished(search));
  const hasAnswer = (claim: Claim): boolean =>
    findings.list(claim.name, "run").length > 0 ||
    (findings.findAnswer(claim.name, given)?.scope ?? "chosen") !== "chosen";
  return claims.length === 0
    ? hasEnded
    : claims.every((claim) => hasAnswer(claim) || isLeftOpen(findings, claim, given));
}

/** A search that has seen all states may still leave a claim undecided, as one with merged gaps does. */
function isLeftOpen(findings: Inquiry["findings"], { name }: Claim, given: Inquiry["given"]): boolean {
  const { search, scope } = findings.listEvidence(given)[0]!;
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
  const ended = findings.listEvidence(given).filter(({ search, bounds }) => bounds && search.stopped === null);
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
  const first = findings.listEvidence(given)[0]!.search.verdicts.find((one) => one.claim === name);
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
  const decidedBy = bounds === undefined ? classify(search) : "bounded";
  const isSearched = kind === "run" && verdict.kind !== "sometimes" && verdict.decidedBy === undefined;
  return { decidedBy, ...(isSearched && { foundWith: { symmetry, relativeEpochs, states, ...(walks && { walks }) } }) };
}

function classify({ strategy, rounds, symmetry, relativeEpochs }: Exploration): DecidedBy {
  if (strategy === "walk") return "walks";
  if (strategy === "diagrams") return rounds === true ? "rounds" : "diagrams";
  return symmetry || relativeEpochs ? "representatives" : "breadth";
}

/**
 * Says which claims were not tested. A claim and its witness may have been decided by different searches. But within
 * other bounds than the caller's, only a witness within them counts.
 */
function markTested(
  inquiry: Inquiry,
  verdicts: readonly Verdict[],
  sources: readonly (Finding | undefined)[],
): readonly Verdict[] {
  const { model, claims, given, parameters } = inquiry;
  const marked = markAgain(model, claims, { scenario: given.scenario, parameters }, verdicts);
  return marked.map((one, i): Verdict => {
    const source = sources[i];
    const lack = source?.kind === "bounded" && source.scope !== "given" ? source.verdict.notTested : undefined;
    const witness = verdicts.find(({ claim }) => lack !== undefined && "witness" in lack && claim === lack.witness);
    if (witness?.verdict !== "holds") return one;
    return source!.scope === "chosen" || witness.claimed ? leaveUndecided(one) : verdicts[i]!;
  });
}

/** Says again which claims were not tested, by the verdicts on their witnesses. */
export function markAgain(
  model: Model,
  claims: readonly Claim[],
  { scenario, parameters }: Pick<Exploration, "scenario" | "parameters">,
  verdicts: readonly Verdict[],
): readonly Verdict[] {
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const marked = markUntested(verdicts, claims, { scenario, configurations });
  return verdicts.map((verdict, i) => (lacksNeed(verdict) ? verdict : marked[i]!));
}

/** The searches in other scenarios than the given one, each with the verdicts that come from it. */
function describeTrial(
  inquiry: Inquiry,
  sources: readonly (Finding | undefined)[],
  verdicts: readonly Verdict[],
): Trial | undefined {
  const { findings, given, claims, hasDefaultBounds } = inquiry;
  const elsewhere = sources.flatMap((source, i) =>
    source === undefined || isHere(inquiry, source) ? [] : [{ ...source, verdict: verdicts[i]! }],
  );
  const join = (some: readonly Finding[]): Exploration | undefined =>
    some.length === 0 ? undefined : { ...some[0]!.search, verdicts: some.map(({ verdict }) => verdict) };
  const refutations = elsewhere.filter(({ kind }) => kind === "run").map((one) => keepOnly(one.search, one.verdict));
  const inAllEpochs = join(elsewhere.filter(({ kind }) => kind === "all"));
  const raised = join(elsewhere.filter(({ kind }) => kind === "bounded" || kind === "cut"));
  const answers = claims.flatMap((claim, i) =>
    sources[i]?.kind === "run" ? [] : (findings.findAnswer(claim.name, given) ?? []),
  );
  const bounded = hasDefaultBounds ? answers.filter(({ kind }) => kind === "bounded") : [];
  const isMissing = bounded.some(({ scope }) => scope === "untested");
  const chance = bounded.some(({ scope }) => scope !== "chosen") && !inquiry.isOver && (isMissing ? "missing" : "had");
  if (elsewhere.length === 0 && chance === false) return undefined;
  return { ...(inAllEpochs && { inAllEpochs }), ...(chance && { chance }), ...(raised && { raised }), refutations };
}
