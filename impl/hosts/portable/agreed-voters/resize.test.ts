/** Rollouts that change the list of a cluster with the default algorithm, on a virtual clock. */
import { describe, expect, test } from "vitest";
import { Bus, createMemoryStorage, seedRandom } from "../../test/bus.ts";
import { advance, Fleet, upTo } from "../../test/fleet.ts";
import { standard } from "../standard.ts";

const three = upTo(3);
const five = upTo(5);
const forced = { allowTwoLeadersOnRemoval: true };
const override = expect.stringContaining("the removed ones stayed silent");

/**
 * Adds or stops processes, and then restarts the others from the last to the first, as a StatefulSet does. To stop two of
 * three loses the majority, so the last process needs the option.
 */
async function resize(fleet: Fleet, sizes: Map<number, number>, size: number, mostSteps = Infinity): Promise<void> {
  const added = upTo(size).filter((id) => !sizes.has(id));
  const outdated = five.toReversed().filter((id) => (sizes.get(id) ?? size) !== size || (id > size && sizes.has(id)));
  for (const id of [...added, ...outdated].slice(0, mostSteps)) {
    if (id > size) {
      await fleet.stop(id);
      sizes.delete(id);
    } else {
      await fleet.roll([id], upTo(size), size === 1 ? forced : {});
      sizes.set(id, size);
    }
  }
}

const changes = [
  [1, 3],
  [3, 5],
  [5, 3],
  [3, 1],
] as const;
const rollbacks = changes.flatMap(([from, to]) =>
  upTo(from).flatMap((leader) => upTo(Math.max(from, to)).map((steps) => ({ from, to, leader, steps }))),
);

test("A cluster grows from 1 to 3 to 5, shrinks to 1, and grows again with its old files", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  const sizes = new Map<number, number>();
  for (const size of [1, 3, 5, 3, 1, 3]) {
    await resize(fleet, sizes, size);
    await fleet.expectSettled(upTo(size));
  }
  expect([fleet.errors, fleet.warnings]).toEqual([[], [override]]);
});

test.each(rollbacks)(
  "A change from $from to $to under leader $leader is rolled back after $steps steps",
  { tags: "long" },
  async ({ from, to, leader, steps }) => {
    const fleet = new Fleet(leader + steps);
    const sizes = new Map(upTo(from).map((id) => [id, from]));
    await fleet.found(upTo(from), leader);
    await resize(fleet, sizes, to, steps);
    await resize(fleet, sizes, from);
    await fleet.expectSettled(upTo(from));
  },
);

test.each([
  [five, three, 5],
  [five, [1, 2], 5],
  [three, [1, 2], 2],
  [three, [1], 3],
  [three, [1], 1],
])(
  "From %j to %j under leader %i, the removed processes can be stopped last",
  { tags: ["long", "gate"] },
  async (from, to, leader) => {
    const fleet = new Fleet();
    fleet.windDownMs = 0;
    await fleet.found(from, leader);
    await fleet.roll(to, to);
    await advance(5_000);
    for (const id of from.slice(to.length)) await fleet.stop(id);
    await fleet.expectSettled(to);
    expect([fleet.warnings, fleet.depositions]).toEqual([[], 0]);
  },
);

test.each([700, 1_300, 1_600, 2_200])(
  "A leader that lacks its majority for %i ms of a removal ends its work first",
  { tags: ["long", "gate"] },
  async (downMs) => {
    const fleet = new Fleet(downMs);
    await fleet.found(five, 1);
    await fleet.stop(5, 4);
    await fleet.roll([3, 2, 1], three, {}, downMs);
    await fleet.expectSettled(three);
    expect([fleet.errors, fleet.warnings]).toEqual([[], []]);
  },
);

test("A leader does not count on its predecessor, which has left, when it removes a voter", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1);
  await fleet.roll([4, 2, 1], [1, 2, 4], {}, 3_000);
  await fleet.expectSettled([1, 2, 4]);
  expect(fleet.depositions).toBe(0);
});

test("With allowTwoLeadersOnDisconnect, the closed ports of removed processes do not depose a leader", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  const hasty = { allowTwoLeadersOnDisconnect: true };
  await fleet.found(five, 1, hasty);
  await fleet.roll([3], three, hasty);
  await fleet.stop(5, 4);
  await advance(2_000);
  await fleet.roll([2], three, hasty);
  expect([fleet.leaders, fleet.depositions]).toEqual([[1], 0]);
});

test("With allowTwoLeadersOnDisconnect, a port may close while the first leader saves its voters", async () => {
  const fleet = new Fleet();
  let founder: number | null = null;
  for (const id of three) {
    fleet.disks.set(id, {
      ...createMemoryStorage(),
      async save(text) {
        const hasRoster = Boolean(JSON.parse(text.split("\n")[0]!).agreed?.durable.roster);
        if (hasRoster && founder === null) {
          founder = id;
          await new Promise((resolve) => setTimeout(resolve, 200));
        }
        this.text = text;
      },
    });
  }
  await fleet.start(three, three, { allowTwoLeadersOnDisconnect: true });
  while (founder === null) await advance(10);
  await fleet.stop(founder === 3 ? 2 : 3);
  await fleet.expectSettled(three);
  expect(fleet.errors).toEqual([]);
});

test.each(upTo(30))(
  "Newcomers found no second cluster over a lossy network, seed %i",
  { tags: "long" },
  async (seed) => {
    const fleet = new Fleet(seed);
    const bus = new Bus();
    bus.delays = () => (Math.random() < 0.1 ? [] : [30 * Math.random()]);
    await fleet.start([1], [1], { transport: bus.connect() });
    await fleet.whenReady([1]);
    for (const id of [2, 3]) await fleet.start([id], three, { transport: bus.connect() });
    await advance(12_000);
    expect([fleet.leaders, fleet.mostWorks]).toEqual([[1], 1]);
  },
);

test("A newcomer finds a leader that neither lists it nor is in its list", { tags: ["long", "gate"] }, async () => {
  const fleet = new Fleet();
  await fleet.found(three, 3);
  await fleet.roll([4, 2, 1], [1, 2, 4]);
  expect(fleet.at(4).leaderName).toBe("3");
  await fleet.stop(3);
  await fleet.expectSettled([1, 2, 4]);
});

test.each([
  ["priorities", {}, { priority: { 1: 1 } }, three],
  ["witnesses", { witnesses: [2, 3] }, { witnesses: [1] }, three],
  ["learners", {}, { learners: [1, 2] }, [3]],
  ["learners, which include the only voter", { learners: [2, 3] }, { learners: [1] }, [2, 3]],
])(
  "A rollout that waits for readiness changes the %s",
  { tags: ["long", "gate"] },
  async (_, before, after, voters) => {
    const fleet = new Fleet();
    await fleet.found(three, 1, { parameters: before });
    await fleet.roll([3, 2, 1], three, { parameters: after });
    await fleet.expectSettled(voters);
    expect([fleet.errors, fleet.warnings]).toEqual([[], []]);
  },
);

test("A single voter that may not lead admits the newcomers, without a reign of its own", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  await fleet.found([1], 1);
  await fleet.roll([2, 3], three);
  await fleet.roll([1], three, { mayLead: false });
  await fleet.expectSettled(three);
  expect([fleet.epochs.length, fleet.leaders.includes(1)]).toEqual([2, false]);
});

describe("A process without a file", () => {
  test("follows the leader, and votes only above the epoch of its clock", { tags: ["long", "gate"] }, async () => {
    const fleet = new Fleet();
    await fleet.found(three, 1);
    const { epoch, signal } = fleet.at(1).reign!;
    await fleet.stop(3);
    fleet.disks.delete(3);
    await fleet.roll([3], three, {}, 10_000);
    await fleet.roll([2, 3], three);
    expect(signal.aborted).toBe(false);
    await fleet.stop(1);
    await fleet.expectSettled(three);
    expect(fleet.epochs.at(-1)).toBeGreaterThan(epoch + 40);
  });

  test("takes the next epoch above its firstEpoch", async () => {
    const fleet = new Fleet();
    await fleet.start(three, three, { firstEpoch: 0, parameters: { priority: { 1: 1 } } });
    await fleet.whenReady(three);
    await fleet.stop(3);
    fleet.disks.delete(3);
    await fleet.start([3], three, { firstEpoch: 100, parameters: { priority: { 1: 1 } } });
    await fleet.expectSettled(three);
    await fleet.transferTo(2);
    expect(fleet.epochs).toEqual([1, 101]);
  });

  test("founds no second cluster beside a leader that refuses its parameters", async () => {
    const fleet = new Fleet();
    const changed = { parameters: { leaderLease: true } };
    await fleet.found([1], 1);
    await fleet.start([2, 3], three, changed);
    await advance(7_000);
    expect([fleet.leaders, fleet.votersOf(2)]).toEqual([[1], []]);
    expect(fleet.warnings).toContainEqual(expect.stringMatching(/no connection to process 1, .*other parameters/s));
    await fleet.start([1], three, changed);
    await fleet.expectSettled(three);
  });
});

describe("Without a majority of the voters,", () => {
  test.each([[[1]], [[1, 2]], [three]])(
    "the shorter list %j elects only with the option, after a wait, and warns",
    { tags: ["long", "gate"] },
    async (list) => {
      const fleet = new Fleet();
      await fleet.found(five, 5);
      await fleet.stop(1, 2);
      await fleet.transferTo(4);
      await fleet.stop(...five);
      await fleet.start(list.slice(0, 2), list);
      await advance(10_000);
      expect(fleet.leaders).toEqual([]);
      const advice = [...fleet.errors, ...fleet.warnings.splice(0)];
      expect(advice).toContainEqual(expect.stringContaining("once with allowTwoLeadersOnRemoval: true"));
      await fleet.start(list.slice(0, 2), list, forced);
      await advance(2_000);
      expect(fleet.leaders).toEqual([]);
      await fleet.expectSettled(list);
      expect(fleet.warnings).toEqual([override]);
    },
  );

  test("a shorter list waits while a removed process answers", { tags: ["long", "gate"] }, async () => {
    const fleet = new Fleet();
    await fleet.found(five, 5);
    await fleet.start([1], [1], forced);
    fleet.at(1).cutOff([3, 4, 5]);
    await advance(10_000);
    expect(fleet.leaders).toEqual([5]);
  });

  test("a shorter list elects nobody in a partition", async () => {
    const fleet = new Fleet();
    await fleet.found(three, 3);
    await fleet.start([1], [1]);
    fleet.at(1).cutOff([2, 3]);
    await advance(15_000);
    expect([fleet.leaders, fleet.mostWorks]).toEqual([[3], 1]);
  });

  test("the option takes a partition for a stop, and one leader remains when it heals", async () => {
    const fleet = new Fleet();
    await fleet.found(three, 3);
    await fleet.start([1], [1], forced);
    fleet.at(1).cutOff([2, 3]);
    await advance(5_000);
    expect([fleet.leaders, fleet.warnings]).toEqual([[3, 1], [override]]);
    fleet.at(1).cutOff([]);
    await advance(1_000);
    expect(fleet.leaders).toEqual([1]);
  });

  test("processes that have not got a longer list yet never elect alone", { tags: ["long", "gate"] }, async () => {
    const fleet = new Fleet();
    await fleet.found(three, 1, forced);
    await fleet.roll([4, 5, 3], five, forced);
    await fleet.transferTo(3);
    await advance(2_000);
    for (const id of [1, 2]) fleet.at(id).cutOff([3, 4, 5]);
    await advance(10_000);
    expect(fleet.leaders).toHaveLength(1);
  });
});

test("The option is refused beside an algorithm, whose list is fixed", async () => {
  const start = new Fleet().start([1], [1], { ...forced, algorithm: standard });
  await expect(start).rejects.toThrow("allowTwoLeadersOnRemoval needs the default algorithm");
});

test("Newcomers ask the voters that they should replace, although they only meet the new list", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  const next = [3, 4, 5];
  await fleet.found(three, 1);
  // Otherwise it would get the lead, and replace them.
  await fleet.start([3], next, { ...forced, mayLead: false });
  await fleet.roll([4, 5], next, forced);
  await advance(10_000);
  expect([fleet.mostWorks, fleet.leaders, fleet.warnings]).toEqual([1, [1], []]);
});

test("Newcomers that should replace two voters elect nobody while they are cut off from the third", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  const next = [1, 4, 5];
  await fleet.found(three, 1);
  await fleet.roll([4, 5], next, forced);
  const epochs = [...fleet.epochs];
  for (const id of [4, 5]) fleet.at(id).cutOff(three);
  await advance(5_000);
  expect(fleet.epochs).toEqual(epochs);
  for (const id of [4, 5]) fleet.at(id).cutOff([]);
  // With that voter, they go on without the removed ones.
  await fleet.stop(1);
  await fleet.stop(2, 3);
  await fleet.roll([1], next, forced);
  await fleet.expectSettled(next);
});

test("A process is ready only after the change that its start allows", async () => {
  const fleet = new Fleet();
  await fleet.found(five, 1);
  await fleet.stop(5, 4);
  await fleet.roll([3], three);
  expect(fleet.votersOf(3)).toEqual(three);
});

test("If every process is a learner by its own options, the error says so", async () => {
  const fleet = new Fleet();
  await fleet.found([1, 2], 1, { parameters: { learners: [2] } });
  await fleet.start([1], [1, 2], { parameters: { learners: [1] } });
  await advance(15_000);
  expect(fleet.errors).toContainEqual(expect.stringContaining("a learner or a witness by its own options"));
});

test("After a stop of all, the old process can start last", async () => {
  const fleet = new Fleet();
  await fleet.found([1], 1);
  await fleet.stop(1);
  await fleet.start([2, 3], three);
  await fleet.roll([1], three, {}, 3_000);
  await fleet.expectSettled(three);
});

test.each(upTo(40))(
  "Random lists, restarts and lost files end in one cluster, seed %i",
  { tags: "long" },
  async (seed) => {
    const random = seedRandom(seed);
    const pick = (items: readonly number[]): number => items[Math.floor(random() * items.length)]!;
    const fleet = new Fleet(seed);
    await fleet.found(five, pick(five));
    for (let step = 0; step < 12; step++) {
      const id = pick(five);
      await fleet.stop(id);
      if (random() < 0.2) fleet.disks.delete(id);
      await advance(pick([0, 300, 1_000]));
      // Process 1 is in every list, so a process without a file finds the others.
      await fleet.start(
        [id],
        five.filter((other) => other === id || other === 1 || random() < 0.6),
      );
      await advance(pick([1_500, 4_000]));
      expect(fleet.leaders.length).toBeLessThan(2);
    }
    await fleet.roll(five, five);
    // A leader that loses its majority to a restart cannot wait for its work.
    fleet.mostWorks = 1;
    await fleet.expectSettled(five);
  },
);
