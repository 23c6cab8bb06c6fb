/** Workers that wait for each other. */
import { expect, test, vi } from "vitest";
import { VisitedSet } from "../visited/visited-set.ts";
import { Coordinator } from "./coordinator.ts";
import { sharedMemory, words } from "./shared-memory.ts";

test("a worker does not miss another one that finishes a level while it checks", () => {
  const memory = sharedMemory(2, 3);
  const [one, other] = [0, 1].map((me) => {
    const coordinator = new Coordinator(memory, me, []);
    const visited = new VisitedSet(3, () => {});
    for (const _ of visited.share(coordinator)) throw new Error("an empty set has nothing to share");
    return { coordinator, level: coordinator.endLevel(visited) };
  }) as [TestWorker, TestWorker];
  const load = Atomics.load;
  const loads = vi.spyOn(Atomics, "load").mockImplementation(((array: Int32Array, at: number) => {
    const value = load(array, at);
    if (at === words.finished) {
      loads.mockRestore();
      other.level.next();
    }
    return value;
  }) as typeof Atomics.load);
  one.level.next();
  expect(one.coordinator.isWaiting).toBe(true);

  const waiting = vi.spyOn(Atomics, "wait");
  one.coordinator.sleep(1);
  expect(waiting).toHaveReturnedWith("not-equal");
  waiting.mockRestore();
  expect(one.level.next().done).toBe(true);
});

interface TestWorker {
  readonly coordinator: Coordinator;
  readonly level: Generator<void, void>;
}
