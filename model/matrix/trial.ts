/** What else decides how many can lead in a cell of a built-in row. Its tests do the rest: see `earned.test.ts`. */
import type { Claim } from "../../spec/claim.ts";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { changed, type Entry, type Evidence } from "../catalogue/entry.ts";
import { isSteppingDown, leadersClaims, needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import { isMilderForRecovery } from "../catalogue/recoveries.ts";
import {
  countWalkSteps,
  exploringInOneGraph,
  findFailover,
  mostStatesForAProbe,
  refuteBeyondBounds,
} from "../checker/decide/index.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress, type Verdict } from "../checker/index.ts";
import { type CellVerdicts, safetyIn } from "./cell.ts";

type Limits = Pick<ExploreOptions, "signal" | "memory" | "maxStates">;

/** The searches that decide a cell besides those for safety and recovery. */
export interface Trial {
  /** Whether what holds within the bounds says nothing: the fault had no chance, or the trial was cut short. */
  readonly isUnearned: boolean;
  /** The searches that have decided a claim beyond the bounds, mostly by a counterexample. Each has only those verdicts. */
  readonly refutations: readonly Exploration[];
  /** The searches that look for a leader that stays, although a store refuses it. */
  readonly runs: readonly Exploration[];
}

const nothing: Trial = { isUnearned: false, refutations: [], runs: [] };

/** What a trial begins with, and what it may leave out. */
interface TrialOptions {
  /** A search in one graph for all epochs that has the claims of {@link listBoundedClaims}, if there is one already. */
  readonly merged?: Exploration | undefined;
  /** As in a question about the entry; `true` by default. */
  readonly triesWholeFault?: boolean | undefined;
}

/**
 * Tests the answer *one* within bounds by walks, and looks for an old leader that stays. Yields progress.
 *
 * @returns `undefined` if there is nothing to try
 */
export function* testAnswer(
  { entry, exploration }: Evidence,
  limits: Limits,
  { merged, triesWholeFault = true }: TrialOptions = {},
): Generator<Progress, Trial | undefined> {
  if (safetyIn(exploration.verdicts).word === "two") return undefined;
  const { isUnearned, refutations } = yield* testLeaders({ entry, exploration }, limits, merged);
  const { model, scenario, parameters, relativeEpochs = false } = entry;
  // The search for recovery may not even see two leaders, if its fault is shorter.
  const isStayingOpen = triesWholeFault && needsRuns(exploration.verdicts) && isMilderForRecovery(entry);
  const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
  const options = { ...limits, parameters, relativeEpochs, traces: false };
  const runs = isStayingOpen ? [yield* exploring(stepping, scenario, options)] : [];
  return !isUnearned && refutations.length + runs.length === 0 ? undefined : { isUnearned, refutations, runs };
}

/** The part of {@link testAnswer} that tests the bounds. Yields progress. */
export function* testLeaders(
  { entry, exploration }: Pick<Evidence, "entry" | "exploration">,
  limits: Limits,
  merged?: Exploration,
): Generator<Progress, Omit<Trial, "runs">> {
  const { word, because } = safetyIn(exploration.verdicts);
  if (word === "two") return nothing;
  const { model, scenario, parameters, relativeEpochs = false } = entry;
  const options = { ...limits, parameters, relativeEpochs };
  const symmetry = exploration.symmetry;
  const isTried = !exploration.exhaustive && because === null;
  const claims = [epochsTellLeadersApart().name, atMostOneLeads().name];
  const effort = { walks: 100, steps: countWalkSteps(scenario), raisesBounds: false };
  const whole = yield* decideWithoutBounds(entry, exploration, limits, merged);
  const isAlone = whole.flatMap(({ verdicts }) => verdicts).some(({ claim }) => claim === atMostOneLeads().name);
  const isWalked = isTried && !isAlone;
  const found = isWalked
    ? yield* refuteBeyondBounds(model, scenario, { ...options, symmetry, ...effort, claims })
    : whole;
  // The history of the witness can triple the number of states.
  const maxStates = Math.max(mostStatesForAProbe, 3 * exploration.states);
  const isOpen = isTried && exploration.stopped === null;
  const chance = isOpen ? yield* findFailover(model, scenario, { ...options, symmetry, maxStates }) : "had";
  const isUnearned = chance === "missing" || (isTried && limits.signal?.aborted === true);
  return { isUnearned, refutations: found };
}

/** Whether the graph in all epochs decides the recovery of a cell with the cell's own model. */
function hasOneGraph({ lookForRecovery: look }: Entry): boolean {
  return look?.isOneGraph === true && look.model === undefined;
}

/**
 * The claims about how many lead that hold only within the bounds of a search, without their witnesses. That search has
 * seen the witnesses. The graph in all epochs has no real runs, so it cannot.
 *
 * @param hasFenced - whether to list the claim behind the answer *fenced*, too
 */
export function listBoundedClaims({ verdicts }: Exploration, hasFenced = false): readonly Claim[] {
  const isBounded = ({ name }: Claim): boolean =>
    verdicts.some(({ claim, verdict }) => claim === name && verdict === "holds within bounds");
  const claims = hasFenced ? leadersClaims() : [atMostOneLeads([])];
  return claims.filter(isBounded).map(({ witness: _, ...claim }) => claim);
}

/** The search that decides a bounded cell for all epochs, if one can: on diagrams, or in one graph. */
function* decideWithoutBounds(
  entry: Entry,
  exploration: Exploration,
  limits: Limits,
  merged: Exploration | undefined,
): Generator<Progress, readonly Exploration[]> {
  const { model, scenario, parameters, isWholeInSets } = entry;
  const bounded = listBoundedClaims(exploration, merged !== undefined);
  const isMerged = bounded.length > 0 && (merged !== undefined || hasOneGraph(entry));
  if (isWholeInSets !== true && !isMerged) return [];
  const claims = isMerged ? bounded : leadersClaims();
  const [asked, whole, options] = [changed(model, { claims }), { ...scenario, bounds: {} }, { ...limits, parameters }];
  const inSets = { ...options, strategy: "diagrams", rounds: true, relativeEpochs: true, traces: false } as const;
  const found =
    merged ?? (yield* isMerged ? exploringInOneGraph(asked, whole, options) : exploring(asked, whole, inSets));
  const holding = found.verdicts.filter(
    ({ claim, verdict }) => verdict === "holds" && claims.some(({ name }) => name === claim),
  );
  return holding.length === 0 ? [] : [{ ...found, verdicts: holding }];
}

/** A trial with one more search for an old leader that does not step down. */
export function addRuns(trial: Trial | undefined, exploration: Exploration): Trial {
  const { runs, ...rest } = trial ?? nothing;
  return { ...rest, runs: [...runs, exploration] };
}

/** The verdicts of an exploration, after the counterexamples that its trial found. */
export function listVerdicts(exploration: Exploration, trial: Trial = nothing): readonly Verdict[] {
  return [...trial.refutations, exploration].flatMap(({ verdicts }) => verdicts);
}

/** Everything that decides how many can lead in a cell. */
export function gatherVerdicts(
  { entry, exploration }: Evidence,
  recovery: Exploration | undefined,
  trial: Trial = nothing,
): CellVerdicts {
  const searches = [...(recovery === undefined ? [] : [recovery]), ...trial.runs];
  return {
    crisis: entry.crisis!,
    safety: listVerdicts(exploration, trial).filter(({ claim }) => !isSteppingDown(claim)),
    runs: searches.flatMap(({ verdicts }) => verdicts.filter(({ claim }) => isSteppingDown(claim))),
    isWhole: searches.every(({ stopped }) => stopped === null),
    isUnearned: trial.isUnearned,
  };
}
