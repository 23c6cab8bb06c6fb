/** How many can lead in a cell of the matrix with more than three processes. */
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { findCrisis, scenarioOf } from "../catalogue/crises.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { rows } from "../catalogue/rows.ts";
import { answering, asWidest } from "../checker/decide/index.ts";
import type { ExploreOptions, Progress } from "../checker/index.ts";
import type { Answer } from "./answer.ts";

/** The most processes: with more, a single cell of Raft takes hours. */
export const mostProcesses = 5;

const [alone, apart] = [atMostOneLeads().name, epochsTellLeadersApart().name];

type Limits = Pick<ExploreOptions, "signal" | "memory">;

/** A cell with more processes. It has the default bounds of its row, unless it needs none with three processes. */
export function enlargeEntry(entry: Entry, nodes: number): Entry {
  const { model, scenario, parameters } = entry;
  const crisis = findCrisis(entry.crisis!);
  const isUnbounded = Object.keys(scenario.bounds).length === 0;
  const bounds = isUnbounded ? {} : rows.find(({ id }) => id === entry.row)!.bounds;
  // These amounts belong to the row.
  const { extraTicks, lateTicks = 0, requests } = scenario;
  return {
    ...entry,
    model: changed(model, { claims: leadersClaims() }),
    scenario: scenarioOf(crisis, { model, nodes, parameters, changes: { extraTicks, lateTicks, requests, bounds } }),
    relativeEpochs: false,
  };
}

/** Decides how many can lead. Whether epochs protect a store is searched only where no proof says so. Yields progress. */
export function* countingAmongMore(entry: Entry, limits: Limits): Generator<Progress, Answer> {
  const { model, scenario, parameters } = entry;
  const claims = [alone, ...(findProvedClaim(entry) === undefined ? [apart] : [])];
  const options = { ...limits, parameters, claims, testsBounds: true, triesRequests: false };
  return { safety: { exploration: asWidest(yield* answering(model, scenario, options)), onFifo: null } };
}
