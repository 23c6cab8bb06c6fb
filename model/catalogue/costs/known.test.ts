// @module-tag long
/** Compares exact costs with the literature and with the naive implementation. */

import { describe, expect, test } from "vitest";
import { changRobertsModel } from "../../../impl/algorithms/chang-roberts/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { allFollowOne, type CountedFrom, calmScenario, costs, goingRound, meanCosts } from "../../checker/index.ts";
import { reckonNaively } from "../../checker/test/naive/costs.ts";
import { anyModel, registry } from "../registry.ts";
import { arrangements, arrangementsUpToRotation, drawnRing } from "./arrangements.ts";
import { bullyAtRest } from "./at-rest.ts";
import { costScenario, type Reckoned, reckoning } from "./reckon.ts";
import { simulating } from "./simulated.ts";
import { type CostSubject, costSubjectsOf } from "./subjects.ts";

function reckoned(subject: CostSubject, nodes: number, maxStates = 200_000, reduction = false): Reckoned {
  const steps = reckoning(subject, nodes, { maxStates, reduction });
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

function subjectOf(algorithm: string, from: CountedFrom): CostSubject {
  return costSubjectsOf(algorithm).find((subject) => subject.from === from)!;
}

/** The lowest and the highest cost, if both are exact. */
function extremes({ messages, ticks }: Reckoned): unknown {
  const of = (range: typeof messages): unknown => (range.kind === "exact" ? [range.least, range.most] : range.kind);
  return { messages: of(messages), ticks: of(ticks) };
}

describe("Chang and Roberts, section 3: all arrangements of the ids", () => {
  const subject = subjectOf("chang-roberts", "beginning");

  test.each([
    [3, 2, 29],
    [4, 6, 203],
    [5, 24, 1_901],
    [6, 120, 22_443],
  ])(
    "the highest, the lowest and the mean number of messages are those of the formulas, for %i ids",
    (nodes, rings, states) => {
      const found = reckoned(subject, nodes);
      expect(extremes(found)).toEqual({
        messages: [subject.least!.of(nodes), subject.most!.of(nodes)],
        ticks: [0, 0],
      });
      expect(found.messages.kind === "exact" && found.messages.mean).toBeCloseTo(subject.mean!.of(nodes), 9);
      expect(found).toMatchObject({ configurations: rings, states, arrives: "always", isFinished: true, isCut: false });
    },
  );

  test.each(arrangements(4))("each id travels to the next higher one in every schedule: %i %i %i %i", (...ring) => {
    const model = {
      ...changRobertsModel,
      configurations: () => [{ processes: ring, parameters: changRobertsModel.parameters! }],
    };
    const wanted = { kind: "exact", most: idsIn(ring) + 4, least: idsIn(ring) + 4 };
    const scenario = { ...calmScenario, nodes: 4 };
    expect(costs(model, scenario).messages).toMatchObject(wanted);
    const naive = reckonNaively(model, scenario, { from: "beginning", until: allFollowOne, limit: 1000 })!;
    expect(naive.messages).toEqual(wanted);
    expect(costs(model, { ...scenario, start: "staggered" }).messages).toMatchObject(wanted);
  });

  test("if ids overtake each other, a process may let lower ids pass: any ring of four may cost 14", () => {
    for (const processes of arrangementsUpToRotation(4)) {
      const model = {
        ...changRobertsModel,
        configurations: () => [{ processes, parameters: changRobertsModel.parameters! }],
      };
      const scenario = { ...calmScenario, nodes: 4, network: "unordered" } as const;
      const found = pick(costs(model, scenario).messages);
      const naive = reckonNaively(model, scenario, { from: "beginning", until: allFollowOne, limit: 1000 })!;
      expect(found).toEqual(naive.messages);
      expect(found).toMatchObject({ kind: "exact", most: 14 });
    }
  });

  test("the rings of four that start with the highest id are a quarter of all rings, and have the same costs", () => {
    const costsOf = (rings: readonly (readonly ProcessId[])[]): readonly number[] =>
      [...new Set(rings.map(idsIn))].sort();
    expect(arrangements(4)).toHaveLength(24);
    expect(arrangementsUpToRotation(4)).toHaveLength(6);
    expect(costsOf(arrangementsUpToRotation(4))).toEqual(costsOf(arrangements(4)));
  });

  test("random rings of 16 and 64 ids cost n·H(n) + n on average, within four standard errors", () => {
    const found = [...simulating(subject, { runs: 40, seed: 1, sizes: [16, 64] })];
    expect(found).toHaveLength(2);
    for (const { nodes, messages, standardError, arrived } of found) {
      expect(arrived).toBe(40);
      expect(Math.abs(messages - subject.mean!.of(nodes))).toBeLessThan(4 * standardError);
      expect(standardError).toBeLessThan(messages / 20);
    }
  });

  test("the cost of each random run is the sum of the distances to the next higher ids", () => {
    const rings: (readonly ProcessId[])[] = [];
    const found = meanCosts(
      changRobertsModel,
      { ...calmScenario, nodes: 20 },
      {
        ...{ runs: 10, seed: 7 },
        configuration: (choose) => {
          const processes = drawnRing(20, choose);
          rings.push(processes);
          return { processes, parameters: changRobertsModel.parameters! };
        },
      },
    );
    expect(new Set(rings.map((ring) => ring.join())).size).toBe(10);
    expect(found.messages).toBeCloseTo(rings.reduce((sum, ring) => sum + idsIn(ring) + 20, 0) / 10, 9);
  });

  test("after a crash there may never be a leader, and an id can go round forever at an unbounded cost", () => {
    const found = costs(changRobertsModel, { ...calmScenario, crashes: 1 });
    expect(found.arrives).toBe("not always");
    const initiators = { ...calmScenario, crashes: 1 };
    expect(
      reckonNaively(changRobertsModel, initiators, { from: "beginning", until: allFollowOne, limit: 2000 })!.messages
        .kind,
    ).toBe(found.messages.kind);
  });
});

describe("Bully, after the highest process has crashed", () => {
  test.each([3, 4, 5])(
    "at rest, the election of %i processes takes n² - n - 1 messages under every schedule",
    (nodes) => {
      const subject = subjectOf("bully", "crash at rest");
      const most = subject.most!.of(nodes);
      expect(extremes(reckoned(subject, nodes))).toEqual({ messages: [most, most], ticks: [3, 4] });
    },
  );

  test.each([
    [3, 18],
    [4, 32],
    [5, 60],
    [6, 116],
    [7, 228],
  ])("the same is true of %i processes with a reduction, which leaves %i states", (nodes, states) => {
    const subject = subjectOf("bully", "crash at rest");
    const most = subject.most!.of(nodes);
    const found = reckoned(subject, nodes, 1_000, true);
    expect(extremes(found)).toEqual({ messages: [null, most], ticks: [3, 4] });
    expect(found).toMatchObject({ states, arrives: "always", isFinished: true, isReduced: true });
  });

  test.each([3, 4])("at rest, it does not matter how the %i processes elected the highest one", (nodes) => {
    const subject = subjectOf("bully", "crash at rest");
    const whole = { ...subject, model: registry["bully"]!.model };
    expect(subject.model).toBe(bullyAtRest);
    expect(extremes(reckoned(whole, nodes))).toEqual(extremes(reckoned(subject, nodes)));
  });

  test("at any moment it can take more: an Election message in flight makes its receiver start another one", () => {
    const subject = subjectOf("bully", "crash");
    expect(extremes(reckoned(subject, 3))).toEqual({ messages: [3, 7], ticks: [1, 4] });
    expect(extremes(reckoned(subject, 4))).toEqual({ messages: [4, 21], ticks: [1, 4] });
  });
});

test("Bully takes 5 to 10 messages if three processes start together, and 9 to 25 with four", () => {
  const subject = subjectOf("bully", "beginning");
  expect(extremes(reckoned(subject, 3))).toEqual({ messages: [5, 10], ticks: [0, 0] });
  expect(extremes(reckoned(subject, 4))).toEqual({ messages: [9, 25], ticks: [0, 0] });
});

test("Bully takes up to 56 messages if five processes start together, in 64,257 states with a reduction", () => {
  const found = reckoned(subjectOf("bully", "beginning"), 5, 100_000, true);
  expect(extremes(found)).toEqual({ messages: [null, 56], ticks: [0, 0] });
  expect(found.states).toBe(64_257);
});

test.each(
  (["hirschberg-sinclair", "dolev-klawe-rodeh", "lelann", "bully", "stoller"] as const).flatMap((algorithm) =>
    [3, 4].map((nodes) => [algorithm, nodes] as const),
  ),
)("The highest cost of %s with %i processes is the same with a reduction", (algorithm, nodes) => {
  const subject = subjectOf(algorithm, "beginning");
  const [whole, reduced] = [reckoned(subject, nodes), reckoned(subject, nodes, 200_000, true)];
  const mostOf = ({ messages }: Reckoned): unknown => messages.kind === "exact" && messages.most;
  expect(mostOf(reduced)).toBe(mostOf(whole));
  expect(reduced.ticks).toMatchObject({ kind: "exact", most: 0, least: 0 });
  expect(reduced.states).toBeLessThan(whole.states);
});

test.each([3, 4, 5])(
  "A token ring of %i takes as many messages as it has processes, and up to three ticks to replace a leader",
  (nodes) => {
    expect(extremes(reckoned(subjectOf("token-ring", "beginning"), nodes))).toEqual({
      messages: [nodes, nodes],
      ticks: [0, 0],
    });
    expect(extremes(reckoned(subjectOf("token-ring", "crash"), nodes))).toEqual({
      messages: [nodes, nodes],
      ticks: [2, 3],
    });
  },
);

describe("Raft of three processes", () => {
  const subject = subjectOf("raft", "beginning");

  test("has no worst case: votes can be split in ever higher terms, although a leader is elected almost surely", () => {
    const found = reckoned(subject, 3);
    expect(found).toMatchObject({ isFinished: true, isCut: false, arrives: "almost surely" });
    const { messages, ticks } = found;
    expect(messages).toMatchObject({ kind: "unbounded", least: 8 });
    expect(ticks).toMatchObject({ kind: "unbounded", least: 3 });
    const { trace } = messages as Extract<typeof messages, { readonly kind: "unbounded" }>;
    const round = trace.steps.slice(trace.repeatsFrom);
    expect(trace.epochsRise).toBeGreaterThan(0);
    expect(round.flatMap(({ effects }) => effects)).toContainEqual(
      expect.objectContaining({ type: "send", message: expect.objectContaining({ type: "RequestVote" }) }),
    );
  });

  test("has no reported worst case with a bound on terms, because states are missing", () => {
    const found = reckoned({ ...subject, relativeEpochs: false, bounds: { term: 2 } }, 3);
    expect(found).toMatchObject({ isFinished: true, isCut: true, arrives: "undecided" });
    expect(found.messages).toEqual({ kind: "open", seen: 24, least: 8 });
  });
});

test("Raft of four has no worst case either: a run that repeats is found, although there are too many states", () => {
  const { model } = subjectOf("raft", "beginning");
  const scenario = { ...calmScenario, nodes: 4 };
  const found = goingRound(model, scenario, { steps: 100_000, seed: 1, relativeEpochs: true })!;
  const { steps, repeatsFrom, epochsRise } = found.trace;
  expect(epochsRise).toBeGreaterThan(0);
  const round = steps.slice(repeatsFrom);
  expect(round.some(({ effects }) => effects.length > 0)).toBe(true);
  expect(round.some(({ action }) => action.type === "tick")).toBe(true);
  // A protocol with a worst case has no run that repeats.
  expect(goingRound(registry["bully"]!.model, calmScenario, { steps: 2_000, seed: 1 })).toBeNull();
});

test.each(
  ["token-ring", "bully"].flatMap((name) =>
    costSubjectsOf(name).map((subject) => [name, subject.from, subject] as const),
  ),
)("The naive implementation agrees about three processes of %s, from the %s", (_name, from, subject) => {
  const scenario = costScenario(subject, 3);
  const naive = reckonNaively(subject.model, scenario, { from, until: allFollowOne, limit: 500 })!;
  const { messages, ticks } = costs(subject.model, scenario, { from });
  expect(naive.messages).toEqual(pick(messages));
  expect(naive.ticks).toEqual(pick(ticks!));
});

test.each(
  (["stoller", "lease", "paxos", "invitation"] as const).flatMap((name) =>
    (["crash", "crash at rest"] as const).map((from) => [name, from] as const),
  ),
)(
  "It agrees about three processes of %s after the only %s, whose earlier states are explored separately",
  (name, from) => {
    const subject = subjectOf(name, from);
    const scenario = costScenario(subject, 3);
    const naive = reckonNaively(subject.model, scenario, { from, until: allFollowOne, limit: 2_000 })!;
    const { messages, ticks } = costs(subject.model, scenario, { from });
    expect(naive.messages).toEqual(pick(messages));
    expect(naive.ticks).toEqual(pick(ticks!));
  },
);

test("A bound that is reached before or after the only crash leaves the worst case open", () => {
  const { model } = registry["invitation"]!;
  const of = (bounds: object) =>
    costs(model, { ...calmScenario, crashes: 1, bounds: { ...bounds } }, { from: "crash" });
  const [narrow, wide] = [of({ counter: 1 }), of({ counter: 6 })];
  expect(narrow.cut).toBeGreaterThan(0);
  expect(narrow.messages.kind).toBe("open");
  expect(wide).toMatchObject({ cut: 0, messages: { kind: "exact" } });
});

test.each([{ losses: 1 }, { duplicates: 1 }, { restarts: 1 }, { partitions: 1 }, { missedTicks: 1 }, { tornSteps: 1 }])(
  "With another fault besides the only crash, the costs are those of the naive implementation: %o",
  (faults) => {
    const scenario = { ...calmScenario, nodes: 2, crashes: 1, ...faults };
    const { model } = registry["bully"]!;
    const naive = reckonNaively(anyModel(model), scenario, { from: "crash", until: allFollowOne, limit: 2_000 })!;
    expect(naive.messages).toEqual(pick(costs(model, scenario, { from: "crash" }).messages));
  },
);

test("The limit on states covers those before and after the crash together", () => {
  const { model } = registry["bully"]!;
  const scenario = { ...calmScenario, crashes: 1 };
  const whole = costs(model, scenario, { from: "crash" });
  for (const maxStates of [1, Math.floor(whole.states / 2)]) {
    const found = costs(model, scenario, { from: "crash", maxStates });
    expect(found.stopped === null || found.messages.kind === "open").toBe(true);
  }
  const { trace, countedFrom } = whole.messages as Extract<typeof whole.messages, { readonly kind: "exact" }>;
  expect(trace.steps[countedFrom - 1]!.action.type).toBe("crash");
});

test("A protocol that never stops has no highest cost, and the repeated part of the run shows why", () => {
  const { messages, arrives } = costs(registry["bully"]!.model, calmScenario, { until: null });
  expect(arrives).toBe("not always");
  expect(messages.kind).toBe("unbounded");
  const { trace } = messages as Extract<typeof messages, { readonly kind: "unbounded" }>;
  const round = trace.steps.slice(trace.repeatsFrom);
  expect(round.flatMap(({ effects }) => effects)).toContainEqual({
    type: "send",
    to: 1,
    message: { type: "Coordinator" },
  });
});

test("Only the chosen messages are counted, and those of a torn step only if they were sent", () => {
  const { model } = registry["bully"]!;
  const only = (type: string) => ({ counts: (message: unknown) => (message as { type: string }).type === type });
  const most = (type: string): unknown =>
    costs(bullyAtRest, { ...calmScenario, nodes: 4, crashes: 1 }, { from: "crash at rest", ...only(type) }).messages;
  // For the remaining n - 1 = 3 processes: n (n - 1) / 2 Elections, (n - 1) (n - 2) / 2 Answers, n - 2 Coordinators.
  expect(most("Election")).toMatchObject({ kind: "exact", most: 6 });
  expect(most("Answer")).toMatchObject({ kind: "exact", most: 3 });
  expect(most("Coordinator")).toMatchObject({ kind: "exact", most: 2 });
  const torn = { ...calmScenario, start: "staggered", crashes: 1, tornSteps: 1, nodes: 2 } as const;
  const naive = reckonNaively(anyModel(model), torn, { from: "beginning", until: allFollowOne, limit: 1000 })!;
  expect(pick(costs(model, torn).messages)).toEqual(naive.messages);
});

test("Invalid options are refused", () => {
  const configuration = () => ({ processes: [1, 2, 3], parameters: changRobertsModel.parameters! });
  const mean =
    (options: object, scenario: object = {}) =>
    () =>
      meanCosts(changRobertsModel, { ...calmScenario, ...scenario }, { runs: 2, seed: 1, configuration, ...options });
  expect(mean({ runs: 1 })).toThrow("runs is 1: give an integer of at least 2");
  expect(mean({ seed: -1 })).toThrow("seed is -1");
  expect(mean({ steps: 0 })).toThrow("steps is 0");
  expect(mean({}, { nodes: 129 })).toThrow("nodes is 129");
  expect(mean({}, { nodes: 17, partitions: 1 })).toThrow("more than 16 processes, and partitions");
  const reduced =
    (scenario: object, options: object = {}) =>
    () =>
      costs(registry["raft"]!.model, { ...calmScenario, ...scenario }, { reduction: true, ...options });
  expect(reduced({}, { relativeEpochs: true })).toThrow("reduction and relativeEpochs exclude each other");
  expect(reduced({ partitions: 1 })).toThrow("costs cannot be reduced if messages are lost as they are sent");
  expect(() => costs(changRobertsModel, { ...calmScenario, nodes: 0 })).toThrow("nodes is 0");
  expect(() => costs(changRobertsModel, calmScenario, { maxStates: 0 })).toThrow("maxStates is 0");
});

function pick(cost: { readonly kind: string; readonly most?: number; readonly least?: number | null }): unknown {
  return cost.kind === "exact" ? { kind: cost.kind, most: cost.most, least: cost.least } : { kind: cost.kind };
}

/**
 * The number of messages with ids on a ring: each id travels to the next higher one, and the highest all the
 * way round.
 */
function idsIn(ring: readonly ProcessId[]): number {
  return ring.reduce((sum, id, place) => {
    let distance = 1;
    while (distance < ring.length && ring[(place + distance) % ring.length]! < id) distance++;
    return sum + distance;
  }, 0);
}
