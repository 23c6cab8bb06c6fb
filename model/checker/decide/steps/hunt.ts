/** The steps that take random runs. If they find nothing, that proves nothing. */
import { type Claim, isClaimed, isLiveness } from "../../../../spec/claim.ts";
import { identifyClaim } from "../../../../spec/titles.ts";
import { noStepThrows, StepError } from "../../explore/exception.ts";
import { failedParts } from "../../explore/failed-parts.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { isClaimedIn } from "../../explore/tested.ts";
import { type Ground, type Hunt, hunt, optionalShare, type Prey } from "../../hunt/index.ts";
import { configurationsOf } from "../../semantics/check-model.ts";
import { findForeign } from "../../semantics/foreign.ts";
import { circumstances, type Scenario } from "../../semantics/scenario.ts";
import type { Trace } from "../../semantics/trace-types.ts";
import type { Progress } from "../../state-space/limits.ts";
import { hasRoot } from "../../state-space/state-space.ts";
import { withFairness } from "../epoch-graphs.ts";
import { emptySearch } from "../evidence.ts";
import { areAlike } from "../facts.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import type { Rung } from "../questions.ts";

/** A step of another program takes about as long as this many moves, or this many if it must repeat the whole run. */
const costOfAProgram = { usual: 20, withoutStates: 200 } as const;

/** A few runs on every rung. Most bugs end here. */
export function* huntBriefly(inquiry: Inquiry): Generator<Progress, void> {
  const grounds = listGrounds(inquiry, inquiry.rungs);
  // A fair end makes a run about twice as long.
  const shares = grounds.map(
    ({ claims, isOptional }) => (claims.some(isLiveness) ? 2 : 1) * (isOptional ? optionalShare : 1),
  );
  yield* takeRuns(inquiry, grounds, inquiry.budget.moves * shares.reduce((sum, one) => sum + one, 0), 1);
}

/**
 * The runs under several faults at once. Those that are easier to read come first, since the first catch is reported.
 * Ambushes follow, for the bugs that need a fault at one exact step.
 */
export function* huntMixtures(inquiry: Inquiry): Generator<Progress, void> {
  const rate = ({ change, scenario }: Rung): number =>
    change === "more processes" ? 2 : Number(scenario.network !== "fifo");
  const tiers = [0, 1, 2]
    .map((tier) => listMixtures(inquiry).filter((rung) => rate(rung) === tier))
    .filter(({ length }) => length > 0);
  for (const tier of tiers)
    yield* takeRuns(inquiry, listGrounds(inquiry, tier), inquiry.budget.moves / tiers.length, 1);
  yield* layAmbushes(
    inquiry,
    listMixtures(inquiry).filter((rung) => rate(rung) === 0),
  );
}

/** A plain partition comes before failing links. The claims about infinite runs are left out: their ends take most moves. */
function* layAmbushes(inquiry: Inquiry, rungs: readonly Rung[]): Generator<Progress, void> {
  const fitting = rungs.filter(
    ({ scenario: { timing, partitions, losses, restarts } }) =>
      timing === "timely" && partitions + losses + restarts > 0,
  );
  for (const hasFailingLinks of [false, true]) {
    const some = fitting.filter(({ scenario }) => (scenario.failingLinks === true) === hasFailingLinks);
    const grounds = listGrounds(inquiry, some, (claim) => !isLiveness(claim));
    yield* takeRuns(inquiry, grounds, inquiry.budget.moves / (hasFailingLinks ? 4 : 1), 1, true);
  }
}

/** Many more such runs. The mixtures take turns, since a rare bug mostly shows in only one. */
export function* huntMixturesLonger(inquiry: Inquiry): Generator<Progress, void> {
  yield* takeRuns(inquiry, listGrounds(inquiry, listMixtures(inquiry)), inquiry.budget.longMoves, 2);
}

function listMixtures({ rungs }: Inquiry): readonly Rung[] {
  return rungs.filter(({ claims }) => claims !== undefined);
}

/** If only witnesses are open, a few runs reach them far sooner than a search breadth first. */
export function* huntWitnesses(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const isWitness = ({ name }: Claim): boolean => inquiry.claims.some(({ witness }) => witness?.name === name);
  // An example should be a shortest one.
  if (claims.length === 0 || !claims.every(isWitness) || inquiry.options.examples === true) return;
  yield* takeRuns(inquiry, listGrounds(inquiry, [rung]), inquiry.budget.moves, 1);
}

/** A few runs as a test of default bounds. */
export function* huntBeyondBounds(inquiry: Inquiry): Generator<Progress, void> {
  if (inquiry.hasDefaultBounds) yield* huntBriefly(inquiry);
}

/** Many runs for the questions that a pass needs, and that no quick search has answered. */
export function* huntLonger(inquiry: Inquiry): Generator<Progress, void> {
  const { rungs, budget, findings, options } = inquiry;
  const isWorth = ({ name, kind }: Claim): boolean =>
    kind !== "sometimes" && findings.list(name, "suspect").length === 0;
  const required = rungs.filter((rung) => rung.isRequired && inquiry.listOpen(rung).some(isWorth));
  // Default bounds mostly give an answer, and the runs only test them.
  const isTest = inquiry.hasDefaultBounds && inquiry.listUnanswered(inquiry.given).filter(isWorth).length === 0;
  // The claims of recovery are one question, and a long run has answered it.
  const isSuspected = options.isRecovery === true && !inquiry.claims.filter(isLiveness).every(isWorth);
  const moves = budget.longMoves / (isTest || isSuspected ? 10 : 1);
  yield* takeRuns(inquiry, listGrounds(inquiry, required, isWorth), moves, 2);
}

function listGrounds(
  inquiry: Inquiry,
  rungs: readonly Rung[],
  isWanted: (claim: Claim) => boolean = () => true,
): readonly Ground[] {
  const { model, options } = inquiry;
  return rungs.flatMap((rung): readonly Ground[] => {
    // The rung with the most requests has the runs of those between.
    if (!rung.isRequired && rungs.some(({ milder }) => milder === rung)) return [];
    const scenario = inquiry.reach(rung);
    const isOptional = rung.change === "more processes";
    const fits = (claim: Claim): boolean =>
      claim.kind === "sometimes"
        ? rung.change === "none" || rung.change === "requests"
        : !isOptional || isClaimed(claim, circumstances(scenario, model));
    const open = inquiry.listOpen(rung).filter(isWanted).filter(fits);
    const claims = open.map((claim) => withFairness(claim, { options, scenario }));
    return claims.length === 0 ? [] : [{ scenario, claims, isOptional }];
  });
}

function* takeRuns(
  inquiry: Inquiry,
  grounds: readonly Ground[],
  most: number,
  seed: number,
  isAmbush = false,
): Generator<Progress, void> {
  const { model, parameters, options, given, findings } = inquiry;
  // The hunt knows only the initial states of the protocol.
  if (grounds.length === 0 || most === 0 || hasRoot(model)) return;
  const program = findForeign(model.protocol);
  const cost = program === undefined ? 1 : program.setsState ? costOfAProgram.usual : costOfAProgram.withoutStates;
  const { signal, memory, worst } = options;
  const limits = { moves: Math.ceil(most / cost), ...(signal && { signal }), ...(memory && { memory }) };
  const isOfPromises = options.mixtures !== undefined || options.effort === "promise";
  const ending = { worst, endsAtCatch: options.mixtures !== undefined, triesOrders: isOfPromises };
  const onRefusal: Hunt["onRefusal"] = ({ nodes }, { message }) => void inquiry.facts.refusals.set(nodes, message);
  const least = inquiry.reach(given);
  const found = yield* hunt({ model, parameters, grounds, least, seed, isAmbush, onRefusal, ...ending, ...limits });
  for (const prey of found) findings.add({ rung: given, search: describePrey(inquiry, prey), scope: "narrow" });
  const caught = found.flatMap((prey) => (prey.kind === "catch" && prey.claim.kind !== "sometimes" ? [prey] : []));
  yield* shorten(inquiry, caught);
}

/** Looks breadth first for shorter runs: in the given scenario, and then in those that the runs have needed. */
function* shorten(inquiry: Inquiry, caught: readonly (Prey & { kind: "catch" })[]): Generator<Progress, void> {
  const { given, budget, findings } = inquiry;
  const usual = inquiry.reach(given);
  const scenarios = [usual, ...caught.map(({ scenario }) => scenario)].filter(
    (scenario, i, all) => scenario.nodes === usual.nodes && !all.slice(0, i).some((one) => areAlike(one, scenario)),
  );
  for (const scenario of scenarios) {
    const isLong = ({ name }: Claim): boolean =>
      findings.list(name, "run").length === 1 &&
      (scenario !== usual || findings.findAnswer(name, given)?.kind !== "all") &&
      caught.some((prey) => prey.claim.name === name && (scenario === usual || areAlike(prey.scenario, scenario)));
    const claims = inquiry.claims.filter(isLong).map(({ witness: _, ...claim }) => claim);
    if (claims.length === 0 || inquiry.isInterrupted) continue;
    const maxStates = claims.some(isLiveness) ? Math.min(budget.further, 200_000) : budget.further;
    const limits = { scenario, work: budget.workDespiteGrowth, isAnnounced: areAlike(scenario, given.scenario) };
    inquiry.addRuns(yield* inquiry.explore({ rung: given, claims }, { maxStates, endAtViolation: false }, limits));
  }
}

/**
 * A finding of the hunt as the result of a search.
 *
 * @throws StepError if it is a run to an exception
 */
function describePrey(inquiry: Inquiry, prey: Prey): Exploration {
  const { model, parameters, options } = inquiry;
  const { scenario, trace } = prey;
  const steps = trace.steps.length;
  const show = (verdict: Verdict): Exploration => describeRun(inquiry, scenario, trace, verdict);
  if (prey.kind === "exception") {
    const about = { claim: noStepThrows, kind: "always", claimed: true, under: [] } as const;
    throw new StepError(prey.message, show({ ...about, verdict: "violated", steps, trace, decidedBy: "walks" }));
  }
  const { claim } = prey;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const claimed = isClaimedIn(claim, { scenario, configurations }, model);
  const about = { ...identifyClaim(claim), kind: claim.kind, claimed, under: claim.under };
  if (prey.kind === "suspect")
    return show({ ...about, verdict: "undecided", longWalk: { trace, steps: prey.steps, scenario } });

  const run = { ...about, steps, trace, decidedBy: "walks" } as const;
  if (claim.kind !== "sometimes") {
    const details = {
      ...failedParts(model, scenario, claim, trace),
      ...(prey.liveness && { liveness: prey.liveness }),
    };
    return inquiry.fitBounds(show({ ...run, verdict: "violated", ...details }));
  }
  const { trace: _, ...withoutTrace } = run;
  const search = inquiry.fitBounds(show({ ...run, verdict: "holds" }));
  return options.examples === true ? search : { ...search, verdicts: [{ ...withoutTrace, verdict: "holds" }] };
}

/** The counts are those of the one run. */
function describeRun({ model, parameters }: Inquiry, scenario: Scenario, trace: Trace, verdict: Verdict): Exploration {
  const steps = trace.steps.length;
  return {
    algorithm: model.protocol.name,
    scenario,
    parameters,
    ...emptySearch,
    relativeEpochs: trace.epochsRise !== undefined,
    strategy: "walk",
    states: steps + 1,
    transitions: steps,
    generated: steps + 1,
    depth: steps,
    levels: steps + 1,
    stopped: "walks",
    verdicts: [verdict],
  };
}
