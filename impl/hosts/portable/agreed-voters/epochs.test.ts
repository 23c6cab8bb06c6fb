/** Each new epoch is at least the clock's, unless `firstEpoch` replaces the clock. */
import { expect, test, vi } from "vitest";
import * as clockEpochs from "../../clock-epochs.ts";
import { epochAt } from "../../first-epoch.ts";
import { advance, Fleet, upTo } from "../../test/fleet.ts";

const three = upTo(3);

test.each([[[1]], [three]])("No epoch repeats after the files of %j are restored from a backup", async (all) => {
  const fleet = new Fleet();
  const deploy = async (): Promise<void> => {
    await fleet.start(all, all);
    await fleet.expectSettled(all);
    await fleet.stop(...all);
  };
  await deploy();
  const backup = all.map((id) => fleet.disks.get(id)!.text);
  await deploy();
  await deploy();
  for (const [index, id] of all.entries()) fleet.disks.get(id)!.text = backup[index]!;
  await deploy();
  expect(fleet.epochs.length).toBeGreaterThanOrEqual(4);
});

test.each([
  ["a handover", (fleet: Fleet) => fleet.at(1).resign()],
  ["a failover", (fleet: Fleet) => fleet.at(1).cutOff([2, 3])],
  ["a requested campaign", (fleet: Fleet) => fleet.at(2).ask({ type: "campaign" })],
])("The epoch after %s is at least the clock's", async (_, change) => {
  const fleet = new Fleet();
  fleet.windDownMs = 0;
  await fleet.found(three, 1, { parameters: { campaign: true, preVote: false, checkQuorum: false } });
  await advance(5_000);
  const least = epochAt(Date.now());
  change(fleet);
  await advance(2_000);
  expect(fleet.epochs.at(-1)).toBeGreaterThanOrEqual(least);
});

test("Followers that restart or were cut off do not depose a leader whose epoch is far behind the clock", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1);
  const { signal } = fleet.at(1).reign!;
  await fleet.roll([2, 3], three, {}, 5_000);
  fleet.at(3).cutOff([1, 2]);
  await advance(5_000);
  fleet.at(3).cutOff([]);
  await fleet.expectSettled(three);
  expect(signal.aborted).toBe(false);
});

test("With firstEpoch, epochs stay small", async () => {
  const fleet = new Fleet();
  await fleet.start(three, three, { firstEpoch: 0 });
  await fleet.whenReady(three);
  await fleet.stop(...fleet.leaders);
  await fleet.expectSettled(three);
  expect(fleet.epochs).toEqual([1, 2]);
});

test("A clock that is decades ahead does not take the epochs beyond 31 bits", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1);
  const { epoch } = fleet.at(1).reign!;
  vi.setSystemTime(Date.UTC(2090, 0, 1));
  await fleet.stop(1);
  await advance(10_000);
  expect(fleet.epochs.at(-1)).toBeGreaterThan(epoch);
  expect(fleet.epochs.at(-1)).toBeLessThan(2 ** 31);
  expect(fleet.warnings).toContainEqual(expect.stringContaining("Correct the clock"));
});

test("Epochs follow right clocks beyond 2036, also after the loss of all files", async () => {
  const fleet = new Fleet();
  vi.setSystemTime(Date.UTC(2040, 0, 1));
  await fleet.found(three, 1);
  await advance(10_000);
  const least = epochAt(Date.now());
  await fleet.stop(1);
  await advance(10_000);
  const lost = fleet.epochs.at(-1)!;
  expect(lost).toBeGreaterThan(least);
  await fleet.stop(2, 3);
  fleet.disks.clear();
  await fleet.found(three, 1);
  expect(fleet.epochs.at(-1)).toBeGreaterThan(lost);
  expect(fleet.warnings).toEqual([]);
});

test.each([
  ["with pre-votes", {}],
  ["without pre-votes", { preVote: false }],
])("After a restore, a candidate with a wrong clock takes its epoch from the voters, %s", async (_, parameters) => {
  const fleet = new Fleet();
  const deploy = async (): Promise<void> => {
    vi.spyOn(clockEpochs, "watchClock").mockReturnValueOnce(() => 0);
    await fleet.start([1], three, { parameters });
    await fleet.start([2, 3], three, { parameters: { ...parameters, priority: { 1: 1 } } });
    await fleet.expectSettled(three);
    expect(fleet.leaders).toEqual([1]);
    await fleet.stop(...three);
  };
  await deploy();
  const backup = three.map((id) => fleet.disks.get(id)!.text);
  await deploy();
  for (const [index, id] of three.entries()) fleet.disks.get(id)!.text = backup[index]!;
  await deploy();
});
