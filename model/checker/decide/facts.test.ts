import fc from "fast-check";
import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { type Model, setTimer } from "../../../spec/index.ts";
import { calmScenario, decide, explore, retake, type Scenario } from "../index.ts";
import { scheduleOf } from "../trace/schedule.ts";
import { createFacts, isPartOf } from "./facts.ts";
import { listCounterexamples, replayRuns } from "./replay.ts";

test.for<[Partial<Scenario>, Partial<Scenario>]>([
  [{}, { crashes: 1, crashing: [1] }],
  [{ requests: 1 }, { requests: 2 }],
  [{}, { network: "unordered" }],
  [{ bounds: { term: 1 } }, { bounds: { term: 2 } }],
  [{ bounds: { term: 1, inflight: 3 } }, { bounds: { term: 1 } }],
])("%j is a part of %j, and not the other way round", ([milder, harsher]) => {
  const part = { ...calmScenario, ...milder };
  const whole = { ...calmScenario, ...harsher };
  expect([isPartOf(part, whole), isPartOf(whole, part)]).toEqual([true, false]);
});

test("a run of a part of a scenario can be taken in the whole", () => {
  const changes = fc.constantFrom<Partial<Scenario>>(
    ...[{ crashes: 1 }, { losses: 1 }, { missedTicks: 2 }, { lateTicks: 1 }, { partitions: 1 }, { nodes: 2 }],
    ...([{ network: "unordered" }, { timing: "asynchronous" }, { start: "staggered" }] as const),
  );
  const part = { ...calmScenario, duplicates: 1 };
  const { verdicts } = explore(bullyModel, part, { examples: true });
  const { trace } = verdicts.toSorted((a, b) => (b.steps ?? 0) - (a.steps ?? 0))[0]!;
  fc.assert(
    fc.property(changes, changes, (one, other) => {
      const whole = { ...part, ...one, ...other };
      fc.pre(isPartOf(part, whole));
      expect(retake(bullyModel, whole, scheduleOf(trace!)).refused).toBeNull();
    }),
    { numRuns: 20 },
  );
});

/** Each timeout begins an epoch, and nobody ever leads. */
const restless: Model = {
  protocol: {
    name: "restless",
    init: () => 0,
    durable: () => null,
    leadership: (_cluster, epoch) => ({ leader: null, epoch: epoch as number }),
    timers: () => ({ next: 1 }),
    step: (_cluster, epoch) => [(epoch as number) + 1, setTimer("next")],
  },
  claims: [oneLeadsForGood()],
  epochs: { state: (epoch, shift) => shift(epoch as number), message: (message) => message },
};

test("what grows is asked once for a scenario and all harsher ones", () => {
  const facts = createFacts();
  for (const losses of [0, 1]) {
    const { growth } = decide({ ...restless, claims: [] }, { ...calmScenario, losses }, { maxStates: 20, facts });
    expect(growth?.field).toBe("");
  }
  expect(facts.growths.filter(({ growth }) => growth !== null)).toHaveLength(1);
});

test("a loop in which epochs rise counts with a lost disk, where no search could find it, but only for its own claim", () => {
  const found = explore(restless, calmScenario, { relativeEpochs: true });
  const where = { ...found, scenario: { ...calmScenario, crashes: 1, amnesia: 1 } };
  const claims = [oneLeadsForGood(), { ...oneLeadsForGood(), name: "another" }];
  const verdicts = replayRuns(restless, where, claims, listCounterexamples(found.verdicts));
  expect(verdicts).toMatchObject([
    { claim: claims[0]!.name, verdict: "violated", trace: { epochsRise: found.verdicts[0]!.trace!.epochsRise } },
  ]);
});
