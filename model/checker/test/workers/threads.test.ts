// @module-tag long
/** Explorations with real threads: the results are the same as with one, and a failed thread is reported clearly. */

import { describe, expect, test } from "vitest";
import { subjects } from "../../../bench/checker/subjects.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import hasty from "../../../cli/test/fixtures/hasty.ts";
import { calmScenario, type Exploration, explore, exploring, type Scenario } from "../../index.ts";
import { exploreInThreads, Threads } from "../../threads/index.ts";
import { sound } from "../generators/worker-models.ts";

const counters = new URL("../generators/worker-models.ts", import.meta.url).href;
const asynchronous: Scenario = { ...calmScenario, nodes: 2, timing: "asynchronous", bounds: { count: 60 } };

function counted({ workers: _, ...rest }: Exploration): unknown {
  return rest;
}

describe("several threads find the same as one", () => {
  test.each([2, 3])("raft election, 3 processes, term 1: %i workers", async (workers) => {
    const { scenario } = subjects[0]!.entry;
    const source = { module: new URL("../../../catalogue/known/raft-election.ts", import.meta.url).href };
    const options = { toTheEnd: true, examples: true };
    const together = await exploreInThreads(source, scenario, { ...options, workers, isAwaited: true });
    expect(together.workers).toBe(workers);
    expect(counted(together)).toEqual(counted(explore(raftElection, scenario, options)));
  });

  test("the same violations, with the same traces", { tags: "gate" }, async () => {
    const source = { module: new URL("../../../cli/test/fixtures/hasty.ts", import.meta.url).href };
    const alone = explore(hasty, calmScenario);
    const together = await exploreInThreads(source, calmScenario, { workers: 2, isAwaited: true });
    expect(together.workers).toBe(2);
    expect(together.verdicts.map(({ verdict }) => verdict)).toContain("violated");
    expect(counted(together)).toEqual(counted(alone));
  });

  test("the reported number of states never falls, not even while states are distributed", async () => {
    const source = { module: new URL("../../../catalogue/known/raft-election.ts", import.meta.url).href };
    const crew = new Threads(source, { workers: 2, isAwaited: true });
    const { scenario } = subjects[1]!.entry;
    const told: number[] = [];
    try {
      for (const { states } of exploring(raftElection, scenario, { toTheEnd: true, maxStates: 200_000, crew }))
        told.push(states);
    } finally {
      await crew.dismiss();
    }
    expect(told).toEqual(told.toSorted((a, b) => a - b));
    expect(new Set(told).size).toBeGreaterThan(5);
  });

  test("a limit ends all of them", async () => {
    const source = { module: counters, export: "sound" };
    const scenario = { ...asynchronous, bounds: {} };
    const options = { workers: 2, isAwaited: true, maxStates: 100_000 };
    const { stopped, states, workers } = await exploreInThreads(source, scenario, options);
    expect({ stopped, workers }).toEqual({ stopped: "states", workers: 2 });
    expect(states).toBeGreaterThanOrEqual(100_000);
  });
});

describe("a thread that fails ends the exploration", () => {
  const run = (name: string): Promise<Exploration> =>
    exploreInThreads({ module: counters, export: name }, asynchronous, { workers: 2, isAwaited: true });

  test("with the error of the protocol, if it throws", async () => {
    await expect(run("throwing")).rejects.toMatchObject({
      name: "ProtocolError",
      message: expect.stringContaining("not in a thread"),
    });
  });

  test("with its exit status, if it ends", async () => {
    await expect(run("exiting")).rejects.toThrow("a worker failed: Error: it ended with status 3");
  });

  test("with an error, if it does not find the model", async () => {
    await expect(run("absent")).rejects.toMatchObject({ code: "worker-model" });
  });

  test("but a thread without errors does not", async () => {
    const { workers, states } = await run("sound");
    expect({ workers, states }).toEqual({ workers: 2, states: explore(sound, asynchronous).states });
  });
});

describe("invalid options are refused", () => {
  const source = { module: counters, export: "sound" };

  test.each([0, 1, 33, 1.5])("%d workers", async (workers) => {
    await expect(exploreInThreads(source, asynchronous, { workers })).rejects.toMatchObject({ code: "workers-number" });
  });

  test.each([{ reduction: true }, { profile: true }, { strategy: "walk" as const }, { strategy: "depth" as const }])(
    "with %j",
    async (options) => {
      const run = exploreInThreads(source, asynchronous, { ...options, workers: 2 });
      await expect(run).rejects.toMatchObject({ code: "workers" });
    },
  );
});
