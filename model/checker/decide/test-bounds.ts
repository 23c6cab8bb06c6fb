/** Tests what holds within bounds. It counts only if a leader can be replaced within them, and nothing is found beyond. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { findLack, lacksNeed, markUntested } from "../explore/tested.ts";
import { allowShortcut } from "../reduction/epochs/allowed.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { withWitnesses } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, depthBeforeGrowth } from "./attempt.ts";
import { type ChoiceOptions, statesOfFirstLevels } from "./choice-options.ts";
import { type Decision, listRefutations, type Trial } from "./decision.ts";
import { countWalkSteps, mostStatesForAProbe, raiseBoundsUntilFailover } from "./failover.ts";
import { decideInSets, isForSets } from "./in-sets.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { Refusals } from "./refusals.ts";
import { fitBounds, refuteBeyondBounds } from "./refute.ts";
import { isReplacedWithin } from "./replacement.ts";

/** The options that the further searches share with the first. */
const sharedKeys = [
  "parameters",
  "fairness",
  "staysAfter",
  "examples",
  "symmetry",
  "signal",
  "memory",
  "maxStates",
  "generate",
] as const;

/** The values of {@link sharedKeys}. */
type Shared = Pick<ExploreOptions, (typeof sharedKeys)[number]>;

/** Those options of the first search that apply in other scenarios, too. */
export function share(options: ExploreOptions): Shared {
  return Object.fromEntries(sharedKeys.flatMap((key) => (options[key] === undefined ? [] : [[key, options[key]]])));
}

/** The limit of the search with raised bounds, unless the user gave one. */
const mostStatesWithRaisedBounds = 1_000_000;

/** The limit of the search without bounds, which often has no end. */
const mostStatesInAllEpochs = 200_000;

/** Its work, in counted milliseconds. That ends it only if most states have a new local state. */
const mostWorkInAllEpochs = 5_000;

/** The greatest limit of a search for a counterexample. */
const mostStatesToRefute = 500_000;

/** Whether an exploration ended with a verdict that depends on its bounds. */
export function dependsOnBounds({ stopped, verdicts, cut }: Exploration): boolean {
  return stopped === null && cut > 0 && verdicts.some(isOpen);
}

function isOpen(result: Verdict): boolean {
  return !lacksNeed(result) && (result.verdict === "holds within bounds" || result.verdict === "undecided");
}

/**
 * Decides the open claims of an exploration again: in all epochs if that ends, else with bounds within which a leader
 * is replaced, and then by searches beyond the bounds. Yields progress.
 *
 * @returns the exploration with its own counts and the new verdicts, and the searches that they come from
 */
export function* testBounds(inquiry: Inquiry, first: Decision): Generator<Progress, Decision> {
  const { model, choice } = inquiry;
  const shared = share(inquiry.options);
  let claims = first.verdicts.filter(isOpen).map(({ claim }) => claim);
  const keepOpen = (found: Exploration): Exploration => ({
    ...found,
    verdicts: found.verdicts.filter(({ claim }) => claims.includes(claim)),
  });
  const refusals = new Refusals();
  const listRuns = (): readonly Claim[] => model.claims.filter((one) => isForSets(one) && claims.includes(one.name));
  const unbounded = yield* exploreAllEpochs(
    model,
    first,
    { ...shared, claims, maxStates: mostStatesInAllEpochs },
    refusals,
  );
  // With real epochs, a search that ends at a violation may have no end otherwise. So its run gets bounds.
  const hasEnded =
    unbounded !== null && (unbounded.relativeEpochs ? isFinished(unbounded) : unbounded.stopped === null);
  const early = unbounded === null || hasEnded ? [] : keepCounterexamples(model, first, unbounded, claims);
  claims = claims.filter((name) => !early.some(({ verdicts }) => verdicts[0]!.claim === name));
  const whole = hasEnded
    ? refusals.dropWithheld(unbounded)
    : yield* decideRunsInAllEpochs(model, listRuns(), first, shared, choice, refusals);
  const decided = whole === null ? {} : { inAllEpochs: keepOpen(whole) };
  claims = claims.filter((name) => !whole?.verdicts.some(({ claim }) => claim === name));
  const endless = yield* refuteRuns(model, listRuns(), first, shared, choice);
  claims = claims.filter((name) => !endless.some(({ verdicts }) => verdicts[0]!.claim === name));
  const end = (trial: Trial): Decision =>
    refusals.explain(
      conclude(
        model,
        first,
        { ...decided, ...trial, refutations: [...early, ...endless, ...trial.refutations] },
        shared,
      ),
    );
  const isBounded = ({ claim, verdict }: Verdict): boolean =>
    claims.includes(claim) && verdict === "holds within bounds";
  if (!first.verdicts.some(isBounded)) return end({ refutations: [] });

  const { parameters, signal, memory } = shared;
  const probing = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
  const { scenario, chance } = yield* raiseBoundsUntilFailover(model, first.scenario, probing);
  // With more processes the search above rarely ends, and nothing else can decide if no leader is ever replaced.
  if (chance === "missing" && first.scenario.nodes > 3 && whole === null) {
    const found = yield* chooseInAllEpochs(inquiry, { ...shared, claims });
    if (found !== null) return end({ inAllEpochs: keepOpen(found), refutations: [] });
  }
  const steps = countWalkSteps(scenario);
  const maxStates = Math.min(mostStatesToRefute, Math.max(mostStatesForAProbe, 2 * first.states));
  const walks = choice.hasWalks === false ? 0 : 100;
  const refutations = yield* refuteBeyondBounds(model, scenario, { ...probing, claims, walks, steps, maxStates });
  const left = claims.filter((name) => !refutations.some(({ verdicts }) => verdicts[0]!.claim === name));
  const isLeft = first.verdicts.some(({ claim, kind }) => kind !== "sometimes" && left.includes(claim));
  const raised =
    scenario !== first.scenario && isLeft
      ? keepOpen(yield* exploring(model, scenario, { maxStates: mostStatesWithRaisedBounds, ...shared, claims: left }))
      : undefined;
  // Bounds that would be enough if the checker had chosen them are enough for a user, too.
  const isLost = chance === "missing" || (raised !== undefined && !isFinished(raised));
  if (isLeft && isLost && (yield* isReplacedWithin(inquiry, first.scenario)))
    return end({ chance: "had", refutations: [...refutations, ...(raised ? listRefutations(raised, left) : [])] });
  return end({ chance, ...(raised && { raised }), refutations });
}

/**
 * The exploration without bounds; `null` if it is not possible. It has relative epochs, and only the claims that allow
 * them. If no claim does, it has the real epochs, which may have an end, too.
 */
function* exploreAllEpochs(
  model: Model,
  { scenario }: Exploration,
  options: ExploreOptions & { readonly claims: readonly string[] },
  refusals: Refusals,
): Generator<Progress, Exploration | null> {
  if (model.epochs === undefined) return null;
  const begin = (more: ExploreOptions): Attempt =>
    new Attempt(model, { ...scenario, bounds: {} }, { ...options, ...more });
  const allowed = allowShortcut("relative epochs", model, scenario, listNamed(model, options.claims));
  if (allowed !== null) {
    return yield* refusals.searching(allowed.claims, (left) =>
      runUnlessGrowing(begin({ ...allowed.options, claims: left.map(({ name }) => name) })),
    );
  }
  const real = begin({});
  yield* real.lookForGrowth(true);
  return yield* runUnlessGrowing(real);
}

/**
 * Once something is seen to grow, a search gets only a few states: a counter may still end within them. They must not
 * lie on one long run, since a history variable can make each state slower than the one before.
 */
function* runUnlessGrowing(attempt: Attempt): Generator<Progress, Exploration> {
  const isHopeless = (): boolean => {
    const { states, depth } = attempt.progress;
    return attempt.growing !== null && (states >= statesOfFirstLevels || depth > depthBeforeGrowth);
  };
  yield* attempt.running(() => isHopeless() || attempt.milliseconds > mostWorkInAllEpochs);
  const found = yield* attempt.ending();
  return found.stopped === "interrupted" ? { ...found, stopped: "states" } : found;
}

/** The finite counterexamples of an unfinished search without bounds, each within the narrowest bounds that have it. */
function keepCounterexamples(
  model: Model,
  { scenario }: Exploration,
  search: Exploration,
  claims: readonly string[],
): readonly Exploration[] {
  return listRefutations({ ...search, scenario, relativeEpochs: false }, claims)
    .filter(({ verdicts: [verdict] }) => verdict!.liveness === undefined && verdict!.trace !== undefined)
    .map((found) => fitBounds(model, found));
}

function listNamed(model: Model, names: readonly string[]): readonly Claim[] {
  return withWitnesses(model.claims).filter(({ name }) => names.includes(name));
}

/** The same on diagrams, for claims about infinite runs. It has only the verdicts that are decided. */
function* decideRunsInAllEpochs(
  model: Model,
  claims: readonly Claim[],
  { scenario }: Exploration,
  shared: Shared,
  choice: ChoiceOptions,
  refusals: Refusals,
): Generator<Progress, Exploration | null> {
  const allowed = allowShortcut("lowered rounds", model, scenario, claims);
  if (allowed === null) return null;
  const found = yield* decideInSets(model, allowed.claims, { ...scenario, bounds: {} }, shared, choice, refusals);
  const verdicts = found?.verdicts.filter(({ verdict }) => verdict !== "undecided") ?? [];
  return verdicts.length === 0 || !found!.relativeEpochs ? null : { ...found!, verdicts };
}

/** Looks on diagrams for infinite runs with more messages in flight than the bounds allow. */
function* refuteRuns(
  model: Model,
  claims: readonly Claim[],
  { scenario }: Exploration,
  shared: Shared,
  choice: ChoiceOptions,
): Generator<Progress, readonly Exploration[]> {
  const { inflight, depth, ...bounds } = scenario.bounds;
  if ((inflight ?? depth) === undefined || scenario.timing !== "timely") return [];
  const found = yield* decideInSets(model, claims, { ...scenario, bounds }, shared, choice);
  const names = claims.map(({ name }) => name);
  return found === null ? [] : listRefutations(found, names);
}

/** The same by the searches that the checker chooses; `null` unless they have seen all states for every claim. */
function* chooseInAllEpochs(
  { model, scenario, choice, ask }: Inquiry,
  options: ExploreOptions & { readonly claims: readonly string[] },
): Generator<Progress, Exploration | null> {
  if (allowShortcut("lowered rounds", model, scenario, listNamed(model, options.claims)) === null) return null;
  const found = yield* ask(model, { ...scenario, bounds: {} }, { ...options, symmetry: false }, choice);
  return found.exhaustive ? found : null;
}

function conclude(model: Model, first: Decision, trial: Trial, { signal }: Shared): Decision {
  const { scenario, parameters } = first;
  const isInterrupted = signal?.aborted === true;
  const later = [...trial.refutations, trial.inAllEpochs, trial.raised].flatMap((found) => found?.verdicts ?? []);
  const verdicts = first.verdicts.map((verdict): Verdict => {
    const { witnessOf } = verdict;
    const last = {
      ...(later.find(({ claim }) => claim === verdict.claim) ?? verdict),
      ...(witnessOf && { witnessOf }),
    };
    const saysNothing = last.verdict === "holds within bounds" && (trial.chance === "missing" || isInterrupted);
    return saysNothing && findLack(last) === undefined ? { ...last, verdict: "undecided" } : last;
  });
  const all = withWitnesses(model.claims);
  const claims = verdicts.map(({ claim }) => all.find(({ name }) => name === claim)!);
  const explored = { scenario, configurations: configurationsOf(model, scenario.nodes, parameters) };
  const marked = markUntested(verdicts, claims, explored);
  // A later search may reach a witness, but it has the same options and faults.
  const final = first.verdicts.map((verdict, i) => (lacksNeed(verdict) ? verdict : marked[i]!));
  const stopped = isInterrupted ? "interrupted" : first.stopped;
  return { ...first, stopped, verdicts: final, trial };
}
