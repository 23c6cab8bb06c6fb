/**
 * Compares how soon a predicate is true for good after the last fault with a naive implementation and with
 * results by hand.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { eventuallyAlways } from "../../../../spec/claim.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Step } from "../../../../spec/protocol.ts";
import type { Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type World } from "../../../../spec/world.ts";
import { registry } from "../../../catalogue/registry.ts";
import { calmScenario, explore, type Scenario, type StaysAfter } from "../../index.ts";
import { staysAfter } from "../../liveness/stays-after.ts";
import { arbitrarySettlingGraph, edgesFor, nodesFor } from "../generators/settling-graphs.ts";
import { type NaiveStaysAfter, staysAfterIn, staysAfterNaively } from "../naive/stays-after.ts";

const runs = countRuns(500);

/** Matches a mean up to the errors of floating point. Rounding both would part them at a value such as 5.3828125. */
function nearly({ mean, ...rest }: NaiveStaysAfter): NaiveStaysAfter {
  return { ...rest, mean: mean && expect.closeTo(mean, 7 - Math.log10(mean)) };
}

/** Counts results by kind, so that a test shows that it had every kind. */
class Seen {
  readonly #counts = new Map<string, number>();

  add({ since, worst, mean }: StaysAfter): void {
    const kind = worst === null ? "endless" : worst > 0 ? "late" : "at once";
    for (const what of [since, kind, mean === null ? "never disturbed" : "disturbed"]) {
      this.#counts.set(what, (this.#counts.get(what) ?? 0) + 1);
    }
  }

  expectEach(least: number): void {
    for (const what of ["last fault", "start", "endless", "late", "at once", "never disturbed", "disturbed"]) {
      expect(this.#counts.get(what) ?? 0, tooFew(what)).toBeGreaterThan(least);
    }
  }
}

test("both agree on random graphs", { tags: "random" }, () => {
  const seen = new Seen();
  fc.assert(
    fc.property(arbitrarySettlingGraph, fc.boolean(), (small, mustHeal) => {
      const isGood = Uint8Array.from(small, ({ holds }) => (holds ? 1 : 0));
      const found = staysAfter(edgesFor(small), isGood, { mustHeal });
      expect(found).toEqual(nearly(staysAfterIn(nodesFor(small), mustHeal)));
      seen.add(found);
    }),
    { numRuns: runs * 8 },
  );
  seen.expectEach(runs / 10);
});

const oneLeads = ({ processes }: World): boolean => processes.filter(leads).length === 1;

test.each<[string, Partial<Scenario>, number, number]>([
  ["bully", { crashes: 1 }, 4, 2.99],
  ["bully", { losses: 1 }, 1, 0.75],
  ["bully", { nodes: 2, crashes: 1, restarts: 1, tornSteps: 1, duplicates: 1 }, 4, 2.79],
  ["bully", { nodes: 2, crashes: 1, restarts: 1, lostWrites: 1, missedTicks: 2, extraTicks: 1 }, 4, 2.16],
  ["bully", { nodes: 2, start: "staggered", partitions: 1, crashes: 1, amnesia: 1 }, 4, 1.86],
  ["token-ring", { crashes: 1 }, 3, 2.27],
  ["lease", { losses: 1 }, 8, 1.55],
  ["paxos", { crashes: 1 }, 6, 2.47],
])("both agree on when one leader stays: %s, %j", (name, faults, worst, mean) => {
  const { model, bounds } = registry[name]!;
  const scenario = { ...calmScenario, bounds, ...faults };
  const claim = eventuallyAlways("one leads", oneLeads);
  const { verdict, liveness } = explore({ ...model, claims: [claim] }, scenario, { staysAfter: true }).verdicts[0]!;
  expect(verdict).toBe("holds");
  const naive = staysAfterNaively(model, scenario, { holds: oneLeads, mustHeal: true })!;
  expect(liveness!.staysAfter).toEqual(nearly(naive));
  expect(naive).toMatchObject({ since: "last fault", worst, mean: expect.closeTo(mean, 2) });
});

interface Lamp extends Vocabulary {
  readonly State: "off" | "on" | "on for good";
  readonly Message: never;
  readonly Timer: "bell" | "clock";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

const isOn = ({ processes: [process] }: World<Lamp>): boolean => process!.status === "down" || process!.state !== "off";

/** A lamp that starts in some state, sets both timers, and does what `step` says when one runs out. */
function lamp(
  first: Lamp["State"],
  timers: Readonly<Record<Lamp["Timer"], Ticks>>,
  step: (state: Lamp["State"], timer: Lamp["Timer"]) => Step<Lamp>,
): Model<Lamp> {
  return {
    protocol: {
      name: "lamp",
      init: () => first,
      step: (_cluster, state, event) =>
        event.type === "timeout" ? step(state, event.timer) : [state, setTimer("bell"), setTimer("clock")],
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => timers,
    },
    claims: [eventuallyAlways<Lamp>("the lamp stays on", isOn)],
  };
}

function soonFor(model: Model<Lamp>, scenario: Partial<Scenario> = {}, staysAfter = true): unknown {
  const { verdict, liveness } = explore(model, { ...calmScenario, nodes: 1, ...scenario }, { staysAfter }).verdicts[0]!;
  expect(verdict).toBe("holds");
  return liveness!.staysAfter;
}

describe("counted by hand:", () => {
  /** The bell switches it on after 3 ticks; the clock does nothing. */
  const slow = lamp("off", { bell: 3, clock: 1 }, (state, timer) => [timer === "bell" ? "on for good" : state]);

  test("a lamp that needs three ticks", () => {
    expect(soonFor(slow)).toEqual({ since: "start", worst: 3, mean: 3 });
  });

  test("the same after it was off: only a restart disturbs it, not a crash", () => {
    const faults = { crashes: 1, restarts: 1 };
    expect(soonFor(slow, faults)).toEqual({ since: "last fault", worst: 3, mean: 3 });
  });

  test("ticks before it goes off count, unless it never does", () => {
    // After 2 ticks both timers are due. If the clock is first, the lamp is off until the bell rings 2 ticks later.
    const flickering = lamp("on", { bell: 2, clock: 2 }, (state, timer) => {
      if (timer === "bell") return ["on for good"];
      return state === "on" ? ["off", setTimer("bell")] : [state];
    });
    expect(soonFor(flickering)).toEqual({ since: "start", worst: 4, mean: 2 });
  });

  test("a lamp that tries again and again has no worst case", () => {
    // The bell takes 1, 2 or 3 ticks. The clock, which takes 2, starts both anew. So a round succeeds with probability
    // 1/3 + 1/3 * 1/2 and takes 5/3 ticks on average.
    const lucky = lamp("off", { bell: [1, 3], clock: 2 }, (state, timer) => {
      if (timer === "bell") return ["on for good"];
      return state === "off" ? [state, setTimer("bell"), setTimer("clock")] : [state];
    });
    expect(soonFor(lucky)).toEqual({ since: "start", worst: null, mean: expect.closeTo(10 / 3, 8) });
  });

  test("there is no result under asynchronous timing, or if it was not requested", () => {
    expect(soonFor(slow, { timing: "asynchronous" })).toBeNull();
    expect(soonFor(slow, {}, false)).toBeNull();
  });
});
