/**
 * What a verdict rests on. Each verdict of a decision has its own evidence, so it can be moved into another decision, and
 * a report or a printed command needs nothing beside it.
 *
 * **Example.** Raft is checked with `term ≤ 2` and no request. "One leader per epoch" has the evidence `all` from the graph
 * for all terms, whose scenario has no bound. "At most one leads" has the evidence `run`, whose scenario has a request.
 */
import type { DecidedBy, Exploration, Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { canonical } from "../util/canonical-json.ts";

/** The scenario of a search, its reductions and its counts. */
export type Search = Omit<Exploration, "verdicts" | "growth" | "unused" | "profile">;

/** For a result that no search of global states has given. */
export const emptySearch: Omit<Search, "algorithm" | "scenario" | "parameters" | "stopped"> = {
  strategy: "breadth",
  symmetry: false,
  relativeEpochs: false,
  reduction: false,
  workers: 1,
  states: 0,
  initial: 1,
  transitions: 0,
  generated: 0,
  depth: 0,
  levels: 0,
  cut: 0,
  terminal: 0,
  cells: 0,
  localStates: 0,
  messages: 0,
  reducerCalls: 0,
  exhaustive: false,
};

/**
 * What a search has shown about a claim.
 *
 * - `run`: a counterexample, or an example of a `sometimes`. The verdict has it as `trace`
 * - `all`: the scenario has no such run
 * - `bounded`: it has none within its bounds. The caller has chosen them, or they are those of a built-in model, or the
 *   checker has added some
 * - `none`: nothing
 */
export type Shown =
  | { readonly shows: "run" | "all" | "none" }
  | { readonly shows: "bounded"; readonly chosenBy: "caller" | "model" | "checker" };

/** The search behind a verdict. Its scenario may have other bounds than the given one, requests or a longer fault. */
export type Evidence = Shown &
  Search & {
    readonly method: DecidedBy;
    /** Set if its bounds and reductions are those of a built-in algorithm's page. */
    readonly isFitted?: true;
    /** Set if a promise was decided for a crash of the store and for one of its clients: the scenario of the other search. */
    readonly otherPart?: Scenario;
  };

/** A verdict with its evidence. */
export interface ClaimResult extends Verdict {
  readonly evidence: Evidence;
}

/** What a verdict says about the search that has given it. */
export function readShown({ kind, verdict }: Verdict, chosenBy: "caller" | "model" | "checker" = "caller"): Shown {
  if (verdict === "undecided") return { shows: "none" };
  if (verdict === "holds within bounds") return { shows: "bounded", chosenBy };
  return { shows: (verdict === "holds") === (kind === "sometimes") ? "run" : "all" };
}

/** A verdict of a search, with that search as its evidence. */
export function addEvidence(verdict: Verdict, search: Search, shown: Shown = readShown(verdict)): ClaimResult {
  return { ...verdict, evidence: { ...shown, method: verdict.decidedBy ?? nameMethod(search), ...copySearch(search) } };
}

/** The result of a single search, in the form of a decision. */
export function asDecided<T extends Exploration>(
  search: T,
): Omit<T, "verdicts"> & { readonly verdicts: readonly ClaimResult[] } {
  return { ...search, verdicts: search.verdicts.map((verdict) => addEvidence(verdict, search)) };
}

export function nameMethod({ strategy, rounds, symmetry, relativeEpochs, isOneTerm }: Search): DecidedBy {
  if (isOneTerm === true) return "one term";
  if (strategy === "walk") return "walks";
  if (strategy === "diagrams") return rounds === true ? "rounds" : "diagrams";
  return symmetry || relativeEpochs ? "representatives" : "breadth";
}

/** The keys of a search. A decision and evidence have further ones, which describe no search. */
const searchKeys: Readonly<Record<keyof Search, true>> = {
  algorithm: true,
  scenario: true,
  parameters: true,
  strategy: true,
  symmetry: true,
  relativeEpochs: true,
  saturation: true,
  isOneGraph: true,
  isOneTerm: true,
  tracked: true,
  reduction: true,
  rounds: true,
  walks: true,
  workers: true,
  states: true,
  initial: true,
  transitions: true,
  generated: true,
  depth: true,
  levels: true,
  cut: true,
  terminal: true,
  cells: true,
  localStates: true,
  messages: true,
  reducerCalls: true,
  exhaustive: true,
  stopped: true,
  piledUp: true,
  leaderless: true,
};

/** Only those fields of a value that describe a search. */
export function copySearch(search: Search): Search {
  return Object.fromEntries(Object.entries(search).filter(([key]) => key in searchKeys)) as unknown as Search;
}

/** Whether the evidence for a verdict has another scenario than the given one. The bounds that the verdict names do not count. */
export function isElsewhere({ evidence, bounds }: Pick<ClaimResult, "evidence" | "bounds">, given: Scenario): boolean {
  return canonical(evidence.scenario) !== canonical({ ...given, bounds: { ...given.bounds, ...bounds } });
}

/** The same for only its bounds. */
export function hasOtherBounds(
  { evidence, bounds }: Pick<ClaimResult, "evidence" | "bounds">,
  given: Scenario,
): boolean {
  return canonical(evidence.scenario.bounds) !== canonical({ ...given.bounds, ...bounds });
}

/** Whether a result has a counterexample. An example of a `sometimes` is none. */
export function isRefuted({ kind, verdict }: Verdict): boolean {
  return kind !== "sometimes" && verdict === "violated";
}
