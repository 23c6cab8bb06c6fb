/** Whom a process calls over a program's own transport, which may only know the names in its list. */
import { expect, test } from "vitest";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);
const five = upTo(5);

test.each([[[1]], [[1, 2]], [[1, 2, 4]]])("After a stop of all, the list %j calls nobody else", async (list) => {
  const fleet = new Fleet();
  await fleet.found(three, 3);
  await fleet.stop(1, 2, 3);
  await advance(fleet.windDownMs);
  await fleet.start(list, list);
  await fleet.expectSettled(list);
  expect([...fleet.unlistedCalls]).toEqual([]);
});

test("Rollouts that only add or only remove call no unlisted process", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 3);
  await fleet.roll([4, 5, 3, 2, 1], five);
  await fleet.expectSettled(five);
  await fleet.stop(1);
  await fleet.stop(2);
  await fleet.roll([5, 4, 3], [3, 4, 5]);
  await fleet.expectSettled([3, 4, 5]);
  expect([...fleet.unlistedCalls]).toEqual([]);
});

test("A shorter list gives the removed processes time to call, even with short ticks", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 3, { tickMs: 10 });
  for (const id of [2, 3]) fleet.at(id).cutOff([1]);
  await fleet.start([1], [1], { tickMs: 10 });
  await advance(500);
  expect(fleet.leaders).toEqual([3]);
});

test("A newcomer that restarts finds the voters that it should replace, while all that it lists are down", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 3);
  await fleet.roll([4], [1, 4]);
  await fleet.stop(1);
  await fleet.roll([4], [1, 4]);
  expect(fleet.at(4).leaderName).toBe("3");
});
