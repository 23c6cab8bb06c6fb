/** Compares where fair runs can stay forever with the definition, by trying every set of states. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { fairCycles } from "../../liveness/fair-cycles.ts";
import {
  arbitrarySmallGraph,
  edgesOf,
  graphOf,
  isFairSet,
  membersOf,
  setsOf,
  staying,
  wantedIn,
} from "../generators/small-graphs.ts";

/** There are many graphs, because each takes little time, and few of them contain the difficult combinations. */
const runs = Math.max(500, countRuns(500)) * 8;

test("fair runs can stay exactly in the sets of states that are fair by the definition", {
  tags: ["random", "long"],
}, () => {
  const came = { all: 0, some: 0, none: 0, rising: 0 };
  fc.assert(
    fc.property(arbitrarySmallGraph, (small) => {
      const edges = edgesOf(small);
      const members = membersOf(small);
      const fairStates = (graph: typeof small): ReadonlySet<number> =>
        new Set(setsOf(members).flatMap((set) => (isFairSet(set, edges, graph) ? [...set] : [])));
      const wanted = fairStates(small);
      const found = fairCycles(graphOf(small, edges), wantedIn(small));
      const kept = [...found.component.keys()].filter((state) => found.component[state] !== 0);
      expect(kept).toEqual([...wanted].sort((a, b) => a - b));
      expect(found.states).toBe(kept.length);
      came[kept.length === 0 ? "none" : kept.length === members.length ? "all" : "some"]++;
      if (wanted.size > fairStates({ ...small, hasEpochs: [] }).size) came.rising++;
    }),
    { numRuns: runs },
  );
  const { rising, ...often } = came;
  for (const [how, count] of Object.entries(often)) expect(count, tooFew(how)).toBeGreaterThan(runs / 20);
  expect(rising, tooFew()).toBeGreaterThan(runs / 1_000);
});

test("each component is fair as a whole, and its dead edges are those of random steps that could leave it", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(arbitrarySmallGraph, (small) => {
      const edges = edgesOf(small);
      const { component, dead } = fairCycles(graphOf(small, edges), wantedIn(small));
      for (const number of new Set(component)) {
        if (number === 0) continue;
        const set = new Set([...component.keys()].filter((state) => component[state] === number));
        expect(isFairSet(set, edges, small)).toBe(true);
        const alive = edges.filter(({ from, to }, i) => dead[i] === 0 && set.has(from) && set.has(to));
        expect(alive).toEqual(staying(set, edges, small.isRandom));
      }
    }),
    { numRuns: runs },
  );
});

test("a long chain of random steps is removed in a single pass", { tags: ["long", "gate"] }, () => {
  const length = 100_000;
  // Each state leads at random to the next one or back to the first. The last state leads out or back to the first.
  const outcomes = Array.from({ length }, (_, state) => [state + 1 < length ? state + 1 : -1, 0]);
  const graph = {
    size: length,
    expanded: length,
    hasChoices: true,
    offsets: Int32Array.from({ length: length + 1 }, (_, state) => 2 * state),
    targets: Int32Array.from(outcomes.flat()),
    codes: Int32Array.from({ length: 2 * length }, (_, edge) => 2 + (edge & 1)),
  } as unknown as Parameters<typeof fairCycles>[0];
  const duties = { isStrong: [false], ofEvent: [[], [0]], hasEpochs: [false], lowers: [false, false] };
  const within = new Uint8Array(length).fill(1);
  expect(fairCycles(graph, { within, obligations: duties, isRandom: true }).states).toBe(0);
  expect(fairCycles(graph, { within, obligations: duties, isRandom: false }).states).toBe(length);
});
