/** What would otherwise go wrong without a word. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { shareStore } from "../../store/adapter.ts";
import { type JobRun, memoryStore, runDue, runOnce, type Store } from "../../store/index.ts";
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
const twice = expect.stringContaining('has started the job "fees" twice');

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
  ["runOnce", () => runOnce({ store: service.memory, name: "fees", at: Date.now() }, noteEpoch)],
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

test.each([
  ["0 3 * * ? *", "has a ?", "01T00:03, 01T01:03, 01T02:03"],
  ["0 3 ? * * *", "has a ?", "01T00:03, 01T01:03, 01T02:03"],
  ["0 0 3 ? * 2", "a weekday as a number", "01T03:00, 08T03:00, 15T03:00"],
  ["0 3 ? * 2-6", "a weekday as a number", "01T03:00, 02T03:00, 03T03:00"],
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
  ["0 9 2 * ?", "02T09:00"],
  ["@weekly", "06T00:00"],
])("%s is clear, and runs at %s", async (cron, slot) => {
  service.start({ cron });
  await passUntil("08T00:00");
  expect(service).toMatchObject({ completed: [slot], warnings: [] });
});

test("retryDelayMs alone gets a warning", () => {
  service.start({ retryDelayMs: 1_000 });
  expect(service.warnings).toEqual([expect.stringContaining("retries is missing")]);
});

test("Only a second schedule with the same store and name gets a warning", async () => {
  const store = memoryStore();
  service.start({ store }).stop();
  service.start({ store });
  service.start({ store, name: "invoices" });
  service.start({ store: memoryStore() });
  await passUntil("01T04:00");
  service.ask({ store });
  expect(service.warnings).toEqual([]);
  service.start({ store, cron: "0 * * * *" });
  expect(service.warnings).toEqual([twice]);
});

test("A second client of the same database gets the warning, and another tenant does not", async () => {
  const database = memoryStore();
  const connect = (tenant: string): Store =>
    shareStore<Store>(
      {},
      [],
      () => database,
      (name) => tenant + name,
    );
  service.start({ store: connect("acme") });
  service.start({ store: connect("other") });
  await passUntil("01T00:01");
  expect(service.warnings).toEqual([]);
  service.start({ store: connect("acme") });
  await passUntil("01T00:02");
  expect(service.warnings).toEqual([twice]);
});
