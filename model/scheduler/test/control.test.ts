/**
 * Code that leaves the scheduler's control gets no verdict, and leaves the real process as it was.
 *
 * @module-tag long
 */
import crypto from "node:crypto";
import fs, { openSync, writeFileSync } from "node:fs";
import { access } from "node:fs/promises";
import { Socket } from "node:net";
import { devNull } from "node:os";
import timers from "node:timers/promises";
import { promisify } from "node:util";
import { gunzipSync, gzip, gzipSync } from "node:zlib";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { type ElectionReport, exploreElection, loadUnderControl, type SearchOptions } from "../../testing/index.ts";

const readGlobals = (): unknown[] => [
  ...[setTimeout, setImmediate, clearInterval, queueMicrotask, Date, Date.now, Math.random, performance.now],
  ...[process.nextTick, process.emit, process.hrtime, process.hrtime.bigint, process.stdout.write, console.log],
  ...[timers.setTimeout, crypto.randomUUID, writeFileSync, AbortSignal.timeout, Error.stackTraceLimit],
  ...[process.pid, process.on, fetch, openSync, Socket.prototype.write],
  process.hasUncaughtExceptionCaptureCallback(),
];
// The first check that fails leaves the guard of the exit status in `process.emit`.
await exploreElection({ leaseMs: 100, process: () => ({ leads: () => true }) });
const before = readGlobals();
afterEach(() => expect(readGlobals().filter((each, i) => each !== before[i])).toEqual([]));

/** Runs `code` in one process, only after a call was refused if `isRare`. */
function explore(code: () => unknown, isRare = false, options: SearchOptions = {}): Promise<ElectionReport> {
  return exploreElection({
    leaseMs: 100,
    processes: 1,
    faults: ["refusal"],
    walks: 0,
    ...options,
    shared: () => ({ ping: async (_value?: unknown) => {} }),
    process(server) {
      server.ping().then(async () => isRare || server.ping(await code()).catch(() => {}), code);
      return { leads: () => true };
    },
  });
}

const here = /control\.test\.ts:\d+/.source;
const kept = {
  ...{ setInterval, setImmediate, clearTimeout, sleep: timers.setTimeout },
  ...{ now: Date.now, steady: performance.now.bind(performance), random: Math.random },
  ...{ randomBytes: crypto.randomBytes, randomUUID: crypto.randomUUID },
};
const socket = new Socket();

test.each([
  ["real I/O \\(FSREQPROMISE\\)", () => access(devNull), true],
  ["real I/O \\(writeFileSync\\)", () => writeFileSync(devNull, ""), true],
  ["real I/O \\(HASHREQUEST\\)", () => crypto.subtle.digest("SHA-256", new Uint8Array(1)), false],
  ["real I/O \\(ZLIB\\)", () => gzip("text", () => {}), true],
  ["real I/O \\(fetch\\)", () => fetch("data:,"), true],
  ["real I/O \\(openSync\\)", () => openSync(devNull, "wx"), true],
  ["real I/O \\(write\\)", () => socket.write("text"), true],
  ["real I/O \\(RANDOMBYTESREQUEST\\)", () => kept.randomBytes(1, () => {}), true],
  ["a real clock \\(Date.now\\)", () => kept.now() > 0, false],
  ["a real clock \\(performance.now\\)", () => kept.steady() > 0, false],
  ["real random numbers \\(Math.random\\)", () => kept.random() < 1, false],
])("There is no verdict if the code uses %s", async (what, code, isRare) => {
  await expect(explore(code, isRare)).rejects.toMatchObject({
    code: "scheduler-escape",
    message: expect.stringMatching(new RegExp(`^no verdict: process 1 uses ${what} at .*${here}\n`)),
  });
});

const ownFile = new URL(import.meta.url);
const readUnderControl = await loadUnderControl(() => promisify(fs.readFile));

test.each<[string, () => Promise<unknown>, string]>([
  ["a promise", () => fs.promises.readFile(ownFile, "utf8"), "ownFile"],
  ["a callback", () => new Promise((resolve) => fs.readFile(ownFile, (_, bytes) => resolve(bytes))), "ownFile"],
  ["a function that was kept under control", () => readUnderControl(ownFile), "ownFile"],
  ["a wrong path", () => readUnderControl(new URL("none", ownFile)).catch(String), "ENOENT"],
  ["a folder", () => fs.promises.readdir(new URL(".", ownFile)), "control.test.ts"],
])("A read with %s gives a verdict, even if its result is kept for later runs", async (_, read, text) => {
  let found: unknown;
  const { counterexample } = await explore(async () => void (found ??= await read()));
  expect([counterexample, String(found)]).toEqual([null, expect.stringContaining(text)]);
});

test("A search says so if budgetMs ends it, and only then", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  for (const budgetMs of [1, 600_000]) await explore(() => {}, false, { budgetMs, walks: 50 });
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/incomplete: it ended after 1 millisecond .*walks/)]]);
});

test("Synchronous compression is no I/O", async () => {
  let text = "";
  await explore(() => (text = gunzipSync(gzipSync("text")).toString()), false);
  expect(text).toBe("text");
});

test("Timers that were kept since before the check follow the simulated clock", async () => {
  let times: number[] = [];
  await explore(
    async () => {
      times = [];
      const interval = kept.setInterval(() => times.push(performance.now()), 20);
      await kept.sleep(30);
      interval.refresh();
      await kept.sleep(45);
      kept.clearTimeout(interval);
      await new Promise((resolve) => kept.setImmediate(resolve));
      times.push(performance.now());
    },
    false,
    { deviations: 0 },
  );
  expect(times).toEqual([22, 52, 72, 77]);
});

test("Real random identifiers do no harm, unless the steps depend on them", async () => {
  const draw = (): string => `${kept.randomUUID()} ${kept.randomBytes(16).toString("hex")}`;
  expect((await explore(draw)).counterexample).toBeNull();
  await expect(
    explore(() => timers.setTimeout(kept.randomBytes(1)[0]! % 100), false, { walks: 20 }),
  ).rejects.toMatchObject({ code: "scheduler-replay" });
});

test("Functions that were kept under control are simulated in a run, and real outside", async () => {
  const { now, wait } = await loadUnderControl(() => ({ now: Date.now, wait: setTimeout }));
  let time = 0;
  await explore(() => new Promise((resolve) => wait(() => resolve((time = now())), 50)), false, { deviations: 0 });
  expect(time).toBe(Date.UTC(2030, 0, 1) + 52);
  const [earlier, read, later] = [Date.now(), now(), Date.now()];
  expect(earlier <= read && read <= later).toBe(true);
  await expect(loadUnderControl(() => Promise.reject(new Error("no such module")))).rejects.toThrow("no such module");
});

test("There is no verdict if a variable survives from one run to the next", async () => {
  let runs = 0;
  await expect(explore(() => runs++)).rejects.toMatchObject({
    code: "scheduler-replay",
    message: expect.stringMatching(new RegExp(`first: .*ping\\(1\\) .*${here}.*\nthen: .*ping\\(2\\)`)),
  });
});

test("A difference that begins in a later run is noticed, too", async () => {
  let runs = 0;
  await expect(explore(() => timers.setTimeout(++runs > 4 ? 20 : 10))).rejects.toThrow(
    "a replay differs before this: refusal: process 1, call of ping #2",
  );
});

test("Random numbers of every kind are the same in a replay", async () => {
  const draws = new Set<string>();
  const draw = (): unknown[] => [
    ...[Math.random(), crypto.randomInt(5, 10 ** 9), crypto.randomBytes(8).toString("hex")],
    ...[globalThis.crypto.getRandomValues(new Uint32Array(2)), globalThis.crypto.randomUUID()],
  ];
  for (const seed of [1, 1, 2]) await explore(() => void draws.add(draw().join(" ")), false, { seed });
  expect(draws.size).toBe(2);
  expect([...draws][0]).toMatch(/ [\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/);
});

function repeatBy(schedule: (again: () => void) => unknown): () => void {
  const again = (): void => void schedule(again);
  return again;
}

test.each([
  [
    "a loop that waits for the clock",
    () => {
      for (const end = Date.now() + 1; Date.now() < end; );
    },
  ],
  [
    "a loop of promises",
    async () => {
      for (;;) await null;
    },
  ],
  ["a loop of ticks", repeatBy((again) => process.nextTick(again))],
])("%s ends with an error", async (_, code) => {
  await expect(explore(code, true, { patienceMs: 300 })).rejects.toMatchObject({
    code: "scheduler-endless",
    message: expect.stringContaining("did not end a run within 300 ms"),
  });
  expect((await explore(() => {})).counterexample).toBeNull();
});

test("An endless loop in the calm run ends with an error, too", async () => {
  const spin = async (): Promise<never> => {
    for (;;) await null;
  };
  await expect(explore(spin, false, { patienceMs: 200 })).rejects.toMatchObject({ code: "scheduler-endless" });
});

test("A loop of immediates ends with an error that names its line", async () => {
  const loop = repeatBy((again) => setImmediate(again));
  await expect(explore(loop, true, { patienceMs: 300_000 })).rejects.toThrow(
    new RegExp(`no time passes[^]*an immediate runs .*${here}`),
  );
});

function fail(): never {
  throw new RangeError("broken");
}

test.each([
  ["a promise", fail],
  ["a timer", () => void setTimeout(fail, 1)],
  ["a tick", () => process.nextTick(fail)],
  ["a microtask", () => queueMicrotask(fail)],
  ["a listener of a signal", () => AbortSignal.timeout(1).addEventListener("abort", fail)],
])("An uncaught error in %s is a violation", async (_, code) => {
  const { text } = await explore(code, true);
  expect(text).toMatch(new RegExp(`✗  \\d+ ms: no error is left uncaught: RangeError: broken .*${here}`));
});

test("Output goes to the trace, and an exit ends only the simulated process", async () => {
  const { text } = await explore(() => {
    console.log("line %d\n::of two", 1);
    fail();
  });
  expect(text).toContain("note    line 1 ::of two");
  expect((await explore(() => process.exit(1))).counterexample?.claim).toBe("a leader returns");
  expect((await explore(() => process.exit(1), true)).counterexample).toBeNull();
});

test("Other code of the real process never sees the replaced globals", async () => {
  const seen = new Set<unknown>();
  const interval = setInterval(() => seen.add(Date.now), 1);
  await Promise.all([explore(() => {}, false, { walks: 300 }), explore(() => {}), timers.setTimeout(5)]);
  clearInterval(interval);
  expect([...seen]).toEqual([kept.now]);
});

test.each([
  [{ leaseMs: undefined }, "leaseMs is undefined\nGive a whole number"],
  [{ lease: 5 }, "there is no option lease\nDid you mean leaseMs?"],
  [{ faults: ["fire"] }, 'faults is ["fire"]\nGive an array with some of: late request'],
  [{ quorum: 4 }, "quorum is 4\nGive at most the number of processes, 3."],
  [{ replay: "1" }, 'replay is "1"\nGive the schedule'],
  [{ process: () => {} }, "process() returned undefined\nReturn an object with a function leads."],
  [{ process: () => ({ leads: () => true, actions: { crash() {} } }) }, 'an action is named "crash"'],
])("A wrong option is refused: %o", async (wrong, message) => {
  const election = { leaseMs: 100, process: () => ({ leads: () => false }), ...wrong };
  await expect(exploreElection(election as never)).rejects.toMatchObject({
    code: "scheduler-option",
    message: expect.stringContaining(message),
  });
});
