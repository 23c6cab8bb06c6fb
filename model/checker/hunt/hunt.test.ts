/** The hunt, as the planner sees it. */
import { describe, expect, test } from "vitest";
import {
  always,
  alwaysEventually,
  type Claim,
  eventually,
  eventuallyAlways,
  isClaimed,
  isLiveness,
  never,
  recoverable,
  sometimes,
} from "../../../spec/claim.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { World } from "../../../spec/world.ts";
import { type Bug, createLease } from "../../bench/checker/forgotten-promise.ts";
import { crashAndPartition, scenarioOf } from "../../catalogue/crises.ts";
import { registry } from "../../catalogue/registry.ts";
import { finish } from "../explore/explore.ts";
import { retake } from "../explore/retake.ts";
import { calmScenario, circumstances, type Scenario } from "../semantics/scenario.ts";
import { scheduleOf } from "../trace/schedule.ts";
import { type Hunt, hunt, type Prey } from "./index.ts";

type Step = (self: number, state: number, event: Parameters<Protocol["step"]>[2]) => readonly unknown[];

/** A model whose state is a number, which survives a crash. */
function createModel(step: Step, claims: readonly Claim[], timer: number | readonly [number, number] = 1): Model {
  const protocol: Protocol = {
    name: "toy",
    init: (_, disk) => disk ?? 0,
    durable: (state) => state,
    leadership: () => ({ leader: null }),
    timers: () => ({ wait: timer }),
    step: ({ self }, state, event) => step(self, state as number, event) as never,
  };
  return { protocol, claims };
}

/** Process 1 greets process 2 once, which counts the greetings. */
const greet: Step = (self, state, { type }) => {
  if (type === "start") return self === 1 && state === 0 ? [1, send(2, "hello")] : [state];
  return [state + 1];
};

/** Process 1 greets process 2 in every tick, which notes that. */
const greetAgain: Step = (self, state, { type }) => {
  if (type === "receive") return [1];
  return self === 1 ? [state, setTimer("wait"), ...(type === "timeout" ? [send(2, "hello")] : [])] : [state];
};

const isGreeted = ({ processes }: World): boolean => processes[1]!.status === "up" && processes[1]!.state === 1;
const atMostOnce = always("at most once", ({ processes }) => Number(processes[1]!.state ?? 0) < 2);

function ask(model: Model, faults: Partial<Scenario>, more: Partial<Hunt> = {}): Hunt {
  const least = { ...calmScenario, nodes: faults.nodes ?? 2 };
  const grounds = [{ scenario: { ...least, ...faults }, claims: model.claims }];
  return { model, parameters: undefined, grounds, least, moves: 30_000, seed: 1, ...more };
}

function run(model: Model, faults: Partial<Scenario>, more: Partial<Hunt> = {}): readonly Prey[] {
  return finish(hunt(ask(model, faults, more)));
}

function runOptionally(model: Model, faults: Partial<Scenario>): readonly Prey[] {
  return run(model, faults, { grounds: ask(model, faults).grounds.map((ground) => ({ ...ground, isOptional: true })) });
}

const listActions = ({ trace }: Prey): readonly string[] => trace.steps.map(({ action }) => action.type);

describe("claims about states", () => {
  const faults = { duplicates: 3, losses: 2, crashes: 2, restarts: 2, partitions: 1 };

  test("A catch has only the steps and the faults that it needs", () => {
    const [prey] = run(createModel(greet, [atMostOnce]), faults);
    expect(prey).toMatchObject({ kind: "catch", claim: atMostOnce });
    expect(prey!.scenario).toEqual({ ...calmScenario, nodes: 2, duplicates: 1 });
    expect(listActions(prey!)).toEqual(["duplicate", "deliver"]);
  });

  test("The scenario of a catch has at least the faults of `least`", () => {
    const least = { ...calmScenario, nodes: 2, losses: 1 };
    const [prey] = run(createModel(greet, [atMostOnce]), faults, { least });
    expect(prey!.scenario).toEqual({ ...least, duplicates: 1 });
  });

  test("A catch keeps a restart that it does not take, if its claim reads the disk", () => {
    const claim = never("a disk", ({ processes }) =>
      processes.some((view) => view.status === "down" && view.durable === 1),
    );
    const [prey] = run(createModel(greet, [claim]), { crashes: 1, restarts: 1, losses: 1, crashing: [1] });
    expect(listActions(prey!)).toEqual(["crash"]);
    expect(prey!.scenario).toMatchObject({ restarts: 1, losses: 0 });
  });

  test("A bug that needs another fault is not found, and a `sometimes` gets an example", () => {
    const model = createModel(greet, [atMostOnce, sometimes("greeted", isGreeted)]);
    expect(run(model, { ...faults, duplicates: 0 })).toMatchObject([{ kind: "catch", claim: { name: "greeted" } }]);
  });

  test("A pause and late messages add up until a lease has two holders", { tags: "long" }, () => {
    const model = { ...registry["lease"]!.model, claims: [atMostOneLeads()] };
    const found = run(model, { nodes: 3, missedTicks: 3, lateTicks: 3 }, { moves: 10_000 });
    expect(found.map(listActions)).toEqual([expect.arrayContaining(["missedTick", "lateTick"])]);
  });

  test("The same seed gives the same result, and another seed gives other runs", () => {
    const { model } = registry["raft"]!;
    const record = (seed: number): unknown => {
      const task = hunt(ask(model, { nodes: 3, crashes: 1, amnesia: 1 }, { seed, moves: 3_000 }));
      const all = [task.next()];
      while (all.at(-1)!.done !== true) all.push(task.next());
      return all;
    };
    expect(record(1)).toEqual(record(1));
    expect(record(1)).not.toEqual(record(2));
  });
});

describe("a model that breaks its contract", () => {
  const failingAt = (count: number, fail: () => readonly unknown[]): Model =>
    createModel(
      (self, state, event) => (self === 2 && state === count ? fail() : greet(self, state, event)),
      [never("no", () => false)],
    );
  const throwing = (): never => {
    throw new Error("broken");
  };

  test("An exception comes with its run", () => {
    const found = run(failingAt(1, throwing), { duplicates: 2, losses: 1 });
    expect(found).toMatchObject([{ kind: "exception", message: expect.stringContaining("broken") }]);
    expect(listActions(found[0]!)).toEqual(["duplicate", "deliver"]);
    expect(runOptionally(failingAt(1, throwing), { duplicates: 2 })).toMatchObject([{ kind: "exception" }]);
  });

  test("An exception in a start step has a run without steps", () => {
    expect(run(failingAt(0, throwing), {})).toMatchObject([{ kind: "exception", trace: { steps: [] } }]);
  });

  const withClaim = (holds: () => unknown): Model => createModel(greet, [always("wrong", holds as () => boolean)]);
  const withPart = (part: Partial<Protocol>): Model => {
    const model = withClaim(() => true);
    return { ...model, protocol: { ...model.protocol, ...part } };
  };

  test.each<readonly [string, Model]>([
    ["protocol-effect", failingAt(1, () => [1, send(7, "hello")])],
    ["protocol-effect", failingAt(1, () => [1, setTimer("other")])],
    ["protocol-step", failingAt(1, () => 1 as never)],
    ["protocol-timers", withPart({ timers: () => ({ wait: 0 }) })],
    ["protocol-throws", withPart({ init: throwing })],
    ["claim-throws", withClaim(throwing)],
    ["claim-answer", withClaim(() => [])],
    ["claim-throws", createModel(greet, [eventually("wrong", throwing)])],
    ["model-requests", { ...withClaim(() => true), requests: throwing }],
  ])("The checker's error %s is thrown, unless the ground is optional", (code, model) => {
    const faults = { duplicates: 1, requests: model.requests === undefined ? 0 : 1 };
    expect(() => run(model, faults)).toThrow(expect.objectContaining({ code }));
    expect(runOptionally(model, faults)).toEqual([]);
  });
});

describe("claims about infinite runs", () => {
  function expectConfirmed(model: Model, faults: Partial<Scenario>): Prey {
    const found = run(model, faults);
    expect(found).toMatchObject([{ kind: "catch", liveness: expect.anything() }]);
    const { scenario, trace } = found[0]!;
    const { repeatsFrom } = trace;
    const endless = { claim: model.claims[0]!.name, ...(repeatsFrom !== undefined && { repeatsFrom }) };
    expect(retake(model, scenario, scheduleOf(trace), { endless }).doubt).toBeNull();
    return found[0]!;
  }

  test("A deadlock is confirmed", () => {
    const prey = expectConfirmed(createModel(greet, [eventually("greeted", isGreeted)]), { losses: 2, duplicates: 1 });
    expect(listActions(prey)).toEqual(["drop"]);
  });

  test("A loop is confirmed", () => {
    const prey = expectConfirmed(createModel(greetAgain, [alwaysEventually("greeted", isGreeted)]), {
      crashes: 1,
      crashing: [2],
    });
    expect(prey.trace.repeatsFrom).toBeLessThan(prey.trace.steps.length);
  });

  test("A state without a way back is confirmed", () => {
    const prey = expectConfirmed(createModel(greet, [recoverable("greeted", isGreeted)]), { losses: 1 });
    expect(listActions(prey)).toEqual(["drop"]);
  });

  test("A partition stays only if the claim's fairness lets it", () => {
    const claiming = (healing: "weak" | "none"): Model =>
      createModel(greetAgain, [eventuallyAlways("greeted", isGreeted, { fairness: { healing } })]);
    expect(run(claiming("weak"), { partitions: 1 })).toEqual([]);
    expect(listActions(expectConfirmed(claiming("none"), { partitions: 1 }))).toContain("cut");
  });

  test("A process stays down only if the claim's fairness lets it", () => {
    const claiming = (returns: "weak" | "none"): Model =>
      createModel(greetAgain, [eventuallyAlways("greeted", isGreeted, { fairness: { returns } })]);
    expect(run(claiming("weak"), { crashes: 1, restarts: 1 })).toEqual([]);
    expectConfirmed(claiming("none"), { crashes: 1, restarts: 1 });
  });

  test("Timers stay in step only if the claim lets an adversary choose their durations", () => {
    // Each process counts its timeouts modulo 3. In step, the two are never apart at a tick.
    const count: Step = (self, state, event) => {
      if (event.type === "receive") return [(state + (event.message === self ? 1 : 4)) % 5];
      const both = event.type === "timeout" ? [send(1, self)] : [];
      return [state, setTimer("wait"), ...both];
    };
    const claiming = (durations: "random" | "none"): Model =>
      createModel(
        count,
        [alwaysEventually("apart", ({ processes }) => processes[0]!.state === 2, { fairness: { durations } })],
        [1, 2],
      );
    expect(run(claiming("random"), {})).toEqual([]);
    expectConfirmed(claiming("none"), {});
  });

  test("A run whose states never repeat is a suspect, but not on an optional ground", () => {
    const model = createModel((_, state) => [state + 1, setTimer("wait")], [eventually("never", () => false)]);
    const found = run(model, { nodes: 1 });
    expect(found).toMatchObject([{ kind: "suspect" }]);
    expect(retake(model, found[0]!.scenario, scheduleOf(found[0]!.trace)).refused).toBeNull();
    expect(runOptionally(model, { nodes: 1 })).toEqual([]);
  });

  test("A protocol that is only slow is no suspect", () => {
    const isLate = ({ processes }: World): boolean => Number(processes[0]!.state) > 5_000;
    const model = createModel((_, state) => [state + 1, setTimer("wait")], [eventually("late", isLate)]);
    expect(run(model, { nodes: 1 })).toEqual([]);
  });
});

test.each(Object.entries(registry))(
  "The promises of %s have no catch and no suspect",
  { tags: "long" },
  (_, { model }) => {
    const crises = [...new Set(model.claims.filter(isLiveness).flatMap(({ under }) => under)), crashAndPartition];
    const grounds = [3, 4, 5].flatMap((nodes) =>
      crises.map((crisis) => {
        const scenario = scenarioOf(crisis, { model, nodes, isForRecovery: true });
        const isPromised = (claim: Claim): boolean =>
          claim.kind !== "sometimes" && isClaimed(claim, circumstances(scenario, model));
        return { scenario, claims: model.claims.filter(isPromised) };
      }),
    );
    const found = run(
      model,
      {},
      { grounds, least: calmScenario, moves: Number(process.env["INTERREGNUM_RUNS"] ?? 300) * 100 },
    );
    expect(found.map((prey) => [prey.kind, "claim" in prey && prey.claim.name, prey.scenario])).toEqual([]);
  },
);

describe("a signal", () => {
  /** Counts the steps of a model that needs a run of 300 steps to violate its claim. */
  function createCounted(): { readonly model: Model; readonly calls: { steps: number; atViolation: number | null } } {
    const calls = { steps: 0, atViolation: null as number | null };
    const step: Step = (_, state) => {
      calls.steps++;
      if (state === 100) calls.atViolation ??= calls.steps;
      return [state + 1, setTimer("wait")];
    };
    return {
      model: createModel(step, [always("small", ({ processes }) => Number(processes[0]!.state) <= 100)]),
      calls,
    };
  }

  test("The hunt yields often, also while it shrinks", () => {
    const { model, calls } = createCounted();
    let last = 0;
    for (const _ of hunt(ask(model, {}, { moves: 100_000 }))) {
      expect(calls.steps - last).toBeLessThan(5_000);
      last = calls.steps;
    }
    expect(calls.steps - calls.atViolation!).toBeGreaterThan(20_000);
  });

  test("An abort ends the shrinking, and the catch is still reported", () => {
    const { model, calls } = createCounted();
    const signal = {
      get aborted() {
        return calls.atViolation !== null;
      },
    } as AbortSignal;
    expect(run(model, {}, { moves: 100_000, signal })).toMatchObject([{ kind: "catch" }]);
    expect(calls.steps - calls.atViolation!).toBeLessThan(5_000);
  });
});

test("An ambush finds a restart at one exact step for most seeds, although the timers are long", {
  tags: "long",
}, () => {
  const lengthen = (model: Model): Model => ({
    ...model,
    protocol: { ...model.protocol, timers: () => ({ patience: [16, 24], heartbeat: 4, promise: 12 }) },
  });
  const countCatches = (bug?: Bug): number => {
    const model = lengthen(createLease(bug) as unknown as Model);
    const faults = { nodes: 3, crashes: 3, restarts: 3, partitions: 3 };
    const seeds = [1, 2, 3, 4, 5];
    return seeds.flatMap((seed) => finish(hunt(ask(model, faults, { seed, moves: 60_000, isAmbush: true })))).length;
  };
  expect(countCatches("a restart forgets the promise")).toBeGreaterThanOrEqual(4);
  expect(countCatches()).toBe(0);
});
