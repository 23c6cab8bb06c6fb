/** Finds the states in which costs are counted: from the start or a crash until the goal is reached. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { eachEdge } from "../liveness/graph-search.ts";
import { type Graph, isWhole, type Scope } from "../liveness/state-graph.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { StatesBeforeCrash } from "./before-crash.ts";
import { charged, sentAtTheStart } from "./charges.ts";
import type { CountedFrom, Counts } from "./options.ts";
import type { CostPreservingSteps } from "./reduction.ts";

/** A state in which counting begins, with the costs so far and the edge that led to it. */
export interface CountingStart {
  readonly state: number;
  readonly messages: number;
  readonly ticks: number;
  /** Absent if counting begins with the run. */
  readonly by?: { readonly from: number; readonly edge: number };
}

/** The states in which costs are counted, and where counting begins. */
export interface CountedStates {
  /** One for each state in which counting can begin. */
  readonly starts: readonly CountingStart[];
  /** The states between a start of counting and the goal, each once, without the goal. */
  readonly underWay: readonly number[];
  /** By state: 1 if it is one of them. */
  readonly isUnderWay: Uint8Array;
  /** Whether there may be starts of counting that were not found. */
  readonly isOpen: boolean;
}

/** Finds where counting begins, and all states that can be reached from there before a goal. */
export function countedStates<V extends Vocabulary>(
  graph: Graph<V>,
  isGoal: (state: number) => boolean,
  { from, before, counts }: { from: CountedFrom; before: StatesBeforeCrash<V> | null; counts: Counts<V> },
): CountedStates {
  const starts =
    before !== null
      ? fromTheOnlyCrash(graph)
      : from === "beginning"
        ? fromTheBeginning(graph, counts)
        : fromCrashes(graph, isGoal, from === "crash at rest");
  const isUnderWay = new Uint8Array(graph.size);
  const underWay: number[] = [];
  const addState = (state: number): void => {
    if (isUnderWay[state] === 1 || isGoal(state)) return;
    isUnderWay[state] = 1;
    underWay.push(state);
  };
  for (const { state } of starts) addState(state);
  // The list grows while it is read.
  for (const state of underWay) eachEdge(graph, state, (_edge, target) => addState(target));
  // A crash may also occur in states that were not found.
  const isOpen = from === "beginning" ? graph.expanded === 0 : !isWhole(graph) || before?.isWhole === false;
  return { starts, underWay, isUnderWay, isOpen };
}

function fromTheBeginning<V extends Vocabulary>(graph: Graph<V>, counts: Counts<V>): readonly CountingStart[] {
  const { space } = graph;
  const spent = space.protocol.configurations.map((_, configuration) => sentAtTheStart(space, configuration, counts));
  return Array.from({ length: graph.initial }, (_, state) => {
    const { configuration } = space.environments.faultState(graph.stateOf(state)[space.size]!);
    return { state, messages: spent[configuration]! + charged.messages(graph.initialLabels[state]!), ticks: 0 };
  });
}

/** If the graph begins after the crash, the only costs so far are those of silent steps. */
function fromTheOnlyCrash<V extends Vocabulary>({
  initial,
  initialLabels: standsIn,
}: Graph<V>): readonly CountingStart[] {
  return Array.from({ length: initial }, (_, state) => {
    return { state, messages: charged.messages(standsIn[state]!), ticks: 0 };
  });
}

/** Counting begins with a crash if the goal is reached before it and not after it. */
function fromCrashes<V extends Vocabulary>(
  graph: Graph<V>,
  isGoal: (state: number) => boolean,
  isAtRest: boolean,
): readonly CountingStart[] {
  const { space } = graph;
  const found = new Map<number, CountingStart>();
  for (let from = 0; from < graph.expanded; from++) {
    if (!isGoal(from) || (isAtRest && space.inFlight(graph.stateOf(from).subarray(0, space.size)) > 0)) continue;
    eachEdge(graph, from, (edge, state) => {
      const label = graph.labels[edge]!;
      if (!charged.isCrash(label) || isGoal(state)) return;
      // What a torn step sends belongs to the crash, not to the election. Reduction and torn steps exclude each other,
      // so these are not messages of silent steps.
      const messages = space.scenario.tornSteps > 0 ? 0 : charged.messages(label);
      const known = found.get(state);
      if (known === undefined || known.messages < messages)
        found.set(state, { state, messages, ticks: 0, by: { from, edge } });
    });
  }
  return [...found.values()];
}

/**
 * Whether counting begins with the only crash of the scenario.
 *
 * @remarks
 * Then nothing is counted before it, and the states before it need no graph. A bound on depth
 * excludes this, because it limits the steps from the beginning of a run.
 */
export function isOneCrash<V extends Vocabulary>({ scenario }: StateSpace<V>, from: CountedFrom): boolean {
  const { crashes, tornSteps, bounds } = scenario;
  return from !== "beginning" && crashes === 1 && tornSteps === 0 && bounds["depth"] === undefined;
}

/**
 * The part of the state space on which costs depend.
 *
 * @remarks
 * Most states are left out: those before the only crash, and those after the goal, unless another
 * crash can make the protocol reach the goal again. If there are several crashes, all states are
 * kept, because anything may happen before the crash with which counting begins.
 *
 * @param before - the states before the only crash, after which the graph begins; `null` if it
 * begins with the initial states
 * @param reduction - takes silent steps at once, if reduction is on
 */
export function scopeOf<V extends Vocabulary>(
  from: CountedFrom,
  before: StatesBeforeCrash<V> | null,
  reduction: CostPreservingSteps | null,
): Scope {
  return {
    ...(before === null ? {} : { initial: (take) => before.initial(take) }),
    canonicalise: (state, onStep) => reduction?.takeFrom(state, onStep) ?? 0,
    isEnd: (answer) => answer !== 0 && (from === "beginning" || before !== null),
  };
}
