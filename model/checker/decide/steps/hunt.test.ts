// @module-tag long
// @module-tag gate

import { expect, test } from "vitest";
import {
  always,
  alwaysEventually,
  type Claim,
  calm,
  eventually,
  eventuallyAlways,
  leadsTo,
  type Model,
  send,
  setTimer,
  type World,
} from "../../../../spec/index.ts";
import { calmScenario, decide, type Scenario, StepError } from "../../index.ts";
import { expectWalk } from "../../test/support/expect-walk.ts";

/** Its only run counts the ticks. */
const clock: Model = {
  claims: [],
  protocol: {
    name: "clock",
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ next: 1 }),
    step: (_cluster, count) => [Number(count) + 1, setTimer("next")],
  },
};

const read = ({ processes }: World): number => Number(processes[0]!.state);
const once = (world: World): boolean => read(world) === 5;
const often = (world: World): boolean => read(world) % 40 === 0;
const late = (world: World): boolean => read(world) > 100;
const never = (): boolean => false;

/** Whether the hunt has a long run that misses the claim. No search gets far enough to say more. */
function isMissed(model: Model, scenario: Scenario, claim: Claim): boolean {
  const [found] = decide({ ...model, claims: [claim] }, scenario, { maxStates: 1, budget: { moves: 10_000 } }).verdicts;
  return found!.longWalk !== undefined || found!.verdict === "violated";
}

test.each([
  [false, eventually("once", once)],
  [true, eventually("never", never)],
  [false, alwaysEventually("often", often)],
  [true, alwaysEventually("once", once)],
  [false, eventuallyAlways("late", late)],
  [true, eventuallyAlways("often", often)],
  [false, leadsTo("once, then late", once, late)],
  [false, leadsTo("never called for", never, never)],
  [true, leadsTo("once, then never", once, never)],
  [true, leadsTo("late, then once", late, once)],
])("A long run is found exactly if the claim is false: case %#", (isFalse, claim) => {
  expect(isMissed(clock, { ...calmScenario, nodes: 1 }, claim)).toBe(isFalse);
});

test.each([
  [false, eventuallyAlways("late", late)],
  [true, eventuallyAlways("early or linked", (world) => !late(world) || !world.partitioned)],
])("Time goes on while messages are lost on a failed link: case %#", (isFalse, claim) => {
  const step: Model["protocol"]["step"] = ({ self }, count, { type }) =>
    type === "receive" ? [count] : [Number(count) + 1, setTimer("next"), send(3 - self, "beat")];
  const model = { ...clock, protocol: { ...clock.protocol, step } };
  const scenario = { ...calmScenario, nodes: 2, partitions: 1, failingLinks: true };
  expect(isMissed(model, scenario, claim)).toBe(isFalse);
});

const small = always("small", ({ processes }) => processes.length < 5, { under: [calm] });
const idle: Model = { protocol: { ...clock.protocol, step: (_cluster, count) => [count] }, claims: [small] };

test("A promise that only five processes break fails, unless the size is given or the claim is not promised", () => {
  const { verdicts, trial } = decide(idle, calmScenario, { triesMoreProcesses: true });
  expect([verdicts[0]!.verdict, trial!.refutations[0]!.scenario.nodes]).toEqual(["violated", 5]);
  expect(decide(idle, calmScenario).verdicts).toMatchObject([{ verdict: "holds" }]);
  const crash = { ...calmScenario, crashes: 1 };
  expect(decide(idle, crash, { triesMoreProcesses: true }).verdicts).toMatchObject([{ verdict: "holds" }]);
});

test("A model that is written for three processes may throw with more", () => {
  const init: Model["protocol"]["init"] = ({ self }) => ["a", "b", "c"][self - 1]!.length;
  const model = { ...idle, protocol: { ...idle.protocol, init } };
  expect(decide(model, calmScenario, { triesMoreProcesses: true }).verdicts).toMatchObject([{ verdict: "holds" }]);
});

test("A run beyond the reach of every search is a real one, and keeps to the bounds of the user", () => {
  const model = { ...clock, claims: [always("early", (world) => read(world) < 60)] };
  const options = { maxStates: 10, budget: { moves: 20_000 } };
  const [found] = decide(model, calmScenario, options).verdicts;
  expect(found).toMatchObject({ verdict: "violated", decidedBy: "walks" });
  expectWalk(model, calmScenario, found!.trace!);
  const bounded = { ...model, bounds: { count: Number } };
  expect(decide(bounded, { ...calmScenario, bounds: { count: 59 } }, options).verdicts[0]!.verdict).toBe("undecided");
});

test("An exception that only the hunt reaches comes with its run", () => {
  const step: Model["protocol"]["step"] = (cluster, count, event) => {
    if (count === 60) throw new Error("too late");
    return clock.protocol.step(cluster, count, event);
  };
  const model = { protocol: { ...clock.protocol, step }, claims: [small] };
  expect(() => decide(model, calmScenario, { maxStates: 10, budget: { moves: 20_000 } })).toThrow(StepError);
});
