/** A new process has the files of an earlier cluster. It is refused, and the running cluster goes on without it. */
import { expect, test } from "vitest";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);
const four = upTo(4);
const asLearner = { parameters: { learners: [4] } };

/** The reports of processes that have no leader because of their files. */
function listAdvice({ errors, warnings }: Fleet): readonly string[] {
  return [...errors, ...warnings].filter((text) => text.includes("its files are from another cluster"));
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
  ["A learner with an old volume", four, three, asLearner],
  ["A learner that once ran alone", [4], three, asLearner],
  ["A listed learner that once ran alone", [4], four, asLearner],
  ["A future voter with an old volume", four, three, {}],
  ["A future voter that once ran alone", [4], three, {}],
])("%s is refused and told to start empty, and that works", async (_, earlier, list, more) => {
  const fleet = await reinstall(earlier, list, list === four ? more : {});
  const { signal } = fleet.at(fleet.leaders[0]!).reign!;
  await fleet.start([4], four, more);
  await advance(8_000);
  expect([fleet.at(4).isReady, fleet.votersOf(1)]).toEqual([false, three]);
  expect(listAdvice(fleet)).toEqual([expect.stringMatching(/those of process 1, 2, 3, .*\n.* empty data directory/)]);
  expect(fleet.errors).toContainEqual(expect.stringContaining("process 1 refuses a process 4, whose files are from"));
  await fleet.stop(4);
  fleet.disks.delete(4);
  await fleet.roll([4], four, more);
  expect([signal.aborted, fleet.mostWorks]).toEqual([false, 1]);
});

test("Two new processes with old volumes are both told, although they reach each other", { tags: "long" }, async () => {
  const fleet = await reinstall(upTo(5));
  await fleet.start([4, 5], upTo(5));
  await advance(8_000);
  expect([fleet.at(4).connected, listAdvice(fleet).length]).toEqual([[5], 2]);
});

test("A replaced voter with the files of a later trial run does not replace the voters", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1);
  const { signal } = fleet.at(1).reign!;
  await fleet.stop(3);
  fleet.disks.delete(3);
  fleet.canCall = (_, to) => to !== 3;
  await fleet.roll([3], [3]);
  await fleet.stop(3);
  fleet.canCall = () => true;
  await fleet.start([3], three);
  await advance(8_000);
  expect([signal.aborted, fleet.leaders, fleet.votersOf(1), fleet.votersOf(3)]).toEqual([false, [1], three, [3]]);
  expect(listAdvice(fleet)).toHaveLength(1);
});

test("A process without files that reaches two clusters joins one, and does not merge them", async () => {
  const fleet = new Fleet();
  await fleet.found([1], 1);
  await fleet.roll([2], [2]);
  const signals = [1, 2].map((id) => fleet.at(id).reign!.signal);
  await fleet.start([3], three);
  await advance(8_000);
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false]);
  expect([fleet.votersOf(1), fleet.votersOf(2), fleet.at(3).connected.length]).toEqual([[1], [2], 1]);
  expect(fleet.errors).toContainEqual(expect.stringContaining("process 3 refuses a process"));
});

test("A voter is not told to give up its files if its cluster is down, and another one answers at one address", async () => {
  const fleet = new Fleet();
  await fleet.start(three, three);
  await fleet.whenReady(three);
  await fleet.stop(...three);
  fleet.disks.delete(1);
  await fleet.roll([1], [1]);
  await fleet.start([3], three);
  await advance(8_000);
  expect(fleet.errors).toContainEqual(expect.stringContaining("process 3 refuses a process 1"));
  expect([fleet.at(3).isReady, listAdvice(fleet)]).toEqual([false, []]);
});

/** Process 1 runs alone, and process 2 has the files of a trial run. */
async function prepareTrial(): Promise<Fleet> {
  const fleet = new Fleet();
  fleet.windDownMs = 0;
  await fleet.found([2], 2);
  await fleet.stop(2);
  await fleet.roll([1], [1]);
  return fleet;
}

test("Old files do not spread to a newcomer that meets them first", async () => {
  const fleet = await prepareTrial();
  fleet.canCall = (from, to) => from !== 3 || to !== 1;
  await fleet.start([3, 2], three);
  await advance(3_000);
  expect([fleet.at(3).connected, fleet.votersOf(3)]).toEqual([[2], []]);
  fleet.canCall = () => true;
  await fleet.whenReady([3]);
  await fleet.stop(2);
  fleet.disks.delete(2);
  await fleet.roll([2, 1], three);
  await fleet.expectSettled(three);
});

test("A newcomer that has joined the wrong cluster does not give its identity back to an emptied process", async () => {
  const fleet = await prepareTrial();
  fleet.canCall = (_, to) => to !== 1;
  await fleet.start([2, 3], three, { mayLead: false });
  await advance(1_500);
  expect([fleet.leaders, fleet.votersOf(3)]).toEqual([[1], [2]]);
  await fleet.stop(2);
  fleet.disks.delete(2);
  fleet.canCall = (from, to) => from !== 2 || to !== 1;
  await advance(3_000);
  await fleet.start([2], three);
  await advance(3_000);
  expect([fleet.at(2).connected, fleet.votersOf(2)]).toEqual([[3], []]);
});

test("If old files have become a cluster with a newcomer, the steps in the error work", async () => {
  const fleet = await prepareTrial();
  fleet.canCall = (_, to) => to !== 1;
  await fleet.start([2, 3], three);
  await fleet.whenReady([2, 3]);
  fleet.canCall = () => true;
  await advance(3_000);
  expect(fleet.errors).toContainEqual(expect.stringContaining("stop it and every new process that has joined it"));
  await fleet.stop(2, 3);
  for (const id of [2, 3]) fleet.disks.delete(id);
  await advance(5_000);
  // Each of the two clusters has had a leader.
  fleet.mostWorks = 1;
  await fleet.roll([2, 3, 1], three);
  await fleet.expectSettled(three);
});
