/**
 * With default options, no routine operation gives more time with two leaders, or more changes of leader, than in any
 * release. The releases before 0.1.0-e04b141 have no host for any transport, and so cannot run in simulated time.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Build, type Harm, measure, tickMs } from "./operations/cluster.ts";
import { killLeader, operations, restartFollowers, restarts, withoutOwnAddress } from "./operations/routine.ts";
import { importEntry, type Version } from "./packages.ts";
import { listReleasesFrom, type Release } from "./table.ts";

async function load(version: Version): Promise<Build> {
  const host = await importEntry<Build["host"]>(version, "hosts/portable");
  return { host, options: version === "0.1.0-e04b141" ? {} : { onWarning() {} } };
}

const today = await load("today");
const released = new Map<Release, Build>();
for (const release of listReleasesFrom("0.1.0-e04b141")) released.set(release, await load(release));

function add(runs: readonly Harm[]): Harm {
  const sum = (key: keyof Harm): number => Math.round(runs.reduce((total, harm) => total + harm[key], 0));
  return { twoLeadersMs: sum("twoLeadersMs"), changes: sum("changes"), noLeaderMs: sum("noLeaderMs") };
}

function describe(version: string, { twoLeadersMs, changes, noLeaderMs }: Harm): string {
  return `${version}: ${twoLeadersMs} ms with two leaders, ${changes} changes, ${noLeaderMs} ms without a leader`;
}

/** The measures in which one build is worse than another. */
function findWorse(harm: Harm, other: Harm): readonly string[] {
  return (["twoLeadersMs", "changes"] as const).filter((key) => harm[key] > other[key]);
}

for (const [name, operation] of Object.entries(operations)) {
  test(`No release does better if ${name}`, async (context) => {
    const harm = add(await measure(operation, today));
    context.diagnostic(describe("today", harm));
    for (const [release, build] of released) {
      const earlier = add(await measure(operation, build));
      context.diagnostic(describe(release, earlier));
      assert.deepEqual(findWorse(harm, earlier), [], `worse than version ${release}`);
    }
  });
}

for (const [release, build] of released) {
  for (const [name, operation] of Object.entries(restarts)) {
    test(`An upgrade from version ${release} does no more harm than its restart, if ${name}`, async (context) => {
      const upgrade = add(await measure(operation, build, today));
      const restart = add(await measure(operation, build));
      context.diagnostic(`${describe("upgrade", upgrade)}; ${describe("restart", restart)}`);
      assert.deepEqual(findWorse(upgrade, restart), []);
    });
  }
}

for (const [name, worse] of [
  ["a firewall rejects packets to the leader, for 3000 ms", "twoLeadersMs"],
  ["a proxy in front of the leader, which the leader itself does not use is away for 3000 ms", "twoLeadersMs"],
  ["a proxy beside the leader, for all its connections is away for 100 ms", "changes"],
  ["the followers restart in turn", "changes"],
] as const) {
  test(`The comparison finds that 0.2.0 is worse than 0.1.0-e04b141 if ${name}`, async () => {
    const earlier = add(await measure(operations[name]!, released.get("0.1.0-e04b141")!));
    const later = add(await measure(operations[name]!, released.get("0.2.0")!));
    assert.ok(findWorse(later, earlier).includes(worse));
  });
}

const hasty: Build = { ...today, options: { ...today.options, allowTwoLeadersOnDisconnect: true } };

test("With allowTwoLeadersOnDisconnect, a leader that was killed is replaced within a tick", async () => {
  for (const { noLeaderMs } of await measure(killLeader, hasty)) assert.ok(noLeaderMs < tickMs, `${noLeaderMs} ms`);
});

for (const [name, operation] of [
  ["the followers", restartFollowers],
  ["its own address", withoutOwnAddress("reject", restartFollowers)],
] as const) {
  test(`With allowTwoLeadersOnDisconnect, earlier refusals of ${name} do not depose a leader`, async () => {
    assert.deepEqual(findWorse(add(await measure(operation, hasty)), add(await measure(operation, today))), []);
  });
}

test("allowTwoLeadersOnDisconnect can be turned on and off in a rolling restart", async () => {
  const operation = restarts["all restart in turn, the leader last"]!;
  const plain = add(await measure(operation, today));
  assert.deepEqual(findWorse(add(await measure(operation, today, hasty)), plain), []);
  assert.deepEqual(findWorse(add(await measure(operation, hasty, today)), plain), []);
});
