// @module-tag long
/** What is special about Kubernetes, with its real API server and client-go. The rules for all stores are tested elsewhere. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type KubernetesLease, type KubernetesLeases, kubernetes, runDue } from "../../store/index.ts";
import { later } from "./election.ts";
import { testDirectory } from "./servers/kind.ts";
import { inDefault, kubernetesKinds, leasesPath, openLeases } from "./servers/kinds/kubernetes.ts";
import { askKubernetes, kubernetesTokens, startScheduler } from "./servers/kubernetes.ts";
import type { Server } from "./servers/servers.ts";
import { eventually, isPassedOver, joinElection, never, record } from "./servers/tools.ts";

const [kind] = kubernetesKinds as [(typeof kubernetesKinds)[number]];

describe.skipIf(isPassedOver(kind))("Kubernetes", () => {
  let server: Server;
  let api: KubernetesLeases;
  beforeAll(async () => {
    server = await kind.serve!();
    api = await openLeases(server.port);
  });
  afterAll(() => server?.close());

  const readSpec = async (name: string): Promise<KubernetesLease["spec"]> =>
    (await api.readNamespacedLease({ name, namespace: "default" })).spec;
  const runScheduler = (name: string): ChildProcess => {
    const directory = testDirectory();
    const scheduler = startScheduler(server.port, name, directory.path);
    onTestFinished(() => {
      scheduler.kill("SIGKILL");
      directory.remove();
    });
    return scheduler;
  };

  test("takes turns with client-go, in growing epochs", async () => {
    const first = await joinElection({ store: kubernetes(api, inDefault), name: "turns", tickMs: 10_000 });
    const { epoch } = (await first.elector.whenLeader())!;
    const scheduler = runScheduler("turns");
    let log = "";
    scheduler.stderr!.on("data", (text) => {
      log += text;
    });
    await eventually(() => expect(log).toContain(`lock is held by ${first.elector.identity} and has not yet expired`));
    await first.elector.close();
    await eventually(async () => expect((await readSpec("turns"))?.holderIdentity).not.toBe(""));
    const { holderIdentity, leaseTransitions } = (await readSpec("turns"))!;
    expect(leaseTransitions! + 1).toBeGreaterThan(epoch!);

    const { elector } = await joinElection({ store: kubernetes(api, inDefault), name: "turns", tickMs: 1_000 });
    await eventually(() => expect(holderIdentity).toContain(`${elector.leaderName}_`));
    expect(elector.reign).toBeNull();
    scheduler.kill("SIGTERM");
    expect((await elector.whenLeader())!.epoch).toBeGreaterThan(leaseTransitions! + 1);
  });

  test("leads with a counted epoch if the clock is beyond the range of a Lease", async () => {
    vi.useFakeTimers({ toFake: ["Date"], now: Date.UTC(2099, 0), shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    const { elector } = await joinElection({ store: kubernetes(api, inDefault), name: "far", onWarning() {} });
    expect((await elector.whenLeader())?.epoch).toBe(1);
  });

  test("goes on in a higher epoch after client-go has created the Lease again", async () => {
    const first = await joinElection({ store: kubernetes(api, inDefault), name: "again" });
    const { epoch } = (await first.elector.whenLeader())!;
    await first.elector.close();
    await kind.remove!(server.port, "", "again");
    // The clock gives four epochs a second.
    await later(300);
    const scheduler = runScheduler("again");
    scheduler.stderr!.resume();
    expect((await eventually(() => readSpec("again")))?.leaseTransitions).toBe(0);
    scheduler.kill("SIGTERM");
    const { elector } = await joinElection({ store: kubernetes(api, inDefault), name: "again" });
    const next = (await elector.whenLeader())!.epoch!;
    expect(next).toBeGreaterThan(epoch!);
    expect((await readSpec("again"))?.leaseTransitions).toBeGreaterThanOrEqual(next - 1);
  });

  test("counts from firstEpoch if it is given", async () => {
    for (const epoch of [1, 2]) {
      const { elector } = await joinElection({
        store: kubernetes(api, inDefault),
        name: "first",
        firstEpoch: 1,
        tickMs: 10_000,
      });
      expect((await elector.whenLeader())!.epoch).toBe(epoch);
      await elector.close();
    }
  });

  test("keeps the labels and owners of two Leases, also if another adapter has read them", async () => {
    const [store, names] = [kubernetes(api, inDefault), ["one", "two"]];
    for (const name of names) await askKubernetes(server.port, "POST", leasesPath, { metadata: { name } });
    const checks = await Promise.all(names.map((name) => kind.addOtherData!(server.port, "", name)));
    const versions = await Promise.all(names.map(async (name) => (await store.read(name, never()))!.version));
    const [one, two] = [
      await store.write("one", record, versions[0]!, never()),
      await kubernetes(api, inDefault).write("two", record, versions[1]!, never()),
    ];
    expect(await Promise.all(checks.map((check) => check()))).toEqual([true, true]);

    for (const name of names) await kind.remove!(server.port, "", name);
    expect(await store.write("one", record, one, never())).toBeNull();
    expect(await store.write("two", record, two, never())).toBeNull();
    expect([one, two, await store.read("one", never())]).toEqual([expect.any(String), expect.any(String), null]);
  });

  test("reports a missing namespace once, and leads when it is there", async () => {
    let writes = 0;
    const store = kubernetes(api, { namespace: "late" });
    const write: typeof store.write = (...values) => store.write(...values).finally(() => writes++);
    const { elector, errors } = await joinElection({ store: { ...store, write }, name: "cron" });
    await eventually(() => expect(writes).toBeGreaterThan(8));
    const reported = errors.filter((error) => error.startsWith("Kubernetes fails: 404"));
    expect(reported).toEqual([expect.stringMatching(/"late" not found\nCreate the namespace late/)]);
    await askKubernetes(server.port, "POST", "/api/v1/namespaces", { metadata: { name: "late" } });
    await elector.whenLeader();
  });

  test("gives each namespace its own job, which goes on in a copy of its Lease", async () => {
    const job = { name: "fees", cron: "0 3 1 1 *" };
    const runIn = (namespace: string) => runDue({ ...job, store: kubernetes(api, { namespace }) }, () => {});
    for (const name of ["staging", "production"]) {
      await askKubernetes(server.port, "POST", "/api/v1/namespaces", { metadata: { name } });
    }
    expect([await runIn("default"), await runIn("staging")]).toMatchObject([{ hasRun: true }, { hasRun: true }]);
    const { body } = await askKubernetes<KubernetesLease>(server.port, "GET", `${leasesPath}/fees.once`);
    const copy = { metadata: { name: "fees.once" }, spec: body.spec };
    await askKubernetes(server.port, "POST", leasesPath.replace("default", "production"), copy);
    expect(await runIn("production")).toEqual({ hasRun: false, reason: "done" });
  });

  test("names the missing permission in a few words, the same each time", async () => {
    const store = kubernetes(await openLeases(server.port, kubernetesTokens.app), inDefault);
    const read = (): Promise<unknown> => store.read("cron", never()).catch(String);
    const [first, second] = [await read(), await read()];
    expect(first).toMatch(/^.*403 .*cannot get resource "leases".*\nAllow get, create and update[^\n]*$/);
    expect(second).toBe(first);
    expect(String(first).length).toBeLessThan(400);
  });

  test("refuses what a Lease cannot hold", async () => {
    for (const name of ["sendInvoices", "..", "a/b", "a".repeat(254)]) {
      await expect(kubernetes(api, inDefault).read(name, never())).rejects.toThrow(/takes no Lease with the name/);
    }
    const late = { ...record, epoch: 2 ** 31 + 1 };
    await expect(kubernetes(api, inDefault).write("late", late, null, never())).rejects.toThrow(/firstEpoch/);
    expect(() => kubernetes(api, { namespace: "Shop" })).toThrow(/namespace is "Shop"/);
    expect(() => kubernetes({} as never, inDefault)).toThrow(/CoordinationV1Api/);
  });

  test("closes the socket of a request that is given up", async () => {
    const silent = createServer().listen(0, "127.0.0.1");
    onTestFinished(() => void silent.close());
    await once(silent, "listening");
    const store = kubernetes(await openLeases((silent.address() as { port: number }).port), inDefault);
    const controller = new AbortController();
    const reading = store.read("cron", controller.signal).catch(() => "given up");
    const [socket] = (await once(silent, "connection")) as [Socket];
    const closed = new Promise((resolve) => socket.on("error", () => {}).on("close", resolve));
    socket.resume();
    controller.abort();
    await closed;
    expect(await reading).toBe("given up");
  });
});
