/**
 * Compares the costs of elections with the naive implementation on random protocols, and checks the schedules
 * that are shown.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";
import { type Cost, type Costs, calmScenario, costs, InputError, type Trace } from "../../index.ts";
import { arbitraryGame, type Game, ladder } from "../generators/dice.ts";
import { arbitrarySubject, saysOfWorld, type RandomVocabulary as V } from "../generators/random-claim.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { type NaiveCost, reckonNaively } from "../naive/costs.ts";
import type { NaiveScenario } from "../naive/scenario.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = countRuns(400);

/** Three tests demand that rare kinds of results occur. With fewer cases, they fail for some seeds. */
const manyRuns = Math.max(1_000, runs);

const arbitraryOptions = fc.record({
  from: fc.constantFrom("beginning" as const, "beginning" as const, "crash" as const, "crash at rest" as const),
  until: arbitrarySubject
    .filter(({ subject }) => subject !== "history")
    .map((about) => (world: World<V>) => saysOfWorld(about, world as World<V, never>)),
});

const currencies = ["messages", "ticks"] as const;

test("the explorer and the naive implementation agree on the highest and lowest cost, and on whether it is bounded", {
  tags: ["random", "long"],
}, () => {
  const seen = new Map<string, number>();
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, arbitraryOptions, (model, scenario, options) => {
      const naive = reckonNaively(model, scenario, { ...options, limit: 100 });
      fc.pre(naive !== null);
      const found = costs(model, scenario, options);
      expect(found.ticks === null).toBe(scenario.timing === "asynchronous");
      for (const currency of currencies) {
        if (found[currency] === null) continue;
        expect(comparable(found[currency])).toEqual(naive[currency]);
        const what = `${currency} ${kindOf(naive[currency])}`;
        seen.set(what, (seen.get(what) ?? 0) + 1);
      }
    }),
    { numRuns: manyRuns },
  );
  for (const kind of ["exact", "unbounded", "open", "never"]) {
    expect(seen.get(`messages ${kind}`) ?? 0, tooFew(kind)).toBeGreaterThan(manyRuns / 60);
  }
  expect(seen.get("ticks exact") ?? 0, tooFew()).toBeGreaterThan(manyRuns / 400);
});

/** Scenarios that a reduction accepts, without the rarer faults, which leave few transitions silent. */
const arbitraryReducible = arbitrarySensibleScenario.map(
  ({ bounds, failingLinks: _failingLinks, ...scenario }): NaiveScenario => {
    const { depth: _, inflight: __, ...rest } = bounds;
    const network = scenario.network === "duplicating" ? "fifo" : scenario.network;
    return { ...scenario, network, bounds: rest, links: null, partitions: 0, cutMessages: "lost", tornSteps: 0 };
  },
);

test("with a reduction they agree on the highest cost, on whether it is bounded, and on the lowest number of ticks", {
  tags: "long",
}, () => {
  const seen = new Map<string, number>();
  let [smaller, ended, dearerThanLeast] = [0, 0, 0];
  fc.assert(
    fc.property(arbitraryModel, arbitraryReducible, arbitraryOptions, (model, scenario, options) => {
      const naive = reckonNaively(model, scenario, { ...options, limit: 150 });
      fc.pre(naive !== null);
      const whole = costs(model, scenario, options);
      let found: Costs;
      try {
        found = costs(model, scenario, { ...options, reduction: true });
      } catch (error) {
        if (!(error instanceof InputError) || !["reduction-inbox", "costs-circle"].includes(error.code)) throw error;
        seen.set(error.code, (seen.get(error.code) ?? 0) + 1);
        return;
      }
      expect(found.states).toBeLessThanOrEqual(whole.states);
      if (found.states < whole.states) smaller += 1;
      if (found.arrives !== "undecided" && found.arrives !== whole.arrives) {
        expect({ found: found.arrives, whole: whole.arrives }).toEqual({ found: "always", whole: "always" });
      }
      if (found.arrives === "always") ended += 1;
      for (const currency of currencies) {
        const cost = found[currency];
        if (cost === null) continue;
        const least = currency === "messages" ? null : undefined;
        const wanted = naive[currency];
        expect(comparable(cost)).toEqual(wanted.kind === "exact" && least === null ? { ...wanted, least } : wanted);
        if (found.states < whole.states && wanted.kind === "exact" && wanted.most > (wanted.least ?? 0))
          dearerThanLeast += 1;
        seen.set(kindOf(wanted), (seen.get(kindOf(wanted)) ?? 0) + 1);
        if (!("trace" in cost)) continue;
        expectWalk(model, scenario, cost.trace);
        const spent = (from: number): number => costOfSteps(cost.trace, from, currency);
        if (cost.kind === "unbounded") expect(spent(cost.trace.repeatsFrom!)).toBeGreaterThan(0);
        else if (options.from !== "beginning" || scenario.start === "staggered" || currency === "ticks") {
          expect(spent(cost.countedFrom)).toBe(cost.most);
        }
      }
    }),
    { numRuns: manyRuns },
  );
  expect(smaller, tooFew()).toBeGreaterThan(manyRuns / 10);
  expect(ended, tooFew()).toBeGreaterThan(manyRuns / 80);
  expect(dearerThanLeast, tooFew()).toBeGreaterThan(manyRuns / 40);
  for (const kind of ["exact", "unbounded", "open"])
    expect(seen.get(kind) ?? 0, tooFew(kind)).toBeGreaterThan(manyRuns / 80);
});

test("they agree on games that cost time only", { tags: ["random", "long"] }, () => {
  const seen = new Map<string, number>();
  fc.assert(
    fc.property(arbitraryGame, fc.nat({ max: 3 }), (game, goal) => {
      const scenario = { ...calmScenario, nodes: 1 };
      const until = ({ processes }: World<Game>): boolean => processes[0]!.state!.place === goal;
      const naive = reckonNaively(game, scenario, { from: "beginning", until, limit: 300 })!;
      expect(comparable(costs(game, scenario, { until }).ticks!)).toEqual(naive.ticks);
      seen.set(kindOf(naive.ticks), (seen.get(kindOf(naive.ticks)) ?? 0) + 1);
    }),
    // Only one game in 25 has an exact cost, so a seed may draw few of them.
    { numRuns: manyRuns, examples: [1, 2, 3].map((goal): [Model<Game>, number] => [ladder, goal]) },
  );
  expect(seen.get("exact") ?? 0, tooFew()).toBeGreaterThanOrEqual(3);
  expect(seen.get("unbounded") ?? 0, tooFew()).toBeGreaterThan(manyRuns / 40);
});

test("every schedule that is shown is a run of the naive explorer, has the reported cost, and repeats if it says so", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, arbitraryOptions, (model, scenario, options) => {
      const found = costs(model, scenario, { ...options, maxStates: 2000 });
      for (const currency of currencies) {
        const cost = found[currency];
        if (cost === null || !("trace" in cost)) continue;
        expectWalk(model, scenario, cost.trace);
        const spent = (from: number): number => costOfSteps(cost.trace, from, currency);
        if (cost.kind === "unbounded") expect(spent(cost.trace.repeatsFrom!)).toBeGreaterThan(0);
        else if (options.from !== "beginning" || scenario.start === "staggered" || currency === "ticks") {
          expect(spent(cost.countedFrom)).toBe(cost.most);
        } else {
          expect(spent(0)).toBeLessThanOrEqual(cost.most);
        }
      }
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
});

/** The kind of a cost. An exact cost of 0 is counted separately, because it says little. */
function kindOf(cost: NaiveCost): string {
  return cost.kind === "exact" && cost.most === 0 ? "nothing" : cost.kind;
}

function comparable(cost: Cost): NaiveCost {
  return cost.kind === "exact" ? { kind: cost.kind, most: cost.most, least: cost.least } : { kind: cost.kind };
}

/** The cost of the steps of a trace, without the first `from` steps. */
function costOfSteps({ steps }: Trace, from: number, currency: "messages" | "ticks"): number {
  return steps.slice(from).reduce((sum, { action, effects }) => {
    if (currency === "ticks") return sum + (["tick", "lateTick", "missedTick"].includes(action.type) ? 1 : 0);
    return sum + effects.filter((effect) => (effect as { readonly type: string }).type === "send").length;
  }, 0);
}
