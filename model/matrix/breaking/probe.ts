/** One search for a breaking point: is a guarantee kept in a scenario? */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import type { Model } from "../../../spec/model.ts";
import { changed } from "../../catalogue/entry.ts";
import { countKnownRuns } from "../../catalogue/known-runs.ts";
import { steppingDownClaims } from "../../catalogue/leaders.ts";
import { isRefusal } from "../../checker/decide/attempt.ts";
import { refuteBeyondBounds } from "../../checker/decide/refute.ts";
import {
  calmScenario,
  canonical,
  type Exploration,
  type ExploreOptions,
  exploring,
  judge,
  type Progress,
  type Scenario,
} from "../../checker/index.ts";
import { allowForAll } from "../../checker/reduction/epochs/allowed.ts";
import { asymmetryOf } from "../../checker/reduction/symmetry/asymmetry.ts";
import { budgetIn } from "../../checker/semantics/scenario.ts";
import { includesRuns, tickBudgets } from "./faults.ts";

/** What a protocol may keep: groups of claims. A group is searched only if those before it hold. */
export type Guarantee = (nodes: number) => readonly (readonly Claim[])[];

/** That epochs protect a store. */
export const safeWrites: Guarantee = () => [[epochsTellLeadersApart([])]];

/** That one leads at most; and that epochs protect a store, and a leader that it refuses steps down. */
export const leadersGuarantees: readonly Guarantee[] = [
  () => [[{ ...atMostOneLeads([]), witness: somebodyLeads }]],
  (nodes) => [...safeWrites(nodes), steppingDownClaims(nodes)],
];

/** A violation, with all that is needed to find it again. */
export interface Run {
  readonly claim: string;
  /** What differs from the calm scenario. */
  readonly scenario: Partial<Scenario>;
  readonly relativeEpochs: boolean;
  readonly symmetry: boolean;
  /** Only if aimed walks found it: their number and their length. */
  readonly walks?: { readonly walks: number; readonly steps: number };
  /** The number of states that the search stored; 0 for a run that was known. */
  readonly states: number;
}

/**
 * The result of a search, or the violation that it found.
 *
 * - `holds`: every reachable state was explored, and no bound cut any
 * - `not tested`: the same, but a claim holds only trivially: for example, nobody ever leads
 * - `nothing found`: a limit or a bound left states out
 */
export type Outcome = "holds" | "not tested" | "nothing found" | Run;

/** What is searched, and how far. */
export interface Setting extends Pick<ExploreOptions, "parameters" | "signal" | "memory"> {
  readonly model: Model;
  /** The limit of a search that may be complete. */
  readonly maxStates: number;
  /** The scenarios of the cells of the matrix. Their bounds were chosen to reach a violation, if one is known. */
  readonly cells?: readonly Scenario[];
  /** Whether the model is a built-in one, for which counterexamples may be known. */
  readonly isBuiltIn?: boolean;
}

/** The number of aimed walks that follow an unfinished search. */
export const mostWalks = 60;

/** The limit of a search that is unlikely to be complete, and only looks for a violation. */
export function lowerLimit(maxStates: number): number {
  return Math.ceil(maxStates / 4);
}

/**
 * Searches a scenario for a violation of a guarantee. Yields progress.
 *
 * @param isBrief - whether the search has the lower limit
 */
export function* probe(
  setting: Setting,
  scenario: Scenario,
  guarantee: Guarantee,
  isBrief: boolean,
): Generator<Progress, Outcome> {
  const brief = { ...setting, maxStates: lowerLimit(setting.maxStates) };
  for (const claims of guarantee(scenario.nodes)) {
    const exploration = yield* exploreClaims(isBrief ? brief : setting, scenario, claims);
    const outcome = readOutcome(exploration);
    if (outcome === "nothing found") {
      const deeper = yield* searchDeeper(brief, scenario, claims);
      const walked = deeper === "nothing found" ? yield* takeWalks(brief, scenario, claims) : deeper;
      const last = walked === "nothing found" ? yield* searchCell(setting, scenario, claims) : walked;
      return last === "nothing found" && setting.isBuiltIn ? replayKnown(setting, exploration, claims) : last;
    }
    if (outcome !== "holds") return outcome;
  }
  return "holds";
}

/** Looks for a violation among the known runs. `check` counts them, too, so its search needs no states. */
function replayKnown({ model }: Setting, exploration: Exploration, claims: readonly Claim[]): Outcome {
  const [found] = countKnownRuns(changed(model, { claims }), exploration).trial?.refutations ?? [];
  if (found === undefined) return "nothing found";
  return describeRun({ ...found, relativeEpochs: false, symmetry: false, states: 0 }, found.verdicts[0]!.claim);
}

/** Looks for a violation among the states with few messages in flight. There, the same number of states reaches deeper. */
function* searchDeeper(setting: Setting, scenario: Scenario, claims: readonly Claim[]): Generator<Progress, Outcome> {
  const { nodes, bounds } = scenario;
  let maxStates = setting.maxStates;
  for (let inflight = nodes; inflight < (bounds["inflight"] ?? nodes * nodes + 1) && maxStates > 0; inflight++) {
    const narrow = { ...scenario, bounds: { ...bounds, inflight } };
    const exploration = yield* exploreClaims({ ...setting, maxStates }, narrow, claims);
    const outcome = readOutcome(exploration);
    if (typeof outcome === "object") return outcome;
    if (exploration.stopped !== null) break;
    maxStates -= exploration.states;
  }
  return "nothing found";
}

/** Looks for a violation within the bounds of the cell that has these faults, so that the matrix knows no more. */
function* searchCell(setting: Setting, scenario: Scenario, claims: readonly Claim[]): Generator<Progress, Outcome> {
  const cell = setting.cells?.find((one) => includesRuns(scenario, one) && includesRuns(one, scenario));
  if (cell === undefined || Object.keys(cell.bounds).length === 0 || claims.some(isLiveness)) return "nothing found";
  const deep = { ...setting, maxStates: 2 * setting.maxStates };
  const outcome = readOutcome(yield* exploreClaims(deep, { ...scenario, bounds: cell.bounds }, claims));
  return typeof outcome === "object" ? outcome : "nothing found";
}

/** Looks for a violation by aimed walks, which are long enough for two elections and all ticks of the faults. */
function* takeWalks(
  { model, cells: _, isBuiltIn: __, ...options }: Setting,
  scenario: Scenario,
  claims: readonly Claim[],
): Generator<Progress, Outcome> {
  const ticks = tickBudgets.reduce((sum, name) => sum + budgetIn(scenario, name), 0);
  const effort = { walks: mostWalks, steps: scenario.nodes * (40 + 3 * ticks) };
  const [found] = yield* refuteBeyondBounds(changed(model, { claims }), scenario, { ...options, ...effort });
  if (found === undefined) return "nothing found";
  // If the user has set bounds, they were also raised.
  return { ...describeRun(found, found.verdicts[0]!.claim), ...(found.strategy === "walk" && { walks: effort }) };
}

/** Explores with the reductions that the model declares, or without them if they are refused in this scenario. */
function* exploreClaims(
  { model, cells: _, isBuiltIn: __, ...limits }: Setting,
  scenario: Scenario,
  claims: readonly Claim[],
): Generator<Progress, Exploration> {
  // A new state of a single process takes as long as many global states.
  const options = { ...limits, maxCells: Math.ceil(limits.maxStates / 4) };
  const asked = changed(model, { claims });
  const isAboutStates = claims.every(({ kind }) => kind === "always" || kind === "never");
  const symmetry = isAboutStates && asymmetryOf(model, scenario) === null;
  const relative = allowForAll(model, scenario, claims);
  try {
    const found = yield* exploring(asked, scenario, { ...options, traces: false, symmetry, ...relative });
    if (found.verdicts.every(({ kind, undeclared }) => undeclared === undefined || kind === "sometimes")) return found;
  } catch (error) {
    // An error in the protocol itself is thrown again below.
    if (!(isRefusal(error) && (symmetry || relative !== null))) throw error;
  }
  return yield* exploring(asked, scenario, { ...options, traces: false });
}

function readOutcome(exploration: Exploration): Outcome {
  const { verdicts, exhaustive } = exploration;
  const mustBeTested = verdicts.map(({ claim }) => claim);
  const { outcome, failed } = judge(exploration, { countsUnclaimed: true, mustBeTested });
  const violated = failed.find(({ kind }) => kind !== "sometimes");
  if (violated !== undefined) return describeRun(exploration, violated.claim);
  if (!exhaustive) return "nothing found";
  return outcome === "passed" ? "holds" : "not tested";
}

function describeRun({ scenario, relativeEpochs, symmetry, states }: Exploration, claim: string): Run {
  const usual: Readonly<Record<string, unknown>> = { ...calmScenario };
  const differences = Object.entries(scenario).filter(
    ([name, value]) => canonical(value) !== canonical(usual[name] ?? null),
  );
  return { claim, scenario: Object.fromEntries(differences), relativeEpochs, symmetry, states };
}
