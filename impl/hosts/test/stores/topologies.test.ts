// @module-tag long
/** The rules for the connections that an adapter opens itself, against real servers in each of their topologies. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { atMost } from "../../store/own-connection.ts";
import { Election, later, until } from "./election.ts";
import { topologies } from "./servers/topologies.ts";
import type { Deployment, Topology } from "./servers/topology.ts";

const program = fileURLToPath(new URL("./processes/hung-member.ts", import.meta.url));
const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";

/** What a program has done while all servers hung. */
interface Hang {
  /** The most sockets in the first 10 seconds, in which attempts to connect begin, and in the 12 seconds after them. */
  readonly sockets: { readonly early: number; readonly late: number };
  /** By how many sockets two peaks can differ without a leak: each of the two clients may have one more attempt. */
  readonly noise: number;
  /** How long it ran after `close()` had returned, in milliseconds; infinite if it had to be killed. */
  readonly lingeredMs: number;
}

async function withDeployment<T>(topology: Topology, use: (deployment: Deployment) => Promise<T>): Promise<T> {
  const deployment = await topology.start();
  return use(deployment).finally(() => Promise.all(deployment.servers.map((server) => server.close())));
}

async function watchHang({ name }: Topology, { servers }: Deployment): Promise<Hang> {
  const ports = servers.map(({ port }) => `${port}`);
  const child = spawn(process.execPath, ["--import", "tsx", program, name, ...ports], {
    stdio: ["ignore", "pipe", "inherit", "ipc"],
  });
  const [output, ended, counts] = [text(child.stdout!), once(child, "exit"), [] as number[]];
  child.on("message", (count: number) => counts.push(count));
  const findMost = async (ms: number): Promise<number> => {
    await later(ms);
    expect(counts).not.toEqual([]);
    return Math.max(...counts.splice(0));
  };
  const pauses: { resume(): void }[] = [];
  try {
    await until("the program runs", () => counts.length >= 4);
    for (const server of servers) pauses.push(server.pause());
    const sockets = { early: await findMost(10_000), late: await findMost(12_000) };
    child.send("close");
    await atMost(30_000, ended);
    const lingeredMs = child.exitCode === 0 ? Number(await output) : Number.POSITIVE_INFINITY;
    return { sockets, noise: 2 * Math.max(2, servers.length), lingeredMs };
  } finally {
    child.kill("SIGKILL");
    for (const { resume } of pauses) resume();
  }
}

/** A client may keep a command for ever. */
function isDoneSoon(command: Promise<unknown>): Promise<boolean> {
  return Promise.race([command.then(() => true), later(3_000).then(() => false)]).catch(() => false);
}

async function surviveFailover(topology: Topology, deployment: Deployment, election: Election): Promise<void> {
  const { store, close, write, occupy } = await topology.open(deployment.servers.map(({ port }) => port));
  election.defer(close);
  const awaitClient = async (): Promise<void> => {
    if (write !== undefined) await until("the user's client works", () => isDoneSoon(write()));
  };
  await awaitClient();
  const first = await election.join(store, { onWarning() {} });
  await election.findLeader();
  await deployment.failOver();
  await awaitClient();
  // Now only a connection of the adapter can serve. After a lease, no reign is left from before.
  const repair = await occupy?.();
  try {
    await later(6 * election.tickMs);
    await election.findLeader();
    // The adapter closes its connections with its last elector, and must find the servers again for the next one.
    await first.elector.close();
    await election.findLeader([await election.join(store, { onWarning() {} })]);
  } finally {
    await repair?.();
  }
}

function describeTopology(topology: Topology): void {
  test("survives the failover that the user's client survives", () =>
    withDeployment(topology, (deployment) =>
      Election.run((election) => surviveFailover(topology, deployment, election), 500),
    ));

  describe("while all servers hang,", () => {
    let hang: Hang;
    beforeAll(async () => {
      hang = await withDeployment(topology, (deployment) => watchHang(topology, deployment));
    });

    test("keeps a bounded number of sockets", () => {
      expect(hang.sockets.early).toBeGreaterThan(0);
      expect(hang.sockets.late).toBeLessThanOrEqual(hang.sockets.early + hang.noise);
    });

    test("lets the program end within a few seconds after close()", () => {
      expect(hang.lingeredMs).toBeLessThan(6_000);
    });
  });
}

// The tests mostly wait, so three topologies are tested at a time.
describe.concurrent.each([1, 2, 3])("Lane %d:", (lane) => {
  for (const topology of topologies.filter((_, index) => index % 3 === lane - 1)) {
    const isPassedOver = topology.missing !== null && !mustBeThere;
    describe.skipIf(isPassedOver)(topology.name, { concurrent: false }, () => describeTopology(topology));
  }
});
