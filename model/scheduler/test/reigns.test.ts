// @module-tag long
/** How long two lead, whether epochs rise, and when a run ends. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { checkElection, type Election, exploreElection, type SearchOptions } from "../../testing/index.ts";
import { overRedis } from "../../testing/test/mistakes/redis.ts";

const calm = { leaseMs: 3000, processes: 2, faults: [], walks: 0 };

describe("The time for which two lead", () => {
  /** Process 1 always leads. Process 2 leads from 1000 to 1750 ms, and again from 3000 to 3750 ms. */
  const overlapping = (hasFlag: boolean): Election<unknown> & SearchOptions => ({
    ...calm,
    process(_, { id }) {
      let deadlineMs = 0;
      for (const ms of [1000, 3000]) {
        setTimeout(() => (deadlineMs = hasFlag ? Number.POSITIVE_INFINITY : ms + 750), ms);
        if (hasFlag) setTimeout(() => (deadlineMs = 0), ms + 750);
      }
      return { leads: () => id === 1 || performance.now() < deadlineMs };
    },
  });

  test.each([
    [true, 1500],
    [false, 1600],
  ])("is exact for a flag, and rounded up to a thirtieth of a lease for a deadline: %s", async (hasFlag, overlapMs) => {
    const { rows, text } = await exploreElection({ ...overlapping(hasFlag), table: {} });
    expect(rows).toMatchObject([{ fault: "calm", overlapMs, longestOverlap: { deviations: [] } }]);
    expect(text).toContain(`table: {"calm":"two for ${overlapMs} ms"}`);
  });

  test("can be limited by the table", async () => {
    const check = (word: string): Promise<unknown> => checkElection({ ...overlapping(true), table: { calm: word } });
    await check("two");
    await check("two for 1500 ms");
    await expect(check("two for 1499 ms")).rejects.toThrow(/two have led for more than 1499 ms/);
    await expect(check("two for 2 s")).rejects.toMatchObject({ code: "scheduler-option" });
  });

  test("tells a wrong release from a right one by the strict table of the right one, and only by that", async () => {
    const options = { faults: ["late request"], walks: 10 } as const;
    const { text } = await exploreElection({ ...overRedis("flag"), ...options, table: {} });
    const [loose, strict] = [...text.matchAll(/table: (.*)/g)].map(([, table]) => JSON.parse(table!));
    const wrong = { ...overRedis("flag", "releases by GET, then DEL"), ...options };
    await checkElection({ ...overRedis("flag"), ...options, table: strict });
    await checkElection({ ...wrong, table: loose });
    await expect(checkElection({ ...wrong, table: strict })).rejects.toThrow(
      /start at 0, 214, 428 ms\n +stop.*\n +late request/,
    );
  });
});

describe("Epochs", () => {
  const counting = (step: number): Election<{ take(id: number): Promise<number | null> }> & SearchOptions => ({
    ...calm,
    faults: ["late reply", "pause"],
    mostDelays: 4,
    shared() {
      const lease = { owner: 0, untilMs: 0, epoch: 100 };
      return {
        async take(owner) {
          if (owner !== lease.owner && Date.now() < lease.untilMs) return null;
          if (owner !== lease.owner) lease.epoch += step;
          return Object.assign(lease, { owner, untilMs: Date.now() + 3000 }).epoch;
        },
      };
    },
    process(store, { id }) {
      let epoch: number | null = null;
      void (async () => {
        for (; ; await sleep(1000)) epoch = await store.take(id);
      })();
      return { leads: () => epoch };
    },
  });

  test.each([
    [1, "fenced"],
    [-1, "two"],
  ])(
    "that change by %i are %s, although a late reply lets a lower one begin later in both cases",
    async (step, safety) => {
      expect((await exploreElection(counting(step))).safety).toBe(safety);
      const { rows } = await exploreElection({ ...counting(step), table: {} });
      expect(rows!.find(({ fault }) => fault === "late reply")?.safety).toBe(safety);
    },
  );

  test("that are drawn after the reply let a stale winner outrank the leader", async () => {
    const { counterexample } = await exploreElection({
      ...{ ...counting(1), safety: "fenced" },
      process(store, { id }) {
        let epoch: number | null = null;
        setInterval(async () => (epoch = (await store.take(id)) && (epoch ?? Date.now())), 1000);
        return { leads: () => epoch };
      },
    });
    expect(counterexample?.claim).toBe("epochs rise");
  });

  test("rise, too, if a long job of the old leader ends just after that of the new one", async () => {
    const { safety } = await checkElection({
      ...{ ...calm, safety: "fenced", faults: ["pause"] },
      replay: { seed: 1, deviations: [{ process: 2, at: "start", count: 1, kind: "pause", ms: 1 }] },
      process(_, { id }) {
        let epoch: number | null = id;
        setTimeout(() => (epoch = null), 9000 - 4 * id);
        setTimeout(() => id === 2 && (epoch = 3), 10_000);
        // A step in which the old leader is alone.
        setTimeout(() => {}, 8994);
        return { leads: () => epoch };
      },
    });
    expect(safety).toBe("fenced");
  });

  test("that fall fail only a test that relies on them", async () => {
    const falling = { ...counting(-1), faults: ["crash"] } as const;
    expect((await checkElection(falling)).text).toContain("they are no fencing tokens");
    await expect(checkElection({ ...falling, safety: "fenced" })).rejects.toThrow(
      /epoch 98, although somebody has led in epoch 99/,
    );
    await expect(checkElection({ ...falling, table: { crash: "fenced" } })).rejects.toThrow(/epochs rise/);
  });
});

test.each([
  [Number.POSITIVE_INFINITY, true],
  [3, false],
])("If a job of 5 ms runs %d times, a leader returns: %s", async (times, leaderReturns) => {
  const report = await exploreElection({
    ...{ ...calm, processes: 1 },
    process() {
      let leads = false;
      void (async () => {
        for (let i = 0; i < times; i++) {
          leads = await sleep(1013, true);
          leads = await sleep(5, false);
        }
      })();
      return { leads: () => leads };
    },
  });
  expect(report.leaderReturns).toBe(leaderReturns);
});

test("The report names the recoveryMs that a rare job needs, and the job passes with it", async () => {
  const job: Election<unknown> & SearchOptions = {
    ...{ ...calm, processes: 1 },
    process() {
      let leads = false;
      setInterval(async () => {
        leads = true;
        leads = await sleep(500, false);
      }, 5500);
      return { leads: () => leads };
    },
  };
  const { text } = await exploreElection({ ...job, recoveryMs: 10_000 });
  expect(text).toContain("the last reign has ended, and none begins from 6000 to 10000 ms after the start");
  expect(text).toMatch(/windowMs \(6000 ms\).*recoveryMs \(10000 ms\) must be more than windowMs plus/);
  await checkElection({ ...job, faults: ["pause"], mostDelays: 4, recoveryMs: 6000 + 5500 + 1 });
});

test.each([
  [60_000, true],
  [1000, false],
])("If nobody ever leads, a timer of %i ms may belong to a job that has not run yet: %s", async (ms, hasHint) => {
  const { text } = await exploreElection({
    ...{ ...calm, processes: 1, recoveryMs: 10_000 },
    process() {
      setInterval(() => {}, ms);
      return { leads: () => false };
    },
  });
  expect(text).toContain("nobody leads");
  expect(text.includes("recoveryMs (10000 ms) must be more than windowMs plus")).toBe(hasHint);
});

test.each([
  [200_000, /^Violated: at most one leads/],
  [400_000, /^No claim.*ended while the shared object had a long timer/s],
])("A run waits for a timer of the shared object of %i ms, or the pass says that it has not", async (ms, expected) => {
  const { text } = await exploreElection({
    ...calm,
    shared() {
      let isFree = false;
      setTimeout(() => (isFree = true), ms);
      // This one never ends.
      setInterval(() => {}, 5000);
      return { take: async () => isFree };
    },
    process(store, { id }) {
      let leads = id === 1;
      setInterval(async () => (leads ||= await store.take()), 1000);
      return { leads: () => leads };
    },
  });
  expect(text).toMatch(expected);
});
