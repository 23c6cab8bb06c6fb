/**
 * States that workers send to each other: each arrives once, however small the ring buffers are and
 * however the states are packed.
 */
import { expect, test } from "vitest";
import type { StateRouter } from "../visited/insert-buffers.ts";
import { VisitedSet } from "../visited/visited-set.ts";
import { ringWords, sharedMemory } from "./shared-memory.ts";
import { StateExchange } from "./state-exchange.ts";

const fields = 3;

/** A worker whose visited set keeps the states that belong to it and sends all others. */
function workerOf(
  me: number,
  memory: ReturnType<typeof sharedMemory>,
): { exchange: StateExchange; visited: VisitedSet } {
  const exchange = new StateExchange(memory, me);
  const visited = new VisitedSet(fields, () => {});
  const router: StateRouter = { me, workers: memory.members, send: (...message) => exchange.send(...message) };
  for (const _ of visited.share(router)) throw new Error("an empty set has nothing to share");
  return { exchange, visited };
}

function found({ visited }: { visited: VisitedSet }): readonly string[] {
  return Array.from(visited.ofLevel(0), (state) => state.join());
}

test.each([1, 2, 3, 5])(
  "%i workers store each state once, although each of them finds all",
  { tags: ["long", "gate"] },
  (count) => {
    const memory = sharedMemory(count, fields);
    const workers = Array.from({ length: count }, (_, me) => workerOf(me, memory));
    const states = Array.from({ length: 3000 }, (_, i) => Int32Array.of(i % 17, i, i >> 5));
    for (const { visited } of workers) for (const state of states) visited.add(state);
    for (const { visited } of workers) visited.flush();
    for (const { exchange, visited } of workers) expect(exchange.exchange(visited, () => {})).toBe(true);
    for (const { visited } of workers) visited.endLevel();
    const all = workers.flatMap(found);
    expect(all.toSorted()).toEqual(states.map((state) => state.join()).toSorted());
    for (const one of workers) expect(found(one).length).toBeGreaterThan(2000 / count);
  },
);

test("states without room in a ring buffer are sent later", { tags: "long" }, () => {
  const memory = sharedMemory(2, fields);
  const [sender, receiver] = [workerOf(0, memory), workerOf(1, memory)];
  // Each takes three or four integers, and half of them belong to the receiver: more than a ring buffer holds.
  const count = ringWords;
  for (let i = 0; i < count; i++) sender.visited.add(Int32Array.of(i % 1000, Math.floor(i / 1000), 0));
  sender.visited.flush();
  expect(sender.exchange.exchange(sender.visited, () => {})).toBe(false);
  let rounds = 0;
  do {
    receiver.exchange.exchange(receiver.visited, () => {});
    rounds++;
  } while (!sender.exchange.exchange(sender.visited, () => {}));
  receiver.exchange.exchange(receiver.visited, () => {});
  expect(rounds).toBeGreaterThan(0);
  for (const { visited } of [sender, receiver]) visited.endLevel();
  expect(sender.visited.size + receiver.visited.size).toBe(count);
});

test.each([
  ["sender", 0],
  ["receiver", 1],
])("states arrive unchanged if the %s has a wider layout", (_name, wide) => {
  const memory = sharedMemory(2, fields);
  const workers = [workerOf(0, memory), workerOf(1, memory)];
  workers[wide]!.visited.widen(Int32Array.of(1 << 20, 1, 1));
  const states = Array.from({ length: 500 }, (_, i) => Int32Array.of(i, 2 * i, 1));
  for (const state of states) workers[0]!.visited.add(state);
  workers[0]!.visited.flush();
  expect(workers[0]!.exchange.exchange(workers[0]!.visited, () => {})).toBe(true);
  workers[1]!.exchange.exchange(workers[1]!.visited, () => {});
  for (const { visited } of workers) visited.endLevel();
  expect(workers.flatMap(found).toSorted()).toEqual(states.map((state) => state.join()).toSorted());
});

test.each([
  ["sender", 0],
  ["receiver", 1],
])("states arrive unchanged if the %s has more partitions", { tags: "long" }, (_name, ahead) => {
  const memory = sharedMemory(2, fields);
  const workers = [workerOf(0, memory), workerOf(1, memory)];
  workers[ahead]!.visited.prepare(1e8);
  expect(new Set(workers.map(({ visited }) => visited.buffers.partitionBits)).size).toBe(2);
  const states = Array.from({ length: 3000 }, (_, i) => Int32Array.of(i % 17, i, i >> 5));
  for (const { visited } of workers) for (const state of states) visited.add(state);
  for (const { visited } of workers) visited.flush();
  for (const { exchange, visited } of workers) exchange.exchange(visited, () => {});
  for (const { visited } of workers) visited.endLevel();
  expect(workers.flatMap(found).toSorted()).toEqual(states.map((state) => state.join()).toSorted());
});
