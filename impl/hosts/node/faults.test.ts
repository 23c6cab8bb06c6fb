/** Faults between processes that once left an election without a leader, or with two. */
import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { connect, createServer, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { plainParameters } from "../../algorithms/raft-production/index.ts";
import { type Frame, greeting } from "../portable/frames.ts";
import { hostTime } from "../portable/time.ts";
import { encoded, FrameReader } from "../test/frames.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, type DefaultElectorOptions, type Elector } from "./index.ts";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  await Promise.all(cleanups.splice(0).map((cleanup) => cleanup()));
});

const scratch = (): string => mkdtempSync(join(tmpdir(), "interregnum-faults-"));
const addresses = async (size: number): Promise<Readonly<Record<number, string>>> =>
  Object.fromEntries((await freePorts(size)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
const only = <T>(record: Readonly<Record<number, T>>, ...ids: readonly number[]): Readonly<Record<number, T>> =>
  Object.fromEntries(ids.map((id) => [id, record[id]!]));

async function begun(options: DefaultElectorOptions): Promise<Elector> {
  const elector = await createElector({ tickMs: 50, onError: () => {}, ...options });
  cleanups.push(() => elector.close());
  return elector;
}

const leaders = (electors: readonly Elector[]): readonly Elector[] => electors.filter(({ reign }) => reign !== null);
const followed = (electors: readonly Elector[]): boolean => {
  const [leader] = leaders(electors);
  return leader !== undefined && electors.every(({ leadership }) => leadership.leader === leader.id);
};
/** Blocks this thread. */
function block(ms: number): void {
  for (const end = performance.now() + ms; performance.now() < end; );
}

/**
 * A proxy between processes. On request it drops all traffic of current connections without closing
 * them.
 */
async function forgetful(port: number): Promise<{ readonly port: number; readonly forget: () => void }> {
  const pairs = new Set<{ isForgotten: boolean; readonly ends: readonly Socket[] }>();
  const server: Server = createServer((near) => {
    const far = connect(port, "127.0.0.1");
    const pair = { isForgotten: false, ends: [near, far] };
    pairs.add(pair);
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      from.on("data", (bytes) => pair.isForgotten || to.write(bytes));
      from.on("close", () => pair.isForgotten || to.destroy());
      from.on("error", () => {});
    }
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  cleanups.push(() => {
    for (const { ends } of pairs) for (const end of ends) end.destroy();
    server.close();
  });
  const forget = (): void => {
    for (const pair of pairs) pair.isForgotten = true;
  };
  return { port: (server.address() as { port: number }).port, forget };
}

describe("a connection", () => {
  test("that no longer forwards anything is replaced, and the election continues", {
    tags: ["long", "gate"],
  }, async () => {
    const processes = await addresses(3);
    // Either process may open the connection.
    const toFirst = await forgetful(Number(processes[1]!.split(":")[1]));
    const toSecond = await forgetful(Number(processes[2]!.split(":")[1]));
    const dataDir = scratch();
    const founders = await Promise.all([1, 2, 3].map((id) => begun({ id, processes, dataDir })));
    expect(await until(() => followed(founders), 20_000)).toBe(true);
    await Promise.all(founders.map((elector) => elector.close()));
    // Process 3 is down, so 1 and 2 need each other.
    const first = await begun({
      id: 1,
      processes: { ...processes, 2: `127.0.0.1:${toSecond.port}` },
      dataDir,
    });
    const electors = [
      first,
      await begun({ id: 2, processes: { ...processes, 1: `127.0.0.1:${toFirst.port}` }, dataDir }),
    ];
    expect(await until(() => followed(electors), 20_000)).toBe(true);
    toFirst.forget();
    toSecond.forget();
    const silent = (): number => electors.reduce((sum, { counters }) => sum + (counters.refused.silent ?? 0), 0);
    expect(await until(() => silent() > 0, 20_000)).toBe(true);
    expect(await until(() => first.connected.includes(2) && followed(electors), 20_000)).toBe(true);
  });
});

test("a message that may be older than a few ticks is not delivered, but a recent one is", {
  tags: ["long", "gate"],
}, async () => {
  const processes = await addresses(2);
  const elector = await begun({ id: 2, processes, dataDir: scratch() });
  expect(await until(() => elector.counters.writes > 0, 20_000)).toBe(true);
  const socket = connect(Number(processes[2]!.split(":")[1]), "127.0.0.1");
  cleanups.push(() => socket.destroy());
  const decoder = new FrameReader();
  const heard: Frame[] = [];
  socket.on("data", (bytes) => heard.push(...decoder.push(bytes).frames));
  const send = (kind: Frame["kind"], content: unknown, toIncarnation: number | null = null): void => {
    const frame = { cluster: "interregnum", from: 1, incarnation: 1, to: 2, toIncarnation, kind, content };
    socket.write(encoded(frame)!);
  };
  const last = (kind: Frame["kind"]): Frame | undefined => heard.findLast((frame) => frame.kind === kind);
  send("hello", "raft-production", greeting);
  expect(await until(() => last("terms") !== undefined, 20_000)).toBe(true);
  send("terms", last("terms")!.content);
  expect(await until(() => elector.connected.includes(1), 20_000)).toBe(true);
  // For a second, this end sends signs of life, but does not confirm that it has received anything.
  for (let at = 1; at <= 10; at++) {
    send("pulse", [at, 0]);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  const message = { type: "AppendEntriesResponse", term: 1, report: { roster: null, wish: [1, 2], floor: 0 } };
  const { received } = elector.counters;
  send("message", message);
  expect(await until(() => elector.counters.refused["too old"] === 1, 20_000)).toBe(true);
  expect(elector.counters.received).toBe(received);
  const [now] = last("pulse")!.content as readonly number[];
  send("pulse", [11, now]);
  send("message", message);
  expect(await until(() => elector.counters.received > received, 20_000)).toBe(true);
});

test("after a long computation, messages that have arrived are read before overdue timers run", async () => {
  const order: string[] = [];
  const server = createServer((socket) => socket.on("data", () => order.push("heartbeat")));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const socket = connect((server.address() as { port: number }).port, "127.0.0.1");
  cleanups.push(
    () => socket.destroy(),
    () => server.close(),
  );
  await new Promise<void>((resolve) => socket.write("hello", () => resolve()));
  expect(await until(() => order.length === 1, 20_000)).toBe(true);
  hostTime.wait(20, () => order.push("timer"));
  socket.write("heartbeat");
  block(100);
  expect(await until(() => order.length === 3, 20_000)).toBe(true);
  expect(order.slice(1)).toEqual(["heartbeat", "timer"]);
});

describe("two processes with the same number", () => {
  test("do not take part together: the later one is refused and reports why, until the other one has ended", {
    tags: ["long", "gate"],
  }, async () => {
    const processes = await addresses(4);
    const three = only(processes, 1, 2, 3);
    const errors: unknown[] = [];
    const electors = await Promise.all([1, 2, 3].map((id) => begun({ id, processes: three, dataDir: scratch() })));
    expect(await until(() => followed(electors), 20_000)).toBe(true);
    const again = await begun({
      id: 2,
      processes: { ...three, 2: processes[4]! },
      dataDir: scratch(),
      onError: (error) => errors.push(error),
    });
    expect(await until(() => errors.length > 0, 20_000)).toBe(true);
    expect(errors).toEqual([
      expect.objectContaining({
        code: "duplicate",
        message: expect.stringMatching(/process [13] refuses process 2: the same process runs already/),
      }),
    ]);
    expect([again.reign, again.leadership.leader]).toEqual([null, null]);
    await electors[1]!.close();
    expect(await until(() => again.connected.includes(3), 20_000)).toBe(true);
  });

  test("that start together: the one that is not at the address takes no part, and reports why", {
    tags: ["long", "gate"],
  }, async () => {
    const processes = await addresses(4);
    const errors: unknown[] = [];
    const shared = { processes: only(processes, 1, 2, 3) };
    const onError = (error: unknown): unknown => errors.push(error);
    const starting = [1, 2, 3].map((id) => begun({ id, ...shared, dataDir: scratch() }));
    const twin = await begun({ id: 2, ...shared, listen: processes[4]!, dataDir: scratch(), onError });
    const electors = await Promise.all(starting);
    expect(await until(() => followed(electors) && errors.length > 0, 20_000)).toBe(true);
    expect(errors[0]).toMatchObject({
      code: "duplicate",
      message: expect.stringMatching(/another program answers at the address of process 2/),
    });
    expect([twin.connected, twin.reign]).toEqual([[], null]);
    await electors[1]!.close();
    expect(await until(() => twin.connected.includes(3), 20_000)).toBe(true);
  });

  test("are not suspected if a proxy leads from the address of a process to where it listens", async () => {
    const [port] = await freePorts(1);
    const processes = { 1: `127.0.0.1:${(await forgetful(port!)).port}` };
    const errors: unknown[] = [];
    const onError = (error: unknown): unknown => errors.push((error as { code: string }).code);
    await (await begun({ id: 1, processes, listen: `127.0.0.1:${port}`, dataDir: scratch(), onError })).whenLeader();
    expect(errors).not.toContain("duplicate");
  });
});

describe("processes that were started differently", () => {
  test("with other parameters: the later one is ignored, and reports both values", {
    tags: ["long", "gate"],
  }, async () => {
    const processes = await addresses(3);
    const errors: unknown[] = [];
    const electors = await Promise.all([1, 2, 3].map((id) => begun({ id, processes, dataDir: scratch() })));
    expect(await until(() => followed(electors), 20_000)).toBe(true);
    await electors[2]!.close();
    const { raftProductionModelWith } = await import("../../algorithms/raft-production/model.ts");
    const { isRaftProductionMessage: isMessage } = await import("../../../spec/algorithms/raft-production/messages.ts");
    const other = await createElector({
      id: 3,
      processes,
      dataDir: scratch(),
      tickMs: 50,
      algorithm: raftProductionModelWith({ preVote: false }),
      isMessage,
      onError: (error) => errors.push(error),
    });
    cleanups.push(() => other.close());
    expect(await until(() => errors.length > 0, 20_000)).toBe(true);
    expect(errors[0]).toMatchObject({
      code: "parameters",
      message: expect.stringMatching(/"preVote":false.* here, .*"preVote":true.* there/),
    });
    expect(other.leadership.leader).toBeNull();
  });

  test("with other parameters, one after the other: the majority continues, whichever was first", async () => {
    const processes = await addresses(3);
    const dataDir = scratch();
    const parameters = { ...plainParameters, preVote: true };
    const first = await Promise.all([1, 2, 3].map((id) => begun({ id, processes, dataDir })));
    expect(await until(() => followed(first), 20_000)).toBe(true);
    await Promise.all(first.map((elector) => elector.close()));
    const old = await begun({ id: 1, processes, dataDir });
    const moved = await Promise.all([2, 3].map((id) => begun({ id, processes, dataDir, parameters })));
    expect(await until(() => followed(moved), 20_000)).toBe(true);
    expect(old.reign).toBeNull();
    await old.close();
    moved.push(await begun({ id: 1, processes, dataDir, parameters }));
    expect(await until(() => followed(moved), 20_000)).toBe(true);
  });

  test("while the list changes from 3 to 5, one process after the other: one leader at a time, with increasing epochs", {
    tags: "long",
  }, async () => {
    const five = await addresses(5);
    const three = only(five, 1, 2, 3);
    const dataDir = scratch();
    const electors = new Map<number, Elector>();
    const start = async (id: number, processes: Readonly<Record<number, string>>): Promise<void> => {
      electors.set(id, await begun({ id, processes, dataDir }));
    };
    for (const id of [1, 2, 3]) await start(id, three);
    expect(await until(() => followed([...electors.values()]), 20_000)).toBe(true);
    const seen: number[] = [];
    const look = setInterval(() => {
      const epochs = leaders([...electors.values()]).map(({ reign }) => reign?.epoch ?? 0);
      seen.push(epochs.length);
    }, 5);
    cleanups.push(() => clearInterval(look));
    const before = leaders([...electors.values()])[0]!.reign!.epoch!;
    for (const id of [3, 4, 5, 2, 1]) {
      await electors.get(id)?.close();
      await start(id, five);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
    expect(await until(() => followed([...electors.values()]), 20_000)).toBe(true);
    expect(Math.max(...seen)).toBe(1);
    expect(leaders([...electors.values()])[0]!.reign!.epoch).toBeGreaterThan(before);
  });
});

describe("epochs", () => {
  test("keep increasing if all files were lost, and begin at firstEpoch if it is set", {
    tags: ["long", "gate"],
  }, async () => {
    const processes = await addresses(1);
    const epochOf = async (options: Partial<DefaultElectorOptions>): Promise<number> => {
      const elector = await begun({ id: 1, processes, dataDir: scratch(), ...options });
      const reign = await elector.whenLeader();
      await elector.close();
      return reign!.epoch!;
    };
    const first = await epochOf({});
    await new Promise((resolve) => setTimeout(resolve, 600));
    expect(await epochOf({})).toBeGreaterThan(first);
    expect(await epochOf({ firstEpoch: 7 })).toBe(8);
  });
});

test("a leader that closes transfers the lead: its successor stands because it is told to", {
  tags: "long",
}, async () => {
  const processes = await addresses(3);
  const [dataDir, logDir] = [scratch(), scratch()];
  const electors = await Promise.all([1, 2, 3].map((id) => begun({ id, processes, dataDir, logDir, tickMs: 1_000 })));
  expect(await until(() => followed(electors), 60_000)).toBe(true);
  const [leader] = leaders(electors);
  const others = electors.filter((elector) => elector !== leader);
  const term = leader!.reign!.epoch! + 1;
  const closing = leader!.close();
  expect(leader!.reign).toBeNull();
  await closing;
  expect(await until(() => leaders(others).length === 1, 20_000)).toBe(true);

  const log = readdirSync(logDir).find((file) => file.startsWith(`process-${leaders(others)[0]!.id}-`))!;
  const lines = readFileSync(join(logDir, log), "utf8").trimEnd().split("\n");
  const candidacy = lines.find((line) => line.includes('"RequestVote"') && line.includes(`"term":${term}`));
  expect(JSON.parse(candidacy!).event).toMatchObject({ from: leader!.id, message: { type: "TimeoutNow" } });
});

test("a leader that resigns and is closed twice at the same time is closed", { tags: ["long", "gate"] }, async () => {
  const processes = await addresses(2);
  const dataDir = scratch();
  const electors = await Promise.all([1, 2].map((id) => begun({ id, processes, dataDir })));
  expect(await until(() => followed(electors), 20_000)).toBe(true);
  const [leader] = leaders(electors);
  leader!.resign();
  await Promise.all([leader!.close(), leader!.close()]);
  expect([leader!.reign, leader!.connected]).toEqual([null, []]);
});

test("a leader that was paused for too long no longer leads when its reign is read", {
  tags: ["long", "gate"],
}, async () => {
  const processes = await addresses(2);
  const dataDir = scratch();
  const electors = await Promise.all([1, 2].map((id) => begun({ id, processes, dataDir })));
  expect(await until(() => followed(electors), 20_000)).toBe(true);
  const [leader] = leaders(electors);
  const { signal } = leader!.reign!;
  block(400);
  expect([signal.aborted, leader!.reign, signal.aborted]).toEqual([false, null, true]);
});
