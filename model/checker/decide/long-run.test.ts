// @module-tag long
// @module-tag gate

import { expect, test } from "vitest";
import { isLiveness } from "../../../spec/claim.ts";
import {
  alwaysEventually,
  eventually,
  eventuallyAlways,
  leadsTo,
  type Model,
  send,
  setTimer,
  type World,
} from "../../../spec/index.ts";
import { anyModel } from "../../catalogue/registry.ts";
import patient from "../../cli/test/fixtures/patient.ts";
import { finish } from "../explore/explore.ts";
import { calmScenario } from "../index.ts";
import { findLongRun } from "./long-run.ts";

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
  expect(finish(findLongRun(clock, { ...calmScenario, nodes: 1 }, claim, {})) !== null).toBe(isFalse);
});

test.each([
  [false, eventuallyAlways("late", late)],
  [true, eventuallyAlways("early or linked", (world) => !late(world) || !world.partitioned)],
])("Time goes on while messages are lost on a failed link: case %#", (isFalse, claim) => {
  const step: Model["protocol"]["step"] = ({ self }, count, { type }) =>
    type === "receive" ? [count] : [Number(count) + 1, setTimer("next"), send(3 - self, "beat")];
  const model = { ...clock, protocol: { ...clock.protocol, step } };
  const scenario = { ...calmScenario, nodes: 2, partitions: 1, failingLinks: true };
  expect(finish(findLongRun(model, scenario, claim, {})) !== null).toBe(isFalse);
});

test("A walk ends soon if it meets its claim while time stands still", () => {
  const model = anyModel(patient);
  const claim = model.claims.filter(isLiveness).find(({ name }) => name === "nobody is lost")!;
  const depths = Array.from(findLongRun(model, calmScenario, claim, {}), ({ depth }) => depth);
  expect(Math.max(...depths)).toBe(500);
});
