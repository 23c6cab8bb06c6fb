import { getEventListeners } from "node:events";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { readLastRun, runOnce, runOnSchedule, type ScheduledJob } from "../../store/index.ts";
import { readRecipe } from "../recipe.ts";
import { june, passUntil, Service, sleep } from "./service.ts";

let service: Service;

beforeEach(() => {
  vi.useFakeTimers({ now: june("01T00:00") });
  service = new Service();
});
afterEach(() => void vi.useRealTimers());

const fail = (): Promise<never> => Promise.reject(new Error("the disk is full"));

/** Runs a copy until one time, and starts another at a later time. */
async function restart(
  from: string,
  to: string,
  options: Partial<ScheduledJob> = {},
  changed = options,
): Promise<void> {
  const first = service.start(options);
  await passUntil(from);
  first.stop();
  await passUntil(to);
  service.start(changed);
}

test("Three copies run each night once, ask once an hour in between, and leave no timer", async () => {
  const copies = [service.start(), service.start(), service.start()];
  await passUntil("02T03:01");
  const requests = service.requests + 3 * 23;
  await passUntil("03T02:59");
  for (const copy of copies) copy.stop();
  await vi.advanceTimersByTimeAsync(0);
  expect(service).toMatchObject({ completed: ["01T03:00", "02T03:00"], warnings: [], errors: [], requests });
  expect(copies.map(({ result }) => result)).toEqual(["returned", "returned", "returned"]);
  expect(vi.getTimerCount()).toBe(0);
});

test.each(["01", "02"])("A restart over the slot of day %s loses nothing", async (day) => {
  await restart(`${day}T02:59:40`, `${day}T03:00:20`);
  await passUntil("02T04:00");
  expect(service).toMatchObject({ completed: ["01T03:00", "02T03:00"], warnings: [] });
});

test.each([
  ["latest", ["03T03:00"], ["the slots from 01T03:00 to 02T03:00"]],
  ["all", ["01T03:00", "02T03:00", "03T03:00"], []],
  ["none", [], ["the slots from 01T03:00 to 03T03:00"]],
] as const)("After three nights, %s catches up %j", async (catchUp, caughtUp, missed) => {
  await restart("01T01:00", "03T03:00:20", { catchUp });
  await passUntil("04T04:00");
  expect(service.completed).toEqual([...caughtUp, "04T03:00"]);
  expect(service.warnings).toEqual(missed.map((slots) => `the job "fees" has missed ${slots}`));
});

test("All means the latest 1,000", { tags: ["long", "gate"] }, async () => {
  await restart("01T00:00:30", "01T16:42:30", { cron: "* * * * *", catchUp: "all" });
  await passUntil("01T18:00:30");
  expect(service.warnings).toEqual(['the job "fees" has missed the slots from 01T00:01 to 01T00:02']);
  expect(service.completed).toHaveLength(18 * 60 + 1 - 2);
});

test.each([
  ["latest", "01T04:00", ["01T03:00"]],
  ["none", "01T03:00:45", ["01T03:00"]],
  ["none", "01T03:01:05", []],
] as const)("With %s, an outage from the start until %s lets %j run", async (catchUp, end, completed) => {
  await passUntil("01T02:59:50");
  service.isDown = true;
  service.start({ catchUp });
  await passUntil(end);
  service.isDown = false;
  // This copy reaches the store first, and takes the job for new.
  service.start({ catchUp });
  await passUntil("01T05:00");
  expect(service).toMatchObject({ completed, errors: ["Error: down"] });
  expect(service.warnings).toHaveLength(1 - completed.length);
});

test.each([2, 3])(
  "An outage that swallows the answer to write %d neither loses nor repeats the slot",
  { tags: ["long", "gate"] },
  async (write) => {
    service.memory.deliver = async (act) => {
      const answer = act();
      service.isDown = answer === `v${write}`;
      return service.isDown ? fail() : answer;
    };
    service.start({ retries: 3 });
    service.start({ retries: 3 });
    await passUntil("01T03:10");
    service.isDown = false;
    await passUntil("01T04:00");
    expect(service).toMatchObject({ completed: ["01T03:00"], warnings: [] });
    expect(await readLastRun(service.job)).toMatchObject({ status: "done" });
  },
);

test.each([0, 1])("With %d retries, a later copy finds a run that was killed", async (retries) => {
  const first = service.start({ retries });
  await passUntil("01T03:00:01");
  first.kill();
  await passUntil("01T03:01");
  service.start({ retries });
  await passUntil("01T03:12");
  expect(service.completed).toEqual(retries > 0 ? ["01T03:00"] : []);
  const sequel = retries > 0 ? " in attempt 1 of 2" : ", and counts as failed";
  expect(service.warnings[0]).toMatch(new RegExp(`for 01T03:00 on .* has recorded no end${sequel}`));
  expect(await readLastRun(service.job)).toMatchObject({ status: retries > 0 ? "done" : "failed" });
});

test.each([
  [0, 1],
  [1, 2],
])("With %d retries, two copies try work that throws %d times a night", async (retries, tries) => {
  service.start({ retries }, fail);
  service.start({ retries }, fail);
  await passUntil("02T04:00");
  expect(service.errors).toEqual(Array(2 * tries).fill("Error: the disk is full"));
  expect(service.warnings).toContain('the run of the job "fees" for 02T03:00 has failed');
});

test("A copy that is stopped lets its run finish, and records it", async () => {
  const copy = service.start({}, ({ signal }) => sleep(5_000).then(() => signal.throwIfAborted()));
  await passUntil("01T03:00:01");
  copy.stop();
  await passUntil("01T03:00:04");
  expect(copy.result).toBeUndefined();
  await passUntil("01T03:00:06");
  expect([copy.result, (await readLastRun(service.job))?.status]).toEqual(["returned", "done"]);
});

test("After a long run comes the slot that is the latest then", { tags: ["long", "gate"] }, async () => {
  for (const _ of [1, 2]) service.start({ cron: "*/5 * * * *" }, () => sleep(12 * 60_000));
  await passUntil("01T00:25");
  expect(service.completed).toEqual(["01T00:00", "01T00:10"]);
  expect(service.warnings).toContain('the job "fees" has missed the slot 01T00:05');
  expect(service.warnings).toContainEqual(expect.stringMatching(/has not ended, so the slot 01T00:05 waits/));
});

test("Work that hangs is given up at maxRunMs, and the schedule goes on", async () => {
  service.start({ maxRunMs: 5_000 }, ({ at }) => at.getUTCDate() === 1 && new Promise(() => {}));
  await passUntil("02T04:00");
  expect(service.completed).toEqual(["02T03:00"]);
  expect(service.warnings).toEqual(['the run of the job "fees" for 01T03:00 has failed']);
  expect(service.errors).toEqual([expect.stringContaining("is aborted"), expect.stringContaining("still runs")]);
});

test("A changed schedule runs nothing for the past, and reports what the old one has missed", async () => {
  await restart("01T12:00", "02T12:00", {}, { cron: "0 5 * * *", catchUp: "all" });
  await passUntil("03T06:00");
  expect(service.completed).toEqual(["01T03:00", "03T05:00"]);
  expect(service.warnings).toEqual(['the job "fees" may have missed slots since 02T03:00, and goes on with 03T05:00']);
});

test.each(["01T02:59:50", "01T03:00:10"])(
  "The first slot of a changed schedule outlasts a restart, if the last old copy stops at %s",
  async (time) => {
    const old = service.start();
    await passUntil("01T02:59");
    setTimeout(old.stop, june(time) - Date.now());
    await restart("01T04:59", "01T05:01", { cron: "0 5 * * *" });
    await passUntil("01T06:00");
    expect(service.completed.at(-1)).toBe("01T05:00");
    expect(service.warnings).toEqual([]);
  },
);

test.each([
  ["01T12:10", "0 5 * * *"],
  ["01T12:10", "0 * * * *"],
  ["02T02:30", "0 5 * * *"],
])("If a copy at %s with %s is withdrawn, a restart loses no night", async (time, cron) => {
  setTimeout(() => setTimeout(service.start({ cron }).stop, 60_000), june(time) - Date.now());
  await restart("02T02:59", "02T03:01");
  await passUntil("02T12:00");
  expect(service).toMatchObject({ completed: ["01T03:00", "02T03:00"], warnings: [] });
});

test.each(["0 5 * * *", "0 5 1 1 *"])(
  "After days with %s, the old schedule comes back without its past",
  async (cron) => {
    setTimeout(service.start().stop, 1_000);
    await passUntil("01T01:00");
    await restart("05T12:00", "05T12:01", { cron }, { catchUp: "all" });
    await passUntil("06T12:00");
    expect(service.completed.filter((slot) => slot.endsWith("03:00"))).toEqual(["06T03:00"]);
    expect(service.warnings).toEqual([
      'the job "fees" may have missed slots since 01T03:00, and goes on with 06T03:00',
    ]);
  },
);

test("Two schedules that stay both run, and do not fight over the record", async () => {
  service.memory.deliver = (act) => sleep(3).then(act);
  service.start();
  setTimeout(() => service.start({ cron: "0 5 * * *" }), 4);
  await passUntil("02T12:00");
  expect(service).toMatchObject({ completed: ["01T03:00", "01T05:00", "02T03:00", "02T05:00"], warnings: [] });
  expect(service.memory.writes).toBeLessThan(100);
});

test.each([
  ["01T03:00", ["02T03:00", "03T03:00"], []],
  ["03T03:00", [], ['the job "fees" may have missed slots since 01T03:00, and goes on with 04T03:00']],
])("runOnce by hand for %s does not erase the other open slots", async (time, completed, warnings) => {
  setTimeout(service.start().stop, 1_000);
  await passUntil("03T12:00");
  await runOnce({ store: service.memory, name: "fees", at: june(time), toleranceMs: 0 }, () => {});
  service.start({ catchUp: "all" });
  await passUntil("03T13:00");
  expect(service).toMatchObject({ completed, warnings });
});

test("A call with a mistyped schedule stops neither the alarm nor the catching up", async () => {
  setTimeout(service.start().stop, 1_000);
  await passUntil("02T12:00");
  service.ask({ cron: "0 3 1 * *" });
  await passUntil("02T12:01");
  expect(await readLastRun(service.job)).toMatchObject({ next: new Date(june("01T03:00")) });
  service.ask({ catchUp: "all" });
  await passUntil("02T13:00");
  expect(service.completed).toEqual(["01T03:00", "02T03:00"]);
});

test("A yearly job outlasts the limit of a timer", { tags: ["long", "gate"] }, async () => {
  service.start({ cron: "0 0 1 8 *" });
  await vi.advanceTimersByTimeAsync(62 * 86_400_000);
  expect(service.completed).toEqual(["2027-08-01T00:00"]);
  expect(service.requests).toBeLessThan(62 * 24 + 12);
});

test("A copy that has seen the record neither repeats nor loses a slot if the store loses that record", async () => {
  service.start({ catchUp: "all" });
  await passUntil("01T01:00");
  const backup = service.memory.record;
  await passUntil("02T12:00");
  service.memory.record = backup;
  await passUntil("03T12:00");
  service.memory.record = null;
  await passUntil("04T12:00");
  expect(service.completed).toEqual(["01T03:00", "02T03:00", "03T03:00", "04T03:00"]);
});

test("A run in the future is an error in each hour, until the record is repaired", async () => {
  service.memory.record = { epoch: 7, holder: "done 2062-01-01T03:00:00.000Z web-1", leaseMs: 6_000, version: "old" };
  service.start();
  await passUntil("01T11:30");
  expect(service.errors).toEqual(Array(12).fill(expect.stringMatching(/for 2062.* lies in the future/)));
  await runOnce({ store: service.memory, name: "fees", at: june("01T03:00"), toleranceMs: 0, repair: true }, () => {});
  await passUntil("02T12:00");
  expect(service.completed).toEqual(["02T03:00"]);
});

test("A job that was started with a clock far ahead runs once that is set back", async () => {
  vi.setSystemTime(Date.UTC(2062, 0));
  service.start();
  await vi.advanceTimersByTimeAsync(1_000);
  vi.setSystemTime(june("01T00:00"));
  await passUntil("01T04:00");
  expect(service.completed).toEqual(["01T03:00"]);
});

test("readLastRun says when the next run is due, also before the first", async () => {
  const [first, second] = [new Date(june("01T03:00")), new Date(june("02T03:00"))];
  service.start();
  await passUntil("01T01:00");
  expect(await readLastRun(service.job)).toMatchObject({ status: "new", at: first, next: first });
  expect(await readLastRun({ store: service.memory, name: "fees" })).toBeNull();
  await passUntil("01T04:00");
  expect(await readLastRun(service.job)).toMatchObject({ status: "done", at: first, next: second });
});

test("A record in the first format with a schedule is caught up", async () => {
  const holder = "done 2027-05-30T03:00:00.000Z web-1 next 2027-05-31T03:00:00.000Z of 21d03928ccad";
  service.memory.record = { epoch: 7, holder, leaseMs: 6_000, version: "old" };
  expect(await readLastRun(service.job)).toMatchObject({ runner: "web-1" });
  service.start();
  await passUntil("01T01:00");
  expect(service.completed).toEqual(["2027-05-31T03:00"]);
});

test("The manual's long work stops for a deployment, and the next process completes it", async () => {
  const code = readRecipe("reference/hosts/jobs.md", "Stop long work for a deployment");
  const charged = new Set<string>();
  function start(): AbortController {
    const stopping = new AbortController();
    const chargeOnce = (account: string): Promise<unknown> => sleep(40_000).then(() => charged.add(account));
    const scope = { runOnSchedule, job: service.job, stopping, accounts: ["a", "b", "c"], chargeOnce };
    runInNewContext(`(async () => {${code}})()`, scope);
    return stopping;
  }
  const first = start();
  await passUntil("01T03:01");
  first.abort();
  await passUntil("01T03:05");
  expect([charged.size, await readLastRun(service.job)]).toMatchObject([2, { status: "failed" }]);
  start();
  await passUntil("01T03:10");
  expect([charged.size, await readLastRun(service.job)]).toMatchObject([3, { status: "done" }]);
});

test("Jobs that share a signal give it one listener, since Node warns of more than ten", async () => {
  const stopping = new AbortController();
  const { signal } = stopping;
  const copies = [service.start({ signal }), service.start({ signal })];
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  stopping.abort();
  await vi.advanceTimersByTimeAsync(0);
  expect(copies.map(({ result }) => result)).toEqual(["returned", "returned"]);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("Other data under the job's name are left alone", async () => {
  service.memory.record = { epoch: 7, holder: "web-1", leaseMs: 6_000, version: "old" };
  await expect(runOnSchedule(service.job, () => {})).rejects.toMatchObject({ code: "record" });
});

test.each([
  [{ cron: undefined }, "cron is missing"],
  [{ cron: "0 25 * * *" }, "hour"],
  [{ cron: "0 3 * *" }, "5 or 6 fields"],
  [{ cron: "2030-01-01T03:00:00" }, "5 or 6 fields"],
  [{ cron: "0 0 3 * * * 2030" }, "5 or 6 fields"],
  [{ cron: "@reboot" }, "reboot"],
  [{ cron: "0 0 30 2 *" }, "it never fires"],
  [{ timeZone: "Berlin" }, 'timeZone is "Berlin"'],
  [{ timeZone: "" }, 'timeZone is ""'],
  [{ timezone: "Europe/Berlin" }, "Did you mean timeZone?"],
  [{ tz: "Europe/Berlin" }, "Write timeZone"],
  [{ catchUp: true }, "catchUp is true"],
  [{ takeOver: true }, "no option takeOver\nWrite retries"],
  [{ takeOver: "yes" }, "no option takeOver"],
  [{ retries: 3, takeOver: true }, "no option takeOver"],
  [{ retries: -1 }, "retries is -1"],
  [{ retries: 1.5 }, "retries is 1.5"],
  [{ retries: true }, "retries is true"],
  [{ retries: Number.POSITIVE_INFINITY }, "retries is Infinity"],
  [{ retries: 3, retryDelayMs: Number.NaN }, "retryDelayMs is NaN"],
  [{ retries: 3, retryDelayMs: "15s" }, 'retryDelayMs is "15s"'],
  [{ retryDelayMs: 1_000 }, "retries is missing"],
  [{ maxRunMs: 0 }, "runOnSchedule: maxRunMs is 0"],
  [{ catchup: "all" }, "there is no option catchup\nDid you mean catchUp?"],
])("%j is refused at the call", async (options, words) => {
  const call = runOnSchedule({ ...service.job, ...options } as ScheduledJob, () => {});
  await expect(call).rejects.toMatchObject({ code: "option", message: expect.stringContaining(words) });
});
