/** The user did not choose the default bounds of `check`. So what holds within them has to be earned. */
import type { Model } from "../../../spec/model.ts";
import { type Chance, countWalkSteps, givingChance, mostStatesForAProbe } from "../../checker/decide/chance.ts";
import { choosing } from "../../checker/decide/choice.ts";
import { refuting } from "../../checker/decide/refute.ts";
import { markUntested } from "../../checker/explore/tested.ts";
import {
  configurationsOf,
  type Exploration,
  type ExploreOptions,
  exploring,
  InputError,
  type Progress,
  ProtocolError,
  type Verdict,
  withWitnesses,
} from "../../checker/index.ts";
import { readProcessorTime } from "../process/pace.ts";
import type { BoundsTrial } from "../report/bounds-trial.ts";

/** The options that the further searches share with the first. */
type Shared = Pick<
  ExploreOptions,
  "parameters" | "fairness" | "staysAfter" | "examples" | "symmetry" | "signal" | "memory" | "maxStates"
>;

/** The limit of the search with raised bounds, unless the user gave one. */
const mostStatesWithRaisedBounds = 1_000_000;

/** The limit of the search with relative epochs, which often has no end. */
const mostStatesInAllEpochs = 200_000;

/** The greatest limit of a search for a counterexample. */
const mostStatesToRefute = 500_000;

/** Whether an exploration ended with a favourable verdict that depends on its bounds. */
export function dependsOnBounds({ stopped, verdicts }: Exploration): boolean {
  return stopped === null && verdicts.some((verdict) => isOpen(verdict) && verdict.verdict !== "undecided");
}

function isOpen(result: Verdict): boolean {
  return !lacksNeed(result) && (result.verdict === "holds within bounds" || result.verdict === "undecided");
}

function lacksNeed({ notTested }: Verdict): boolean {
  return notTested !== undefined && "needs" in notTested;
}

/**
 * Decides the open claims of an exploration again: in all epochs if that ends, else with bounds that leave the faults
 * a chance, and then by searches beyond the bounds. Yields progress.
 *
 * @returns the exploration with its own counts and the new verdicts, and the searches that they come from
 */
export function* tryingBounds(
  model: Model,
  first: Exploration,
  shared: Shared,
): Generator<Progress, { readonly result: Exploration; readonly trial: BoundsTrial }> {
  const claims = first.verdicts.filter(isOpen).map(({ claim }) => claim);
  const keepOpen = (found: Exploration): Exploration => ({
    ...found,
    verdicts: found.verdicts.filter(({ claim }) => claims.includes(claim)),
  });
  const whole = yield* exploringAllEpochs(model, first, { ...shared, claims, maxStates: mostStatesInAllEpochs });
  if (whole !== null) return conclude(model, first, { inAllEpochs: keepOpen(whole), refutations: [] }, shared);

  const { parameters, signal, memory } = shared;
  const probing = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
  const { scenario, chance } = yield* givingChance(model, first.scenario, probing);
  // With more processes the search above rarely ends, and nothing else can decide if no leader is ever replaced.
  if (chance === "missing" && first.scenario.nodes > 3) {
    const found = yield* choosingInAllEpochs(model, first, { ...shared, claims });
    if (found !== null) return conclude(model, first, { inAllEpochs: keepOpen(found), refutations: [] }, shared);
  }
  const steps = countWalkSteps(scenario);
  const maxStates = Math.min(mostStatesToRefute, Math.max(mostStatesForAProbe, 2 * first.states));
  const refutations = (yield* refuting(model, scenario, { ...probing, claims, walks: 100, steps, maxStates })).map(
    ({ verdict, scenario, exploration }): Exploration => ({ ...exploration, scenario, verdicts: [verdict] }),
  );
  const left = claims.filter((name) => !refutations.some(({ verdicts }) => verdicts[0]!.claim === name));
  const isLeft = first.verdicts.some(({ claim, kind }) => kind !== "sometimes" && left.includes(claim));
  if (scenario === first.scenario || !isLeft) return conclude(model, first, { chance, refutations }, shared);
  const raised = yield* exploring(model, scenario, { maxStates: mostStatesWithRaisedBounds, ...shared, claims: left });
  return conclude(model, first, { chance, raised: keepOpen(raised), refutations }, shared);
}

/** The exploration with relative epochs and without bounds; `null` if it does not end, or is not possible. */
function* exploringAllEpochs(
  model: Model,
  { scenario }: Exploration,
  options: ExploreOptions,
): Generator<Progress, Exploration | null> {
  if (model.epochs === undefined || scenario.network === "duplicating") return null;
  try {
    const found = yield* exploring(model, { ...scenario, bounds: {} }, { ...options, relativeEpochs: true });
    return found.stopped === null || found.stopped === "decided" ? found : null;
  } catch (error) {
    // After amnesia, for example, epochs are not relative. Nobody asked for this search, so that is no error.
    if (error instanceof InputError || error instanceof ProtocolError) return null;
    throw error;
  }
}

/** The same by the searches that the checker chooses; `null` unless one of them has seen all states. */
function* choosingInAllEpochs(
  model: Model,
  { scenario }: Exploration,
  options: ExploreOptions,
): Generator<Progress, Exploration | null> {
  if (model.epochs === undefined || scenario.timing !== "timely" || scenario.amnesia > 0) return null;
  const unbounded = { ...scenario, bounds: {} };
  const found = yield* choosing(model, unbounded, { ...options, symmetry: false }, { now: readProcessorTime });
  return found.exhaustive ? found : null;
}

function conclude(
  model: Model,
  first: Exploration,
  trial: BoundsTrial,
  { signal }: Shared,
): { readonly result: Exploration; readonly trial: BoundsTrial } {
  const { scenario, parameters } = first;
  const isInterrupted = signal?.aborted === true;
  const later = [...trial.refutations, trial.inAllEpochs, trial.raised].flatMap((found) => found?.verdicts ?? []);
  const verdicts = first.verdicts.map((verdict): Verdict => {
    const { witnessOf } = verdict;
    const last = {
      ...(later.find(({ claim }) => claim === verdict.claim) ?? verdict),
      ...(witnessOf && { witnessOf }),
    };
    return last.verdict === "holds within bounds" &&
      isUnearned(trial.chance, isInterrupted) &&
      last.notTested === undefined
      ? { ...last, verdict: "undecided" }
      : last;
  });
  const all = withWitnesses(model.claims);
  const claims = verdicts.map(({ claim }) => all.find(({ name }) => name === claim)!);
  const explored = { scenario, configurations: configurationsOf(model, scenario.nodes, parameters) };
  const marked = markUntested(verdicts, claims, explored);
  // A later search may reach a witness, but it has the same options and faults.
  const final = first.verdicts.map((verdict, i) => (lacksNeed(verdict) ? verdict : marked[i]!));
  const stopped = isInterrupted ? "interrupted" : first.stopped;
  return { result: { ...first, stopped, verdicts: final }, trial };
}

function isUnearned(chance: Chance | undefined, isInterrupted: boolean): boolean {
  return chance === "missing" || isInterrupted;
}
