/** Runs that end with no leader, timer or message are reported for every election, and other ends are not. */
import { expect, onTestFinished, test, vi } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { always, type Model, oneLeaderPerEpoch, setTimer } from "../../../spec/index.ts";
import { calmScenario, decide, judge, type Scenario } from "../../checker/index.ts";
import { checkAllStates } from "../../testing/index.ts";
import { describeLeftOut } from "../report/left-out.ts";

const right = { ...raftModel, claims: [oneLeaderPerEpoch()] } as unknown as Model;
const pair: Scenario = { ...calmScenario, nodes: 2, bounds: { term: 2 } };

/** A candidate does not set its timer again. */
const slip: Model = {
  ...right,
  protocol: {
    ...right.protocol,
    step(cluster, state, event) {
      const [next, ...effects] = right.protocol.step(cluster, state, event);
      const stands = event.type === "timeout" && event.timer === "election";
      return [next, ...effects.filter(({ type }) => !stands || type !== "setTimer")];
    },
  },
};

/** A process that waits, and leads once it is asked to. */
const idle: Model = {
  protocol: {
    name: "idle",
    init: () => false,
    step: (_, state, { type }) => [state || type === "request"],
    durable: () => null,
    leadership: ({ self }, state) => ({ leader: state ? self : null }),
    timers: () => ({ a: 1, b: 1 }),
  },
  claims: [always("true", () => true)],
};

test.each([
  [{}, {}],
  [{ crashes: 1, restarts: 1 }, {}],
  [{ partitions: 1 }, {}],
  [{}, { symmetry: true }],
  [{}, { strategy: "diagrams" }],
  [{}, { strategy: "depth" }],
] as const)(
  "A split vote without timers is a dead end with %j and %j",
  { tags: ["long", "gate"] },
  (faults, options) => {
    const decision = decide(slip, { ...pair, ...faults }, options);
    const end = expect.objectContaining({ timers: {}, inbox: [], leadership: { leader: null, epoch: 1 } });
    expect(decision.deadEnd!.steps.at(-1)!.after.processes).toEqual([end, end]);
    expect(judge(decision).outcome).toBe("passed");
    expect(describeLeftOut(decision).join()).toMatch(/Deadlock: .* process \d times out: election\./);
  },
);

test("A rare dead end is found among runs that end with a leader", () => {
  // Only eleven timeouts of a in a row elect nobody.
  const protocol: Model["protocol"] = {
    ...idle.protocol,
    init: () => 0,
    step(_, state, event) {
      if (state === true || state === 12) return [state];
      return event.type === "timeout" && event.timer === "b"
        ? [true]
        : [Number(state) + 1, setTimer("a"), setTimer("b")];
    },
    leadership: (_, state) => ({ leader: state === true ? 1 : null }),
  };
  const { deadEnd } = decide({ ...idle, protocol }, { ...calmScenario, nodes: 1, timing: "asynchronous" });
  expect(deadEnd!.steps).toHaveLength(13);
});

test("In a small check, a dead end is found at any depth, although most runs end with a leader", () => {
  // Only 600 timeouts of a in a row elect nobody.
  const protocol: Model["protocol"] = {
    ...idle.protocol,
    init: () => 0,
    step(_, state, event) {
      if (typeof state !== "number" || state === 601) return [state];
      const hasWon = event.type === "timeout" && event.timer === "b";
      return hasWon ? [`leads after ${state}`] : [state + 1, setTimer("a"), setTimer("b")];
    },
    leadership: (_, state) => ({ leader: typeof state === "string" ? 1 : null }),
  };
  const { deadEnd } = decide({ ...idle, protocol }, { ...calmScenario, nodes: 1, timing: "asynchronous" });
  expect(deadEnd!.steps).toHaveLength(602);
});

test.each<[string, Model, Scenario]>([
  ["all processes have crashed", right, { ...pair, crashes: 2 }],
  ["a request begins the election", { ...idle, requests: () => ["lead"] }, calmScenario],
  ["a process leads", { ...idle, protocol: { ...idle.protocol, init: ({ self }) => self === 1 } }, calmScenario],
  [
    "the protocol is no election",
    { ...idle, protocol: { ...idle.protocol, leadership: () => ({ leader: null }) } },
    calmScenario,
  ],
])("An end is no dead end if %s", { tags: ["long", "gate"] }, (_, model, scenario) => {
  const { terminal, deadEnd } = decide(model, scenario);
  expect(terminal).toBeGreaterThan(0);
  expect(deadEnd).toBeUndefined();
});

test("checkAllStates warns of a dead end", () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  checkAllStates(idle, { faults: {} });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("has ever set a timer"), "InterregnumWarning");
});
