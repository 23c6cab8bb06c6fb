import fc from "fast-check";
import { expect, test } from "vitest";
import { formatHolder, parseJob } from "./job-record.ts";

const settings = { seed: 1, numRuns: 300 };
const time = fc.integer({ min: 0, max: 4e12 });
const announcement = fc.record({ next: time, schedule: fc.stringMatching(/^[0-9a-f]{12}$/) });
const job = fc.record({
  status: fc.constantFrom("running", "done", "failed"),
  slot: time,
  due: time,
  runner: fc.tuple(fc.string(), fc.uuid()).map((parts) => parts.join("_")),
  epoch: fc.constant(7),
  announced: fc.array(announcement, { maxLength: 4 }),
  attempts: fc.option(fc.record({ count: fc.integer({ min: 1 }), deaths: fc.nat(10), atMs: time })),
});
const reserve = fc.record({ ms: fc.nat(), atMs: time });
const stored = { epoch: 7, leaseMs: 6_000, version: "1" };

test("A record is read as it was written", () => {
  const property = fc.property(job, reserve, (run, more) => {
    expect(parseJob({ ...stored, holder: formatHolder(run, more, run) })).toEqual({ ...run, version: "1" });
  });
  fc.assert(property, settings);
});

test("A damaged record is refused, or has only real times", () => {
  const property = fc.property(job, reserve, fc.nat(200), fc.string(), (run, more, at, damage) => {
    const text = formatHolder(run, more, run);
    const found = parseJob({ ...stored, holder: text.slice(0, at) + damage + text.slice(at + 1) });
    expect(
      [found?.slot, found?.due, found?.attempts?.atMs, ...(found?.announced ?? []).map(({ next }) => next)].some(
        Number.isNaN,
      ),
    ).toBe(false);
  });
  fc.assert(property, settings);
});
