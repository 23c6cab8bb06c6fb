import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { ScheduledJob } from "../../store/index.ts";
import { june, passUntil, Service } from "./service.ts";

let service: Service;

beforeEach(() => {
  vi.useFakeTimers({ now: june("01T00:00") });
  service = new Service();
});
afterEach(() => void vi.useRealTimers());

const fail = (): Promise<never> => Promise.reject(new Error("the disk is full"));

/** Calls at each time. Returns what each call has thrown, why it has not run, or `ran`. */
async function askAt(times: readonly string[], options: Partial<ScheduledJob> = {}): Promise<readonly unknown[]> {
  const calls = [];
  for (const time of times) {
    await passUntil(time);
    calls.push(service.ask(options));
  }
  await vi.advanceTimersByTimeAsync(60_000);
  return calls.map(({ result }) => (Object(result).hasRun ? "ran" : (Object(result).reason ?? result)));
}

test("Calls that are early, late or by hand run each night once", async () => {
  const times = ["01T02:59:55", "01T03:00:01", "01T22:00", "02T03:20", "03T02:59:59"];
  expect(await askAt(times)).toEqual(["ran", "running", "done", "ran", "ran"]);
  expect(service).toMatchObject({ completed: ["01T03:00", "02T03:00", "03T03:00"], warnings: [] });
  expect(vi.getTimerCount()).toBe(0);
});

test.each([
  ["latest", "ran", ["03T03:00"], 1],
  ["all", "ran", ["02T03:00", "03T03:00"], 0],
  ["none", "too-old", [], 1],
] as const)("A late call follows catchUp: %s", async (catchUp, result, caughtUp, warnings) => {
  expect(await askAt(["01T03:00:05", "03T12:00"], { catchUp })).toEqual(["ran", result]);
  expect(service.completed).toEqual(["01T03:00", ...caughtUp]);
  expect(service.warnings).toHaveLength(warnings);
});

test("The first call with a changed schedule runs its slot", async () => {
  await askAt(["07T09:00"], { cron: "0 9 * * 1" });
  await askAt(["11T09:02"], { cron: "0 9 * * 5" });
  expect(service).toMatchObject({ completed: ["07T09:00", "11T09:00"], warnings: [] });
});

test("A call by hand that forgets the zone does not run the night again", async () => {
  await askAt(["01T01:00"], { timeZone: "Europe/Berlin" });
  expect(await askAt(["01T12:00"])).toEqual(["too-old"]);
  await askAt(["02T01:00"], { timeZone: "Europe/Berlin" });
  expect(service.completed).toEqual(["01T01:00", "02T01:00"]);
  expect(service.warnings).toEqual(['the job "fees" may have missed slots since 01T03:00, and goes on with 02T03:00']);
});

test("A call runs no slot from before the job was started", async () => {
  service.start();
  expect(await askAt(["01T01:00"])).toEqual(["too-old"]);
});

test("A call throws what its work throws, and only one with retries repeats that", async () => {
  const first = service.ask({}, fail);
  expect(await askAt(["01T01:00"])).toEqual(["failed"]);
  expect(await askAt(["01T02:00", "01T02:00:01"], { retries: 1 })).toEqual(["ran", "done"]);
  expect(first.result).toBe("Error: the disk is full");
});

test("A slot that always fails does not hold up the later ones", async () => {
  service.ask({}, fail);
  await passUntil("02T03:00");
  const call = service.ask({ retries: 1, catchUp: "all" }, ({ at }) => at.getUTCDate() === 31 && fail());
  await passUntil("02T04:00");
  expect([call.result, service.completed]).toEqual(["Error: the disk is full", ["01T03:00", "02T03:00"]]);
});

test("The night after a crash waits only for 6 ticks", async () => {
  await passUntil("01T03:00");
  setTimeout(service.ask().kill, 500);
  await passUntil("02T03:00");
  service.ask();
  await passUntil("02T03:00:10");
  expect(service.completed).toEqual(["02T03:00"]);
});

test.each(["read", "write"] as const)("A call gives up if the store cannot %s", async (method) => {
  service.memory[method] = fail;
  const outage = expect.stringMatching(/has not run here, since the store has failed for 18 ticks/);
  expect(await askAt(["01T01:00"])).toEqual([outage]);
  expect(await askAt(["01T02:00"], { catchUp: "none" })).toEqual([outage]);
});

test("A signal ends the wait of a call", async () => {
  service.isDown = true;
  const call = service.ask();
  setTimeout(call.stop, 1_500);
  await passUntil("01T00:00:02");
  expect([call.result, vi.getTimerCount()]).toEqual(["Error: stopped", 0]);
});
