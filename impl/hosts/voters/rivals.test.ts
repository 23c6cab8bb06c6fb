/** The only voter returns after its successors have been given another cluster, and only some calls work. */
import { expect, test } from "vitest";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { advance, Fleet, upTo } from "../test/fleet.ts";
import type { VotersMessage, VotersState } from "./vocabulary.ts";
import { agreedVoters } from "./voters.ts";

const three = upTo(3);
const tags = ["long", "gate"];

/** @param calls - those between process 1 and the others that work, such as "1→2" */
async function returnBesideRival(calls: readonly string[], more: object = {}, waitMs = 20_000): Promise<Fleet> {
  const fleet = new Fleet();
  await fleet.found([1], 1, more);
  await fleet.stop(1);
  await fleet.start([2, 3], [2, 3], more);
  await fleet.whenReady([2, 3]);
  await fleet.roll([2, 3], three, more);
  // The restarts have cost these two their majority, which their work may have outlasted.
  await advance(fleet.windDownMs);
  fleet.mostWorks = 1;
  fleet.canCall = (from, to) => (from !== 1 && to !== 1) || calls.includes(`${from}→${to}`);
  await fleet.start([1], three, more);
  await advance(waitMs);
  return fleet;
}

test.each([[["1→2", "1→3"]], [["1→2"]], [["1→3"]], [["2→1", "3→1"]], [["1→2", "3→1"]]])(
  "With the calls %j it waits, says why, and joins only without its files",
  { tags },
  async (calls) => {
    const fleet = await returnBesideRival(calls);
    const { signal } = fleet.at(fleet.leaders[0]!).reign!;
    expect(fleet.warnings).toContainEqual(expect.stringContaining("it does not stand for election"));
    fleet.canCall = () => true;
    await advance(5_000);
    expect([fleet.at(1).isReady, fleet.votersOf(1), fleet.votersOf(2)]).toEqual([false, [1], [2, 3]]);
    await fleet.stop(1);
    fleet.disks.delete(1);
    await fleet.start([1], three);
    await fleet.expectSettled(three);
    expect(signal.aborted).toBe(false);
  },
);

test.each([50, 100, 250])(
  "With ticks of %i ms, it gives the rival time to give up a call to its old address",
  { tags },
  async (tickMs) => {
    const fleet = await returnBesideRival([], { tickMs }, 1_200);
    fleet.canCall = (from) => from !== 1;
    await advance(5_000);
    expect(fleet.mostWorks).toBe(1);
  },
);

test("It also waits with firstEpoch", { tags }, async () => {
  const fleet = await returnBesideRival(["1→2", "1→3"], { firstEpoch: 0 });
  expect(fleet.mostWorks).toBe(1);
});

test("It leads again, in a higher epoch, when the rival is stopped", { tags }, async () => {
  const fleet = await returnBesideRival(["1→2", "1→3"]);
  await fleet.stop(2, 3);
  await fleet.expectSettled([1]);
});

test("If it has met nobody and leads, it steps down at its first call", { tags }, async () => {
  const fleet = await returnBesideRival([]);
  expect(fleet.leaders).toHaveLength(2);
  fleet.canCall = (_, to) => to !== 1;
  await advance(600);
  expect([fleet.leaders.length, fleet.leaders.includes(1)]).toEqual([1, false]);
});

const parameters = { raft: hostParameters, identity: "unused", clock: 0, firstEpoch: null, mayOverride: false };
const cluster = { self: 1, processes: three, parameters };

function join(voters: readonly number[]): VotersState {
  return { ...agreedVoters.init(cluster), roster: { identity: "first", voters, term: 0, version: 0 } };
}

test.each([
  [[1], false],
  [[1, 2], false],
  [[1, 3], true],
  [three, true],
])("With the voters %j and process 2 as its rival, process 1 stands: %s", (voters, stands) => {
  const request = { type: "rivalMet", process: 2 } as const;
  const [met] = agreedVoters.step(cluster, join(voters), { type: "request", request });
  const [{ core }] = agreedVoters.step(cluster, met, { type: "timeout", timer: "election" });
  expect(core.role !== "follower").toBe(stands);
});

test("A message from another cluster changes nothing, although its roster is newer", () => {
  const roster = { identity: "second", voters: [2], term: 50, version: 0 };
  const message: VotersMessage = { type: "AppendEntries", term: 50, report: { roster, wish: three, floor: 60 } };
  expect(agreedVoters.step(cluster, join(three), { type: "receive", from: 2, message })).toEqual([join(three)]);
});
