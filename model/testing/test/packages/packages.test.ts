// @module-tag long
/** Published packages, unmodified. Each verdict names the part of the package's source that causes it. */
import { createRequire } from "node:module";
import { describe, expect, test } from "vitest";
import { checkElection, type ElectionReport, exploreElection, type Row } from "../../index.ts";
import {
  isMissing,
  overBroadcastChannel,
  overMongoLeader,
  overMutex,
  overRedisLeader,
  overRedlock,
  overTabElection,
  overUsing,
} from "./elections.ts";

/** Fewer schedules than by default. */
const brief = { walks: 20, mostDelays: 3, table: {} };

const listBad = ({ rows = [] }: ElectionReport): readonly string[] =>
  rows.filter(({ failures }) => failures.length > 0).map(({ fault }) => fault);
const findRow = ({ rows = [] }: ElectionReport, name: string): Row => rows.find(({ fault }) => fault === name)!;

describe.skipIf(isMissing)("With npm run test:packages", () => {
  // Each counts `expiration` from before the request, with a margin for drift.
  test.each(["redlock-4", "redlock-5", "@sesamecare-oss/redlock"])(
    "%s has one leader until its expiration, unless Redis loses writes",
    async (name) => {
      const election = await overRedlock(name);
      const { notTried } = await checkElection({ ...election, ...brief });
      expect(["late request", "late reply", "lost reply", "pause"].filter((each) => notTried.includes(each))).toEqual(
        [],
      );
      expect(listBad(await exploreElection({ ...election, ...brief, faults: ["store failover"] }))).toEqual([
        "store failover",
      ]);
    },
  );

  // `using` aborts its signal only when `extend` has failed, which may be long after the lock has expired.
  test.each(["redlock-5", "@sesamecare-oss/redlock"])("the signal of using in %s aborts too late", async (name) => {
    const report = await exploreElection({ ...(await overUsing(name)), ...brief });
    expect(listBad(report)).toEqual(["late request", "late reply", "lost request", "lost reply", "pause"]);
  });

  // `renew` does not change `createdAt`, so the document expires while its owner leads. A process that has started at
  // another time finds that out first.
  test("mongo-leader has two leaders after a mere restart", async () => {
    const report = await exploreElection({ ...overMongoLeader(), ...brief });
    expect(["calm", "crash", "restart"].map((row) => findRow(report, row).safety)).toEqual(["one", "one", "two"]);
  });

  // `isLeader` is only true within the callback of a Web Lock.
  test("tab-election has one leader", async () => {
    const report = await checkElection({ ...(await overTabElection()), table: {} });
    expect(findRow(report, "stop").schedules).toBeGreaterThan(10);
  });

  // It emits `elected` at the reply, however late that is.
  test("redis-leader has two leaders if a reply is late", { tags: "gate" }, async () => {
    const { counterexample, text } = await exploreElection(await overRedisLeader());
    expect(counterexample?.schedule.deviations.map(({ kind }) => kind)).toEqual(["late reply"]);
    expect(text).toMatch(/node_modules.redis-leader.\S*\.js:\d+/);
  });

  /**
   * The failures of the row `stop` in a buggy version. Only the rows about `stop` tell it from its fix.
   *
   * @param remaining - the rows that show what the fix has left, and that the row `stop` covers in the buggy version
   */
  function compare(buggy: ElectionReport, fixed: ElectionReport, ...remaining: readonly string[]): Row["failures"] {
    expect([...listBad(buggy).filter((row) => !row.startsWith("stop")), ...remaining]).toEqual(listBad(fixed));
    return findRow(buggy, "stop").failures;
  }

  // 7.4.0 looks at `isDead` before it applies or leads.
  test("broadcast-channel 7.3.0 goes on after die(), and 7.4.0 does not", async () => {
    const explore = (name: string): Promise<ElectionReport> =>
      exploreElection({ ...overBroadcastChannel(name), table: {} });
    const failures = compare(await explore("broadcast-channel-7.3"), await explore("broadcast-channel-7.4"));
    expect(failures.map(({ claim }) => claim)).toEqual(["a stopped process is quiet", "a leader returns"]);
  });

  // 5.5.1 ignores a refresh that fails after the release. It still throws if the reply to that release is lost, too.
  test("redis-semaphore 5.5.0 throws if a release races with a refresh, and 5.5.1 does not", async () => {
    const explore = async (name: string): Promise<ElectionReport> =>
      exploreElection({ ...(await overMutex(name)), table: {} });
    const failures = compare(
      await explore("redis-semaphore-5.5.0"),
      await explore("redis-semaphore-5.5.1"),
      "together",
    );
    expect(failures).toMatchObject([
      { why: expect.stringContaining("Lost mutex"), schedule: { deviations: [{ kind: "racing stop" }] } },
    ]);
  });

  test("ioredis-mock can be shared", async () => {
    const Redis = createRequire(import.meta.url)("ioredis-mock");
    const shared = async (): Promise<never> => {
      const redis = new Redis();
      await redis.flushall();
      return redis as never;
    };
    const mutex = { ...(await overMutex("redis-semaphore")), shared, processes: 2, walks: 0 };
    const { counterexample } = await exploreElection({ ...mutex, faults: ["late reply"] });
    expect(counterexample?.schedule.deviations.map(({ kind }) => kind)).toEqual(["late reply"]);
  });
});
