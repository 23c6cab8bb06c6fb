/**
 * A favourable answer within bounds has to be earned. The fault must have had its chance within them, and the answer
 * must survive searches beyond them.
 */
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { changed, type Entry, type Evidence } from "../catalogue/entry.ts";
import { proving } from "../catalogue/explore-entry.ts";
import { type CellVerdicts, isSteppingDown, leadersIn, needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import { isMilderForRecovery } from "../catalogue/recoveries.ts";
import {
  countWalkSteps,
  findingChance,
  givingChance,
  mostStatesForAProbe,
  raiseBounds,
} from "../checker/decide/chance.ts";
import { type Refutation, refuting } from "../checker/decide/refute.ts";
import {
  type Exploration,
  type ExploreOptions,
  exploring,
  InputError,
  type Progress,
  ProtocolError,
  type Verdict,
} from "../checker/index.ts";

type Limits = Pick<ExploreOptions, "signal" | "memory" | "maxStates">;

/** The searches that decide a cell besides those for safety and recovery. */
export interface Trial {
  /** Whether what holds within the bounds says nothing: the fault had no chance, or the trial was cut short. */
  readonly isUnearned: boolean;
  /** The searches that found counterexamples beyond the bounds. Each has only those, and a scenario that has them. */
  readonly refutations: readonly Exploration[];
  /** The searches for an old leader that does not step down. */
  readonly runs: readonly Exploration[];
}

const nothing: Trial = { isUnearned: false, refutations: [], runs: [] };

/**
 * Puts the result of an exploration on trial. Yields progress.
 *
 * @param isThorough - whether everything is tried. Otherwise only the answer *one* is, and by walks alone: the tests
 * do the rest for the built-in rows
 * @returns `undefined` if there is nothing to try
 */
export function* trying(
  { entry, exploration }: Evidence,
  limits: Limits,
  isThorough: boolean,
): Generator<Progress, Trial | undefined> {
  const { leaders, because } = leadersIn(exploration.verdicts, [], false);
  if (leaders === "two") return undefined;
  const { model, scenario, parameters, relativeEpochs = false } = entry;
  const options = { ...limits, parameters, relativeEpochs };
  const symmetry = exploration.symmetry;
  const isTried = !exploration.exhaustive && (isThorough || because === null);
  const claims = [epochsTellLeadersApart().name, ...(because === null ? [atMostOneLeads().name] : [])];
  const effort = { walks: 100, steps: countWalkSteps(scenario), ...(isThorough ? {} : { raisesBounds: false }) };
  const found = isTried ? yield* refuting(model, scenario, { ...options, symmetry, ...effort, claims }) : [];
  // The history of the witness can triple the number of states.
  const maxStates = Math.max(mostStatesForAProbe, 3 * exploration.states);
  const isOpen = isTried && exploration.stopped === null;
  const chance = isOpen ? yield* findingChance(model, scenario, { ...options, symmetry, maxStates }) : "had";
  const isUnearned = chance === "missing" || (isTried && limits.signal?.aborted === true);
  // The search for recovery may not even see two leaders, if its fault is shorter.
  const isStayingOpen = needsRuns(exploration.verdicts) && isMilderForRecovery(entry);
  const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
  const runs = isStayingOpen ? [yield* exploring(stepping, scenario, { ...options, traces: false })] : [];
  // Infinite runs say nothing on a duplicating network: see `recoveryScenarioOf`.
  const isRaised = isThorough && isOpen && because !== null && scenario.network !== "duplicating";
  const beyond = isRaised ? [yield* exploring(stepping, raiseBounds(scenario), options)] : [];
  const staying = beyond.filter(({ verdicts }) => verdicts.some(({ verdict }) => verdict === "violated"));
  if (!isUnearned && found.length + runs.length + staying.length === 0) return undefined;
  return { isUnearned, refutations: found.map(asExploration), runs: [...runs, ...staying] };
}

/** The search that has found a refutation, with only its verdict. */
export function asExploration({ verdict, scenario, exploration }: Refutation): Exploration {
  return { ...exploration, scenario, verdicts: [verdict] };
}

/**
 * Explores a user's protocol again where its first exploration was too narrow: with a pause that is long enough to
 * replace the leader, and with relative epochs or else with bounds that leave the fault a chance. Yields progress.
 */
export function* widening(first: Evidence, limits: Limits): Generator<Progress, Evidence> {
  const entry = yield* lengtheningPause(first, limits);
  const evidence = entry === first.entry ? first : yield* proving(entry, limits);
  const { exhaustive, stopped, verdicts } = evidence.exploration;
  if (exhaustive || stopped === "interrupted" || leadersIn(verdicts, [], false).leaders === "two") return evidence;
  const whole = yield* provingInAllEpochs(entry, limits);
  if (whole !== null || stopped !== null) return whole ?? evidence;
  const { scenario } = yield* givingChance(entry.model, entry.scenario, { ...limits, parameters: entry.parameters });
  return scenario === entry.scenario ? evidence : yield* proving({ ...entry, scenario }, limits);
}

/** A timeout may be several timers in a row, or a count in the state. So walks try a far longer pause. */
function* lengtheningPause({ entry, exploration }: Evidence, limits: Limits): Generator<Progress, Entry> {
  const { model, scenario, parameters } = entry;
  if (scenario.missedTicks === 0 || leadersIn(exploration.verdicts, [], false).leaders !== "one") return entry;
  const long = { ...scenario, missedTicks: 12 + 3 * scenario.missedTicks };
  const steps = countWalkSteps(long);
  const options = { ...limits, parameters, claims: [atMostOneLeads().name], walks: 60, steps, raisesBounds: false };
  const [found] = yield* refuting(model, long, options);
  const missedTicks = found?.verdict.trace?.steps.filter(({ action }) => action.type === "missedTick").length ?? 0;
  return missedTicks > scenario.missedTicks ? { ...entry, scenario: { ...scenario, missedTicks } } : entry;
}

/** The exploration with relative epochs and without bounds; `null` if it does not end, or is not possible. */
function* provingInAllEpochs(entry: Entry, limits: Limits): Generator<Progress, Evidence | null> {
  if (entry.model.epochs === undefined || entry.scenario.network === "duplicating") return null;
  try {
    const evidence = yield* proving(
      { ...entry, relativeEpochs: true, scenario: { ...entry.scenario, bounds: {} } },
      limits,
    );
    return evidence.exploration.exhaustive ? evidence : null;
  } catch (error) {
    // After amnesia, for example, epochs are not relative. Nobody asked for this search, so that is no error.
    if (error instanceof InputError || error instanceof ProtocolError) return null;
    throw error;
  }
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
