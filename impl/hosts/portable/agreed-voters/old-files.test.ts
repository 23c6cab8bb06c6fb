/** A new process has the files of an earlier cluster. It is advised to give them up only if nobody needs its votes. */
import { expect, test } from "vitest";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);
const four = upTo(4);
const asLearner = { parameters: { learners: [4] } };

/** The errors and warnings that tell the operator to give up files. */
function listAdvice({ errors, warnings }: Fleet): readonly string[] {
  return [...errors, ...warnings].filter((text) => text.includes("start it with an empty data directory"));
}

/** The processes above 3 keep the files of an earlier cluster, and the first three have founded a new one. */
async function reinstall(earlier: readonly number[], list = three, more: object = {}): Promise<Fleet> {
  const fleet = new Fleet();
  fleet.windDownMs = 0;
  await fleet.start(earlier, earlier);
  await fleet.whenReady(earlier);
  await fleet.stop(...earlier);
  for (const id of three) fleet.disks.delete(id);
  await advance(2_000);
  await fleet.start(three, list, more);
  await fleet.whenReady(three);
  return fleet;
}

test.each([
  ["A learner with an old volume", four, asLearner],
  ["A learner that once ran alone", [4], asLearner],
  ["A future voter with an old volume", four, {}],
])("%s, which nobody lists, is told to start empty, and that works", async (_, earlier, more) => {
  const fleet = await reinstall(earlier);
  await fleet.start([4], four, more);
  await advance(8_000);
  expect(fleet.at(4).isReady).toBe(false);
  expect(listAdvice(fleet)).toEqual([expect.stringMatching(/that of process 1, 2, 3, .*\nIf 4 is a new process/)]);
  expect(listAdvice(fleet)[0]).not.toMatch(/DNS|firewall|same list/);
  await fleet.stop(4);
  fleet.disks.delete(4);
  await fleet.roll([4], four, more);
  expect(fleet.depositions).toBe(0);
});

test("Two new processes with old volumes are both told, although they reach each other", { tags: "long" }, async () => {
  const fleet = await reinstall(upTo(5));
  await fleet.start([4, 5], upTo(5));
  await advance(8_000);
  expect([fleet.at(4).connected, listAdvice(fleet).length]).toEqual([[5], 2]);
});

test("A learner that becomes the only voter is told to keep its files, and the cluster recovers with them", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  fleet.windDownMs = 0;
  await fleet.found(three, 1);
  await fleet.roll(three, four, asLearner);
  await advance(2_000);
  fleet.canCall = (_, to) => to !== 4;
  await fleet.roll([4], [4]);
  await fleet.stop(4);
  fleet.canCall = () => true;
  await fleet.start([4], four, asLearner);
  await advance(2_000);
  expect([fleet.votersOf(1), fleet.leaders]).toEqual([[4], []]);
  await fleet.stop(4);
  await advance(8_000);
  expect(fleet.leaders).toEqual([]);
  await fleet.start([4], four, asLearner);
  await fleet.whenReady(four);
  const hint = /the learner 4 probably has .* must start with an empty data directory\. But keep it running/;
  for (const self of [1, 4]) {
    const own = fleet.warnings.filter((text) => text.startsWith(`process ${self} has met`));
    expect(own).toContainEqual(expect.stringMatching(hint));
  }
  expect(listAdvice(fleet)).toEqual([]);
});

test("A process that the others list keeps its files, even while they cannot call it", async () => {
  const fleet = await reinstall(four, four, asLearner);
  fleet.canCall = (_, to) => to !== 4;
  await fleet.start([4], four, asLearner);
  await advance(8_000);
  expect([fleet.at(4).isReady, listAdvice(fleet)]).toEqual([false, []]);
});

test("A voter keeps its files if its own cluster is down, and another one answers at one address", async () => {
  const fleet = new Fleet();
  await fleet.start(three, three);
  await fleet.whenReady(three);
  await fleet.stop(...three);
  fleet.disks.delete(1);
  await fleet.roll([1], [1]);
  await fleet.start([3], three);
  await advance(8_000);
  expect(fleet.warnings).toContainEqual(expect.stringContaining("process 3 has met a process 1"));
  expect([fleet.at(3).isReady, listAdvice(fleet)]).toEqual([false, []]);
});

test("A voter keeps its files while its own cluster has a leader", async () => {
  const fleet = await reinstall([4]);
  await fleet.start([4], four);
  await advance(8_000);
  expect([fleet.leaders.includes(4), listAdvice(fleet)]).toEqual([true, []]);
});
