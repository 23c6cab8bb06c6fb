import { describe, expect, test } from "vitest";
import { eventually, leadsTo, type Model, type World } from "../../../../spec/index.ts";
import { calmScenario } from "../../semantics/scenario.ts";
import { isTimedOut, type Waiting, waitingModel } from "../generators/waiting-protocol.ts";
import { exploreNaively, settingOf } from "./explore.ts";
import { judgeNaively } from "./liveness.ts";
import type { NaiveScenario } from "./scenario.ts";
import type { NaiveState } from "./state.ts";
import { initialStates, type Row, successors } from "./successors.ts";

const calm: NaiveScenario = { ...calmScenario, nodes: 2 };

describe("the naive explorer finds the numbers that were counted by hand", () => {
  /*
   * A state is the answer (in flight, arrived or dropped), the timer (2, 1, 0 or off), the links (whole, cut or healed)
   * and what is left of the budgets. States are added up as whole + cut + healed, with 2 * n if cut and healed are as
   * many; transitions as whole + partition begins + cut + it heals + healed. Where a tick uses a budget, the sums are:
   * before it, itself (transitions only), after it.
   */
  test.each<[string, Partial<NaiveScenario>, readonly number[]]>([
    // In flight with 2 ticks left; arrived with 2, 1, 0 and off.
    ["no late tick", {}, [5, 4, 4, 1]],
    // One late tick leads to: in flight with 1; arrived with 1, 0 and off.
    ["one late tick", { lateTicks: 1 }, [5 + 4, 4 + 1 + 3, 4, 2]],
    // The second one leads to: in flight with 0 and off; arrived with 0 and off.
    ["two late ticks", { lateTicks: 2 }, [9 + 4, 8 + 1 + 4, 4, 3]],
    // A third one never passes: the timer is at zero, or none is armed.
    ["three late ticks", { lateTicks: 3 }, [13, 13, 4, 3]],
    // While the links are cut, the answer stays in flight with 2, or is dropped.
    ["a partition", { partitions: 1 }, [5 + 2 * 9, 4 + 5 + 7 + 9 + 7, 6, 2]],
    // While the links are cut, the timer runs out with the answer in flight.
    [
      "a partition that messages wait out",
      { partitions: 1, cutMessages: "wait" },
      [5 + 2 * 12, 4 + 5 + 13 + 12 + 11, 6, 2],
    ],
    // A late tick can pass in 3 states: with the answer in flight, 2 ticks left, and the links whole, cut or healed.
    ["a partition and a late tick", { partitions: 1, lateTicks: 1 }, [23 + 4 + 2 * 7, 32 + 3 + 24, 6, 4]],
    // Again in 3 states: whole with 2, healed with 2 and 1. While the links are cut, ticks pass without it.
    [
      "a partition that messages wait out, and a late tick",
      { partitions: 1, cutMessages: "wait", lateTicks: 1 },
      [29 + 4 + 2 * 9, 45 + 3 + 33, 6, 4],
    ],
    // Process 2 misses a tick in 10 states: nothing is in flight to process 1, whose timer has 2 or 1.
    ["a partition and a missed tick", { partitions: 1, missedTicks: 1 }, [23 + 3 + 2 * 6, 32 + 10 + 19, 6, 4]],
    // Also while the answer waits with 2 or 1.
    [
      "a partition that messages wait out, and a missed tick",
      { partitions: 1, cutMessages: "wait", missedTicks: 1 },
      [29 + 3 + 2 * 9, 45 + 12 + 31, 6, 4],
    ],
    // Process 1 alone has a timer: its extra ticks are the same as those that process 2 misses.
    [
      "a partition that messages wait out, and an extra tick",
      { partitions: 1, cutMessages: "wait", extraTicks: 1 },
      [29 + 3 + 2 * 9, 45 + 12 + 31, 6, 4],
    ],
  ])("%s", (_, scenario, counts) => {
    const { states, transitions, depth, terminal } = exploreNaively(waitingModel, { ...calm, ...scenario });
    expect([states, transitions, depth, terminal]).toEqual(counts);
  });
});

test("the timer can run out before the answer arrives if there are enough late ticks, or if the answer waits", () => {
  const verdict = (scenario: Partial<NaiveScenario>) =>
    exploreNaively(waitingModel, { ...calm, ...scenario }).verdicts[0]!.verdict;
  expect(verdict({ lateTicks: 1 })).toBe("violated");
  expect(verdict({ lateTicks: 2 })).toBe("holds");
  expect(verdict({ partitions: 1 })).toBe("violated");
  expect(verdict({ partitions: 1, cutMessages: "wait" })).toBe("holds");
});

test("a message to a process that is down takes one tick longer, too", () => {
  const setting = settingOf(
    waitingModel as unknown as Model,
    { ...calm, nodes: 3, crashes: 1, lateTicks: 1 },
    undefined,
  );
  const after = (state: NaiveState, row: Row) =>
    [...successors(setting, state)].find((move) => move.row === row)?.after;
  const down = after(initialStates(setting)[0]!, "crash")!;
  expect(down.processes.map(({ status }) => status)).toEqual(["down", "up", "up"]);
  expect(after(down, "tick")).toBeUndefined();
  const late = after(down, "lateTick")!;
  expect(late.processes.map(({ timers }) => timers)).toEqual([{}, {}, { patience: 1 }]);
  expect(late.processes[0]!.inbox).toEqual([{ from: 2, message: "answer" }]);
  expect(after(late, "lateTick")).toBeUndefined();
});

describe("in fair runs", () => {
  const verdict = (claim: Model<Waiting>["claims"][number], scenario: Partial<NaiveScenario>) =>
    judgeNaively({ ...waitingModel, claims: [claim] }, { ...calm, ...scenario }, { limit: 100 })![0]!.verdict;

  test("a late tick never has to pass", () => {
    const timesOut = eventually<Waiting>("process 1 times out", isTimedOut);
    expect(verdict(timesOut, { lateTicks: 2 })).toBe("holds");
    const undelivered = eventually<Waiting>("process 1 times out", isTimedOut, { fairness: { deliveries: "none" } });
    expect(verdict(undelivered, { lateTicks: 2 })).toBe("violated");
  });

  test("time passes during a partition that messages wait out", () => {
    const isOver = (world: World<Waiting>): boolean => isTimedOut(world) || !world.partitioned;
    const fairness = { deliveries: "none", healing: "none" } as const;
    const timesOut = leadsTo<Waiting>("a partition ends or outlasts the timer", (w) => w.partitioned, isOver, {
      fairness,
    });
    expect(verdict(timesOut, { partitions: 1 })).toBe("violated");
    expect(verdict(timesOut, { partitions: 1, cutMessages: "wait" })).toBe("holds");
  });
});
