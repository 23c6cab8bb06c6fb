/** `runOnce` and `askToResign` over a store in memory, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../../test/stores/servers/memory.ts";
import { askToResign, createStoreElector, type JobRun, type RunOnceOptions, runOnce, type Store } from "../index.ts";

const at = Date.UTC(2026, 0, 1, 3);
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const pass = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1_000);

let memory: Memory;
let log: string[];
let warnings: string[];

/** A process, which can be cut off from the store. Its result is the value of the work, `false`, or an error as text. */
function call(
  name: string,
  options: Partial<RunOnceOptions> = {},
  work: (run: JobRun) => unknown = () => later(10_000),
): { isCut: boolean; result?: unknown; epoch?: number } {
  const process: ReturnType<typeof call> = { isCut: false };
  const fail = (): Promise<never> => Promise.reject(new Error("cut off"));
  const store: Store = {
    read: () => (process.isCut ? fail() : memory.read()),
    write: (key, record, over) => (process.isCut ? fail() : memory.write(key, record, over)),
  };
  const listeners = { onError: () => {}, onWarning: ({ message }: Error) => warnings.push(message) };
  runOnce({ store, name: expect.getState().currentTestName!, at, ...listeners, ...options }, async (run) => {
    process.epoch = run.epoch;
    log.push(`${name} starts`);
    run.signal.addEventListener("abort", () => log.push(`${name} aborts`));
    await work(run);
    log.push(`${name} ends`);
    return name;
  })
    .then((result) => result.hasRun && result.value, String)
    .then((result) => Object.assign(process, { result }));
  return process;
}

beforeEach(() => {
  vi.useFakeTimers({ now: at });
  [memory, log, warnings] = [new Memory(), [], []];
});
afterEach(async () => {
  const timers = vi.getTimerCount();
  vi.useRealTimers();
  expect(timers).toBe(0);
});

test("One call runs a slot, although clocks differ. Neither a later call nor an earlier slot runs", async () => {
  const calls = [call("a"), call("b", { at: new Date(at - 5_000) }), call("c", { at: at + 5_000 })];
  await pass(60);
  calls.push(call("d"), call("e", { at: at - 3_600_000, takeOver: true }));
  await pass(1);
  expect(calls.map(({ result }) => result)).toEqual(["a", false, false, false, false]);
  expect(warnings).toEqual([expect.stringMatching(/as one slot.*\n.*toleranceMs/)]);
});

test("The next slot waits for a run that lasts many leases, and has the next epoch", async () => {
  const [a, b] = [call("a", {}, () => later(100_000)), call("b", { at: at + 60_000 })];
  await pass(120);
  expect([log, b.epoch]).toEqual([["a starts", "a ends", "b starts", "b ends"], a.epoch! + 1]);
});

test.each([
  [false, ["a starts"], false],
  [true, ["a starts", "b starts", "b ends"], "b"],
])("If the work throws, its call fails. With takeOver: %s, another one repeats it", async (takeOver, runs, result) => {
  const a = call("a", { takeOver }, () => later(2_000).then(() => Promise.reject(new Error("down"))));
  const [b, c] = [call("b", { takeOver }), call("c", { takeOver })];
  await pass(20);
  expect([log, a.result, b.result, c.result]).toEqual([runs, "Error: down", result, false]);
});

test.each([
  ["the same slot", { takeOver: true }],
  ["the next slot", { at: at + 60_000 }],
])("A run that is cut off aborts before %s runs, even with a shorter tick", async (_, options) => {
  const a = call("a", { takeOver: true }, ({ signal }) => new Promise((end) => signal.addEventListener("abort", end)));
  const b = call("b", { tickMs: 100, ...options });
  await pass(2.5);
  a.isCut = true;
  await pass(40);
  expect(log).toEqual(["a starts", "a aborts", "a ends", "b starts", "b ends"]);
  expect([a.result, b.epoch]).toEqual(["a", a.epoch! + 1]);
});

test("An answer that is lost, or comes after its tenure, starts no work; the next one does", async () => {
  const delays = [0, 8_000];
  memory.deliver = async (act) => {
    const answer = act();
    await later(delays.shift() ?? 0);
    return answer;
  };
  const a = call("a");
  await pass(20);
  expect([log, a.result]).toEqual([["a starts", "a ends"], "a"]);
});

test("A call outlasts a short outage, and says so after a long one", async () => {
  const [a, b] = [call("a"), call("b", { at: at + 60_000 })];
  a.isCut = b.isCut = true;
  await pass(10);
  a.isCut = false;
  await pass(15);
  expect([a.result, b.result]).toEqual(["a", expect.stringMatching(/has not run here.*cut off\nCheck/)]);
});

test("A signal ends the wait of a call, and aborts its work", async () => {
  const controller = new AbortController();
  const options = { takeOver: true, signal: controller.signal };
  const [, b] = [call("a", options), call("b", options)];
  await pass(2);
  controller.abort(new Error("shutdown"));
  await pass(10);
  expect([log, b.result]).toEqual([["a starts", "a aborts", "a ends"], "Error: shutdown"]);
  expect(memory.record?.holder).toMatch(/^failed 2026-01-01T03:00:00.000Z /);
});

test("A record in the format of the first version is continued. Other records are left alone", async () => {
  const holder = "done 2026-01-01T02:00:00.000Z web-1_0b9f6f0e-5d0c-4c53-9a51-0d3c1f1c7a11";
  memory.record = { epoch: 7, holder, leaseMs: 6_000, version: "old" };
  const [a, b] = [call("a", { at: at - 3_600_000 }), call("b")];
  await pass(11);
  memory.record = { ...memory.record!, holder: "web-1" };
  const c = call("c");
  await pass(1);
  expect([a.result, b.epoch, c.result]).toEqual([false, 8, expect.stringMatching(/other data in its place/)]);
  memory.record = { ...memory.record, holder: holder.replace("2026", "2062") };
  call("d");
  await pass(1);
  expect(warnings).toEqual([expect.stringMatching(/has run for 2062.*\n.*delete its record/)]);
});

test.each([
  [{ at: undefined }, /at is undefined\nGive/],
  [{ at: "03:00" }, /at is a text/],
  [{ at: new Date("never") }, /at is Invalid Date/],
  [{ toleranceMs: -1 }, /toleranceMs is -1/],
  [{ name: "" }, /runOnce: name is ""/],
  [{ signal: {} }, /no AbortSignal/],
])("runOnce refuses %j", async (wrong, message) => {
  await expect(runOnce({ store: memory, name: "a", at, ...wrong } as never, () => {})).rejects.toThrow(message);
});

test("A leader that is asked to resign ends its work before another one leads", async () => {
  expect(await askToResign({ store: memory, name: "cron" })).toBeNull();
  const electors = [];
  for (const label of ["a", "b"]) {
    electors.push(await createStoreElector({ store: memory, name: "cron", label }));
    electors.at(-1)!.on("lost", ({ reason }) => log.push(`${label} ${reason}`));
    void electors.at(-1)!.lead(async ({ signal }) => {
      log.push(`${label} starts`);
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      await later(1_500);
      log.push(`${label} ends`);
    });
  }
  await pass(1);
  expect(await askToResign({ store: memory, name: "cron" })).toBe("a");
  await pass(3);
  expect(log).toEqual(["a starts", "a resigned", "a ends", "b starts"]);
  await Promise.all([...electors.map((elector) => elector.close()), pass(3)]);
  memory.deliver = () => Promise.reject(new Error("down"));
  await expect(askToResign({ store: memory, name: "cron" })).rejects.toThrow("down");
});

test("A call that has seen a record which then vanishes waits for a lease, and has a higher epoch", async () => {
  // Far ahead of the clock, from which a first epoch is taken.
  const record = { epoch: 2 ** 40, holder: `running ${new Date(at).toISOString()} gone`, leaseMs: 6_000 };
  await memory.write("", record, null);
  const b = call("b", { takeOver: true });
  await pass(3);
  memory = new Memory();
  await pass(5);
  expect(log).toEqual([]);
  await pass(20);
  expect([b.result, b.epoch]).toEqual(["b", 2 ** 40 + 1]);
});

test("Asking a dead leader to resign again does not renew its lease", async () => {
  const store: Store = { read: () => memory.read(), write: (key, record, over) => memory.write(key, record, over) };
  await memory.write("", { epoch: 1, holder: "web-1_0", leaseMs: 2_100 }, null);
  const ask = async (): Promise<unknown> => {
    await Promise.all([askToResign({ store, name: "dead" }), pass(1)]);
    return (await memory.read())!.version;
  };
  expect(await ask()).toBe(await ask());
});
