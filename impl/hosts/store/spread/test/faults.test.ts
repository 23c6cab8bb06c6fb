/** `spread` with dead processes, a failing store and lost records. `Fleet` checks the owner and epoch of each start. */
import { createHash } from "node:crypto";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../../.config/runs.ts";
import type { Store } from "../../store.ts";
import { deliverSoon, Fleet, listKeys, type Peer, sleep, tickMs, whenAborted } from "./fleet.ts";

/** These need several pages. */
const keys = listKeys(120).map((key) => createHash("sha256").update(key).digest("hex"));
const refuse = (): Promise<never> => Promise.reject(new Error("connection refused"));

/** Four processes at rest. The first is the coordinator. */
const withFour = (tell: (fleet: Fleet) => Promise<void>): Promise<void> =>
  Fleet.run(async (fleet) => {
    await fleet.join(4, { keys });
    await fleet.settle();
    await tell(fleet);
  });

test.each([
  ["another process", [2], 8],
  ["the coordinator", [0], 8],
  ["the coordinator and two others", [0, 1, 3], 10],
])("After a kill of %s, only their keys move", { tags: ["long", "gate"] }, (_, victims, mostTicks) =>
  withFour(async (fleet) => {
    for (const peer of victims.map((at) => fleet.peers[at]!)) fleet.kill(peer);
    const { moves, ticks } = await fleet.settle();
    expect([moves, new Set(fleet.shares), fleet.codes]).toEqual([
      30 * victims.length,
      new Set([120 / fleet.peers.length]),
      [],
    ]);
    expect(ticks).toBeLessThan(mostTicks + 0.2);
  }),
);

test("After a kill of all, new processes wait for one lease", () =>
  withFour(async (fleet) => {
    for (const peer of fleet.peers) fleet.kill(peer);
    await fleet.join(2, { keys });
    const { moves, ticks } = await fleet.settle();
    expect([moves, fleet.shares]).toEqual([120, [60, 60]]);
    expect(ticks).toBeLessThan(8);
  }));

test.each([1, 3, 5, "its first work"] as const)(
  "A process that dies again and again starves no key: after %s",
  { tags: "long" },
  (life) =>
    withFour(async (fleet) => {
      const ticksAtWork = new Map(keys.map((key) => [key, 0]));
      for (let tick = 0; tick < 100; tick++) {
        const last = fleet.peers[3]!;
        if (life === "its first work" ? last.shards.owned.length > 0 : tick % life === 0) {
          fleet.kill(last);
          await fleet.join(1, { keys });
        }
        for (const key of fleet.peers.flatMap(({ shards }) => shards.owned))
          ticksAtWork.set(key, ticksAtWork.get(key)! + 1);
        await fleet.pass(1);
      }
      expect(Math.min(...ticksAtWork.values())).toBeGreaterThan(life === "its first work" ? 45 : 90);
      expect(fleet.peers[0]!.shards.metrics).toMatch(/^interregnum_leases_expired_total.* [1-9]/m);
      await fleet.pass(25);
      expect(fleet.shares).toEqual([30, 30, 30, 30]);
    }),
);

test("A process that restarts just after its lease has expired waits, too", { tags: ["long", "gate"] }, () =>
  withFour(async (fleet) => {
    fleet.kill(fleet.peers[3]!);
    await fleet.pass(12);
    const { shards } = await fleet.join(1, { keys });
    await fleet.pass(15);
    expect([fleet.shares, shards.isReady]).toEqual([[40, 40, 40, 0], false]);
    await fleet.pass(7);
    expect([fleet.shares, shards.isReady]).toEqual([[30, 30, 30, 30], true]);
  }),
);

test.each([
  [0, 2.2],
  [1, 2.2],
  [0, 3.5],
  [1, 4.5],
  [1, 5.5],
])(
  "If process %i needs %f ticks for each request, the others work on its keys until that is over",
  { tags: "long" },
  (at, ticks) =>
    withFour(async (fleet) => {
      const slow = fleet.peers[at]!;
      slow.deliver = (act) => sleep(ticks * tickMs).then(act);
      await fleet.pass(60);
      const before = fleet.starts.length;
      await fleet.pass(100);
      expect([fleet.shares, fleet.starts.length, slow.shards.isHealthy]).toEqual([
        [40, 40, 40, 40].with(at, 0),
        before,
        false,
      ]);
      expect(slow.errors.join()).toContain("too late again and again");
      slow.deliver = deliverSoon;
      await fleet.pass(75);
      expect([fleet.shares, slow.shards.isHealthy]).toEqual([[30, 30, 30, 30], true]);
    }),
);

test("A lease that was renewed too late causes a warning, and slow work then holds up only its own key", () =>
  Fleet.run(async (fleet) => {
    const warnings: string[] = [];
    const options = { keys, graceMs: 60_000, onWarning: ({ message }: Error) => void warnings.push(message) };
    const peer = await fleet.join(1, options, (key) => key === keys[0] && sleep(40 * tickMs));
    await fleet.pass(3);
    peer.deliver = (act) => sleep(4.5 * tickMs).then(act);
    await fleet.pass(3);
    peer.deliver = deliverSoon;
    await fleet.pass(10);
    expect([fleet.shares, warnings]).toEqual([[119], [expect.stringContaining("could not renew its lease")]]);
    await fleet.pass(30);
    expect([fleet.shares, fleet.overlaps]).toEqual([[120], 0]);
  }));

test("After the machine has slept, reignOf finds no reign, even before any timer has run", () =>
  withFour(async (fleet) => {
    const { shards } = fleet.peers[0]!;
    const key = shards.owned[0]!;
    const { signal } = shards.reignOf(key)!;
    fleet.skip(4);
    expect([signal.aborted, shards.reignOf(key), signal.aborted]).toEqual([false, null, true]);
  }));

test("A store of objects gets at most one write of a record in a second", () =>
  Fleet.run(async (fleet) => {
    const writtenMs = new Map<string, number>();
    const store: Store = {
      defaultTickMs: 3_000,
      read: (name) => fleet.shelf.read(name),
      async write(name, record, over) {
        if (Date.now() - (writtenMs.get(name) ?? 0) < 1_000) throw new Error("too many requests");
        writtenMs.set(name, Date.now());
        return fleet.shelf.write(name, record, over);
      },
    };
    await fleet.join(1, { keys, store });
    await fleet.pass(5);
    await fleet.join(1, { keys, store });
    await fleet.pass(70);
    expect([fleet.shares, fleet.codes]).toEqual([[60, 60], []]);
    const closed = Promise.all(fleet.peers.map((peer) => fleet.close(peer))).then(() => fleet.countTimers());
    await fleet.pass(4);
    expect(await closed).toBe(0);
  }));

test(
  "Processes with different ticks wait for the lease that the holder has asked for",
  { tags: ["long", "gate"] },
  () =>
    withFour(async (fleet) => {
      const slow = await fleet.join(1, { keys, tickMs: 8 * tickMs });
      await fleet.pass(60);
      expect([(await fleet.settle()).moves, new Set(fleet.shares)]).toEqual([0, new Set([24])]);
      slow.deliver = refuse;
      await fleet.pass(60);
      expect(fleet.shares).toEqual([30, 30, 30, 30, 0]);
    }),
);

describe("If the store fails", () => {
  test.each(["read", "write"])(
    "for long, each key starts again where it was: from a %s on",
    { tags: ["long", "gate"] },
    (failing) =>
      withFour(async (fleet) => {
        const before = fleet.peers.map(({ shards }) => shards.owned);
        for (const peer of fleet.peers)
          peer.deliver = (act, _, verb) => (verb === "write" || verb === failing ? refuse() : act());
        await fleet.pass(4.1);
        expect(fleet.shares).toEqual([0, 0, 0, 0]);
        await fleet.pass(40);
        expect(fleet.peers[1]!.errors.map(({ code, message }) => code ?? message)).toEqual([
          "connection refused",
          "no-leader",
        ]);
        expect(fleet.peers[1]!.shards.isHealthy).toBe(false);
        for (const peer of fleet.peers) {
          peer.deliver = deliverSoon;
          await fleet.pass(1);
        }
        await fleet.settle();
        expect(fleet.peers.map(({ shards }) => shards.owned)).toEqual(before);
      }),
  );

  test("again and again for all, no process takes itself for too slow", () =>
    withFour(async (fleet) => {
      for (let outages = 0; outages < 4; outages++) {
        for (const peer of fleet.peers) peer.deliver = refuse;
        await fleet.pass(4);
        for (const peer of fleet.peers) peer.deliver = deliverSoon;
        await fleet.pass(5);
        expect([fleet.shares, fleet.peers.every(({ shards }) => shards.isHealthy)]).toEqual([[30, 30, 30, 30], true]);
      }
    }));

  test("so often that a process has its lease only for moments, no-leader says so in time", () =>
    Fleet.run(async (fleet) => {
      const peer = await fleet.join(1, { keys: ["a"] });
      await fleet.pass(3);
      for (let outages = 0; outages < 4; outages++) {
        peer.deliver = refuse;
        await fleet.pass(4);
        peer.deliver = (act) => sleep(0.6 * tickMs).then(act);
        await fleet.pass(2);
      }
      expect([fleet.starts.length, fleet.codes.includes("no-leader")]).toEqual([1, true]);
    }));

  test("for two ticks, no work stops", () =>
    withFour(async (fleet) => {
      for (const peer of fleet.peers) peer.deliver = refuse;
      await fleet.pass(2);
      for (const peer of fleet.peers) peer.deliver = deliverSoon;
      expect((await fleet.settle()).moves).toBe(0);
    }));

  test.each([/spread$/, /report/])("for the coordinator's requests for %s, the others go on without it", (names) =>
    withFour(async (fleet) => {
      fleet.peers[0]!.deliver = (act, name) => (names.test(name) ? refuse() : deliverSoon(act));
      fleet.kill(fleet.peers[3]!);
      await fleet.pass(40);
      expect(fleet.shares.reduce((a, b) => a + b)).toBe(120);
    }),
  );

  test("to answer, close returns after 4 ticks and leaves no timer", () =>
    withFour(async (fleet) => {
      for (const peer of fleet.peers) peer.deliver = () => new Promise(() => {});
      const closed = Promise.all(fleet.peers.map((peer) => fleet.close(peer)));
      await fleet.pass(4.1);
      expect(fleet.countTimers()).toBe(0);
      await closed;
    }));
});

describe("If the store loses", () => {
  test.each([
    ["all records", /./],
    ["the assignment", /spread$/],
    ["a page of the assignment", /spread\.1[ab]0$/],
    ["a seat", /seat-1/],
    ["all seats", /seat/],
    ["the reports", /report/],
  ])("%s, the keys are shared again", (_, names) =>
    withFour(async (fleet) => {
      const lost = [...fleet.shelf.records.keys()].filter((name) => names.test(name));
      expect(lost).not.toEqual([]);
      for (const name of lost) fleet.shelf.records.delete(name);
      fleet.peers[1]!.deliver = refuse;
      await fleet.pass(8);
      fleet.peers[1]!.deliver = deliverSoon;
      await fleet.join(1, { keys: [...keys, ...listKeys(5)] });
      await fleet.pass(40);
      expect(fleet.shares).toEqual([25, 25, 25, 25, 25]);
    }),
  );

  test("its last writes, each process reports that, and epochs still rise", () =>
    withFour(async (fleet) => {
      const backup = new Map(fleet.shelf.records);
      void fleet.close(fleet.peers[0]!);
      await fleet.settle();
      for (const [name, record] of backup) fleet.shelf.records.set(name, record);
      await fleet.pass(30);
      expect([fleet.shares, fleet.codes]).toEqual([
        [40, 40, 40],
        ["record", "record", "record"],
      ]);
    }));
});

test.each(["orders.spread", "orders.spread.seat-0"])("Other data in %s are reported, and stay", (name) =>
  Fleet.run(async (fleet) => {
    const record = { epoch: 3, holder: "web-1", leaseMs: 100, version: "other" };
    fleet.shelf.records.set(name, record);
    await fleet.join(1, { keys });
    await fleet.pass(30);
    expect([fleet.codes[0], fleet.shelf.records.get(name)]).toEqual(["record", record]);
  }),
);

test("After any faults and changes, each key has an owner, and the shares are even and still", {
  tags: ["random", "long"],
}, () => {
  const deeds = ["join", "join", "kill", "close", "toggle", "keys", "flaky", "slow", "cut", "heal"] as const;
  const step = fc.tuple(fc.constantFrom(...deeds), fc.nat(119), fc.nat(50));
  const dice = fc.array(fc.noBias(fc.nat(99)), { minLength: 53, maxLength: 53 });
  const property = fc.asyncProperty(fc.array(step, { minLength: 8, maxLength: 25 }), dice, (steps, rolls) =>
    Fleet.run(async (fleet) => {
      let rolled = 0;
      const roll = (): number => rolls[rolled++ % rolls.length]!;
      const join = (count: number): Promise<Peer> =>
        fleet.join(count, { keys }, (_, { signal }) => whenAborted(signal).then(() => sleep(10 * roll())));
      const ways: Readonly<Record<string, Peer["deliver"]>> = {
        flaky: (act) =>
          roll() < 8 ? refuse() : roll() < 8 ? act().then(refuse) : roll() < 8 ? act().then(act) : deliverSoon(act),
        slow: (act) =>
          sleep(roll() ** 4 / 30_000)
            .then(act)
            .finally(() => sleep(roll() ** 4 / 60_000)),
        cut: () => new Promise(() => {}),
        heal: deliverSoon,
      };
      await join(3);
      for (const [deed, number, tenths] of steps) {
        const peer = fleet.peers[number % fleet.peers.length];
        if (deed === "join" || peer === undefined) await join(1);
        else if (deed === "kill" || deed === "close") void fleet[deed](peer);
        else if (deed === "toggle") peer.shards.mayLead = !peer.shards.mayLead;
        else if (deed === "keys") peer.shards.keys = [...keys.slice(number), ...listKeys(tenths)];
        else peer.deliver = ways[deed]!;
        await fleet.pass(tenths / 10);
      }
      await join(1);
      for (const peer of fleet.peers) {
        peer.deliver = deliverSoon;
        Object.assign(peer.shards, { keys, mayLead: true });
      }
      await fleet.pass(85);
      expect((await fleet.settle()).moves).toBe(0);
      expect(fleet.peers.flatMap(({ shards }) => shards.owned).sort()).toEqual(keys.toSorted());
      expect(Math.max(...fleet.shares) - Math.min(...fleet.shares)).toBeLessThan(2);
      expect(fleet.codes).not.toContain("record");
    }),
  );
  return fc.assert(property, { numRuns: Math.ceil(countRuns(400) / 5) });
});
