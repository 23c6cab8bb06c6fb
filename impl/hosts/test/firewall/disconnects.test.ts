// @module-tag long
/** `allowTwoLeadersOnDisconnect` speeds up a failover, and does no harm in a rolling restart. */
import { expect, test } from "vitest";
import { type Cluster, type Harm, measure, type Operation, type Options, tickMs } from "./cluster.ts";

const plain: Options = {};
const hasty: Options = { allowTwoLeadersOnDisconnect: true };

/** Each process is down for a second. The next one stops `pauseMs` after that one has started. */
async function restartInTurn(cluster: Cluster, ids: readonly number[], next: Options, pauseMs: number): Promise<void> {
  for (const id of ids) {
    await cluster.stop(id);
    await cluster.wait(1_000);
    await cluster.start(id, next);
    await cluster.wait(pauseMs);
  }
}

const restartFollowers: Operation = {
  run: (cluster, next) => restartInTurn(cluster, cluster.followers, next, tickMs),
};

/** As behind a NAT that does not let a process reach its own public address. */
const restartFollowersWithoutOwnAddress: Operation = {
  ...restartFollowers,
  prepare(network) {
    network.firewall = (from, to) => (from === to ? "reject" : "pass");
  },
};

const restartAll: Operation = {
  run: (cluster, next) => restartInTurn(cluster, [...cluster.followers, cluster.leader], next, 1_000),
};

/** Each of the three runs has had this many changes of leader, and never two leaders. */
function expectChanges(runs: readonly Harm[], changes: number): void {
  expect(runs).toMatchObject(Array(3).fill({ twoLeadersMs: 0, changes }));
}

test("A leader that was killed is replaced within a tick", async () => {
  const runs = await measure({ run: (cluster) => cluster.kill(cluster.leader) }, hasty);
  for (const { noLeaderMs } of runs) expect(noLeaderMs).toBeLessThan(tickMs);
});

test.each([
  ["the followers", restartFollowers],
  ["its own address", restartFollowersWithoutOwnAddress],
])("Earlier refusals of %s do not depose a leader, with or without the option", async (_, operation) => {
  expectChanges(await measure(operation, plain), 0);
  expectChanges(await measure(operation, hasty), 0);
});

test("The option can be turned on and off in a rolling restart", async () => {
  expectChanges(await measure(restartAll, plain, hasty), 1);
  expectChanges(await measure(restartAll, hasty, plain), 1);
});
