/** Looks for a counterexample to a claim about infinite runs, state by state, from the states that diagrams have left. */
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { decide, type LivenessFinding } from "../liveness/decide.ts";
import { truthOf } from "../liveness/marks.ts";
import { canRecoverPastBounds } from "../liveness/past-bounds.ts";
import { Graph, mostGraphStates, type Scope, type Unfinished } from "../liveness/state-graph.ts";
import type { LivenessQuestion } from "../state-space/claims.ts";
import { end, none, type States } from "../symbolic/decision-diagrams.ts";
import type { SetSearch } from "../symbolic/search.ts";
import type { StateSets } from "../symbolic/state-sets.ts";
import { WayBack } from "../symbolic/way-back.ts";
import type { Path } from "../trace/path.ts";
import type { ExploreOptions } from "./options.ts";

/** How many suspects the graphs begin with, and their limits. A small graph mostly has a counterexample if there is one. */
const efforts = [
  { suspects: 4, states: 20_000 },
  { suspects: 200, states: 300_000 },
  { suspects: mostGraphStates / 4, states: mostGraphStates },
] as const;

/**
 * Searches the runs without further faults from the suspects. No run changes its budgets in the end, so there is one
 * graph for each fault state.
 *
 * @returns the violation; `none` if there is none; `unknown` if gaps are merged; or why the search did not end
 */
export function* examineSuspects<V extends Vocabulary>(
  search: SetSearch<V>,
  suspects: States,
  question: LivenessQuestion<V>,
  fairness: Fairness,
  options: ExploreOptions,
): Generator<false, LivenessFinding | "none" | "unknown" | Unfinished> {
  const { sets } = search;
  const { space } = sets;
  if (suspects.size > 0 && space.saturation !== null) return "unknown";
  const { faultStateOf } = space.environments;
  const open = new Set([...suspects.keys()].map((environment) => faultStateOf[environment]!).sort((a, b) => a - b));
  const conditions = { fairness, isShown: options.lassos !== false, isTimed: false };
  const { maxStates: limit = mostGraphStates } = options;
  for (const effort of efforts) {
    for (const faults of open) {
      const some: States = new Map([...suspects].filter(([environment]) => faultStateOf[environment] === faults));
      const beginnings = sample(sets, some, effort.suspects);
      const graph = new Graph(space, null, scopeOf(search, beginnings));
      const maxStates = Math.min(limit, effort.states);
      for (const _ of graph.build(1 << question.good, { ...options, maxStates })) yield false;
      if (graph.unfinished !== null && graph.unfinished !== "states") return graph.unfinished;
      const found = decide(graph, question, conditions);
      if (found.verdict === "violated") return found;
      if (graph.unfinished === null && beginnings.length === sets.sizeOf(some)) open.delete(faults);
    }
    if (limit < effort.states && limit <= effort.suspects) break;
  }
  return open.size === 0 ? "none" : "states";
}

/** How many states the diagrams try to leave to a search state by state, how many it takes, and how many it may add. */
const wayBack = { few: 50, most: 20_000, expanded: 40_000 } as const;

/**
 * Whether a way to a good state was found from every state of a search. As in a graph, it may lead beyond the bounds.
 *
 * @param failing - gives the states of a set in which the predicate `good` is false
 */
export function* hasWayBack<V extends Vocabulary>(
  { sets, all }: SetSearch<V>,
  failing: (states: States) => Generator<false, States>,
  good: number,
): Generator<false, boolean> {
  const { space } = sets;
  const isPlain = space.normalisation === null && space.symmetry === null;
  if (!isPlain || space.scenario.timing !== "timely") return false;
  const left = yield* new WayBack(sets).leading(all, failing, wayBack.few);
  if (sets.sizeOf(left) > wayBack.most) return false;
  const graph = new Graph(space, null, {
    *initial(take) {
      for (const state of sample(sets, left, wayBack.most))
        yield take(state.subarray(0, space.size), state[space.size]!);
    },
    canonicalise: () => 0,
    isEnd: () => true,
  });
  for (const _ of graph.build(1 << good, {})) yield false;
  return graph.unfinished === null && canRecoverPastBounds(graph, truthOf(graph, good), good, wayBack.expanded);
}

/** About this many states of a set, evenly spread; or all. */
function sample<V extends Vocabulary>(sets: StateSets<V>, states: States, most: number): readonly Int32Array[] {
  const { diagrams } = sets;
  return [...states].flatMap(([environment, root]) => {
    const size = diagrams.size(root);
    const count = Math.min(size, most);
    return Array.from({ length: count }, (_, i) => {
      const vector: number[] = [];
      for (let node = root, left = Math.floor(i * (size / count)); node !== end; ) {
        let at = diagrams.starts[node]!;
        for (; left >= diagrams.size(diagrams.edges[at + 1]!); at += 2) left -= diagrams.size(diagrams.edges[at + 1]!);
        vector.push(diagrams.edges[at]!);
        node = diagrams.edges[at + 1]!;
      }
      return sets.stateOf(Int32Array.from(vector), environment);
    });
  });
}

/** The runs from some states with the same fault state that keep it. */
function scopeOf<V extends Vocabulary>(search: SetSearch<V>, beginnings: readonly Int32Array[]): Scope {
  const { space, diagrams, fields } = search.sets;
  const { size, normalisation } = space;
  const { faultStateOf } = space.environments;
  const represent = (given: Int32Array): Int32Array => {
    const state = given.slice();
    normalisation?.normalise(state);
    return state;
  };
  return {
    *initial(take) {
      for (const state of beginnings) yield take(state.subarray(0, size), state[size]!);
    },
    canonicalise: () => 0,
    isEnd: () => false,
    isOutside: (state) => faultStateOf[state[size]!] !== faultStateOf[beginnings[0]![size]!],
    pathTo(beginning): Path {
      const state = beginnings.find((one) => represent(one).every((cell, i) => cell === beginning[i]))!;
      const alone = diagrams.single(fields.vectorOf(state.subarray(0, size)));
      const depth = search.levels.findIndex((level) => diagrams.minus(alone, level.get(state[size]!) ?? none) === none);
      const { states, transitions } = search.pathTo({ claim: -1, depth, state, before: null });
      return { states: states.map(represent), transitions };
    },
  };
}
