/** One question for a breaking point: is a guarantee kept in a scenario? */

import type { Claim } from "../../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import type { Model } from "../../../spec/model.ts";
import { changed } from "../../catalogue/entry.ts";
import { countKnownRuns } from "../../catalogue/known-runs.ts";
import { steppingDownClaims } from "../../catalogue/leaders.ts";
import { answering, isRefuted } from "../../checker/decide/index.ts";
import {
  type ClaimResult,
  calmScenario,
  canonical,
  type DecideOptions,
  type Decision,
  type ExploreOptions,
  judge,
  type Progress,
  type Scenario,
} from "../../checker/index.ts";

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
  /** The limit of each search. */
  readonly maxStates: number;
  /** Whether the model is a built-in one, for which counterexamples may be known. */
  readonly isBuiltIn?: boolean;
}

/** The limit of a search that is unlikely to be complete, and only looks for a violation. */
export function lowerLimit(maxStates: number): number {
  return Math.ceil(maxStates / 4);
}

/**
 * Decides whether a guarantee is kept in a scenario. Yields progress.
 *
 * @param isBrief - whether the searches have the lower limit
 */
export function* probe(
  { model, isBuiltIn, maxStates: most, ...options }: Setting,
  scenario: Scenario,
  guarantee: Guarantee,
  isBrief: boolean,
): Generator<Progress, Outcome> {
  const maxStates = isBrief ? lowerLimit(most) : most;
  // A new state of a single process takes as long as many global states.
  const limits = { maxStates, maxCells: Math.ceil(maxStates / 4) };
  // A row has over a hundred questions, and most stay open. A move of the hunt takes as long as many states, too.
  const budget = { longMoves: Math.max(leastMoves, Math.ceil(maxStates / 4)) };
  for (const claims of guarantee(scenario.nodes)) {
    const asked = changed(model, { claims });
    const decision = yield* answering(asked, scenario, { ...options, ...limits, ...effort, budget });
    const outcome = readOutcome(decision);
    if (outcome === "nothing found" && isBuiltIn) return replayKnown(asked, decision);
    if (outcome !== "holds") return outcome;
  }
  return "holds";
}

/** The moves of the long hunt under a low limit. */
const leastMoves = 50_000;

/** What holds only within bounds counts as undecided here, so no work is spent on earning that verdict. */
const effort: DecideOptions = {
  triesRequests: false,
  findsDeadEnd: false,
  testsBounds: true,
  effort: "glance",
};

/** Looks for a violation among the known runs. `check` counts them, too, so its search needs no states. */
function replayKnown(model: Model, decision: Decision): Outcome {
  const found = countKnownRuns(model, decision).verdicts.find(isRefuted);
  if (found === undefined) return "nothing found";
  const { claim, evidence } = found;
  return { claim, scenario: listDifferences(evidence.scenario), relativeEpochs: false, symmetry: false, states: 0 };
}

function readOutcome(decision: Decision): Outcome {
  const { verdicts } = decision;
  const mustBeTested = verdicts.map(({ claim }) => claim);
  const { outcome, failed } = judge(decision, { countsUnclaimed: true, mustBeTested });
  const broken = failed.filter(({ kind }) => kind !== "sometimes");
  // A command can repeat a search, but not the replay of a run that was found for another claim.
  const violated = broken.find(({ evidence }) => evidence.method !== "replay") ?? broken[0];
  if (violated !== undefined) return describeRun(violated);
  if (!verdicts.every(({ verdict }) => verdict === "holds" || verdict === "violated")) return "nothing found";
  return outcome === "passed" ? "holds" : "not tested";
}

function describeRun({ claim, liveness, evidence }: ClaimResult): Run {
  // With an option that names a reduction, `check` would search state by state. Without one it gets to diagrams, too.
  const isOnDiagrams = liveness === undefined && (evidence.method === "rounds" || evidence.method === "diagrams");
  const { relativeEpochs, symmetry } = isOnDiagrams ? { relativeEpochs: false, symmetry: false } : evidence;
  const { states } = evidence;
  const scenario = listDifferences(evidence.scenario);
  return { claim, scenario, relativeEpochs, symmetry, states };
}

function listDifferences(scenario: Scenario): Partial<Scenario> {
  const usual: Readonly<Record<string, unknown>> = { ...calmScenario };
  const differences = Object.entries(scenario).filter(
    ([name, value]) => canonical(value) !== canonical(usual[name] ?? null),
  );
  return Object.fromEntries(differences);
}
