/** Processes with different ticks. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { isClaimed } from "../../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { isBullyMessage } from "../../algorithms/bully/index.ts";
import { bullyModel } from "../../algorithms/bully/model.ts";
import { isLeaseMessage } from "../../algorithms/lease/index.ts";
import { leaseModel } from "../../algorithms/lease/model.ts";
import { findRequirements } from "../needs.ts";
import { chooseTickPolicy } from "../portable/ticks.ts";
import { requirementsByName } from "../test/algorithms/requirements.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, type DefaultElectorOptions, type Elector, type HostError } from "./index.ts";

const open: Elector[] = [];
afterEach(() => Promise.all(open.splice(0).map((elector) => elector.close())));

const lease = { algorithm: leaseModel, isMessage: isLeaseMessage };
const patienceMs = 60_000;

/** Returns a function that starts a process of a cluster with this tick, and the errors of each process. */
async function prepareCluster(size: number, shared: object) {
  const processes = Object.fromEntries((await freePorts(size)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-ticks-"));
  const errors = new Map<number, HostError[]>();
  const start = async (id: number, tickMs: number): Promise<Elector> => {
    const onError = (error: HostError): unknown => errors.set(id, [...(errors.get(id) ?? []), error]);
    open.push(await createElector({ id, processes, dataDir, tickMs, onError, ...shared } as DefaultElectorOptions));
    return open.at(-1)!;
  };
  return { start, errors };
}

test.each(Object.values(registry).map(({ model }) => [model.protocol.name, model] as const))(
  "%s mixes ticks only if it claims one leader without clocks, and only refuses if it does so in a partition",
  (name, { claims, parameters }) => {
    const main = claims.filter((claim) => [atMostOneLeads().name, oneLeaderPerEpoch().name].includes(claim.name));
    const isSafe = (...hazards: readonly ("asynchrony" | "fast clock" | "partition")[]): boolean =>
      main.some((claim) => isClaimed(claim, { hazards, times: 2 }));
    const policy = chooseTickPolicy(requirementsByName[name]!, parameters);
    if (policy === "together") expect(isSafe("asynchrony", "fast clock")).toBe(true);
    else if (policy === "refuse")
      expect(main.every((claim) => isClaimed(claim, { hazards: ["partition"], times: 1 }))).toBe(true);
    else
      expect(main.length > 0 && main.every((claim) => isClaimed(claim, { hazards: ["fast clock"], times: 2 }))).toBe(
        false,
      );
  },
);

test("Raft with lease reads relies on time, and so may a user's protocol", () => {
  const { protocol } = registry["raft-production"]!.model;
  const cluster = { self: 1, processes: [1], parameters: { priority: {}, leaderLease: true } };
  expect(chooseTickPolicy(findRequirements({ protocol }, cluster), { checkQuorum: false })).toBe("refuse");
  expect(chooseTickPolicy(findRequirements({ protocol: { ...protocol, name: "mine" } }, cluster), {})).toBe("withdraw");
});

test("Without check-quorum, a refusal would leave the old leader leading, so Raft mixes ticks", () => {
  expect(chooseTickPolicy(requirementsByName["raft-production"]!, { checkQuorum: false })).toBe("together");
});

test("Plain Raft elects a leader with different ticks", async () => {
  const { start, errors } = await prepareCluster(2, { algorithm: registry["raft"]!.model });
  const electors = [await start(1, 40), await start(2, 90)];
  await Promise.race(electors.map((elector) => elector.whenLeader()));
  expect([...errors.values()].flat().filter(({ code }) => code === "tick")).toEqual([]);
});

test("A lease is not granted to a process with another tick, and both say why, once", async () => {
  const { start, errors } = await prepareCluster(3, lease);
  const [grantor, slow] = [await start(1, 50), await start(2, 250)];
  await until(() => (grantor.counters.refused["other tick"] ?? 0) >= 3, patienceMs);
  await (await start(3, 50)).whenLeader();
  expect(slow.counters.received).toBe(0);
  const messagesOf = (id: number): readonly string[] =>
    errors.get(id)!.flatMap(({ code, message }) => (code === "tick" ? message.split("\n", 1) : []));
  expect(messagesOf(1)).toEqual(["process 1 has a tick of 50 ms, and process 2 of 250 ms"]);
  expect(messagesOf(2)).toContain("process 2 has a tick of 250 ms, and process 1 of 50 ms");
});

test("A grantor that returns with a shorter tick outwaits the lease that it granted before", {
  tags: ["long", "gate"],
}, async () => {
  const { start } = await prepareCluster(3, lease);
  const [grantor, slow] = [await start(1, 250), await start(2, 250)];
  await slow.whenLeader();
  await grantor.close();
  await start(1, 25);
  await (await start(3, 25)).whenLeader();
  expect(slow.reign).toBeNull();
});

test("With Bully the later process withdraws, since each side would elect a leader", {
  tags: ["long", "gate"],
}, async () => {
  const { start, errors } = await prepareCluster(2, { algorithm: bullyModel, isMessage: isBullyMessage });
  const earlier = await start(1, 40);
  const reign = await earlier.whenLeader();
  const later = await start(2, 200);
  await until(() => errors.has(2), patienceMs);
  expect([errors.get(2)![0]!.code, later.reign, reign!.signal.aborted]).toEqual(["tick", null, false]);
});
