/** Random graphs in which a predicate becomes true for good if there are no faults. */
import fc from "fast-check";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Graph } from "../../liveness/state-graph.ts";
import type { Edge, Found } from "../naive/stays-after.ts";

const kinds = ["fault", "heal", "tick", "arrival"] as const;
const mostStates = 7;

/** A state: whether the predicate is true, and the possible steps, each with the states to which it may lead. */
interface SmallState {
  readonly holds: boolean;
  readonly steps: readonly { readonly kind: (typeof kinds)[number]; readonly outcomes: readonly number[] }[];
}

const arbitraryState = (size: number): fc.Arbitrary<SmallState> =>
  fc.record({
    holds: fc.boolean(),
    steps: fc.array(
      fc.record({
        kind: fc.constantFrom(...kinds, "tick" as const, "arrival" as const),
        outcomes: fc.array(fc.nat({ max: size - 1 }), { minLength: 1, maxLength: 2 }),
      }),
      { maxLength: 4 },
    ),
  });

/** A random graph. From each state, steps other than faults can lead to a state from which the predicate stays true. */
export const arbitrarySettlingGraph: fc.Arbitrary<readonly SmallState[]> = fc
  .integer({ min: 1, max: mostStates })
  .chain((size) => fc.array(arbitraryState(size), { minLength: size, maxLength: size }))
  .filter(settles);

function settles(states: readonly SmallState[]): boolean {
  const reachedFrom = (start: number): readonly number[] => {
    const reached = new Set([start]);
    // Iterating over a set also visits what is added meanwhile.
    for (const state of reached) {
      for (const { kind, outcomes } of states[state]!.steps) {
        if (kind !== "fault" && kind !== "heal") for (const next of outcomes) reached.add(next);
      }
    }
    return [...reached];
  };
  const isSettled = (state: number): boolean => reachedFrom(state).every((next) => states[next]!.holds);
  return [...states.keys()].every((state) => reachedFrom(state).some(isSettled));
}

/** The graph for the explorer. The first state is initial. */
export function edgesFor(states: readonly SmallState[]): Graph<Vocabulary> {
  const edges = states.map(({ steps }) =>
    steps.flatMap(({ kind, outcomes }) =>
      outcomes.map((to, i) => ({ to, code: kinds.indexOf(kind) * 2 + (i === 0 ? 0 : 1) })),
    ),
  );
  const size = states.length;
  return {
    ...{ size, expanded: size, initial: 1, hasChoices: true },
    events: { all: kinds.map((type) => ({ type })) },
    offsets: Int32Array.from({ length: size + 1 }, (_, state) => edges.slice(0, state).flat().length),
    targets: Int32Array.from(edges.flat(), ({ to }) => to),
    codes: Int32Array.from(edges.flat(), ({ code }) => code),
  } as unknown as Graph<Vocabulary>;
}

/** The same graph for the simple implementation. */
export function nodesFor(states: readonly SmallState[]): Found {
  const nodes = states.map(({ holds, steps }) => {
    const edgesOf = (isFault: boolean): readonly Edge[] => {
      const taken = steps.filter(({ kind }) => (kind === "fault" || kind === "heal") === isFault);
      return taken.flatMap(({ kind, outcomes }) => {
        const chance = 1 / (outcomes.length * (isFault ? 1 : taken.length));
        return outcomes.map((to) => ({ to, isTick: kind === "tick", chance }));
      });
    };
    const isPartitioned = steps.some(({ kind }) => kind === "heal");
    return { holds, isPartitioned, faults: edgesOf(true), others: edgesOf(false) };
  });
  return { nodes, initial: [0] };
}
