/**
 * Random graphs with a few states as plain data, and the definition of a fair run on them. They are small
 * enough to try every set of states, and contain combinations that random protocols rarely reach.
 */
import fc from "fast-check";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Wanted } from "../../liveness/fair-cycles.ts";
import type { Obligations } from "../../liveness/obligations.ts";
import { beyond, type Graph } from "../../liveness/state-graph.ts";

const mostStates = 5;
const eventCount = 3;
const dutyCount = 2;

/**
 * A step from a state: its event, and the states to which it may lead. Numbers outside the graph are beyond a
 * bound.
 */
const arbitraryStep = fc.record({
  event: fc.nat({ max: eventCount - 1 }),
  outcomes: fc.array(fc.integer({ min: -1, max: mostStates - 1 }), { minLength: 1, maxLength: 2 }),
});

const eachOf = <T>(count: number, arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T[]> =>
  fc.array(arbitrary, { minLength: count, maxLength: count });

/** A value for each fairness condition or event. In a quarter of the graphs, all are false. */
const somewhere = (count: number): fc.Arbitrary<boolean[]> =>
  fc.oneof(
    { weight: 1, arbitrary: fc.constant(Array.from({ length: count }, () => false)) },
    { weight: 3, arbitrary: eachOf(count, fc.boolean()) },
  );

/** A random graph, its fairness conditions, and the states in which a run may be. It is printed as plain data. */
export const arbitrarySmallGraph = fc.record({
  steps: fc.array(fc.array(arbitraryStep, { maxLength: 3 }), { minLength: 1, maxLength: mostStates }),
  /** For each event, the fairness conditions that it fulfils. */
  ofEvent: eachOf(eventCount, fc.subarray(Array.from({ length: dutyCount }, (_, duty) => duty))),
  /** For each event, whether it lowers epochs. */
  lowers: somewhere(eventCount),
  isStrong: eachOf(dutyCount, fc.boolean()),
  hasEpochs: somewhere(dutyCount),
  within: eachOf(mostStates, fc.integer({ min: 0, max: 3 })),
  through: fc.option(eachOf(mostStates, fc.boolean())),
  isRandom: fc.boolean(),
});

/** The type of these graphs. */
export type SmallGraph = typeof arbitrarySmallGraph extends fc.Arbitrary<infer T> ? T : never;

/** An edge, with the number of its step. */
export interface SmallEdge {
  readonly from: number;
  readonly to: number;
  readonly event: number;
  readonly step: number;
}

/** The edges, ordered by the state in which they start. */
export function edgesOf({ steps }: SmallGraph): readonly SmallEdge[] {
  let step = 0;
  return steps.flatMap((ofState, from) =>
    ofState.flatMap(({ event, outcomes }) => {
      const number = step++;
      return outcomes.map((to) => ({ from, to: to < steps.length ? to : beyond, event, step: number }));
    }),
  );
}

/** The graph in the form that `fairCycles` reads. */
export function graphOf(small: SmallGraph, edges: readonly SmallEdge[]): Graph<Vocabulary> {
  const size = small.steps.length;
  const code = ({ event, step }: SmallEdge, i: number): number => event * 2 + (edges[i - 1]?.step === step ? 1 : 0);
  return {
    size,
    expanded: size,
    hasChoices: edges.some((edge, i) => edges[i - 1]?.step === edge.step),
    offsets: Int32Array.from({ length: size + 1 }, (_, state) => edges.filter(({ from }) => from < state).length),
    targets: Int32Array.from(edges, ({ to }) => to),
    codes: Int32Array.from(edges, code),
  } as unknown as Graph<Vocabulary>;
}

/** The states in which a run may be: about three of four. */
export function membersOf({ steps, within }: SmallGraph): readonly number[] {
  return [...steps.keys()].filter((state) => within[state]! > 0);
}

/** The options for `fairCycles`. */
export function wantedIn(small: SmallGraph): Wanted {
  const { isStrong, ofEvent, hasEpochs, lowers, through, isRandom, steps, within } = small;
  const duties: Obligations = { isStrong, ofEvent, hasEpochs, lowers };
  const inside = Uint8Array.from(steps, (_, state) => (within[state]! > 0 ? 1 : 0));
  const passing = through === null ? {} : { through: Uint8Array.from(through, (is) => (is ? 1 : 0)) };
  return { within: inside, obligations: duties, isRandom, ...passing };
}

/** The edges of a run that stays in a set forever. If outcomes are random, these are the steps that cannot leave it. */
export function staying(
  set: ReadonlySet<number>,
  edges: readonly SmallEdge[],
  isRandom: boolean,
): readonly SmallEdge[] {
  const stays = ({ from, to }: SmallEdge): boolean => set.has(from) && set.has(to);
  return edges.filter(
    (edge) => stays(edge) && (!isRandom || edges.every((other) => other.step !== edge.step || stays(other))),
  );
}

/** Whether a fair run can visit exactly these states again and again, by the definition of fairness. */
export function isFairSet(set: ReadonlySet<number>, edges: readonly SmallEdge[], small: SmallGraph): boolean {
  const taken = staying(set, edges, small.isRandom);
  const reaches = (from: number): ReadonlySet<number> => {
    const met = new Set([from]);
    // Iterating over a set also visits what is added meanwhile.
    for (const state of met) for (const edge of taken) if (edge.from === state) met.add(edge.to);
    return met;
  };
  return [...set].every((from) => reaches(from).size === set.size) && isPaid(set, taken, edges, small);
}

/** Whether a run that repeats exactly these states and edges is fair, by the definition. */
export function isPaid(
  set: ReadonlySet<number>,
  taken: readonly SmallEdge[],
  edges: readonly SmallEdge[],
  { ofEvent, isStrong, hasEpochs, lowers, through }: SmallGraph,
): boolean {
  if (through !== null && ![...set].some((state) => through[state])) return false;
  const rises = taken.some(({ event }) => lowers[event]);
  return isStrong.every((strong, duty) => {
    const pays = ({ event }: SmallEdge): boolean => ofEvent[event]!.includes(duty);
    const able = [...set].filter((state) => edges.some((edge) => edge.from === state && pays(edge)));
    if (taken.some(pays) || (rises && hasEpochs[duty])) return true;
    return strong ? able.length === 0 : able.length < set.size;
  });
}

/** All subsets of these states, except the empty one. */
export function setsOf(states: readonly number[]): readonly ReadonlySet<number>[] {
  return Array.from(
    { length: 2 ** states.length - 1 },
    (_, bits) => new Set(states.filter((_state, i) => (((bits + 1) >> i) & 1) === 1)),
  );
}
