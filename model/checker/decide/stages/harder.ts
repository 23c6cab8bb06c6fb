/**
 * The one loop that tries the harder scenarios, for every kind of claim.
 *
 * @remarks
 * The earlier stages have decided the given scenario. But a bug may need a request or a longer fault that the user has
 * not asked for. `listHarder` lists such scenarios, each with one of four ways to try it:
 *
 * - A *search* asks the planner again, with a limit on states.
 * - *Walks* are random runs. They can refute only claims about states and steps.
 * - A *glance* is one short search, state by state. It finds what needs many steps of one kind in a row.
 * - A *pursuit* first looks for a long run that misses a claim about infinite runs. Only if it finds one does it pay for
 *   a far search, with as many ticks of the fault as that run has used.
 *
 * The state of the loop is the decision so far, and `tried`: the scenarios that are done, with their searches.
 * `selectClaims` reads both, and so skips a scenario if a smaller one was already too large.
 *
 * The loop only adds evidence: counterexamples, long runs, and examples of a `sometimes`. A counterexample keeps the
 * scenario in which it was found, so a printed command finds it again. What holds in a harder scenario never decides a
 * claim that is open in the given one.
 *
 * For example, "at most one leads" holds in all states without requests. The search with one request then finds that a
 * transfer of the lead gives two leaders. The verdict becomes *violated*, and its scenario has `requests: 1`. The
 * later scenarios no longer select that claim.
 */

import { isClaimed, isLiveness } from "../../../../spec/claim.ts";
import { oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import { exploring } from "../../explore/explore.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { circumstances } from "../../semantics/scenario.ts";
import type { Trace } from "../../semantics/trace-types.ts";
import type { Progress } from "../../state-space/limits.ts";
import { chooseEffort, shorten, withoutFarSearch } from "../choice-options.ts";
import { addRefutations, type Decision, isAboutRuns, isRefutable, listRefutations } from "../decision.ts";
import { isPartOf } from "../facts.ts";
import { countWalkSteps } from "../failover.ts";
import { type Harder, listHarder, mostRequests, type TickBudget } from "../harder.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { findLongRun, type LongRun } from "../long-run.ts";
import { refuteBeyondBounds } from "../refute.ts";
import { isReplacedInWalks } from "../replacement.ts";
import {
  addSightings,
  countDecided,
  countExplored,
  hasRequests,
  isUnseen,
  limitWithRequests,
  mostStatesWithRequests,
  noteRequests,
  searchFirstRequest,
  searchWithRequests,
  type Tried,
} from "../requests.ts";
import { share } from "../test-bounds.ts";
import { addObstaclesOfRequests, askWithRequests } from "./all-epochs.ts";
import { mayGoOn, mayTimeOut } from "./guards.ts";

/** A pursuit may have this many times the states of a cell. */
const reachOfAPursuit = 10;

export const harderScenarios: Stage = {
  applies: () => true,
  *run(inquiry) {
    const { model, asked, fault } = inquiry;
    const given = inquiry.decision!;
    const { scenario } = given.trial?.raised ?? given;
    const lacksRequests = hasRequests(model, given) && (scenario.requests === 0 || asked.isRecovery === true);
    const addsRequests = lacksRequests && asked.triesRequests !== false && !inquiry.isAtOwnLimit(given);
    const all = mayGoOn(inquiry) ? listHarder(scenario, fault, addsRequests && asked.strategy !== "walk") : [];
    const tried: Tried[] = [];
    for (const harder of all) {
      if (inquiry.hasWorstAnswer) break;
      const claims = selectClaims(inquiry, harder, tried).map(({ claim }) => claim);
      if (claims.length === 0 || inquiry.isInterrupted) continue;
      const searches = yield* { search, walks: walk, glance, pursuit: pursue }[harder.way](
        inquiry,
        harder,
        claims,
        tried,
      );
      for (const found of searches) inquiry.decision = addFindings(inquiry.decision!, found, harder);
      tried.push({ ...harder, searches });
    }
    if (lacksRequests && (scenario.requests === 0 || addsRequests)) {
      inquiry.decision = noteRequests(inquiry.decision!, tried);
      inquiry.decision = addObstaclesOfRequests(inquiry);
    }
    yield* noteLongerFaults(inquiry, tried);
    if (inquiry.isInterrupted && all.length > 0) inquiry.decision = { ...inquiry.decision!, stopped: "interrupted" };
  },
};

function addFindings(decision: Decision, found: Exploration, { change }: Harder): Decision {
  const open = decision.verdicts.filter(isRefutable).map(({ claim }) => claim);
  const verdicts = decision.verdicts.map((own): Verdict => {
    const longWalk = found.verdicts.find(({ claim }) => claim === own.claim)?.longWalk;
    return longWalk === undefined ? own : { longWalk, ...own };
  });
  const refuted = addRefutations({ ...decision, verdicts }, listRefutations(found, open));
  return change === "requests" ? addSightings(refuted, found) : refuted;
}

/** The claims that are worth trying in a scenario. */
function selectClaims(
  inquiry: Inquiry,
  { change, way, scenario }: Harder,
  tried: readonly Tried[],
): readonly Verdict[] {
  const { asked, choice } = inquiry;
  const decision = inquiry.decision!;
  const open = decision.verdicts.filter(isRefutable);
  if (way === "walks") {
    const isSeen =
      change === "requests" && (choice.hasWalks === false || countExplored(decision, tried) === mostRequests);
    // Walks cannot refute a claim about infinite runs.
    return isSeen ? [] : open.filter((one) => !isAboutRuns(one));
  }
  if (way === "glance" && change === "requests") {
    const isOpen = (one: Verdict): boolean => one.verdict === "holds" && countDecided(one, tried).same === 0;
    return open.filter((one) => !isAboutRuns(one) && isOpen(one));
  }
  if (way === "pursuit") {
    const covering = tried.filter((earlier) => earlier.way === "search" && isPartOf(scenario, earlier.scenario));
    const isCovered = covering.some(({ searches }) => isFinished(searches[0]!));
    const hasFailed = tried.some((earlier) => earlier.way === way && !earlier.searches.every(isFinished));
    // An undecided claim gets its long run from the outlook.
    return isCovered || hasFailed ? [] : open.filter((one) => isAboutRuns(one) && one.verdict !== "undecided");
  }
  const isTooLarge = (earlier: Tried): boolean =>
    earlier.change === change &&
    earlier.way === way &&
    isPartOf(earlier.scenario, scenario) &&
    !isFinished(earlier.searches[0]!);
  if (tried.some(isTooLarge)) return [];
  switch (change) {
    case "shorter fault": {
      // A long fault has all runs of a short one, but may have too many states for a search to reach them.
      const isOneSearch = (asked.checkpoints ?? asked.resume ?? asked.disk) !== undefined;
      const partly = open.filter(({ verdict, bounds }) => verdict === "undecided" || bounds !== undefined);
      return isOneSearch || isFinished(decision) ? [] : partly;
    }
    case "longer fault":
      return open.filter((one) => isAboutRuns(one) === (way === "search"));
    case "requests":
      return decision.verdicts.filter((one) => isRefutable(one) || isUnseen(one));
    case "requests without bounds": {
      // A search in all epochs has replaced the bounds without requests, and may do so with them.
      const counts = open.map((one) => ({ one, ...countDecided(one, tried) }));
      const cut = counts.filter(({ one, same, withinBounds }) => one.verdict === "holds" && withinBounds > same);
      const isMost = Math.max(...cut.map(({ withinBounds }) => withinBounds)) === scenario.requests;
      return isMost && decision.trial?.inAllEpochs && !asked.isRecovery ? cut.map(({ one }) => one) : [];
    }
  }
}

/** With requests, the graph in all epochs comes first. The other searches get the claims to which it does not say yes. */
function* search(
  inquiry: Inquiry,
  harder: Harder,
  claims: readonly string[],
  tried: readonly Tried[],
): Generator<Progress, readonly Exploration[]> {
  const { change, scenario } = harder;
  const most = isDecisive(inquiry, harder) ? undefined : mostStatesWithRequests;
  const graph = change === "requests" ? yield* askWithRequests(inquiry, scenario, claims, most) : null;
  if (graph === null) return yield* searchOtherwise(inquiry, harder, claims, tried);
  const left = claims.filter((name) => !graph.verdicts.some(({ claim }) => claim === name));
  if (left.length === 0) return [graph];
  const [first, ...others] = yield* searchOtherwise(inquiry, harder, left, tried);
  const own = first!.verdicts.filter(({ claim }) => !graph.verdicts.some((one) => one.claim === claim));
  return [{ ...first!, verdicts: [...own, ...graph.verdicts] }, ...others];
}

/** The first request decides whether a protocol recovers, so it gets every search. */
function isDecisive({ asked, decision }: Inquiry, { change, scenario }: Harder): boolean {
  const holds = decision!.verdicts.every(({ verdict }) => verdict.startsWith("holds"));
  return asked.isRecovery === true && change === "requests" && scenario.requests === 1 && holds;
}

function* searchOtherwise(
  inquiry: Inquiry,
  harder: Harder,
  claims: readonly string[],
  tried: readonly Tried[],
): Generator<Progress, readonly Decision[]> {
  const { change, scenario } = harder;
  const { model, asked, choice, ask } = inquiry;
  const verdicts = inquiry.decision!.verdicts.filter(({ claim }) => claims.includes(claim));
  if (change === "shorter fault") {
    // A far search that has ended with the long fault has had all runs of one with the short fault.
    const wasFar = verdicts.every(({ bounds }) => bounds !== undefined && !("inflight" in bounds));
    const effort = wasFar ? { ...choice, statesUntilFailover: withoutFarSearch } : choice;
    return [yield* ask(model, scenario, { ...inquiry.shared, claims }, effort)];
  }
  const isThorough = asked.isRecovery === true && asked.relativeEpochs !== true;
  if (change === "requests" && !isThorough) return yield* searchWithRequests(inquiry, scenario, claims, tried);
  const usual = {
    ...share(inquiry.options),
    maxStates: inquiry.statesOfAFurtherSearch,
    symmetry: false,
    staysAfter: false,
  };
  const limits = change === "longer fault" ? shorten(usual) : usual;
  const maxStates = Math.max(limits.maxStates, change === "requests" ? limitWithRequests(inquiry) : 0);
  const effort = {
    ...choice,
    ...chooseEffort(limits, !isDecisive(inquiry, harder)),
    ...(change === "requests without bounds" && { from: 0 }),
  };
  const testsBounds = isThorough && asked.testsBounds === true;
  return [yield* ask(model, scenario, { ...limits, maxStates, claims, testsBounds }, effort)];
}

/** Finds what needs more steps of one kind in a row than a random walk takes. */
function* glance(
  inquiry: Inquiry,
  { change, scenario }: Harder,
  claims: readonly string[],
): Generator<Progress, readonly Exploration[]> {
  if (change === "requests") return yield* searchFirstRequest(inquiry, scenario, claims);
  const limits = shorten({ ...share(inquiry.options), maxStates: inquiry.statesOfAFurtherSearch });
  return [yield* exploring(inquiry.model, scenario, { ...limits, claims, symmetry: false, findsGrowth: false })];
}

/**
 * If a run misses some claim about infinite runs, gives all of them a far search with the ticks of that run. A claim
 * that stays undecided there keeps its long run.
 */
function* pursue(
  inquiry: Inquiry,
  { scenario }: Harder,
  claims: readonly string[],
  tried: readonly Tried[],
): Generator<Progress, readonly Exploration[]> {
  const { model, options, fault } = inquiry;
  const known = tried.flatMap((earlier) => (isPartOf(earlier.scenario, scenario) ? earlier.searches : []));
  const cutOff = known.filter((one) => !isFinished(one)).flatMap(({ verdicts }) => verdicts);
  const loop = cutOff.find((one) => isAboutRuns(one) && one.verdict === "violated")?.trace;
  const open = inquiry.claims.filter(isLiveness).filter(({ name }) => claims.includes(name));
  // The claims of recovery are one question, and a run without a lasting leader stands for all of them.
  const strongest = open.find(({ name }) => name === oneLeadsForGood().name) ?? open[0]!;
  const walks = new Map<string, LongRun>();
  for (const claim of inquiry.asked.isRecovery !== true ? open : loop === undefined ? [strongest] : []) {
    const run = yield* findLongRun(model, scenario, claim, options);
    if (run !== null) walks.set(claim.name, run);
  }
  const runs = [...(loop ? [loop] : []), ...[...walks.values()].map(({ trace }) => trace)];
  if (runs.length === 0) return [];
  const { budget } = fault!;
  const needed = { ...scenario, [budget]: Math.max(...runs.map((run) => countNeeded(inquiry, run, budget))) };
  const maxStates = reachOfAPursuit * inquiry.statesOfAFurtherSearch;
  // If a counter grows in that run, nearly every state is new to its process, which takes far longer.
  const { maxCells = inquiry.statesOfAFurtherSearch } = options;
  const way = { claims, symmetry: false, staysAfter: false, findsGrowth: false };
  const found = yield* exploring(model, needed, { ...share(options), maxStates, maxCells, ...way });
  const verdicts = found.verdicts.map((one): Verdict => {
    // A way back may exist although a walk has not taken it.
    const run = one.verdict === "undecided" && one.kind !== "recoverable" ? walks.get(one.claim) : undefined;
    return run === undefined ? one : { ...one, longWalk: { ...run, scenario: { ...needed, bounds: {} } } };
  });
  return [{ ...found, verdicts }];
}

/** The ticks or requests that a run needs, and at least those of the given scenario. */
function countNeeded({ scenario }: Inquiry, { steps }: Trace, name: TickBudget | "requests"): number {
  return Math.max(scenario[name]!, steps.filter(({ action }) => `${action.type}s` === name).length);
}

/** The counterexamples of walks, each in the scenario with only the ticks and requests that it needs. */
function* walk(
  inquiry: Inquiry,
  { change, scenario }: Harder,
  claims: readonly string[],
): Generator<Progress, readonly Exploration[]> {
  const { model, options, fault } = inquiry;
  const { parameters, signal, memory } = options;
  const limits = { parameters, ...(signal && { signal }), ...(memory && { memory }), claims, raisesBounds: false };
  const budget = change === "longer fault" ? fault!.budget : "missedTicks";
  const effort = {
    walks: change === "requests" ? 100 : 60,
    steps: countWalkSteps({ ...scenario, missedTicks: scenario[budget]! }),
  };
  return (yield* refuteBeyondBounds(model, scenario, { ...limits, ...effort })).map((found) => {
    const verdict = found.verdicts[0]!;
    const requests = Math.max(countNeeded(inquiry, verdict.trace!, "requests"), Number(change === "requests"));
    const needed = { ...found.scenario, [budget]: countNeeded(inquiry, verdict.trace!, budget), requests };
    const claimed = isClaimed(model.claims.find(({ name }) => name === verdict.claim)!, circumstances(needed, model));
    return { ...found, scenario: needed, verdicts: [{ ...verdict, claimed }] };
  });
}

/** Records the longest faults that were tried, and whether a pause has replaced no leader. Yields progress. */
function* noteLongerFaults(inquiry: Inquiry, all: readonly Tried[]): Generator<Progress, void> {
  const tried = all.filter(({ change, way }) => change === "longer fault" && (way === "walks" || way === "search"));
  if (tried.length === 0) return;
  const { budget, longer } = inquiry.fault!;
  const ticks = tried.map(({ way, scenario }) => [way === "walks" ? way : "liveness", scenario[budget]!] as const);
  const longest = Object.fromEntries(ticks.sort(([, a], [, b]) => a - b));
  const longPauses = { budget, ...longest };
  const decision = { ...inquiry.decision!, longPauses };
  inquiry.decision = decision;
  if (budget !== "missedTicks" || !decision.verdicts.some(isRefutable) || !mayTimeOut(inquiry.model, decision)) return;
  const requests = Math.max(...tried.map(({ scenario }) => scenario.requests));
  for (const missedTicks of longer)
    if ((yield* isReplacedInWalks(inquiry, { ...decision.scenario, requests, missedTicks })) || inquiry.isInterrupted)
      return;
  inquiry.decision = { ...decision, pauseWithoutFailover: longer.at(-1)! };
}
