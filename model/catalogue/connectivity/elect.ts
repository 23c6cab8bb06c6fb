/**
 * Which algorithms can elect a leader if links are missing: on every connected graph up to isomorphism, with
 * the processes placed in every way.
 */

import { type LivenessClaim, type StateClaim, sometimes } from "../../../spec/claim.ts";
import { somebodyLeads } from "../../../spec/claims/election.ts";
import { oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import type { Model } from "../../../spec/model.ts";
import {
  bothWays,
  calmScenario,
  type Exploration,
  exploring,
  type Progress,
  type Scenario,
  type Verdict,
  type VerdictName,
} from "../../checker/index.ts";
import type { Row } from "../entry.ts";
import { type Graph, labellings } from "../graphs.ts";
import { type Footprint, Remembered, watching } from "./footprint.ts";

/** Shows that an election can end with all processes following the same leader. */
export const allFollowOne: StateClaim = sometimes(
  "all follow one",
  ({ processes }) => {
    const leaders = new Set(processes.map(({ leadership }) => leadership.leader));
    return leaders.size === 1 && !leaders.has(null);
  },
  { words: "All processes take the same one for the leader.", formula: "EF ∃q: ∀p: leader(p) = q" },
);

const oneStays: LivenessClaim = oneLeadsForGood([]);
const oneLeadsAgain: LivenessClaim = oneLeadsAgainAndAgain([]);

/**
 * How elections end on a graph:
 *
 * - `for good`: in every fair run, exactly one process leads from some moment on
 * - `again`: in every fair run, exactly one process leads again and again, but not for good
 * - `livelock`: a process can be elected, but in some fair run steps repeat forever without exactly one
 *   leader
 * - `standstill`: the same, but the run that was found stops
 * - `nobody`: no process can be elected
 * - `open`: this was not decided
 */
export const endings = ["for good", "again", "livelock", "standstill", "nobody", "open"] as const;

/** One of {@link endings}. */
export type Ending = (typeof endings)[number];

/** The number of placements with a property, and the number in which it was not decided because of bounds or limits. */
export interface Share {
  readonly count: number;
  readonly open: number;
}

/** What an algorithm can do on a graph, as numbers of placements of its processes. */
export interface Ability {
  /** How many placements there are. It is one if processes are interchangeable. */
  readonly placements: number;
  /** How many of them had to be explored. The others only differ in links on which no message is ever sent. */
  readonly explored: number;
  /** How many states these have together. */
  readonly states: number;
  /** Placements in which a process can be elected. */
  readonly elects: Share;
  /** Placements in which all processes can follow the same leader. */
  readonly unites: Share;
  /** Placements in which the main promise of the algorithm is violated. */
  readonly breaks: Share;
  /** The number of placements for each way in which elections end. */
  readonly ends: Readonly<Record<Ending, number>>;
  /** A placement in which the promise is violated; `null` if there is none. */
  readonly broken: Graph | null;
  /** A placement with a livelock; `null` if there is none. */
  readonly livelocked: Graph | null;
}

/** The result for one placement. */
export interface Outcome {
  readonly verdicts: ReadonlyMap<string, VerdictName>;
  readonly ending: Ending;
  readonly states: number;
}

/** When an exploration stops. */
export interface ConnectivityLimits {
  /** The most states that are explored for one placement. */
  readonly maxStates: number;
  readonly signal?: { readonly aborted: boolean };
}

/** Decides what the algorithm of a matrix row can do, on one graph after the other. */
export class Elections {
  readonly #row: Row;
  readonly #remembered = new Map<number, Remembered<Outcome>>();

  constructor(row: Row) {
    this.#row = row;
  }

  /** What it can do on a graph without other faults. Yields progress. Returns `null` if it was interrupted. */
  *on(graph: Graph, limits: ConnectivityLimits): Generator<Progress, Ability | null> {
    const everywhere = labellings(graph);
    const placements = this.#row.model.symmetry === undefined ? everywhere : everywhere.slice(0, 1);
    const found: (Outcome & { readonly placed: Graph })[] = [];
    let [explored, states] = [0, 0];
    for (const placed of placements) {
      const outcome = yield* this.at(placed, limits);
      if (outcome === null) return null;
      found.push({ ...outcome, placed });
      if (outcome.isNew) [explored, states] = [explored + 1, states + outcome.states];
    }
    const share = (claim: string, wanted: VerdictName): Share => ({
      count: found.filter(({ verdicts }) => verdicts.get(claim) === wanted).length,
      open: found.filter(({ verdicts }) => verdicts.get(claim) === "undecided").length,
    });
    const { promise } = this.#row;
    return {
      placements: placements.length,
      explored,
      states,
      elects: share(somebodyLeads.name, "holds"),
      unites: share(allFollowOne.name, "holds"),
      breaks: share(promise, "violated"),
      ends: Object.fromEntries(
        endings.map((ending) => [ending, found.filter((one) => one.ending === ending).length]),
      ) as Record<Ending, number>,
      broken: found.find(({ verdicts }) => verdicts.get(promise) === "violated")?.placed ?? null,
      livelocked: found.find(({ ending }) => ending === "livelock")?.placed ?? null,
    };
  }

  /** The result for one placement, either explored or remembered; `null` if it was interrupted. */
  *at(placed: Graph, limits: ConnectivityLimits): Generator<Progress, (Outcome & { readonly isNew: boolean }) | null> {
    const links = bothWays(placed.edges);
    const known = this.#of(placed.size).on(links);
    if (known !== undefined) return { ...known, isNew: false };
    const found = yield* this.#explored(placed, limits);
    if (found === null) return null;
    this.#of(placed.size).keep(links, found.footprint, found.outcome);
    return { ...found.outcome, isNew: true };
  }

  #of(size: number): Remembered<Outcome> {
    let remembered = this.#remembered.get(size);
    if (remembered === undefined) this.#remembered.set(size, (remembered = new Remembered()));
    return remembered;
  }

  *#explored(
    placed: Graph,
    { maxStates, signal }: ConnectivityLimits,
  ): Generator<Progress, { readonly outcome: Outcome; readonly footprint: Footprint } | null> {
    const { parameters } = this.#row;
    const { model, footprint } = watching(asked(this.#row));
    const explored = (lassos: boolean): Generator<Progress, Exploration> =>
      exploring(model, onGraph(placed, this.#row), {
        lassos,
        maxStates,
        toTheEnd: true,
        relativeEpochs: isInAllEpochs(placed, this.#row),
        ...(parameters === undefined ? {} : { parameters }),
        ...(signal === undefined ? {} : { signal }),
      });
    let exploration = yield* explored(false);
    // If runs can stop, explore again to see whether the counterexample does.
    if (exploration.terminal > 0 && verdictOn(oneLeadsAgain, exploration)?.verdict === "violated") {
      exploration = yield* explored(true);
    }
    if (exploration.stopped === "interrupted") return null;
    const outcome: Outcome = {
      verdicts: new Map(exploration.verdicts.map(({ claim, verdict }) => [claim, verdict])),
      ending: endingOf(exploration),
      states: exploration.states,
    };
    return { outcome, footprint };
  }
}

/** What the algorithm of a row can do on one graph. */
export function abilityOn(graph: Graph, row: Row, maxStates: number): Ability {
  const elections = new Elections(row).on(graph, { maxStates });
  for (;;) {
    const { done, value } = elections.next();
    if (done === true) return value!;
  }
}

function verdictOn({ name }: { readonly name: string }, { verdicts }: Exploration): Verdict | undefined {
  return verdicts.find(({ claim }) => claim === name);
}

function endingOf(exploration: Exploration): Ending {
  const [elects, forGood, again] = [somebodyLeads, oneStays, oneLeadsAgain].map((claim) =>
    verdictOn(claim, exploration),
  );
  if (elects?.verdict === "violated") return "nobody";
  if (forGood?.verdict === "holds") return "for good";
  if (again?.verdict === "holds") return forGood?.verdict === "violated" ? "again" : "open";
  if (again?.verdict !== "violated") return "open";
  const { trace } = again;
  return trace !== undefined && trace.repeatsFrom === trace.steps.length ? "standstill" : "livelock";
}

/** The model of a row with only the claims that are needed here. */
export function asked({ model, promise }: Row): Model {
  const promised = model.claims.filter(({ name }) => name === promise);
  return { ...model, claims: [...promised, somebodyLeads, allFollowOne, oneStays, oneLeadsAgain] };
}

/** The scenario of a graph: some links are missing, and there are no other faults. */
export function onGraph(graph: Graph, row: Row): Scenario {
  const { size, edges } = graph;
  return { ...calmScenario, nodes: size, links: bothWays(edges), bounds: inAllEpochsOn(graph, row) ?? row.bounds };
}

/** Whether relative epochs are used on a graph, so that all epochs are explored. */
export function isInAllEpochs(graph: Graph, row: Row): boolean {
  return inAllEpochsOn(graph, row) !== undefined;
}

/** The bounds on a graph with relative epochs; `undefined` if these are not used. */
function inAllEpochsOn(graph: Graph, { inAllEpochs, isInAllEpochsOn }: Row): Scenario["bounds"] | undefined {
  return isInAllEpochsOn?.(graph) === true ? {} : inAllEpochs?.["missing link"];
}
