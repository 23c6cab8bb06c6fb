/** Batches and connections when the server is slow or silent, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import { askToResign, createStoreElector, createStoreObserver, gatherRequests, type Store } from "./index.ts";
import { OwnConnection, untilAborted } from "./own-connection.ts";

const { signal } = new AbortController();
const never = (): Promise<never> => new Promise(() => {});
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
/** The result or the error of a promise, after some milliseconds. */
async function settle(promise: Promise<unknown>, ms: number): Promise<unknown> {
  return (await Promise.all([promise.catch(String), vi.advanceTimersByTimeAsync(ms)]))[0];
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("A request that is given up is not sent, and a batch is ended when its last request is given up", async () => {
  const batches: (readonly [readonly string[], AbortSignal])[] = [];
  const store = gatherRequests({
    readMany(names, ending) {
      batches.push([names, ending]);
      return never();
    },
    writeMany: never,
  });
  const controllers = [..."abc"].map((name) => {
    const controller = new AbortController();
    store.read(name, controller.signal).catch(() => {});
    return controller;
  });
  controllers[0]!.abort();
  await vi.advanceTimersByTimeAsync(1);
  controllers[1]!.abort();
  expect(batches).toMatchObject([[["b", "c"], { aborted: false }]]);
  controllers[2]!.abort();
  expect(batches[0]![1].aborted).toBe(true);
});

test("A client that ends nothing gets four batches, and more when it has answered them", async () => {
  const waiting: (() => void)[] = [];
  const readMany = (): Promise<null[]> => new Promise((resolve) => waiting.push(() => resolve([null])));
  const store = gatherRequests({ readMany, writeMany: never }, { timeoutMs: 100 });
  for (let request = 0; request < 10; request++) await settle(store.read("a", signal), 200);
  expect(waiting).toHaveLength(4);
  for (const answer of waiting.splice(0)) answer();
  await settle(store.read("a", signal), 200);
  expect(waiting).toHaveLength(1);
});

test("While four batches wait in its client, a store is asked for another connection", async () => {
  const waiting: (() => void)[] = [];
  let isUp = false;
  const readMany = async (): Promise<null[]> =>
    isUp ? [null] : new Promise((resolve) => waiting.push(() => resolve([null])));
  const reconnect = async (): Promise<void> => {
    if (isUp) for (const end of waiting.splice(0)) end();
  };
  const store = gatherRequests({ readMany, writeMany: never, reconnect }, { timeoutMs: 100 });
  for (let request = 0; request < 10; request++) await settle(store.read("a", signal), 200);
  isUp = true;
  expect(await settle(store.read("a", signal), 200)).toBe(null);
});

test("The default time limit grows until a slow store answers", async () => {
  const store = gatherRequests({ readMany: () => later(3_000).then(() => [null]), writeMany: never });
  const answers = [];
  for (let request = 0; request < 4; request++) answers.push(await settle(store.read("a", signal), 4_000));
  expect(answers).toEqual([expect.stringMatching(/within 1000/), expect.stringMatching(/within 2000/), null, null]);
});

test.each([
  ["is slow", (): number => 5_500, 0],
  ["is lost", (attempt: number): number => (attempt < 3 ? 1e9 : 10), 3],
])("If a login %s, there is a connection, and never more than two attempts", async (_what, takesMs, winner) => {
  const signals: AbortSignal[] = [];
  const own = new OwnConnection({
    async open(ending) {
      const attempt = signals.push(ending) - 1;
      expect(signals.filter(({ aborted }) => !aborted).length).toBeLessThanOrEqual(2);
      await later(takesMs(attempt));
      return attempt;
    },
    end: () => {},
  });
  expect(await settle(own.connect(), 6_000)).toBe(winner);
  expect(signals.filter(({ aborted }) => !aborted)).toEqual([signals[winner]]);
});

test("A refused login is tried again, even if its error is a normal answer", async () => {
  const open = vi.fn().mockRejectedValueOnce(new Error("refused")).mockResolvedValue("connection");
  const own = new OwnConnection({ open, end: () => {}, isAnswer: () => true });
  const ask = (): Promise<unknown> => own.ask(async (client) => client, signal).catch(String);
  expect([await ask(), await ask()]).toEqual(["Error: refused", "connection"]);
});

test("While a store hangs, it has one attempt to reconnect at a time, and none after its close", async () => {
  const attempts: AbortSignal[] = [];
  const hang = (_: unknown, ending: AbortSignal): Promise<never> => untilAborted(never(), ending);
  const reconnect = (ending: AbortSignal): Promise<never> => hang(attempts.push(ending), ending);
  const store = gatherRequests({ readMany: hang, writeMany: hang, reconnect });
  const joining = createStoreElector({ store, name: "cron", tickMs: 1_000, onError() {} });
  await vi.advanceTimersByTimeAsync(30_000);
  const countOpen = (): number => attempts.filter(({ aborted }) => !aborted).length;
  expect(attempts.length).toBeGreaterThan(1);
  expect(countOpen()).toBe(1);
  await settle((await joining).close(), 10_000);
  expect(countOpen()).toBe(0);
});

/** What a test can do to one connection. */
interface Line {
  isSilent: boolean;
  refusesWrites: boolean;
}

/** What a test can do to all connections. */
interface Network {
  roundTripMs: number;
  /** Whether the address leads to a primary that was demoted. Connections that are opened meanwhile stay there. */
  isDemoted: boolean;
}

/** A leader with the default tick. A login takes three round trips. */
async function leadOverLines(keepsFailedLines = true): Promise<{
  readonly store: Store;
  readonly network: Network;
  readonly lines: readonly Line[];
  readonly errors: readonly unknown[];
  readonly reign: AbortSignal;
}> {
  const [memory, lines, errors] = [new Memory(), [] as Line[], [] as unknown[]];
  const network: Network = { roundTripMs: 20, isDemoted: false };
  const own = new OwnConnection<Line>({
    async open(ending) {
      const refusesWrites = network.isDemoted;
      await later(3 * network.roundTripMs);
      ending.throwIfAborted();
      return lines[lines.push({ isSilent: false, refusesWrites }) - 1]!;
    },
    end: () => {},
    isAnswer: () => keepsFailedLines,
  });
  const ask = <T>(act: (line: Line) => Promise<T>, ending: AbortSignal): Promise<T[]> =>
    own.ask(
      (line) => (line.isSilent ? never() : later(network.roundTripMs).then(async () => [await act(line)])),
      ending,
    );
  const refuse = (): Promise<never> => Promise.reject(new Error("an error that no list has"));
  const store = gatherRequests({
    connect: () => own.connect(),
    reconnect: (ending) => own.reconnect(ending),
    readMany: (_, ending) => ask(() => memory.read(), ending),
    writeMany: ([write], ending) =>
      ask((line) => (line.refusesWrites ? refuse() : memory.write("", write!.record, write!.over)), ending),
  });
  const joining = createStoreElector({ store, name: "cron", onError: (error) => errors.push(error) });
  await vi.advanceTimersByTimeAsync(2_000);
  return { store, network, lines, errors, reign: (await joining).reign!.signal };
}

test("A silent connection costs no reign, whenever in a tick it falls silent", async () => {
  const { lines, errors, reign } = await leadOverLines();
  for (let round = 0; round < 7; round++) {
    lines.at(-1)!.isSilent = true;
    await vi.advanceTimersByTimeAsync(1_450);
  }
  expect([reign.aborted, lines.length, errors]).toEqual([false, 8, []]);
});

test("If the whole network becomes slower than a tick, the connection and the reign stay", async () => {
  const { network, lines, errors, reign } = await leadOverLines();
  network.roundTripMs = 420;
  await vi.advanceTimersByTimeAsync(10_000);
  expect([reign.aborted, lines.length, errors]).toEqual([false, 1, []]);
});

test("Any failure that repeats gets another connection: soon at first, and then rarely", async () => {
  const { network, lines, reign } = await leadOverLines();
  lines[0]!.refusesWrites = true;
  await vi.advanceTimersByTimeAsync(3_000);
  expect([reign.aborted, lines.length]).toEqual([false, 2]);
  lines[1]!.refusesWrites = true;
  network.isDemoted = true;
  await vi.advanceTimersByTimeAsync(35_000);
  expect(lines.length).toBeLessThan(15);
});

test.each([
  ["a failure ends its connection", false, false],
  ["the connection is kept", true, false],
  ["an observer opens a connection after each failure", false, true],
])("A switchover of 1.5 ticks costs no reign, whenever in a tick it begins, if %s", async (_, keeps, hasObserver) => {
  const { store, network, lines, reign } = await leadOverLines(keeps);
  if (hasObserver) void createStoreObserver({ store, name: "cron", onError() {} });
  for (let round = 0; round < 7; round++) {
    network.isDemoted = true;
    for (const line of lines) line.refusesWrites = true;
    await vi.advanceTimersByTimeAsync(525);
    network.isDemoted = false;
    // Each round is a seventh of a tick longer than ten ticks.
    await vi.advanceTimersByTimeAsync(3_025);
  }
  expect(reign.aborted).toBe(false);
});

test("A request with a longer tick on a silent connection costs no reign either", async () => {
  const { store, lines, reign } = await leadOverLines();
  // The store of this test has one record for all names, so the request must not get to its write.
  const slow = { ...store, write: never };
  await vi.advanceTimersByTimeAsync(150);
  lines[0]!.isSilent = true;
  askToResign({ store: slow, name: "other" }).catch(() => {});
  await vi.advanceTimersByTimeAsync(3_000);
  expect(reign.aborted).toBe(false);
});
