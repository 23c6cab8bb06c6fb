/** Processes without files found a cluster only when all voters of their list answer. */
import { expect, test } from "vitest";
import { createMemoryStorage } from "../../test/bus.ts";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);

test.each(three)("Without process %i the others wait and name it, and later a majority is enough", async (late) => {
  const fleet = new Fleet();
  const early = three.filter((id) => id !== late);
  await fleet.start(early, three);
  await advance(15_000);
  const reason = expect.stringContaining(`no connection to process ${late}, and a new cluster is founded only when`);
  expect([fleet.epochs, fleet.errors, fleet.warnings]).toEqual([[], [], [reason, reason]]);
  await fleet.start([late], three);
  await fleet.whenReady(three);
  await fleet.stop(...three);
  await fleet.start(early, three);
  await fleet.expectSettled(three);
});

test("Newcomers that cannot reach the only voter found no second cluster", async () => {
  const fleet = new Fleet();
  await fleet.found([3], 3);
  fleet.canCall = (from, to) => from !== 3 && to !== 3;
  await fleet.start([1, 2], three);
  await advance(15_000);
  expect([fleet.leaders, fleet.epochs.length]).toEqual([[3], 1]);
  fleet.canCall = () => true;
  await fleet.whenReady(three);
  await fleet.roll([3], three);
  await fleet.expectSettled(three);
});

test.each([
  ["a learner is missing", [1, 2], { parameters: { learners: [3] } }, [1, 2]],
  ["the first process is a learner", three, { parameters: { learners: [1] } }, [2, 3]],
  ["the first process is a witness", three, { parameters: { witnesses: [1] } }, three],
])("A cluster is founded although %s", async (_, started, more, voters) => {
  const fleet = new Fleet();
  await fleet.start(started, three, more);
  await fleet.expectSettled(voters);
});

test("New voters join the cluster that their learners know", async () => {
  const fleet = new Fleet();
  await fleet.found([3], 3);
  await fleet.start([1, 2], three, { parameters: { learners: [3] } });
  await fleet.expectSettled([3]);
});

test("A founder that ends before it has told the others is no stranger to them later", async () => {
  const fleet = new Fleet();
  fleet.disks.set(1, {
    ...createMemoryStorage(),
    async save(text) {
      const isFirstRoster = text.includes('"voters"') && this.text?.includes('"voters"') !== true;
      this.text = text;
      if (isFirstRoster) throw new Error("the power has failed");
    },
  });
  await fleet.start(three, three);
  await advance(8_000);
  expect([fleet.at(1).isLive, fleet.votersOf(1), fleet.votersOf(2), fleet.epochs]).toEqual([false, three, [], []]);
  await fleet.start([1], three);
  await fleet.expectSettled(three);
});
