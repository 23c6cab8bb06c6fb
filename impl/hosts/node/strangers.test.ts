/** Over TCP, the addresses tell a process of the cluster from one of another installation. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { freePorts } from "../test/ports.ts";
import { TcpAddressBook } from "./address-book.ts";
import { createElector, createObserver, type Elector, type HostError } from "./index.ts";

const until = (holds: () => unknown): Promise<unknown> => vi.waitUntil(holds, 30_000);

/** Starts a process without a file. The processes are numbered by the places of their ports. */
async function start(id: number, ports: readonly (number | undefined)[], said: string[] = []): Promise<Elector> {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-strangers-"));
  const processes = Object.fromEntries(ports.flatMap((port, i) => (port ? [[i + 1, `127.0.0.1:${port}`]] : [])));
  const note = (error: unknown): unknown => said.push((error as HostError).code);
  const elector = await createElector({ id, processes, dataDir, tickMs: 50, onError: note, onWarning: note });
  onTestFinished(async () => {
    await elector.close();
    rmSync(dataDir, { recursive: true });
  });
  return elector;
}

/** Founds a cluster of the first two processes. A third one in the list takes part in that, and is then gone. */
async function found(ports: readonly number[], said: string[] = []): Promise<readonly Elector[]> {
  const all = await Promise.all(ports.map((_, index) => start(index + 1, ports, said)));
  await until(() => all.every(({ isReady }) => isReady));
  await all[2]?.close();
  return all.slice(0, 2);
}

test("A new installation on a reused address joins no stranger, and disturbs none", {
  tags: ["long", "gate"],
}, async () => {
  const [a, b, reused, c, d] = await freePorts(5);
  const said: string[] = [];
  const ours = await found([a!, b!, reused!], said);
  const stranger = await start(3, [c, d, reused]);
  await until(() => stranger.counters.refused["another cluster"]);
  expect(stranger.connected).toEqual([]);
  for (const id of [1, 2]) await start(id, [c, d, reused]);
  await until(() => stranger.isReady && said.includes("members"));
  expect(ours.flatMap(({ connected }) => connected)).not.toContain(3);
  expect(said).not.toContain("duplicate");
});

test("A replaced machine joins from a new address", { tags: ["long", "gate"] }, async () => {
  const [a, b, old, moved] = await freePorts(4);
  await found([a!, b!, old!]);
  const replaced = await start(3, [a, b, moved]);
  await until(() => replaced.isReady && replaced.connected.length === 2);
  expect(replaced.counters.refused["another cluster"]).toBeUndefined();
});

test("A newcomer learns the address of a voter that it does not list", { tags: ["long", "gate"] }, async () => {
  const [a, b, c] = await freePorts(3);
  await found([a!, b!]);
  const newcomer = await start(3, [a, undefined, c]);
  await expect.poll(() => newcomer.connected, { timeout: 30_000 }).toEqual([1, 2]);
});

test("An observer names a leader that it does not list", async () => {
  const [a, b] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`) as [string, string];
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-strangers-"));
  const enter = (id: string): Promise<Elector> =>
    createElector({ id, processes: { a, b }, dataDir, tickMs: 50, mayLead: id === "b" });
  const electors = [await enter("a"), await enter("b")];
  const observer = await createObserver({ processes: { a } });
  onTestFinished(async () => {
    await Promise.all([observer, ...electors].map((each) => each.close()));
    rmSync(dataDir, { recursive: true });
  });
  expect(await until(() => observer.leaderName)).toBe("b");
});

test.each([
  ["[::1]:7000", false, true],
  ["10.0.0.1:7000", false, false],
  ["10.0.0.1:7000", true, true],
  ["no address", true, false],
])("The address %s, if other machines are allowed (%s), is learned: %s", (address, allows, isLearned) => {
  const book = new TcpAddressBook(new Map(), allows);
  expect([book.learn("web-3", address), book.find("web-3")]).toEqual([isLearned, isLearned ? address : null]);
});
