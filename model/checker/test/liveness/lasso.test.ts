/** Compares the repeated part of counterexamples with the definition of a fair run, from every state that has one. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { fairCycles } from "../../liveness/fair-cycles.ts";
import { fairCycle } from "../../liveness/lasso.ts";
import {
  arbitrarySmallGraph,
  edgesOf,
  graphOf,
  isPaid,
  type SmallGraph,
  wantedIn,
} from "../generators/small-graphs.ts";

/** There are many graphs, because each takes little time, and few of them contain the difficult combinations. */
const runs = Math.max(500, countRuns(500)) * 8;

/** No cycle is longer: it visits everything that fairness or random steps require, and returns. */
const mostSteps = 200;

test("a cycle leads back to its start, stays within its states, is fair, and has every random outcome", {
  tags: ["random", "long"],
}, () => {
  const came = { still: 0, short: 0, long: 0, rising: 0, passing: 0 };
  fc.assert(
    fc.property(arbitrarySmallGraph, (small) => {
      const edges = edgesOf(small);
      const [graph, wanted] = [graphOf(small, edges), wantedIn(small)];
      const cycles = fairCycles(graph, wanted);
      for (const [start, number] of cycles.component.entries()) {
        if (number === 0) continue;
        const way = fairCycle(graph, cycles, start, wanted);
        expect([way.states[0], way.states.at(-1)]).toEqual([start, start]);
        expect(way.edges.length).toBeLessThan(mostSteps);
        const walked = way.edges.map((edge) => edges[edge]!);
        expect([start, ...walked.map(({ to }) => to)]).toEqual(way.states);
        expect(walked.map(({ from }) => from)).toEqual(way.states.slice(0, -1));
        for (const state of way.states) expect(wanted.within[state]).toBe(1);
        const taken = new Set(walked);
        if (small.isRandom) {
          const steps = new Set(walked.map(({ step }) => step));
          expect(edges.filter((edge) => steps.has(edge.step) && !taken.has(edge))).toEqual([]);
        }
        const set = new Set(way.states);
        expect(isPaid(set, [...taken], edges, small)).toBe(true);
        came[way.edges.length === 0 ? "still" : way.edges.length < 4 ? "short" : "long"]++;
        const without = (part: Partial<SmallGraph>): boolean => isPaid(set, [...taken], edges, { ...small, ...part });
        if (!without({ hasEpochs: [] })) came.rising++;
        if (small.through !== null && set.size > 1) came.passing++;
      }
    }),
    { numRuns: runs },
  );
  for (const [how, count] of Object.entries(came)) expect(count, tooFew(how)).toBeGreaterThan(runs / 1_000);
});
