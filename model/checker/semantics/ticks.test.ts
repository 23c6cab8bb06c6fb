import { describe, expect, test } from "vitest";
import { always, sometimes } from "../../../spec/claim.ts";
import { type Crisis, covers, everythingBut, lateMessages, partition, slowNetwork } from "../../../spec/crisis.ts";
import { broadcast, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { leads, type World } from "../../../spec/world.ts";
import { costs } from "../costs/index.ts";
import { explore } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { InputError } from "../util/errors.ts";
import { calmScenario, circumstances, hazards, type Scenario } from "./scenario.ts";

/** The first process leads and sends a heartbeat every tick. A process that gets none for three ticks takes over. */
interface Watching extends Vocabulary {
  readonly State: "leads" | "follows";
  readonly Message: "alive";
  readonly Timer: "heartbeat" | "silence";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

const model: Model<Watching> = {
  protocol: {
    name: "watching",
    init: ({ self }) => (self === 1 ? "leads" : "follows"),
    step: ({ self, processes }, state, event) => {
      const others = processes.filter((other) => other !== self);
      if (state === "leads") {
        if (event.type === "receive") return [state];
        return [state, ...broadcast(others, "alive" as const), setTimer("heartbeat")];
      }
      if (event.type === "timeout") return ["leads"];
      return [state, setTimer("silence")];
    },
    durable: () => null,
    leadership: ({ self }, state) => ({ leader: state === "leads" ? self : null }),
    timers: () => ({ heartbeat: 1, silence: 3 }),
  },
  claims: [
    always("one leads", ({ processes }) => processes.filter(leads).length <= 1),
    sometimes("a message waits while a tick passes", ({ processes, faults }) => {
      return faults.missedTicks > 0 && processes[1]!.inbox.length > 1;
    }),
    sometimes("a process that took over has messages of three ticks on a link that works", (world) => {
      const { status, inbox } = world.processes[1]!;
      return !world.partitioned && status === "up" && leads(world.processes[1]!) && inbox.length > 2;
    }),
  ],
};

const two: Scenario = { ...calmScenario, nodes: 2 };
const found = (changes: Partial<Scenario>, options: ExploreOptions = {}): readonly unknown[] =>
  explore(model, { ...two, ...changes }, { toTheEnd: true, examples: true, ...options }).verdicts.map(
    ({ verdict, trace }) => trace?.steps.map(({ action }) => action.type).join(" ") ?? verdict,
  );

describe("ticks that pass for some processes only", () => {
  test("no process suspects a leader that is alive if all clocks agree", () => {
    expect(found({})).toEqual(["holds", "violated", "violated"]);
  });

  test("a leader that misses ticks is suspected and continues to lead; messages that it sent before still arrive", () => {
    // The follower waits for three ticks. If the leader misses two of them, its heartbeat and the time-out race.
    expect(found({ missedTicks: 1 })[0]).toBe("holds");
    expect(found({ missedTicks: 2 })[0]).toBe("deliver missedTick missedTick tick timeout");
  });

  test("messages to a process that misses ticks pile up", () => {
    expect(found({ missedTicks: 1 })[1]).toBe("missedTick timeout");
  });

  test("a follower whose clock is fast suspects a leader that is alive", () => {
    expect(found({ extraTicks: 1 })[0]).toBe("holds");
    expect(found({ extraTicks: 2 })[0]).toBe("deliver extraTick extraTick tick timeout");
  });

  test("are the hazards pause and fast clock", () => {
    expect(hazards({ ...two, missedTicks: 1 })).toEqual(["pause"]);
    expect(hazards({ ...two, extraTicks: 1 })).toEqual(["fast clock"]);
  });

  test.each([
    [{ missedTicks: 1, timing: "asynchronous" }, "missedTicks is 1, but under asynchronous timing there are no ticks"],
    [{ extraTicks: 2, timing: "asynchronous" }, "extraTicks is 2, but under asynchronous timing there are no ticks"],
    [{ extraTicks: 1, nodes: 1 }, "one process alone has no other whose clock differs"],
  ] as const)("%o is refused", (changes, why) => {
    const asked = (): unknown => explore(model, { ...two, ...changes });
    expect(asked).toThrow(InputError);
    expect(asked).toThrow(why);
  });
});

describe("ticks that pass while messages are in flight", () => {
  test("let a process suspect a leader whose heartbeats are on their way", () => {
    expect(found({ lateTicks: 1 })[0]).toBe("holds");
    expect(found({ lateTicks: 2 })[0]).toBe("deliver tick timeout lateTick timeout lateTick timeout");
  });

  test.each<ExploreOptions>([
    { strategy: "depth" },
    { strategy: "diagrams", claims: ["one leads"] },
    { strategy: "walk", walks: 100, steps: 40 },
    { reduction: true, claims: ["one leads"] },
  ])("are taken with %o", (options) => {
    expect(found({ lateTicks: 3 }, options)[0]).toContain("lateTick");
  });

  test("are counted in a profile, and as ticks in the costs of a run", () => {
    const { profile } = explore(model, { ...two, lateTicks: 1 }, { toTheEnd: true, profile: true });
    expect(profile!.others["late tick"]).toBeGreaterThan(0);
    const until = ({ faults }: World): boolean => faults.lateTicks === 2;
    expect(costs(model, { ...two, lateTicks: 2, bounds: { inflight: 4 } }, { until }).ticks).toMatchObject({
      least: 2,
    });
  });

  test("can be left out of a scenario", () => {
    const { lateTicks: _, cutMessages: __, ...released } = two;
    const counts = ({ states, transitions }: Exploration): unknown => [states, transitions];
    expect(counts(explore(model, released))).toEqual(counts(explore(model, two)));
  });
});

describe("messages on a cut link", () => {
  const parted = { partitions: 1, bounds: { inflight: 4 } };

  test("are dropped before time passes", () => {
    expect(found(parted)[0]).toBe("cut drop tick timeout drop tick timeout drop tick timeout");
    expect(found(parted)[2]).toBe("violated");
  });

  test("can wait and arrive after the partition has healed", () => {
    const waiting = { ...parted, cutMessages: "wait" } as const;
    expect(found(waiting)[0]).toBe("cut tick timeout tick timeout tick timeout");
    expect(found(waiting)[2]).toBe("cut tick timeout tick timeout tick timeout heal");
    expect(found(waiting, { strategy: "diagrams", claims: ["one leads"] })[0]).toBe(found(waiting)[0]);
  });
});

describe("messages that are late, or wait on a cut link", () => {
  test("are the hazard delay, which asynchrony includes", () => {
    const scenarios = [{ lateTicks: 1 }, { partitions: 1, cutMessages: "wait" }] as const;
    expect(scenarios.map((changes) => hazards({ ...two, ...changes }))).toEqual([["delay"], ["partition", "delay"]]);
    const late = circumstances({ ...two, lateTicks: 3 });
    expect([slowNetwork, lateMessages, partition].map((crisis) => covers(crisis, late))).toEqual([true, true, false]);
    const isIn = (crises: readonly Crisis[]): boolean => crises.some((crisis) => covers(crisis, late));
    expect([everythingBut(), everythingBut("asynchrony"), everythingBut("delay")].map(isIn)).toEqual([
      true,
      false,
      false,
    ]);
  });

  test.each([
    [{ lateTicks: 1, timing: "asynchronous" }, "under asynchronous timing there are no ticks"],
    [{ lateTicks: -1 }, "lateTicks is -1: give an integer of at least 0"],
    [{ cutMessages: "wait" }, "partitions is 0: only a partition cuts links"],
    [{ cutMessages: "wait", partitions: 1, timing: "asynchronous" }, "may already wait until it works again"],
    [{ cutMessages: "stay" as "wait" }, 'cutMessages is "stay": choose one of lost, wait'],
  ] as const)("%o is refused", (changes, why) => {
    const asked = (): unknown => explore(model, { ...two, ...changes });
    expect(asked).toThrow(InputError);
    expect(asked).toThrow(why);
  });
});
