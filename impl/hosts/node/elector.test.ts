import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { isBullyMessage } from "../../../spec/algorithms/bully/messages.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { bullyModel } from "../../algorithms/bully/model.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, type Elector, type ElectorOptions } from "./index.ts";

const open: Elector[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((elector) => elector.close()));
});

const raft = { algorithm: raftModel, isMessage: isRaftMessage, tickMs: 20 };
const scratch = (): string => mkdtempSync(join(tmpdir(), "interregnum-elector-"));

async function addresses(size: number): Promise<Readonly<Record<number, string>>> {
  const ports = await freePorts(size);
  return Object.fromEntries(ports.map((port, i) => [i + 1, `127.0.0.1:${port}`]));
}

async function begun(options: ElectorOptions<never>): Promise<Elector> {
  const elector = await createElector(options);
  open.push(elector);
  return elector;
}

async function three(options: object = raft): Promise<readonly [Elector, Elector, Elector]> {
  const processes = await addresses(3);
  const dataDir = scratch();
  const all = [1, 2, 3].map((id) => begun({ id, processes, dataDir, ...options } as unknown as ElectorOptions<never>));
  return (await Promise.all(all)) as [Elector, Elector, Elector];
}

const leaderOf = (electors: readonly Elector[]): Elector | undefined => electors.find(({ reign }) => reign !== null);
const followed = (electors: readonly Elector[]): boolean => {
  const leader = leaderOf(electors);
  return leader !== undefined && electors.every(({ leadership }) => leadership.leader === leader.id);
};

describe("an election between processes", () => {
  test("has one leader with an epoch; if it is closed, its signal aborts, and another one leads a later epoch", async () => {
    const electors = await three();
    expect(await until(() => followed(electors), 20_000)).toBe(true);
    const leader = leaderOf(electors)!;
    const { epoch, signal } = leader.reign!;
    const others = electors.filter((elector) => elector !== leader);
    await leader.close();
    expect(signal.aborted).toBe(true);
    expect(leader.reign).toBeNull();
    expect(await until(() => leaderOf(others) !== undefined, 20_000)).toBe(true);
    expect(leaderOf(others)!.reign!.epoch).toBeGreaterThan(epoch!);
  });

  test("continues after a resignation, and the process that resigned takes part again", async () => {
    const electors = await three();
    await until(() => followed(electors), 20_000);
    const old = leaderOf(electors)!;
    const heard: string[] = [];
    old.on("lost", () => heard.push(`lost, signal ${old.reign === null}`));
    old.resign();
    expect(heard).toEqual(["lost, signal true"]);
    // On a busy machine its successor may lose the lead again, and then anybody may win.
    old.on("leader", () => old.resign());
    expect(
      await until(() => leaderOf(electors) !== undefined && leaderOf(electors) !== old && followed(electors), 20_000),
    ).toBe(true);
  });

  test("continues without a disconnected process, and includes it again when it is back", {
    tags: ["long", "gate"],
  }, async () => {
    const electors = await three();
    await until(() => followed(electors), 20_000);
    const cut = leaderOf(electors)!;
    const others = electors.filter((elector) => elector !== cut);
    cut.cutOff(others.map(({ id }) => id));
    expect(await until(() => leaderOf(others) !== undefined, 20_000)).toBe(true);
    cut.cutOff([]);
    expect(await until(() => followed(electors), 20_000)).toBe(true);
  });

  test("also works without epochs: with Bully the highest process leads", async () => {
    const electors = await three({ algorithm: bullyModel, isMessage: isBullyMessage, tickMs: 20 });
    expect(await until(() => followed(electors), 20_000)).toBe(true);
    expect(leaderOf(electors)!.id).toBe(3);
    expect(leaderOf(electors)!.reign!.epoch).toBeUndefined();
  });

  test("with one process is won by this one", async () => {
    const elector = await begun({
      id: 1,
      processes: await addresses(1),
      dataDir: scratch(),
      ...raft,
    } as unknown as ElectorOptions<never>);
    expect(await until(() => elector.reign !== null, 20_000)).toBe(true);
  });

  test("is not disturbed by a listener that throws", async () => {
    const errors: unknown[] = [];
    const electors = await three({ ...raft, onError: (error: unknown) => errors.push(error) });
    for (const elector of electors) {
      elector.on("follower", () => {
        throw new Error("thrown by a listener");
      });
    }
    expect(await until(() => followed(electors) && errors.length >= 2, 20_000)).toBe(true);
  });

  test("works with names of processes, and reports its state in log lines and in metrics", async () => {
    const told: string[] = [];
    const [one, two] = Object.values(await addresses(2));
    const processes = { "web-0": one!, "web-1": two! };
    const dataDir = scratch();
    for (const id of ["web-0", "web-1"])
      open.push(await createElector({ id, processes, dataDir, tickMs: 20, log: (line) => told.push(line) }));
    expect(await until(() => followed(open), 20_000)).toBe(true);
    expect(["web-0", "web-1"]).toContain(open[0]!.nameOf(open[0]!.leadership.leader!));
    expect(told).toEqual(expect.arrayContaining(["process web-0 is connected", "process web-1 is connected"]));
    expect(told.at(-1)).toMatch(/^process web-[01] leads, epoch \d+$/);
    expect(open.map(({ metrics }) => metrics).join("")).toMatch(
      /interregnum_leads\{cluster="interregnum",process="web-[01]"\} 1\n/,
    );
  });

  test("writes a log for each boot if this is on", async () => {
    const logDir = scratch();
    const electors = await three({ ...raft, logDir });
    await until(() => followed(electors), 20_000);
    await Promise.all(electors.map((elector) => elector.close()));
    expect(readdirSync(logDir).sort()).toEqual(
      [1, 2, 3].map((id) => expect.stringMatching(`^process-${id}-\\d+\\.ndjson$`)),
    );
  });
});

describe("an elector is refused", () => {
  const options = (change: object): ElectorOptions<never> =>
    ({
      id: 1,
      processes: { 1: "127.0.0.1:7001", 2: "127.0.0.1:7002" },
      dataDir: scratch(),
      ...raft,
      ...change,
    }) as unknown as ElectorOptions<never>;

  test.each([
    ["option", { id: 3 }, /id is 3, and processes names 1, 2/],
    ["option", { processes: { 1: "127.0.0.1:7001", 0: "127.0.0.1:7002" } }, /numbered 0/],
    ["option", { tickMs: 0 }, /tickMs is 0/],
    ["option", { tickMs: 1e9 }, /tickMs is 1000000000\nGive at most 178956970/],
    ["option", { tickMs: "fast" }, /tickMs is "fast"\nGive a number/],
    ["option", { id: "web-0" }, /id is web-0, and processes names 1, 2/],
    ["option", { processes: undefined }, /processes is missing/],
    ["option", { processes: { 1: "127.0.0.1:7001", 2: "127.0.0.1:7001" } }, /gives the address 127.0.0.1:7001 twice/],
    ["option", { processes: { 1: "127.0.0.1:7001", "01": "127.0.0.1:7002" } }, /names 01 twice/],
    ["option", { firstEpoch: -1 }, /firstEpoch is -1/],
    ["option", { queueMost: 0.5 }, /queueMost is 0.5/],
    ["option", { cluster: "" }, /cluster is empty/],
    ["option", { dataDir: "" }, /dataDir is missing/],
    ["option", { algorithm: { protocol: raftModel.protocol }, isMessage: undefined }, /isMessage is missing/],
    ["address", { processes: { 1: "127.0.0.1:7001", 2: "7002" } }, /address of process 2 is “7002”/],
    ["address", { processes: { 1: "127.0.0.1:70010", 2: "[::1]:7002" } }, /70010/],
    ["insecure", { processes: { 1: "127.0.0.1:7001", 2: "10.0.0.2:7002" } }, /10\.0\.0\.2:7002 can be reached/],
    ["insecure", { listen: "0.0.0.0:7001", credentials: null, insecure: "false" }, /there are no credentials/],
    ["insecure", { listen: "0.0.0.0:7001" }, /0\.0\.0\.0:7001 can be reached/],
  ])("%s: %j", async (code, change, message) => {
    await expect(createElector(options(change))).rejects.toMatchObject({
      code,
      message: expect.stringMatching(message),
    });
  });

  test.each(["raft", "raft-production"])("but not if the directory is from a related algorithm: %s", async (name) => {
    const processes = await addresses(1);
    const dataDir = scratch();
    const own = { id: 1, processes, dataDir, tickMs: 20, firstEpoch: 0 };
    const other = { ...own, ...raft } as unknown as ElectorOptions<never>;
    const [first, second] = name === "raft" ? [other, own] : [own, other];
    const before = await createElector(first as typeof own);
    const { epoch } = (await before.whenLeader())!;
    await before.close();
    const after = await createElector(second as typeof own);
    open.push(after);
    expect((await after.whenLeader())!.epoch).toBe(epoch! + 1);
  });

  test("if its address is in use", async () => {
    const processes = await addresses(1);
    await begun(options({ processes }));
    await expect(createElector(options({ processes }))).rejects.toMatchObject({
      code: "listen",
      message: expect.stringMatching(/runs already/),
    });
  });

  test("if its disk is damaged, and then its address is free again", async () => {
    const processes = await addresses(1);
    const dataDir = scratch();
    writeFileSync(join(dataDir, "process-1.json"), "what is this");
    await expect(createElector(options({ processes, dataDir }))).rejects.toMatchObject({ code: "disk-damaged" });
    await begun(options({ processes }));
  });
});
