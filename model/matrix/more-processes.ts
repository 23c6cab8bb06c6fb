/** How many can lead in a cell of the matrix with more than three processes. */
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import type { Model } from "../../spec/model.ts";
import { findCrisis, fitCrisis, linksIn } from "../catalogue/crises.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { rows } from "../catalogue/rows.ts";
import { countWalkSteps, raiseBoundsUntilFailover } from "../checker/decide/failover.ts";
import { refuteBeyondBounds } from "../checker/decide/refute.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress, type Scenario } from "../checker/index.ts";
import { asymmetryOf } from "../checker/reduction/symmetry/asymmetry.ts";
import { safetyIn } from "./cell.ts";
import type { Trial } from "./trial.ts";

/** The most processes: with more, a single cell of Raft takes hours. */
export const mostProcesses = 5;

/** The limit of a search state by state. Diagrams have none. */
const fewStates = 150_000;

const [alone, apart] = [atMostOneLeads().name, epochsTellLeadersApart().name];

type Limits = Pick<ExploreOptions, "signal" | "memory">;

/** The search that has seen most, and what else decides the cell. */
interface Searches {
  readonly safety: { readonly exploration: Exploration; readonly onFifo: null };
  readonly trial: Trial;
}

/** A cell with more processes and the default bounds of its row. It has relative epochs only if they need no bound. */
export function enlargeEntry(entry: Entry, nodes: number): Entry {
  const { model, scenario, parameters, relativeEpochs = false } = entry;
  const crisis = findCrisis(entry.crisis!);
  const { bounds } = rows.find(({ id }) => id === entry.row)!;
  return {
    ...entry,
    model: changed(model, { claims: leadersClaims() }),
    scenario: { ...scenario, ...fitCrisis(crisis, model, nodes, parameters), ...linksIn(crisis, nodes), nodes, bounds },
    relativeEpochs: relativeEpochs && Object.keys(scenario.bounds).length === 0,
  };
}

/**
 * Decides how many can lead, by the cheapest search that can. Yields progress.
 *
 * @remarks
 * A small cell is explored without bounds. Otherwise walks look for two leaders, and diagrams see all states for what
 * is still open. Whether epochs protect a store is searched only where no proof says so, and first in the first epoch.
 */
export function* countingAmongMore(entry: Entry, limits: Limits): Generator<Progress, Searches> {
  const { model, parameters, relativeEpochs = false } = entry;
  const options = { ...limits, parameters };
  const isTimely = entry.scenario.timing === "timely";
  const unbounded = { ...entry.scenario, bounds: isTimely ? {} : entry.scenario.bounds };
  const first = yield* exploring(model, unbounded, { ...options, relativeEpochs, maxStates: fewStates, traces: false });
  if (first.exhaustive || safetyIn(first.verdicts).word === "two") {
    return gather(first, {});
  }

  // With relative epochs nothing is cut off, so nothing has to be earned.
  const { scenario, chance } = relativeEpochs
    ? { scenario: unbounded, chance: "had" }
    : yield* raiseBoundsUntilFailover(model, entry.scenario, options);
  const claims = [alone, apart].filter((claim) => !isViolated(claim, [first]));
  const effort = { walks: 100, steps: countWalkSteps(scenario), raisesBounds: isTimely };
  const refuted = yield* refuteBeyondBounds(model, scenario, { ...options, ...effort, claims });
  const refutations = [...refuted, keepViolations(first)];
  const isUnearned = (): boolean => chance === "missing" || limits.signal?.aborted === true;
  const isProved = findProvedClaim(entry) !== undefined;
  const listOpen = (): readonly string[] =>
    [alone, ...(isProved ? [] : [apart])].filter((claim) => !isViolated(claim, refutations));
  if (isTimely && listOpen().includes(apart) && Object.keys(scenario.bounds).length > 0) {
    const bounds = Object.fromEntries(Object.keys(scenario.bounds).map((name) => [name, 1]));
    refutations.push(keepViolations(yield* exploringInRounds(model, { ...scenario, bounds }, listOpen(), options)));
  }
  const isSearched = isTimely && listOpen().length > 0;
  const last = isSearched
    ? yield* exploringInRounds(model, scenario, listOpen(), { ...options, relativeEpochs })
    : first;
  return gather(last, { refutations, isUnearned: isUnearned() });
}

/** Explores until all of some claims are violated, or to the end. */
function exploringInRounds(
  model: Model,
  scenario: Scenario,
  claims: readonly string[],
  options: ExploreOptions,
): Generator<Progress, Exploration> {
  const symmetry = asymmetryOf(model, scenario) === null;
  const inRounds = { strategy: "diagrams", rounds: true, symmetry, maxStates: 2 ** 49, traces: false } as const;
  return exploring(model, scenario, { ...options, ...inRounds, claims });
}

function isViolated(name: string, searches: readonly Pick<Exploration, "verdicts">[]): boolean {
  return searches.some(({ verdicts }) =>
    verdicts.some(({ claim, verdict }) => claim === name && verdict === "violated"),
  );
}

function keepViolations(search: Exploration): Exploration {
  return {
    ...search,
    verdicts: search.verdicts.filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated"),
  };
}

function gather(exploration: Exploration, trial: Partial<Trial>): Searches {
  return { safety: { exploration, onFifo: null }, trial: { isUnearned: false, refutations: [], runs: [], ...trial } };
}
