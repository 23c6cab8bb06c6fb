import { mkdtempSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { isSynodMessage } from "../../algorithms/synod/index.ts";
import { synodModel } from "../../algorithms/synod/model.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, createObserver, type Elector, type Observer, type ObserverOptions } from "./index.ts";

const open: { close(): Promise<void> }[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((each) => each.close()));
});

async function addresses(): Promise<Readonly<Record<string, string>>> {
  const ports = await freePorts(3);
  return Object.fromEntries(ports.map((port, i) => [`web-${i}`, `127.0.0.1:${port}`]));
}

async function three(processes: Readonly<Record<string, string>>, options: object = {}): Promise<readonly Elector[]> {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-observed-"));
  const electors = await Promise.all(
    Object.keys(processes).map((id) => createElector({ id, processes, dataDir, tickMs: 30, ...options })),
  );
  open.push(...electors);
  return electors;
}

async function observer(options: ObserverOptions): Promise<Observer<AbortSignal>> {
  const made = await createObserver(options);
  open.push(made);
  return made;
}

describe("an observer of processes", () => {
  test("knows the leader, even if it starts first, and after a change", { tags: ["long", "gate"] }, async () => {
    const processes = await addresses();
    const early = await observer({ processes });
    expect(early.leadership).toEqual({ leader: null });
    const electors = await three(processes);
    await early.whenLed();
    const late = await observer({ processes });
    const agree = (): boolean => {
      const leader = electors.find(({ reign }) => reign !== null);
      return [early, late].every(
        ({ leadership, leaderName }) =>
          leader !== undefined && leadership.epoch === leader.reign?.epoch && leaderName === leader.nameOf(leader.id),
      );
    };
    expect(await until(agree, 20_000)).toBe(true);
    const first = late.leaderName;
    await electors.find(({ reign }) => reign !== null)!.close();
    expect(await until(() => late.leaderName !== first && agree(), 20_000)).toBe(true);
    // It is not a process of the election.
    expect(electors.every(({ connected }) => connected.length <= 2)).toBe(true);
  });

  test("knows of no leader when all processes are gone", async () => {
    const processes = await addresses();
    const electors = await three(processes);
    const watching = await observer({ processes });
    await watching.whenLed();
    await Promise.all(electors.map((elector) => elector.close()));
    expect(await until(() => watching.leaderName === null, 20_000)).toBe(true);
  });

  test("does not name a dead leader that the other processes still follow", { tags: "long" }, async () => {
    const processes = await addresses();
    const quiet = { onWarning: (): void => {}, onError: (): void => {} };
    const electors = await three(processes, { algorithm: synodModel, isMessage: isSynodMessage, ...quiet });
    await Promise.all(electors.map((elector) => elector.withLeader(() => {})));
    const leader = electors.find(({ reign }) => reign !== null)!;
    const others = electors.filter((elector) => elector !== leader);
    await leader.close();
    expect(await until(() => others.every(({ connected }) => !connected.includes(leader.id)), 20_000)).toBe(true);
    expect((await observer({ processes })).leaderName).toBeNull();
    expect(others.map(({ leadership }) => leadership.leader)).toEqual([leader.id, leader.id]);
  });

  test("reports once why it is refused", { tags: ["long", "gate"] }, async () => {
    const processes = await addresses();
    await three(processes);
    const errors: unknown[] = [];
    const stranger = await observer({ processes, cluster: "another", onError: (error) => errors.push(error) });
    expect(await until(() => errors.length > 0, 20_000)).toBe(true);
    expect(String(errors[0])).toMatch(/process web-\d refuses this observer: another cluster/);
    await new Promise((resolve) => setTimeout(resolve, 600));
    expect([errors.length, stranger.leaderName]).toEqual([1, null]);
  });

  test("ignores processes with invalid answers", { tags: ["long", "gate"] }, async () => {
    const server = createServer((socket) => socket.on("error", () => {}).end("HTTP/1.1 400 Bad Request\r\n\r\n"));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as { readonly port: number };
    const watching = await observer({ processes: { "web-0": `127.0.0.1:${port}` } });
    expect(watching.leadership).toEqual({ leader: null });
    server.close();
  });

  test.each([
    [{}, { message: expect.stringContaining("processes names nobody") }],
    [{ processes: { "web-0": "here" } }, { code: "address", message: expect.stringContaining("web-0") }],
    [{ processes: { "web-0": "10.0.0.1:7000" } }, { code: "insecure" }],
  ])("refuses wrong options: %o", async (options, error) => {
    await expect(createObserver(options as ObserverOptions)).rejects.toMatchObject(error);
  });
});
