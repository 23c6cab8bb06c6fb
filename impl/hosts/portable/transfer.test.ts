/** Who gets the lead from a process that gives it up, and when. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { Bus, createMemoryStorage, seedRandom } from "../test/bus.ts";
import { createElector, type Elector, overMessages } from "./index.ts";

const tickMs = 250;
let all: readonly Elector[];
/** Processes that get and send nothing. */
let silent: Set<number>;
/** Whether offers of the lead are lost. */
let losesOffers: boolean;

const advance = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);
const findLeader = (): Elector | undefined => all.find(({ id, reign }) => reign !== null && !silent.has(id));

/** Starts a cluster, and returns process 1 once that leads. */
async function start(size: number, parameters: object = {}): Promise<Elector> {
  const { messages } = new Bus();
  const processes = Array.from({ length: size }, (_, index) => index + 1);
  const join = (id: number): Promise<Elector> => {
    const send = (to: string, text: string): void => {
      const isLost = silent.has(id) || silent.has(Number(to)) || (losesOffers && text.includes("TimeoutNow"));
      if (!isLost) void messages.send(to, text);
    };
    return createElector({
      id,
      processes,
      transport: overMessages({ ...messages, send }),
      storage: createMemoryStorage(),
      parameters: { ...hostParameters, ...parameters },
      onError() {},
    });
  };
  all = await Promise.all(processes.map(join));
  await advance(16);
  findLeader()!.ask({ type: "transfer", to: 1 });
  await advance(2);
  expect(findLeader()!.id).toBe(1);
  return all[0]!;
}

/** The next leader, and the ticks until it leads, rounded up. */
async function awaitLeader(): Promise<{ readonly id: number | undefined; readonly ticks: number }> {
  let ticks = 0;
  for (; findLeader() === undefined && ticks < 40; ticks++) await advance(1);
  return { id: findLeader()?.id, ticks };
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
  silent = new Set();
  losesOffers = false;
});
afterEach(async () => {
  const closing = Promise.all(all.map((elector) => elector.close()));
  await advance(30);
  await closing;
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.each(["resign", "close"] as const)("%s hands the lead over within a tick", (method) => {
  test.each([
    [{}, 2],
    [{ learners: [2] }, 3],
    [{ witnesses: [2, 3] }, 4],
    [{ priority: { 1: 2, 4: 1 } }, 4],
  ])("with %j, to process %i", async (parameters, id) => {
    void (await start(4, parameters))[method]();
    expect(await awaitLeader()).toEqual({ id, ticks: 1 });
  });

  test("past a process that has been silent for two ticks", async () => {
    const leader = await start(3);
    silent.add(2);
    await advance(2);
    void leader[method]();
    expect(await awaitLeader()).toEqual({ id: 3, ticks: 1 });
  });
});

test.each([
  [3, [2], 3],
  [5, [2, 3], 4],
])(
  "If of %i processes %j have just fallen silent, process %i gets the second offer",
  { tags: ["long", "gate"] },
  async (size, gone, id) => {
    const leader = await start(size);
    silent = new Set(gone);
    leader.resign();
    expect(await awaitLeader()).toEqual({ id, ticks: 4 });
  },
);

test("If all offers are lost, the process votes in an ordinary election", async () => {
  const leader = await start(3);
  silent.add(2);
  losesOffers = true;
  leader.resign();
  expect((await awaitLeader()).ticks).toBeLessThanOrEqual(11);
});

test("close waits for one offer only", async () => {
  const leader = await start(3);
  losesOffers = true;
  const closed = vi.fn();
  void leader.close().then(closed);
  await advance(3.1);
  expect(closed).toHaveBeenCalled();
});

test("Two processes whose work fails do not keep the lead from one with a lower priority", async () => {
  await start(3, { priority: { 1: 2, 2: 1 } });
  for (const elector of all.slice(0, 2)) void elector.lead(() => Promise.reject(new Error("broken")));
  await advance(1);
  expect(findLeader()?.id).toBe(3);
});

describe("a request", () => {
  test.each([{ type: "transfer", to: 3 }, { type: "resign" }])("%j waits for the work", async (request) => {
    const leader = await start(3, { resign: true });
    const log: string[] = [];
    for (const elector of all) {
      void elector.lead(async ({ signal }) => {
        log.push("begins");
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
        await new Promise((resolve) => setTimeout(resolve, 10 * tickMs));
        log.push("ends");
      });
    }
    leader.on("lost", ({ reason }) => log.push(reason));
    leader.ask(request);
    await advance(16);
    expect(log).toEqual(["begins", "resigned", "ends", "begins"]);
    if ("to" in request) expect(findLeader()!.id).toBe(request.to);
  });

  test.each([
    ["itself", { type: "transfer", to: 1 }],
    ["a learner", { type: "transfer", to: 2 }],
    ["a process that is not connected", { type: "transfer", to: 5 }],
    ["nobody, where the algorithm refuses that", { type: "resign" }],
  ])("to hand the lead to %s leaves the reign alone", { tags: ["long", "gate"] }, async (_whom, request) => {
    const leader = await start(5, { learners: [2] });
    silent.add(5);
    await advance(8);
    const { reign } = leader;
    leader.ask(request);
    await advance(8);
    expect(leader.reign).toBe(reign);
  });
});
