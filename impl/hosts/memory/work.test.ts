/** What is special about the leader's work on a clock that the test advances. */
import { expect, test, vi } from "vitest";
import { raftModel } from "../../algorithms/raft/model.ts";
import { createMemoryCluster, type MemoryCluster, type MemoryProcess, type Work } from "./index.ts";

function elect(options: object = {}): { readonly cluster: MemoryCluster; readonly leader: MemoryProcess } {
  const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 1, ...options });
  cluster.advance(10);
  return { cluster, leader: cluster.leaders[0]! };
}

const untilAborted: Work<AbortSignal> = ({ signal }) =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

test.each(["resign", "close"] as const)(
  "a test that never awaits is not delayed by the work after %s, and gets no error",
  (call) => {
    const onError = vi.fn();
    const { cluster, leader } = elect({ onError });
    for (const process of cluster.processes) void process.lead(untilAborted);
    void leader[call]();
    cluster.advance(10);
    // The run is the same as without any work.
    const control = elect();
    void control.leader[call]();
    control.cluster.advance(10);
    expect(cluster.processes.map(({ logs }) => logs)).toEqual(control.cluster.processes.map(({ logs }) => logs));
    cluster.advance(100);
    expect(cluster.leaders).toHaveLength(1);
    expect(onError).not.toHaveBeenCalled();
  },
);

test("close returns although the work never ends and no tick passes", { tags: ["long", "gate"] }, async () => {
  const onError = vi.fn();
  const { leader } = elect({ onError });
  void leader.lead(() => new Promise(() => {}));
  await leader.close();
  expect([leader.isUp, onError.mock.calls]).toEqual([false, [[expect.objectContaining({ code: "work-stuck" })]]]);
});

test("a process that has resigned and is closed does not boot again, unless it is restarted", () => {
  const { cluster, leader } = elect();
  leader.resign();
  void leader.close();
  cluster.advance(50);
  expect(leader.isUp).toBe(false);
  leader.restart();
  const heard = vi.fn();
  leader.on("follower", heard);
  cluster.advance(5);
  expect(heard).toHaveBeenCalledOnce();
});

test("a protocol that throws ends the reign, and onError gets the error", () => {
  let isBroken = false;
  const step: typeof raftModel.protocol.step = (cluster, state, event) => {
    if (isBroken && state.role === "leader") throw new Error("broken");
    return raftModel.protocol.step(cluster, state, event);
  };
  const onError = vi.fn();
  const { cluster, leader } = elect({
    onError,
    algorithm: { ...raftModel, protocol: { ...raftModel.protocol, step } },
  });
  const { signal } = leader.reign!;
  isBroken = true;
  cluster.advance(2);
  expect([leader.reign, signal.aborted, onError.mock.calls]).toEqual([null, true, [[new Error("broken")]]]);
});
