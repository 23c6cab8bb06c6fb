/** A process returns after the rest of its list has founded a cluster, and only some calls work. */
import { expect, test } from "vitest";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { advance, Fleet, upTo } from "../test/fleet.ts";
import type { Meeting, VotersState } from "./vocabulary.ts";
import { agreedVoters } from "./voters.ts";

const three = upTo(3);
const tags = ["long", "gate"];

/** @param calls - those between process 1 and the others that work, such as "1→2" */
async function returnBesideRival(calls: readonly string[], more: object = {}, waitMs = 20_000): Promise<Fleet> {
  const fleet = new Fleet();
  await fleet.found([1], 1, more);
  await fleet.stop(1);
  await fleet.start([2, 3], three, more);
  await fleet.whenReady([2, 3]);
  fleet.canCall = (from, to) => (from !== 1 && to !== 1) || calls.includes(`${from}→${to}`);
  await fleet.start([1], three, more);
  await advance(waitMs);
  return fleet;
}

test.each([[["1→2", "1→3"]], [["1→2"]], [["1→3"]], [["2→1", "3→1"]], [["1→2", "3→1"]]])(
  "With the calls %j it waits, says why, and joins when all calls work",
  { tags },
  async (calls) => {
    const fleet = await returnBesideRival(calls);
    expect(fleet.at(1).isReady).toBe(false);
    expect(fleet.warnings).toContainEqual(expect.stringContaining("it does not stand for election"));
    fleet.canCall = () => true;
    await fleet.expectSettled(three);
    expect(fleet.epochs).toHaveLength(2);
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
  fleet.canCall = () => true;
  await advance(3_000);
  expect([fleet.leaders.length, fleet.votersOf(1)]).toEqual([1, three]);
});

const parameters = { raft: hostParameters, identity: "unused", clock: 0, firstEpoch: null };
const cluster = { self: 1, processes: three, parameters };
const rival: Meeting = {
  process: 2,
  identity: "second",
  isNew: false,
  wish: three,
  term: 50,
  wasCalled: true,
  isMutual: false,
  hasOtherAddresses: false,
  connected: [],
  clock: 100,
};

function meet(differences: Partial<Meeting>, voters: readonly number[] = [1]): VotersState {
  const state = { ...agreedVoters.init(cluster), roster: { identity: "first", voters, term: 0, version: 0 } };
  const request = { type: "stranger", meeting: { ...rival, ...differences } } as const;
  return agreedVoters.step(cluster, state, { type: "request", request })[0];
}

function stands(state: VotersState): boolean {
  return agreedVoters.step(cluster, state, { type: "timeout", timer: "election" })[0].core.role !== "follower";
}

test.each([
  ["has another list", { wish: [1, 2] }, [1]],
  ["is not listed", { process: 4 }, [1]],
  ["calls, and has other addresses", { wasCalled: false, hasOtherAddresses: true }, [1]],
  ["knows no cluster", { identity: null, isNew: true, hasOtherAddresses: true }, [1]],
  ["meets a process with a majority of its list", { connected: [3] }, [1]],
  ["meets an established cluster", {}, three],
])("A stranger that %s keeps nobody from standing", (_, differences, voters) => {
  expect([stands(meet({})), stands(meet(differences, voters))]).toEqual([false, true]);
});

test("The epochs of a stranger are skipped, unless they are ahead of the clock", () => {
  expect([meet({}).forgotten, meet({ term: 101 }).forgotten]).toEqual([66, 0]);
});
