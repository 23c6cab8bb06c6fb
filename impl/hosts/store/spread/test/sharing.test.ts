/** How `spread` shares keys while the store works. `Fleet` checks the owner and the epoch of each start. */
import { AsyncLocalStorage } from "node:async_hooks";
import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { epochAt } from "../../../first-epoch.ts";
import { joinMetrics, type SpreadOptions, spread } from "../../index.ts";
import { deliverSoon, Fleet, listKeys, sleep, tickMs, whenAborted } from "./fleet.ts";
import { Shelf } from "./shelf.ts";

const keys = listKeys(64);
const story = (name: string, tell: (fleet: Fleet) => Promise<void>, tags: string[] = []): void =>
  test(name, { tags }, () => Fleet.run(tell));

describe("Shares", () => {
  story("differ by at most one, and a process that joins or leaves moves only its own", async (fleet) => {
    for (const size of [1, 2, 3, 4, 5]) {
      await fleet.join(1, { keys });
      expect((await fleet.settle()).moves).toBe(fleet.shares.at(-1));
      expect(Math.min(...fleet.shares)).toBe(Math.floor(64 / size));
    }
    expect(fleet.shares.sort()).toEqual([12, 13, 13, 13, 13]);
    void fleet.close(fleet.peers[fleet.shares.indexOf(13)]!);
    const { moves, ticks } = await fleet.settle();
    expect([moves, fleet.shares, fleet.codes]).toEqual([13, [16, 16, 16, 16], []]);
    expect(ticks).toBeLessThan(2.2);
  });

  story("cost one write and four reads for each process in a tick, with any number of keys", async (fleet) => {
    await fleet.join(6, { keys });
    for (const count of [64, 1_000]) {
      for (const { shards } of fleet.peers) shards.keys = listKeys(count);
      await fleet.settle();
      const { reads, writes } = fleet.shelf;
      await fleet.pass(12);
      expect([fleet.shelf.writes - writes, fleet.shelf.reads - reads]).toEqual([6 * 12, 6 * (4 * 12 + 2)]);
    }
  });

  story("follow keys that are added and removed, and the other keys stay", async (fleet) => {
    await fleet.join(4, { keys });
    await fleet.settle();
    for (const { shards } of fleet.peers) shards.keys = listKeys(72);
    expect((await fleet.settle()).moves).toBe(8);
    for (const { shards } of fleet.peers) shards.keys = keys;
    expect(fleet.shares).toEqual([16, 16, 16, 16]);
    expect((await fleet.settle()).moves).toBe(0);
    for (const { shards } of fleet.peers) shards.keys = listKeys(72);
    expect((await fleet.settle()).moves).toBe(8);
  });

  story("stay even during a deployment that changes the keys", async (fleet) => {
    await fleet.join(4, { keys });
    for (const left of [3, 2, 1, 0]) {
      void fleet.close(fleet.peers[0]!);
      await fleet.join(1, { keys: listKeys(64, 8) });
      await fleet.settle();
      expect(fleet.shares).toEqual(Array(4).fill(left === 0 ? 16 : 18));
    }
  });

  story("leave out a process that may not lead, and no-leader says so if none may", async (fleet) => {
    const first = await fleet.join(1, { keys, mayLead: false });
    const second = await fleet.join(1, { keys });
    await fleet.settle();
    expect(fleet.shares).toEqual([0, 64]);
    second.shards.mayLead = false;
    expect(fleet.shares).toEqual([0, 0]);
    await fleet.pass(50);
    expect(fleet.codes).toEqual(["no-leader", "no-leader"]);
    expect(first.errors[0]!.message).toContain("and 61 more for 6300 ms: mayLead is false in each process");
    expect([first.shards.isHealthy, first.shards.isReady]).toEqual([true, true]);
    first.shards.mayLead = true;
    await fleet.settle();
    expect(fleet.shares).toEqual([64, 0]);
  });
});

describe("Work", () => {
  story("is awaited before its key moves, and does not hold up other keys", async (fleet) => {
    const old = await fleet.join(1, { keys, graceMs: 60_000 }, async (key, { signal }) => {
      await whenAborted(signal);
      await sleep((key === "key-0" ? 30 : 4) * tickMs);
    });
    await fleet.settle();
    await fleet.join(1, { keys });
    await fleet.settle();
    let isClosed = false;
    void fleet.close(old).then(() => (isClosed = true));
    await fleet.pass(10);
    expect([fleet.shares, isClosed]).toEqual([[63], false]);
    await fleet.pass(25);
    expect([fleet.shares, isClosed, fleet.overlaps]).toEqual([[64], true, 0]);
  });

  test.each([
    [{}, 60_000],
    [{ graceMs: 5_000 }, 5_000],
  ])("with %j may take %d ms to stop for a process that joins", (options, limitMs) =>
    Fleet.run(async (fleet) => {
      const owner = await fleet.join(1, { keys, ...options }, () => new Promise(() => {}));
      await fleet.settle();
      await fleet.join(1, { keys });
      await fleet.pass(limitMs / tickMs);
      expect([fleet.shares, fleet.codes, owner.shards.isHealthy]).toEqual([[32, 0], [], true]);
      await fleet.pass(8);
      expect([fleet.shares, fleet.codes]).toEqual([[32, 32], ["work-stuck"]]);
    }),
  );

  story("keeps its keys for a minute after close", async (fleet) => {
    const owner = await fleet.join(1, { keys }, () => new Promise(() => {}));
    await fleet.settle();
    void fleet.close(owner);
    await fleet.join(1, { keys });
    await fleet.pass(59_000 / tickMs);
    expect([fleet.shares, fleet.codes.includes("work-stuck")]).toEqual([[0], false]);
    await fleet.pass(1_000 / tickMs + 8);
    expect(fleet.shares).toEqual([64]);
  });

  story("starts a few keys in each turn of the event loop, so that renewals get their turn", async (fleet) => {
    const counts = new Set<number>();
    await fleet.join(1, { keys }, () => setImmediate(() => counts.add(fleet.starts.length)));
    await fleet.pass(2);
    expect([...counts]).toEqual([8, 16, 24, 32, 40, 48, 56, 64]);
  });

  story("keeps its key if it returns", async (fleet) => {
    const { shards } = await fleet.join(1, { keys: ["a"] }, () => {});
    await fleet.settle();
    expect(fleet.starts.map(({ reign }) => reign)).toEqual([shards.reignOf("a")]);
    shards.mayLead = false;
    expect([shards.reignOf("a"), fleet.starts[0]!.reign.signal.reason.name]).toEqual([null, "AbortError"]);
  });

  story("that throws everywhere is tried less and less often, and moves no other key", async (fleet) => {
    await fleet.join(3, { keys }, (key) => (key === "key-7" ? Promise.reject(new Error("poison")) : null));
    await fleet.pass(200);
    const before = fleet.starts.length;
    await fleet.pass(31_500 / tickMs);
    expect(fleet.starts.slice(before).map(({ key }) => key)).toEqual(["key-7", "key-7", "key-7"]);
    expect(fleet.peers[0]!.errors.join()).toMatch(/poison.*owned the key "key-7" for 6300 ms: the work has failed/s);
    expect(fleet.peers.map(({ shards }) => shards.isHealthy)).toEqual([true, true, true]);
  });

  story("that throws for many keys keeps the epochs within two seconds of the clock", async (fleet) => {
    const fail = (key: string): Promise<void> => sleep(15 * Number(key.slice(4))).then(() => Promise.reject(key));
    await fleet.join(5, { keys }, fail);
    await fleet.pass(20_000 / tickMs);
    const leads = fleet.starts.map(({ reign, atMs }) => reign.epoch - epochAt(Date.now() - performance.now() + atMs));
    expect(fleet.starts.length).toBeGreaterThan(5 * keys.length);
    expect(Math.max(...leads)).toBeLessThanOrEqual(8);
  });

  story("that throws in one process runs in the others, and returns when that is repaired", async (fleet) => {
    let isBroken = true;
    await fleet.join(3, { keys });
    await fleet.join(1, { keys }, () => (isBroken ? Promise.reject(new Error("the disk is full")) : null));
    await fleet.pass(80);
    expect([fleet.shares.reduce((a, b) => a + b), fleet.shares[3]]).toEqual([64, 0]);
    expect(Math.max(...fleet.shares)).toBeLessThan(26);
    isBroken = false;
    await fleet.pass(90);
    expect(fleet.shares).toEqual([16, 16, 16, 16]);
  });

  story("that is stuck is reported, and does not start a second time in its process", async (fleet) => {
    const stuck = await fleet.join(1, { keys: ["a"], graceMs: 6 * tickMs }, () => sleep(60 * tickMs));
    await fleet.settle();
    stuck.shards.mayLead = false;
    stuck.shards.mayLead = true;
    await fleet.pass(12);
    expect([fleet.codes, fleet.starts.length, stuck.shards.isHealthy]).toEqual([["work-stuck"], 1, false]);
    await fleet.join(1, { keys: ["a"] });
    await fleet.pass(5);
    expect(fleet.shares).toEqual([0, 1]);
    await fleet.pass(40);
    expect([fleet.shares, stuck.shards.isHealthy]).toEqual([[1, 0], true]);
  });

  story("that is stuck calls for a restart only while the store answers", async (fleet) => {
    const peer = await fleet.join(1, { keys }, () => sleep(100 * tickMs));
    await fleet.settle();
    peer.deliver = () => Promise.reject(new Error("down"));
    await fleet.pass(30);
    expect([fleet.codes.includes("work-stuck"), peer.shards.isLive]).toEqual([true, true]);
    peer.deliver = deliverSoon;
    await fleet.pass(30);
    expect(peer.shards.isLive).toBe(false);
    await fleet.pass(40);
    expect(peer.shards.isLive).toBe(true);
  });

  story("may close its own process, and then nothing is left", async (fleet) => {
    const peer = await fleet.join(1, { keys }, async () => {
      await sleep(10);
      await peer.shards.close();
    });
    await fleet.pass(2);
    expect([fleet.countTimers(), fleet.codes, peer.shards.isHealthy]).toEqual([0, [], false]);
    expect(fleet.shelf.records.get("orders.spread.seat-0")).toMatchObject({ holder: null });
  });

  story("gets keys as they were given, the first epoch, and the context of the call", async (fleet) => {
    const context = new AsyncLocalStorage<string>();
    const given = [7, "__proto__", "a b/\n\0", "ü\ud800"];
    const seen: unknown[] = [];
    const options = { store: fleet.shelf, name: "orders", keys: new Set(given), firstEpoch: 50, mayLead: false };
    await fleet.join(1, { firstEpoch: 3 });
    await fleet.pass(2);
    const shards = await context.run("start", () =>
      spread(options, (key, { epoch }) => seen.push([key, epoch, context.getStore()])),
    );
    context.run("request", () => (shards.mayLead = true));
    await fleet.pass(4);
    context.disable();
    expect(seen).toEqual(given.map((key) => [key, expect.toBeOneOf([50, 51]), "start"]));
  });
});

story("The metrics count keys and processes", async (fleet) => {
  await fleet.join(1, { keys, label: "a" });
  await fleet.settle();
  await fleet.join(1, { keys, label: "b" });
  await fleet.settle();
  const text = joinMetrics(fleet.peers.map(({ shards }) => shards));
  const samples = [...text.matchAll(/^interregnum_(\w+)\{cluster="orders",process="a"\} (.*)$/gm)];
  expect(Object.fromEntries(samples.map(([, name, value]) => [name, Number(value)]))).toEqual({
    ...{ keys: 64, keys_owned: 32, keys_unowned: 0, keys_failed: 0, keys_stuck: 0, key_starts_total: 64 },
    ...{
      processes: 2,
      leases_expired_total: 0,
      errors_total: 0,
      healthy: 1,
      renewal_age_seconds: expect.closeTo(0, 0),
    },
  });
});

describe("Limits", () => {
  test.each([
    [{ keys: undefined }, "keys is undefined"],
    [{ keys: "abc" }, "keys is a text"],
    [{ keys: 64 }, "keys is 64"],
    [{ keys: Promise.resolve([]) }, "keys is a promise"],
    [{ keys: ["a", { id: 1 }] }, "the key at index 1 is of type object"],
    [{ keys: [""] }, "the key at index 0 is empty"],
    [{ keys: listKeys(10_001) }, "more than 10000 keys"],
    [{ keys: ["ü".repeat(500_001)] }, "more than 1000000 bytes"],
    [{ name: "" }, "spread: name is"],
    [{ firstEpoch: 2 ** 53 - 1 }, "firstEpoch is"],
  ])("wrong options are refused before any request: case %#", async (wrong, words) => {
    const store = new Shelf();
    const started = spread({ store, name: "orders", keys, ...wrong } as SpreadOptions, () => {});
    await expect(started).rejects.toMatchObject({ code: "option", message: expect.stringContaining(words) });
    expect(store.reads).toBe(0);
  });

  test.each([undefined, async function* () {}])("work that cannot run is refused: %s", async (work) => {
    await expect(spread({ store: new Shelf(), name: "orders", keys }, work!)).rejects.toThrow("spread: the work is");
  });

  story("a wrong list of keys changes nothing", async (fleet) => {
    const { shards } = await fleet.join(1, { keys });
    await fleet.settle();
    expect(() => (shards.keys = ["a", null!])).toThrow("the key at index 1 is null");
    expect([shards.keys, fleet.shares]).toEqual([keys, [64]]);
  });

  story(
    "the most and longest keys fit, and too many different ones are reported",
    async (fleet) => {
      const scramble = (key: string): string => createHash("sha512").update(key).digest("base64").padEnd(100);
      for (const from of [0, 10_000, 10_001]) {
        await fleet.join(1, { keys: listKeys(10_000, from).map(scramble) });
        await fleet.pass(35);
      }
      expect([fleet.shares, fleet.codes]).toEqual([[10_000, 5_000, 5_000], ["no-leader"]]);
      expect(fleet.peers[2]!.errors[0]!.message).toContain("more than 20000 different keys");
    },
    ["long"],
  );

  story(
    "process 257 is refused with an error, and takes the next seat that becomes free",
    async (fleet) => {
      await fleet.join(256, { keys: listKeys(256) });
      await fleet.settle();
      const last = await fleet.join(1, { keys: listKeys(256) });
      await fleet.pass(20);
      expect([fleet.codes, last.shards.isHealthy]).toEqual([["members"], false]);
      fleet.kill(fleet.peers[9]!);
      await fleet.settle();
      expect([new Set(fleet.shares), last.shards.isReady]).toEqual([new Set([1]), true]);
    },
    ["long"],
  );
});
