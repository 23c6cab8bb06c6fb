/** `runOnce` and `askToResign` over a store in memory, on a clock that the test advances. */
import { hostname } from "node:os";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { epochAt } from "../../first-epoch.ts";
import { Memory } from "../../test/stores/servers/memory.ts";
import {
  askToResign,
  createStoreElector,
  type JobRun,
  type RunOnceFields,
  readLastRun,
  runOnce,
  type Store,
} from "../index.ts";

const at = Date.UTC(2026, 0, 1, 3);
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const pass = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1_000);

let memory: Memory;
let log: string[];
let warnings: string[];
let errors: string[];

/** A process, which can be cut off from the store. Its result is the value of the work, a reason, or an error as text. */
function call(
  name: string,
  options: Partial<RunOnceFields> = {},
  work: (run: JobRun) => unknown = () => later(10_000),
): { isCut: boolean; result?: unknown; epoch?: number } {
  const process: ReturnType<typeof call> = { isCut: false };
  const fail = (): Promise<never> => Promise.reject(new Error("cut off"));
  const store: Store = {
    read: () => (process.isCut ? fail() : memory.read()),
    write: (key, record, over) => (process.isCut ? fail() : memory.write(key, record, over)),
  };
  const listeners = {
    onError: (error: unknown) => errors.push(String(error)),
    onWarning: ({ message }: Error) => warnings.push(message),
  };
  const slots = options.everyMs === undefined ? { toleranceMs: 30_000 } : { everyMs: options.everyMs };
  runOnce({ store, name: expect.getState().currentTestName!, at, ...listeners, ...slots, ...options }, async (run) => {
    process.epoch = run.epoch;
    log.push(`${name} starts`);
    run.signal.addEventListener("abort", () => log.push(`${name} aborts`));
    await work(run);
    log.push(`${name} ends`);
    return name;
  })
    .then(
      (result) => (result.hasRun ? `${result.value}${result.wasAborted ? ", aborted" : ""}` : result.reason),
      String,
    )
    .then((result) => Object.assign(process, { result }));
  return process;
}

beforeEach(() => {
  vi.useFakeTimers({ now: at });
  memory = new Memory();
  log = [];
  warnings = [];
  errors = [];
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
  expect(calls.map(({ result }) => result)).toEqual(["a", "running", "running", "done", "too-old"]);
  expect(warnings).toEqual([
    expect.stringMatching(/does not run for 2026-01-01T02:00.*\nUnless another process has run that slot, it is lost/),
  ]);
});

test("The result of a call that has not run has a reason, also in its type", async () => {
  const job = { store: memory, name: "typed", at, toleranceMs: 0 };
  await runOnce(job, () => 1);
  const result = await runOnce(job, () => 1);
  const reason: string = result.hasRun ? "" : result.reason;
  expect(reason).toBe("done");
});

test("The next slot waits for a run that lasts many leases, and has the next epoch", async () => {
  const [a, b] = [call("a", {}, () => later(100_000)), call("b", { at: at + 60_000 })];
  await pass(120);
  expect(log).toEqual(["a starts", "a ends", "b starts", "b ends"]);
  expect(b.epoch).toBeGreaterThan(a.epoch!);
});

test.each([
  [false, ["a starts"], "running"],
  [true, ["a starts", "b starts", "b ends"], "b"],
])("If the work throws, its call fails. With takeOver: %s, another one repeats it", async (takeOver, runs, result) => {
  const a = call("a", { takeOver }, () => later(2_000).then(() => Promise.reject(new Error("down"))));
  const [b, c] = [call("b", { takeOver }), call("c", { takeOver })];
  await pass(20);
  expect([log, a.result, b.result, c.result]).toEqual([runs, "Error: down", result, takeOver ? "done" : "running"]);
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
  expect(a.result).toBe("a, aborted");
  expect(b.epoch).toBeGreaterThan(a.epoch!);
  expect(errors).toContainEqual(expect.stringMatching(/is aborted, since this run is no longer confirmed/));
  expect(warnings).toContainEqual(expect.stringMatching(/has recorded no end, and counts as dead/));
  expect(warnings).toContainEqual(expect.stringMatching(/its end may not be in the store/));
});

test("An answer that is lost, or comes after its tenure, starts no work; the next one does", async () => {
  const delays = [0, 8_000];
  memory.deliver = async (act) => {
    const answer = act();
    await later(delays.shift() ?? 0);
    return answer;
  };
  const a = call("a", { takeOver: true });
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
  expect(warnings).toEqual([expect.stringMatching(/aborted by its option signal, so its run .* counts as failed/)]);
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
  expect([a.result, b.epoch, c.result]).toEqual([
    "done",
    epochAt(at),
    expect.stringMatching(/other data in its place/),
  ]);
});

const [hourMs, dayMs] = [3_600_000, 86_400_000];
const untilAbort = ({ signal }: JobRun): Promise<unknown> =>
  new Promise((end) => signal.addEventListener("abort", end));

test("A record in the future fails each call, until one repairs it in a higher epoch", async () => {
  memory.record = { epoch: 7, holder: "done 2062-01-01T02:00:00.000Z web-1", leaseMs: 6_000, version: "old" };
  const a = call("a");
  await pass(1);
  const [b, c] = [call("b", { repair: true }), call("c", { repair: true })];
  await pass(11);
  const [d, e] = [call("d"), call("e", { at: at - hourMs, repair: true })];
  await pass(1);
  expect(a.result).toMatch(/since it has run for 2062.*\n.*repair: true/);
  expect([b.epoch, c.result, d.result, e.result]).toEqual([epochAt(at + 1_000), "running", "done", "too-old"]);
});

test.each(
  ["done", "failed", "running"].flatMap((status) =>
    [-2, -0.625, 0, 0.125, 1, 30].map((days) => [status, days] as const),
  ),
)("After the manual's call that tells the record, only the next slot runs: %s, %d days ahead", async (status, days) => {
  const holder = `${status} ${new Date(at + days * dayMs).toISOString()} web-1`;
  memory.record = { epoch: 7, holder, leaseMs: 6_000, version: "old" };
  const job = { everyMs: dayMs, takeOver: true };
  call("operator", { ...job, toleranceMs: 0, repair: true }, () => {});
  await pass(7);
  const late = call("late", { ...job, at: at + 4 * hourMs });
  await pass(86_400);
  const next = call("next", { ...job, at: at + dayMs });
  await pass(11);
  expect([late.result, next.result]).toEqual(["done", "next"]);
});

test("If the last run was a little late, the call that tells the record needs its time", async () => {
  memory.record = { epoch: 7, holder: "failed 2026-01-01T03:00:00.003Z web-1", leaseMs: 6_000, version: "old" };
  const job = { everyMs: dayMs, takeOver: true };
  await pass(60);
  const times = [at, (await readLastRun({ store: memory, name: "late" }))!.at];
  const calls = times.map((time) => call("operator", { ...job, at: time, toleranceMs: 0, repair: true }, () => {}));
  await pass(1);
  calls.push(call("late", { ...job, at: Date.now() }));
  await pass(1);
  expect(calls.map(({ result }) => result)).toEqual(["too-old", "operator", "done"]);
});

test("With everyMs, a process that is 45 s late does not run the job again", async () => {
  const a = call("a", { everyMs: dayMs });
  await pass(45);
  const b = call("b", { at: Date.now(), everyMs: dayMs });
  await pass(11);
  expect([a.result, b.result, warnings]).toEqual(["a", "done", []]);
});

test("The type of the options needs everyMs or toleranceMs", async () => {
  // @ts-expect-error: both are missing
  await expect(runOnce({ store: memory, name: "a", at }, () => {})).rejects.toMatchObject({ code: "option" });
  expect(memory.record).toBeNull();
});

test("If toleranceMs is given beside everyMs, it alone says which times are one slot", async () => {
  const options = { everyMs: dayMs, toleranceMs: 1_000 };
  const [a, b] = [call("a", options), call("b", { ...options, at: at + 5_000 })];
  await pass(25);
  expect([a.result, b.result]).toEqual(["a", "b"]);
});

test("Three hourly timers that are out of phase run a job 24 times a day, with one text of warning", async () => {
  const options = { everyMs: hourMs, tickMs: 600_000 };
  for (let turn = 0; turn < 72; turn++) {
    call("a", { ...options, at: Date.now() }, () => {});
    await pass(1_200);
  }
  expect([log.filter((line) => line === "a starts").length, new Set(warnings).size]).toEqual([24, 1]);
});

test.each([
  ["a run by hand at noon", -15 * hourMs],
  ["the last run of an hourly schedule", -hourMs],
  ["the last run of a schedule for every minute", -59_990],
])("A night that %s has used up is not skipped silently, and runs with toleranceMs: 0", async (_, ms) => {
  call("a", { at: at + ms, everyMs: dayMs });
  await pass(11);
  const [b, c] = [call("b", { everyMs: dayMs }), call("c", { everyMs: dayMs, toleranceMs: 0 })];
  await pass(11);
  expect([b.result, c.result]).toEqual(["done", "c"]);
  expect(warnings).toEqual([expect.stringMatching(/a run for another time counts for this slot\n.*toleranceMs: 0/)]);
});

test.each([
  [{}, 10],
  [{ everyMs: 60_000 }, 15],
  [{ everyMs: dayMs }, 590],
])("With %j, a run outlasts %d s without the store", async (options, seconds) => {
  const a = call("a", options, () => later((seconds + 10) * 1_000));
  await pass(2);
  a.isCut = true;
  await pass(seconds);
  a.isCut = false;
  await pass(10);
  expect([a.result, warnings, memory.record?.holder?.split(" ")[0]]).toEqual(["a", [], "done"]);
});

test.each([
  ["an operator's call", { takeOver: true }],
  ["the next slot", { at: at + dayMs }],
])("After a longer outage, it aborts before %s runs", { tags: ["long", "gate"] }, async (_, options) => {
  const a = call("a", { everyMs: dayMs }, untilAbort);
  await pass(2);
  a.isCut = true;
  call("b", { everyMs: dayMs, ...options });
  await pass(640);
  expect(log).toEqual(["a starts", "a aborts", "a ends", "b starts", "b ends"]);
});

test.each([{}, { everyMs: dayMs }])("With %j, the night after a crash waits only 6 ticks", async (options) => {
  const dead = call("dead", options);
  await pass(1);
  dead.isCut = true;
  await pass(86_399);
  const b = call("b", { ...options, at: at + dayMs }, () => {});
  await pass(6.5);
  expect(b.result).toBe("b");
});

test.each([
  ["a day ahead, the next slot waits for a run that reaches the store", dayMs, at + dayMs, false],
  ["a day ahead, the same slot waits for a run that is cut off", dayMs, at, true],
  ["5 minutes ahead, the next slot waits for a run that is cut off", 300_000, at + dayMs, true],
])("With a clock that is %s", { tags: ["long", "gate"] }, async (_, aheadMs, slot, isCut) => {
  // The runner's times in the record look that much older to the other call.
  const setBack = (time: string): string => new Date(Date.parse(time) - aheadMs).toISOString();
  const store: Store = {
    read: async () => {
      const record = (await memory.read())!;
      return { ...record, holder: record.holder!.replace(/(?<=more at )\S+$/, setBack) };
    },
    write: (key, record, over) => memory.write(key, record, over),
  };
  const a = call("a", { everyMs: dayMs }, isCut ? untilAbort : () => later(60_000));
  await pass(2);
  expect(memory.record?.holder).toMatch(/ with 600000 ms more at 2026-01-01T03:00:0\S+Z$/);
  a.isCut = isCut;
  call("b", { store, at: slot, everyMs: dayMs, takeOver: true, tickMs: 100 });
  await pass(640);
  expect(log.filter((line) => line !== "a aborts")).toEqual(["a starts", "a ends", "b starts", "b ends"]);
});

test("A run that throws is recorded as failed, and an operator can repeat it", async () => {
  const job = { store: memory, name: "invoices" };
  expect(await readLastRun(job)).toBeNull();
  const a = call("a", { everyMs: dayMs }, () => Promise.reject(new Error("down")));
  await pass(1);
  const failed = { at: new Date(at), status: "failed", epoch: a.epoch, runner: hostname() };
  expect(await readLastRun(job)).toEqual(failed);
  await pass(6 * 3_600);
  const [b, c] = [call("b", { everyMs: dayMs }), call("c", { at: Date.now(), everyMs: dayMs, takeOver: true })];
  await pass(11);
  expect([b.result, c.result]).toEqual(["failed", "c"]);
  expect(warnings).toEqual([expect.stringMatching(/has failed, and is repeated/)]);
  expect(await readLastRun(job)).toEqual({ ...failed, status: "done", epoch: epochAt(at + 1_000 + 6 * hourMs) });
});

test("readLastRun throws if the store fails, or has other data", async () => {
  memory.record = { epoch: 7, holder: "web-1", leaseMs: 6_000, version: "old" };
  await expect(readLastRun({ store: memory, name: "a" })).rejects.toThrow(/other data in its place/);
  memory.deliver = () => Promise.reject(new Error("down"));
  await expect(readLastRun({ store: memory, name: "a" })).rejects.toThrow("down");
});

test("A run that hangs is aborted at its limit, given up, and recorded as failed. The next slot runs", async () => {
  const a = call("a", { everyMs: 60_000, maxRunMs: 78_000 }, () =>
    later(100_000).then(() => Promise.reject(new Error("late"))),
  );
  await pass(60);
  const b = call("b", { at: Date.now(), everyMs: 60_000 });
  await pass(17);
  expect(log).toEqual(["a starts"]);
  await pass(30);
  expect([log, b.result]).toEqual([["a starts", "a aborts", "b starts", "b ends"], "b"]);
  expect(a.result).toMatch(/still runs 6000 ms after its signal has aborted/);
  expect(errors).toEqual([expect.stringMatching(/has taken 78000 ms/), a.result, "Error: late"]);
  expect(warnings).toEqual([
    expect.stringMatching(/longer than its interval/),
    expect.stringMatching(/has not ended, so the slot .* waits/),
  ]);
});

test("A run that takes longer than its interval keeps its lease, and is reported", async () => {
  const a = call("a", { everyMs: 300_000 }, () => later(720_000));
  await pass(301);
  expect(warnings).toEqual([expect.stringMatching(/takes longer than its interval of 300000 ms\n.*maxRunMs/)]);
  const b = call("b", { at: Date.now(), everyMs: 300_000 });
  await pass(440);
  expect([log, a.result, b.result, errors]).toEqual([["a starts", "a ends", "b starts", "b ends"], "a", "b", []]);
});

test.each([
  ["exact times that are 10 s apart", at, at + 10_000],
  ["a time that is 5 minutes ahead", at, at + 300_000],
  ["numbers from 1", 1, 2],
  ["dates as numbers", 20261229, 20261230],
])("With toleranceMs: 0, each slot runs once: %s", async (_, first, next) => {
  const calls = [];
  for (const slot of [first, first, next, next]) {
    calls.push(call("runs", { at: slot, toleranceMs: 0 }, () => {}));
    await pass(1);
  }
  expect([calls.map(({ result }) => result), warnings]).toEqual([["runs", "done", "runs", "done"], []]);
});

test("Without a limit, work that ignores its signal is reported, and keeps its slot", async () => {
  const controller = new AbortController();
  call("a", { signal: controller.signal, takeOver: true }, () => later(60_000));
  call("b", { takeOver: true });
  await pass(1);
  controller.abort();
  await pass(75);
  expect(log).toEqual(["a starts", "a aborts", "a ends", "b starts", "b ends"]);
  expect(errors).toEqual([expect.stringMatching(/still runs 6000 ms after/)]);
});

test.each([
  [{ at: undefined }, /at is undefined\nGive/],
  [{ at: "03:00" }, /at is a text/],
  [{ at: new Date("never") }, /at is Invalid Date/],
  [{ toleranceMs: -1 }, /toleranceMs is -1/],
  [{ at: at + 365 * dayMs, everyMs: dayMs }, /at is 2027-01-01T03:00:00.000Z, far in the future/],
  [{ at: at + 2 * hourMs, everyMs: hourMs }, /far in the future/],
  [{ at: at / 1_000, everyMs: dayMs }, /looks like a time in seconds/],
  [{ at: at + 301_000 }, /far in the future/],
  [{ at: 20261229030000 }, /far in the future.*\n.*belongs in the name/],
  [{ at: at / 1_000 }, /looks like a time in seconds/],
  [{ toleranceMs: undefined }, /everyMs and toleranceMs are missing.*\nGive toleranceMs: 0 if/],
  [{ everyMs: 0 }, /everyMs is 0/],
  [{ everyMs: 1_000, toleranceMs: 1_000 }, /toleranceMs is 1000/],
  [{ maxRunMs: 0 }, /maxRunMs is 0/],
  [{ graceMs: -1 }, /graceMs is -1/],
  [{ name: "" }, /runOnce: name is ""/],
  [{ signal: {} }, /no AbortSignal/],
])("runOnce refuses %j", async (wrong, message) => {
  await expect(runOnce({ store: memory, name: "a", at, toleranceMs: 0, ...wrong } as never, () => {})).rejects.toThrow(
    message,
  );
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

test("A job with a short tolerance and no interval loses no later slot to a crash", async () => {
  const dead = call("dead", { toleranceMs: 2_500 });
  await pass(0.1);
  dead.isCut = true;
  const calls = [];
  for (const slot of [1, 2, 3, 4, 5]) {
    await pass(4.9);
    calls.push(call(`${slot}`, { at: at + slot * 5_000, toleranceMs: 2_500 }, () => later(200)));
  }
  await pass(60);
  expect(calls.map(({ result }) => result)).toEqual(["1", "2", "3", "4", "5"]);
});
