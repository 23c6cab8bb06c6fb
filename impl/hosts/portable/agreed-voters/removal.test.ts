/** The manual's steps remove half of the voters or more, however the removed processes end. */
import { expect, test } from "vitest";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);
const five = upTo(5);

test.each([
  [[1, 2], [1], 2],
  [three, [1], 3],
  [upTo(4), [1, 2], 3],
  [five, [1, 2], 5],
  [three, [5, 4, 3], 1],
])("From %j to %j under leader %i, the removed machines can fail once all are ready", async (from, list, leader) => {
  const fleet = new Fleet();
  const removed = from.filter((id) => !list.includes(id));
  // The leader's work takes longer to end than the wait for a quiet leader.
  fleet.windDownMs = 2_000;
  await fleet.found(from, leader);
  await fleet.roll(list, list);
  for (const id of removed) fleet.at(id).cutOff(list);
  await fleet.stop(...removed);
  await fleet.expectSettled(list.toSorted());
  expect([fleet.errors, fleet.warnings]).toEqual([[], []]);
});

test("A process is not ready while it needs voters that it does not list", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 3);
  const { signal } = fleet.at(3).reign!;
  await fleet.start([1], [1], { mayLead: false });
  await advance(5_000);
  expect([fleet.at(1).leaderName, fleet.at(1).isReady, signal.aborted]).toEqual(["3", false, false]);
  fleet.at(1).mayLead = true;
  await fleet.expectSettled([1]);
});

test("A voter that still has the shorter list of before a growth is ready, and does not get the lead", async () => {
  const fleet = new Fleet();
  await fleet.found([1, 2], 2);
  await fleet.roll([3, 4, 5], five);
  fleet.at(1).mayLead = false;
  await fleet.roll([2], five);
  await advance(2_000);
  await fleet.transferTo(5);
  const { signal } = fleet.at(5).reign!;
  await fleet.roll([1], [1, 2]);
  await fleet.expectSettled(five);
  expect(signal.aborted).toBe(false);
});

test("Two voters that omit each other do not pass the lead back and forth", async () => {
  const fleet = new Fleet();
  fleet.windDownMs = 0;
  await fleet.found(three, 3);
  const before = fleet.epochs.length;
  await fleet.stop(1, 2);
  await fleet.start([1], [1]);
  await fleet.start([2], [2]);
  await advance(8_000);
  expect(fleet.leaders).toHaveLength(1);
  expect(fleet.epochs.length).toBeLessThanOrEqual(before + 1);
});

test("If the leader cannot hand over, it is enough to restart the removed processes with mayLead: false", async () => {
  const fleet = new Fleet();
  const parameters = { transfer: false };
  fleet.windDownMs = 0;
  await fleet.start(three, three, { parameters });
  await fleet.whenReady(three);
  await fleet.stop(1);
  await fleet.expectSettled(three);
  await fleet.start([1], [1], { parameters });
  await advance(3_000);
  expect(fleet.at(1).isReady).toBe(false);
  await fleet.roll([2, 3], three, { parameters, mayLead: false });
  await fleet.expectSettled([1]);
});
