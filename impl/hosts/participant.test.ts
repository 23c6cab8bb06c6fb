/** Tests the common interface of all electors with the one in memory. */
import { describe, expect, test } from "vitest";
import { raftModel } from "../algorithms/raft/model.ts";
import { createMemoryCluster, type MemoryCluster, type MemoryProcess, type Participant } from "./memory/index.ts";

const led = (
  onError?: (error: unknown) => void,
): { readonly cluster: MemoryCluster; readonly leader: MemoryProcess } => {
  const cluster = createMemoryCluster({
    algorithm: raftModel,
    size: 3,
    seed: 1,
    ...(onError === undefined ? {} : { onError }),
  });
  cluster.advance(20);
  return { cluster, leader: cluster.leaders[0]! };
};
/** Lets time pass until this process leads. Leaders before it are restarted. */
function crown(cluster: MemoryCluster, process: MemoryProcess): void {
  for (let tick = 0; process.reign === null; tick++) {
    if (tick > 2_000) throw new Error(`process ${process.id} does not lead`);
    for (const other of cluster.leaders) other.restart();
    cluster.advance(1);
  }
}
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe("a new listener is called at once", () => {
  test("that this process leads", () => {
    const { leader } = led();
    const epochs: unknown[] = [];
    leader.on("leader", ({ epoch, signal }) => epochs.push([epoch, signal.aborted]));
    expect(epochs).toEqual([[leader.reign!.epoch, false]]);
  });

  test("that another process leads, unless it has crashed since then", () => {
    const { cluster, leader } = led();
    const follower = cluster.processes.find((process) => process !== leader)!;
    const heard: unknown[] = [];
    follower.on("follower", (event) => heard.push(event));
    follower.on("leader", (event) => heard.push(event));
    expect(heard).toEqual([{ leader: leader.id, epoch: leader.reign!.epoch }]);
    follower.crash();
    follower.on("follower", (event) => heard.push(event));
    expect(heard).toHaveLength(1);
  });
});

describe("lead", () => {
  test("runs the work in each reign, including the current one, and ends once the process is closed", async () => {
    const { cluster, leader } = led();
    const runs: unknown[] = [];
    let isOver = false;
    const participant: Participant<AbortSignal> = leader;
    void participant.lead(({ epoch }) => void runs.push(epoch)).then(() => (isOver = true));
    const first = leader.reign!.epoch!;
    expect(runs).toEqual([first]);
    leader.restart();
    crown(cluster, leader);
    expect(runs).toEqual([first, leader.reign!.epoch]);
    await settled();
    expect(isOver).toBe(false);
    leader.close();
    await settled();
    expect(isOver).toBe(true);
  });

  test("waits for the end of a run before the next one, and ends with the last one", async () => {
    const { cluster, leader } = led();
    const ends: (() => void)[] = [];
    let isOver = false;
    void leader.lead(() => new Promise<void>((end) => ends.push(end))).then(() => (isOver = true));
    leader.restart();
    crown(cluster, leader);
    expect(ends).toHaveLength(1);
    ends[0]!();
    await settled();
    expect(ends).toHaveLength(2);
    leader.close();
    await settled();
    expect(isOver).toBe(false);
    ends[1]!();
    await settled();
    expect(isOver).toBe(true);
  });

  test.each([
    [
      "throws",
      () => {
        throw new Error("no database");
      },
    ],
    ["rejects", () => Promise.reject(new Error("no database"))],
  ])("gives up the lead where the work %s, and tells why", async (_, work) => {
    const errors: unknown[] = [];
    const { cluster, leader } = led((error) => errors.push(error));
    void leader.lead(work);
    await settled();
    expect(leader.reign).toBeNull();
    expect(errors).toEqual([new Error("no database")]);
    cluster.advance(10);
    expect(cluster.leaders.map(({ id }) => id)).not.toContain(leader.id);
    expect(cluster.leaders).toHaveLength(1);
  });

  test("ignores the error of work that its signal aborts, but reports other errors", async () => {
    const errors: unknown[] = [];
    const { leader } = led((error) => errors.push(error));
    const broken = (reason: (signal: AbortSignal) => unknown) =>
      leader.lead(
        ({ signal }) =>
          new Promise((_, reject) => signal.addEventListener("abort", () => reject(reason(signal)), { once: true })),
      );
    void broken((signal) => signal.reason);
    void broken(() => new Error("half written"));
    leader.crash();
    await settled();
    expect(errors).toEqual([new Error("half written")]);
  });
});

describe("whenLeader", () => {
  test("waits for the reign, and returns at once if there is one", async () => {
    const { cluster, leader } = led();
    expect(await leader.whenLeader()).toBe(leader.reign);
    const other = cluster.processes.find((process) => process !== leader)!;
    const waiting = other.whenLeader();
    crown(cluster, other);
    expect(await waiting).toBe(other.reign);
  });

  test("is null if the process is closed before that", async () => {
    const { cluster, leader } = led();
    const other = cluster.processes.find((process) => process !== leader)!;
    const waiting = other.whenLeader();
    other.close();
    expect([await waiting, await other.whenLeader()]).toEqual([null, null]);
    await other.lead(() => expect.unreachable("a closed process has no work"));
  });
});

describe("an observer", () => {
  test("knows the leader, and gets each change", async () => {
    const { cluster, leader } = led();
    const observer = cluster.observe();
    const heard: unknown[] = [];
    observer.on("follower", (event) => heard.push(event));
    const first = { leader: leader.id, epoch: leader.reign!.epoch };
    expect([observer.leadership, observer.leaderName]).toEqual([first, String(leader.id)]);
    expect(await observer.whenLed()).toEqual(first);
    leader.crash();
    cluster.advance(20);
    const [next] = cluster.leaders;
    expect(heard).toEqual([first, { leader: next!.id, epoch: next!.reign!.epoch }]);
    for (const process of cluster.processes) process.crash();
    expect([observer.leadership, observer.leaderName]).toEqual([{ leader: null }, null]);
  });

  test("never leads, whatever is called", async () => {
    const { cluster } = led();
    const observer = cluster.observe();
    const participant: Participant<AbortSignal> = observer;
    participant.mayLead = true;
    expect(participant.mayLead).toBe(false);
    let isOver = false;
    void participant.lead(() => expect.unreachable("an observer has no work")).then(() => (isOver = true));
    expect([participant.reign, await participant.whenLeader()]).toEqual([null, null]);
    participant.resign();
    await settled();
    expect(isOver).toBe(false);
    await participant.close();
    await settled();
    expect(isOver).toBe(true);
    expect([observer.leadership, await observer.whenLed()]).toEqual([{ leader: null }, null]);
  });

  test("waits for a leader", async () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 1 });
    const observer = cluster.observe();
    const waiting = observer.whenLed();
    expect(observer.leaderName).toBeNull();
    cluster.advance(20);
    expect(await waiting).toEqual(observer.leadership);
  });
});
