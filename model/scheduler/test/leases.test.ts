/** @module-tag long */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseXml } from "@rgrove/parse-xml";
import { expect, onTestFinished, test } from "vitest";
import { createLease } from "../../bench/scheduler/leases.ts";
import { allFaults, checkElection, exploreElection, type Schedule, usualFaults } from "../../testing/index.ts";

test.each([
  ["renews in two calls", ["late reply"]],
  ["counts from the reply", ["late reply"]],
  ["deletes any lock", ["stop", "late request"]],
] as const)("The default search finds two leaders if a lease %s", async (bug, kinds) => {
  const { counterexample, safety } = await exploreElection(createLease(bug));
  expect(safety).toBe("two");
  expect(counterexample?.claim).toBe("at most one leads");
  expect(counterexample?.schedule.deviations.map(({ kind }) => kind)).toEqual(kinds);
});

test("A late release of another's lock is found if all processes poll at the same interval", async () => {
  const { counterexample } = await exploreElection({
    ...createLease(),
    walks: 0,
    process(keys, { id }) {
      let [validUntil, isStopped] = [0, false];
      const leads = (): boolean => !isStopped && performance.now() < validUntil;
      const interval = setInterval(async () => {
        const asked = performance.now();
        const holds = leads() ? keys.expireIfOwner(`${id}`, 3000) : keys.setIfAbsent(`${id}`, 3000);
        validUntil = (await holds.catch(() => false)) ? asked + 2900 : 0;
      }, 1000);
      async function stop(): Promise<void> {
        const led = leads();
        isStopped = true;
        clearInterval(interval);
        if (led) await keys.expire(0);
      }
      return { leads, stop };
    },
  });
  expect(counterexample?.schedule.deviations.map(({ kind }) => kind)).toEqual(["stop", "late request"]);
  expect(counterexample?.schedule.startsMs).toEqual([0, 214, 428]);
});

test("The corrected lease passes, and the report says what was tried", async () => {
  const report = await checkElection(createLease());
  expect(report).toMatchObject({ safety: "one", leaderReturns: true, isThinned: false, counterexample: null });
  expect(report.text).toMatch(/^No claim is violated in [\d,]+ schedules \([\d,]+ with at most 1 deviation, /);
  expect(report.checked).toEqual(expect.arrayContaining(["a leader returns", "at most one leads", "stop returns"]));
});

test("A failure has a trace with the lines of the code, and can be replayed", async () => {
  const error: Error = await checkElection(createLease("counts from the reply")).catch((thrown) => thrown);
  await expect(`${error.message}\n`).toMatchFileSnapshot("counts-from-the-reply.txt");
  const replay: Schedule = JSON.parse(/replay: (.*)/.exec(error.message)![1]!);
  const again = await exploreElection({ ...createLease("counts from the reply"), replay });
  expect(again.counterexample).toEqual((error.cause as typeof again).counterexample);
  expect((await checkElection({ ...createLease(), replay })).text).toContain("violated in 1 schedule (a replay)");
});

test("The trace is drawn with an arrow for each request and reply, and a band for each leader", async () => {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-diagram-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const diagram = join(folder, "new", "trace.svg");
  const lease = createLease("counts from the reply");
  const { counterexample } = await exploreElection({ ...lease, diagram });
  const { text } = await exploreElection({ ...lease, replay: counterexample!.schedule });
  const svg = readFileSync(diagram, "utf8");
  expect(parseXml(svg).root?.text).toMatch(/late reply \(2405 ms\).*leases\.ts:\d+/s);
  expect(svg.match(/class="lead /g)).toHaveLength(2);
  expect(svg.match(/class="mark full"/g)).toHaveLength(text.match(/: (request of|reply to) /g)!.length);
});

test("A replay whose deviation is not reached gives no verdict", async () => {
  const replay = { seed: 1, deviations: [{ process: 1, at: "call of get", count: 1, kind: "refusal" }] };
  await expect(checkElection({ ...createLease(), replay })).rejects.toThrow(
    "does not reach this: refusal: process 1, call of get #1",
  );
});

test.each([1, 2])("A counterexample of random walks has no needless deviation (seed %i)", async (seed) => {
  const lease = { ...createLease("counts from the reply"), processes: 2 };
  const { schedule } = (await exploreElection({ ...lease, deviations: 0, seed })).counterexample!;
  for (const needless of schedule.deviations) {
    const replay = { ...schedule, deviations: schedule.deviations.filter((each) => each !== needless) };
    const result = await exploreElection({ ...lease, replay }).then(
      ({ counterexample }) => counterexample,
      // Without one deviation, the call that another one names may not happen.
      (error: Error) => (error.message.includes("does not reach this") ? null : error),
    );
    expect(result).toBeNull();
  }
});

test.each([
  [
    "a clock that is slower than its margin",
    undefined,
    { slowClockRate: 0.7, deviations: 2 },
    "slow clock",
    "lost request",
  ],
  ["sleep", undefined, {}, "sleep", "sleep"],
  ["a clock that is set back", "trusts the time of day", { deviations: 2, mostDelays: 3 }, "clock set back", "pause"],
] as const)("A lease has two leaders with %s", async (_, bug, options, fault, other) => {
  const { counterexample } = await exploreElection({
    ...createLease(bug),
    ...options,
    processes: 2,
    faults: [fault, other],
  });
  expect(counterexample?.claim).toBe("at most one leads");
  expect(counterexample?.schedule.deviations.map(({ kind }) => kind)).toContain(fault);
});

test("Faults that few programs survive must be asked for", () => {
  expect(allFaults.filter((fault) => !usualFaults.includes(fault))).toEqual(["duplicate", "sleep", "clock set back"]);
});
