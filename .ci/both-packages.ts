/** Objects of `interregnum-elect` work with `interregnum`, and the reverse. `.ci/consumer-elect` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import * as wholeClaims from "interregnum";
import * as wholeMemory from "interregnum/hosts/memory";
import * as wholePortable from "interregnum/hosts/portable";
import * as wholeStore from "interregnum/hosts/store";
import { calmScenario, explore } from "interregnum/model";
import type { Raft } from "interregnum/raft";
import { raftModel as wholeRaft } from "interregnum/raft/model";
import { checkRuns } from "interregnum/testing";
import * as smallClaims from "interregnum-elect";
import * as smallMemory from "interregnum-elect/hosts/memory";
import * as smallPortable from "interregnum-elect/hosts/portable";
import * as smallStore from "interregnum-elect/hosts/store";
import { raftModel as smallRaft } from "interregnum-elect/raft/model";

const whole = { ...wholeMemory, ...wholePortable, ...wholeStore, raft: wholeRaft };
const small = { ...smallMemory, ...smallPortable, ...smallStore, raft: smallRaft };

function createStore(): wholeStore.Store {
  const records = new Map<string, wholeStore.StoredRecord>();
  return {
    read: async (election) => records.get(election) ?? null,
    async write(election, next, over) {
      if ((records.get(election)?.version ?? null) !== over) return null;
      const version = `${Number(over ?? 0) + 1}`;
      records.set(election, { ...next, version });
      return version;
    },
  };
}

test("Both have the same names, and each class recognises the instances of the other", async () => {
  const classes = new Set<string>();
  for (const path of JSON.parse(readFileSync("entries.json", "utf8"))) {
    const [one, other] = [await import(`interregnum${path}`), await import(`interregnum-elect${path}`)];
    assert.deepEqual(Object.keys(other), Object.keys(one));
    for (const name of Object.keys(one)) {
      if (typeof one[name] !== "function" || !String(one[name]).startsWith("class")) continue;
      classes.add(name);
      assert.notEqual(one[name], other[name]);
      assert.ok(Object.create(one[name].prototype) instanceof other[name], name);
      assert.ok(Object.create(other[name].prototype) instanceof one[name], name);
    }
  }
  assert.ok(classes.has("HostError") && classes.has("Elector"));
});

test("Each model gives the same random runs", async () => {
  const paths: string[] = JSON.parse(readFileSync("entries.json", "utf8"));
  for (const path of paths.filter((each) => each.endsWith("/model"))) {
    const [one, other] = [await import(`interregnum${path}`), await import(`interregnum-elect${path}`)];
    const name = Object.keys(one).find((key) => one[key].protocol !== undefined)!;
    assert.deepEqual(checkRuns(other[name], { runs: 2, seed: 1 }), checkRuns(one[name], { runs: 2, seed: 1 }), name);
  }
});

test("The checker takes a model whose claims are from both", () => {
  const scenario = { ...calmScenario, bounds: { term: 1 } };
  const listClaims = (from: typeof wholeClaims) => [
    from.atMostOneLeads(),
    from.oneLeaderPerEpoch(),
    from.epochsTellLeadersApart(),
    from.somebodyLeads,
  ];
  const same = { encode: (state: unknown) => state, decode: (data: unknown) => data };
  for (const more of [{}, { plainState: same as never }]) {
    const [one, other] = [wholeClaims, smallClaims].map((from) => {
      const again = listClaims(wholeClaims).map((claim) => ({ ...claim, name: `${claim.name}, again` }));
      const { states, verdicts } = explore<Raft>(
        { ...smallRaft, ...more, claims: [...listClaims(from), ...again] },
        scenario,
      );
      return { states, verdicts };
    });
    assert.deepEqual(other, one);
  }
});

for (const [name, host, guest] of [
  ["interregnum", whole, small],
  ["interregnum-elect", small, whole],
] as const) {
  test(`A host of ${name} runs the other's model, and has the other's types`, () => {
    const cluster = host.createMemoryCluster({ algorithm: guest.raft, size: 3 });
    const typed: [wholeMemory.MemoryCluster, smallMemory.MemoryCluster] = [cluster, cluster];
    cluster.advance(30);
    assert.equal(typed[1].leaders.length, 1);
  });

  test(`A host of ${name} passes on the other's error as its own`, async () => {
    const thrown = new guest.HostError("store", "it is down");
    const store = { ...createStore(), read: () => Promise.reject(thrown) };
    const errors: unknown[] = [];
    const elector = await host.createStoreElector({ store, name, tickMs: 10, onError: (error) => errors.push(error) });
    while (errors.length === 0) await sleep(5);
    await elector.close();
    assert.ok(errors[0] instanceof host.HostError);
    assert.equal(errors[0], thrown);
    assert.equal(thrown.isFatal, false);
  });

  test(`A host of ${name} tells its tick to the other's adapter`, async ({ mock }) => {
    // Directly before a request, this adapter sets a timer of half a tick.
    const timers = mock.method(globalThis, "setTimeout");
    const delays: unknown[] = [];
    const ask = (): Promise<never> => {
      delays.push(timers.mock.calls.at(-1)!.arguments[1]);
      return Promise.reject(new Error("it is down"));
    };
    const api = { readNamespacedLease: ask, createNamespacedLease: ask, replaceNamespacedLease: ask };
    const store = guest.kubernetes(api, { namespace: "tests" });
    const elector = await host.createStoreElector({ store, name, tickMs: 50, onError: () => {} });
    while (delays.length === 0) await sleep(5);
    await elector.close();
    assert.equal(delays[0], 50 / 2);
  });
}

test("A warning of a store is passed on once", async () => {
  const [store, warnings] = [{ ...createStore(), warnings: [new Error("risky")] }, [] as Error[]];
  for (const { createStoreElector } of [whole, small]) {
    const elector = await createStoreElector({ store, name: "a", tickMs: 50, onWarning: (one) => warnings.push(one) });
    await elector.whenLeader();
    await elector.close();
  }
  assert.equal(warnings.length, 1);
});

// No test above calls `lead`, so each of these is the first work of its package.
test("Work that closes an elector of the other package waits for the work there", async () => {
  const store = createStore();
  const first = await whole.createStoreElector({ store, name: "first" });
  const second = await small.createStoreElector({ store, name: "second" });
  const events: string[] = [];
  void second.lead(async ({ signal }) => {
    events.push("begun");
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    await sleep(50);
    events.push("ended");
  });
  await first.lead(async () => {
    do await sleep(5);
    while (events.length === 0);
    await second.close();
    events.push("closed");
    await first.close();
  });
  assert.deepEqual(events, ["begun", "ended", "closed"]);
});
