/** What would otherwise go wrong without a word. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { shareStore } from "../../store/adapter.ts";
import { type JobRun, runDue, runOnce, type Store } from "../../store/index.ts";
import { june, passUntil, Service, sleep } from "./service.ts";

let service: Service;
let epochs: number[];

beforeEach(() => {
  vi.useFakeTimers({ now: june("01T00:00") });
  service = new Service();
  epochs = [];
});
afterEach(() => void vi.useRealTimers());

const noteEpoch = ({ epoch }: JobRun): number => epochs.push(epoch);
const adapt = (): Store => shareStore<Store>(service, [], () => service.memory, String);

test.each([false, true])("After a snapshot, epochs come from the clock (with a deployment: %s)", async (isDeployed) => {
  const copy = service.start({}, noteEpoch);
  await passUntil("01T01:00");
  const snapshot = service.memory.record;
  await passUntil("02T12:00");
  service.memory.record = snapshot;
  await passUntil("02T14:00");
  if (isDeployed) copy.stop();
  if (isDeployed) service.start({}, noteEpoch);
  await passUntil("03T12:00");
  expect(epochs).toHaveLength(3);
  expect(epochs[2]).toBeGreaterThan(epochs[1]! + 1);
});

test("The epoch of a run during which the store goes back is not used again", async () => {
  service.start({}, (run) => sleep(5_000).then(() => noteEpoch(run)));
  await passUntil("01T01:00");
  const snapshot = service.memory.record;
  await passUntil("01T03:00:02");
  service.memory.record = snapshot;
  await passUntil("02T12:00");
  expect(epochs[1]).toBeGreaterThan(epochs[0]!);
});

test.each([
  ["runDue", () => runDue({ ...service.job, onWarning() {} }, noteEpoch)],
  ["runDue with a new adapter", () => runDue({ ...service.job, store: adapt(), onWarning() {} }, noteEpoch)],
  ["runOnce", () => runOnce({ store: service.memory, name: "fees", at: Date.now(), toleranceMs: 0 }, noteEpoch)],
])("After a snapshot, a later call of %s has a higher epoch than the earlier calls", async (_, call) => {
  await call();
  const snapshot = service.memory.record;
  await passUntil("02T00:00");
  await call();
  service.memory.record = snapshot;
  await passUntil("03T00:00");
  await call();
  expect(epochs[1]).toBeGreaterThan(epochs[0]!);
  expect(epochs[2]).toBeGreaterThan(epochs[1]! + 1);
});

// The first of June is a Tuesday.
test.each([
  ["0 3 * * ? *", "0 3 * * *", ["01T03:00", "02T03:00", "03T03:00", "04T03:00", "05T03:00", "06T03:00", "07T03:00"]],
  ["0 3 2 * ? 2027", "0 3 2 * *", ["02T03:00"]],
  ["0 3 ? * MON *", "0 3 * * MON", ["07T03:00"]],
  ["0 3 ? * 1,7 *", "0 3 * * SUN,SAT", ["05T03:00", "06T03:00"]],
  ["0 0 3 ? * 2", "0 0 3 * * MON", ["07T03:00"]],
  ["0 3 ? * 2-4", "0 3 * * MON-WED", ["01T03:00", "02T03:00", "07T03:00"]],
  ["0 0 3 ? * 6#1", "0 0 3 * * FRI#1", ["04T03:00"]],
  ["0 0 3 ? * 2/2", "0 0 3 * * MON/2", ["02T03:00", "04T03:00", "07T03:00"]],
  ["0 0 3 ? * 6L", "0 0 3 * * FRIL", []],
  ["0 3 2 ? *", "0 3 2 * *", ["02T03:00"]],
])("%s is refused, and the error names %s first", async (cron, meant, slots) => {
  const refused = service.start({ cron });
  service.start({ cron: meant });
  await passUntil("08T00:00");
  expect(String(refused.result).match(/\n.*?"(.+?)"/)?.[1]).toBe(meant);
  expect(service).toMatchObject({ completed: slots, warnings: [] });
});

test.each([
  ["0 9 1-2 * 1", "both day fields", "01T09:00, 02T09:00, 07T09:00"],
  ["0 0 9 */1 * MON", "both day fields", "01T09:00, 02T09:00, 03T09:00"],
])("%s gets a warning with its next slots", (cron, cause, slots) => {
  service.start({ cron });
  expect(service.warnings).toEqual([expect.stringContaining(cause)]);
  expect(service.warnings[0]).toContain(`Its next slots are ${slots}`);
});

test.each([
  ["0 9 1-7 * +1", "07T09:00"],
  ["0 0 9 ? * MON", "07T09:00"],
  ["0 0 9 ? * MON#1", "07T09:00"],
  ["0 0 9 ? * 0", "06T09:00"],
  ["0 0 9 2 * ?", "02T09:00"],
  ["0 9 2 * ?", "02T09:00"],
  ["@weekly", "06T00:00"],
])("%s is clear, and runs at %s", async (cron, slot) => {
  service.start({ cron });
  await passUntil("08T00:00");
  expect(service).toMatchObject({ completed: [slot], warnings: [] });
});
