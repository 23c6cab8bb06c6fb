import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { readLastRun, type ScheduledJob, type ScheduledRun } from "../../store/index.ts";
import { june, passUntil, Service, sleep } from "./service.ts";

let service: Service;
/** The number of each attempt, and its whole seconds since its slot. */
let begun: [number, number][];

beforeEach(() => {
  vi.useFakeTimers({ now: june("01T02:59:30") });
  service = new Service();
  begun = [];
});
afterEach(() => void vi.useRealTimers());

const failed = 'the run of the job "fees" for 01T03:00 has failed';
const retried = (attempt: number): string =>
  `the run of the job "fees" for 01T03:00 did not succeed in attempt ${attempt} of 4`;
const listSeconds = (): number[] => begun.map(([, seconds]) => seconds);
const listAttempts = (): unknown[] => begun.map(([attempt]) => attempt);

/** Work that throws for the first slot until a time. */
function failUntil(time: string): (run: ScheduledRun) => void {
  return ({ at, attempt }) => {
    if (at.getTime() !== june("01T03:00")) return;
    begun.push([attempt, Math.floor((Date.now() - at.getTime()) / 1_000)]);
    if (Date.now() < june(time)) throw new Error("503");
  };
}
const fail = failUntil("30T00:00");

/** The first slot kills each process, and a supervisor starts it again. */
function startCrashing(how: "start" | "ask", options: Partial<ScheduledJob>): void {
  const copy = service[how](options, ({ at, attempt }) => {
    if (at.getTime() !== june("01T03:00")) return;
    begun.push([attempt, 0]);
    copy.kill();
    setTimeout(() => startCrashing(how, options), 5_000);
  });
}

test.each([1, 3])("%d copies outlast an error of 20 seconds", async (copies) => {
  for (let copy = 0; copy < copies; copy++) service.start({ retries: 3 }, failUntil("01T03:00:20"));
  await passUntil("01T04:00");
  expect(listSeconds()).toEqual([0, 15, 45]);
  expect(service).toMatchObject({ completed: ["01T03:00"], warnings: [retried(1), retried(2)] });
  expect(await readLastRun(service.job)).toMatchObject({ status: "done", attempt: 3 });
});

test("Only the last attempt reports the slot as failed, and the next slot counts from 1", async () => {
  service.start({ retries: 3 }, fail);
  await passUntil("01T12:00");
  service.start({ retries: 3 }, fail);
  await passUntil("02T04:00");
  expect(listAttempts()).toEqual([1, 2, 3, 4]);
  expect(service).toMatchObject({ completed: ["02T03:00"], warnings: [retried(1), retried(2), retried(3), failed] });
  expect(await readLastRun(service.job)).toMatchObject({ status: "done", attempt: 1 });
});

test.each([
  [{ retries: 0 }, [0]],
  [{ retries: 2, retryDelayMs: 0 }, [0, 0, 0]],
  [{ retries: 9, retryDelayMs: 1_000 }, [0, 1, 3, 7, 15, 31, 63, 127, 191, 255]],
])("With %j, attempts begin after %j seconds", async (options, seconds) => {
  service.start(options, fail);
  await passUntil("01T04:00");
  expect(listSeconds()).toEqual(seconds);
});

test("Restarts neither add attempts nor change the pauses, and a pause holds up no shutdown", async () => {
  for (let restart = 0; restart < 30; restart++) {
    const copy = service.start({ retries: 3 }, fail);
    await vi.advanceTimersByTimeAsync(7_000);
    copy.stop();
    await vi.advanceTimersByTimeAsync(0);
    expect(copy.result).toBe("returned");
  }
  expect(listSeconds()).toEqual([0, 15, 45, 105]);
});

describe.each(["start", "ask"] as const)("A slot that kills each process (%s)", (how) => {
  test("is given up after its retries", async () => {
    await passUntil("01T02:59:59");
    startCrashing(how, { retries: 3, cron: "*/10 * * * *", catchUp: "all", tickMs: 10_000 });
    await passUntil("01T03:25");
    expect(listAttempts()).toEqual([1, 2, 3, 4]);
    expect(service.completed[0]).toBe("01T03:10");
    expect(service.warnings).toContainEqual(expect.stringMatching(/01T03:00 .* counts as failed/));
  });
});

test("A run outlasts an outage of the store", async () => {
  for (const _ of [1, 2]) service.start({ retries: 3 }, () => sleep(50_000));
  await passUntil("01T03:00:05");
  service.isDown = true;
  await passUntil("01T03:00:45");
  service.isDown = false;
  await passUntil("01T04:00");
  expect(service).toMatchObject({ completed: ["01T03:00"], warnings: [] });
});

test.each([
  ["all", [0, 15, 45, 105], []],
  ["latest", [0, 15, 45], ["01T03:01"]],
  ["none", [0, 15, 45], ["01T03:01"]],
] as const)("catchUp: %s decides whether a retry delays the next slot", async (catchUp, seconds, punctual) => {
  service.start({ retries: 3, cron: "* * * * *", catchUp }, fail);
  await passUntil("01T03:01:01");
  expect(service.completed).toEqual(punctual);
  await passUntil("01T03:02:01");
  expect(listSeconds()).toEqual(seconds);
  expect(service.completed).toEqual(["01T03:01", "01T03:02"]);
  expect(service.warnings).toEqual([retried(1), retried(2), retried(3), failed]);
});

test("A changed schedule reports the slot that it does not retry", async () => {
  setTimeout(service.start({ retries: 3 }, fail).stop, 35_000);
  await passUntil("01T03:00:10");
  service.start({ retries: 3, cron: "0 5 * * *" });
  await passUntil("01T04:00");
  expect(service.warnings).toEqual([retried(1), failed]);
});

test("A slot is retried although the store has lost the record of its attempt", async () => {
  service.start({ retries: 3 }, failUntil("01T03:00:10"));
  await passUntil("01T02:59:50");
  const snapshot = service.memory.record;
  await passUntil("01T03:00:05");
  service.memory.record = snapshot;
  await passUntil("01T04:00");
  expect(service.completed).toEqual(["01T03:00"]);
});

test("An attempt with a time in the far future delays nothing", async () => {
  const holder = "failed 2027-05-31T03:00:00.000Z web-1 attempt 2 (1 died) at 2062-01-01T03:00:00.000Z";
  service.memory.record = { epoch: 7, holder, leaseMs: 6_000, version: "old" };
  expect(await readLastRun(service.job)).toMatchObject({ runner: "web-1", attempt: 2 });
  service.start({ retries: 3 });
  await passUntil("01T02:59:40");
  expect(await readLastRun(service.job)).toMatchObject({ status: "done", attempt: 3 });
});

test("runDue never sleeps, and throws until the attempts are used up", async () => {
  const results = [];
  // Kubernetes restarts a pod after 10 seconds, and then doubles that time.
  for (const time of ["00:00", "00:10", "00:30", "01:10", "02:30", "05:10"]) {
    await passUntil(`01T03:${time}`);
    const call = service.ask({ retries: 3 }, fail);
    await vi.advanceTimersByTimeAsync(1);
    results.push(call.result);
  }
  const tooEarly = expect.stringContaining("its next attempt is due at 2027-06-01T03:00:15");
  const thrown = "Error: 503";
  expect(results).toEqual([thrown, tooEarly, thrown, thrown, thrown, { hasRun: false, reason: "failed" }]);
  service.ask({ retries: 4, retryDelayMs: 0 });
  await passUntil("01T03:06");
  expect(service.completed).toEqual(["01T03:00"]);
});

test("Calls of runDue at the same time use one attempt", async () => {
  for (const _ of [1, 2, 3]) service.ask({ retries: 3 }, fail);
  await passUntil("01T04:00");
  expect(listAttempts()).toEqual([1]);
});

test("A call of runDue that comes early in a pause still runs its own slot", async () => {
  const job = { retries: 3, retryDelayMs: 55_000, cron: "* * * * *" };
  await passUntil("01T03:00");
  service.ask(job, fail);
  await passUntil("01T03:00:50");
  service.ask(job);
  await passUntil("01T03:01:10");
  expect(service.completed).toEqual(["01T03:00", "01T03:01"]);
});

test.each([
  ["03:01", 11],
  ["03:05", 15],
  ["03:14", 15],
  ["03:30", 30],
])("The only replica crashes at 03:00 and is back at %s, so it retries after %d minutes", async (time, minutes) => {
  const crashing = service.start({ retries: 3 }, () => new Promise(() => {}));
  await passUntil("01T03:00:01");
  crashing.kill();
  await passUntil(`01T${time}`);
  service.start({ retries: 3 }, failUntil("01T03:00"));
  await passUntil("01T03:31");
  expect(begun.map(([attempt, seconds]) => [attempt, Math.floor(seconds / 60)])).toEqual([[2, minutes]]);
});
