/** Two schedules with one name in one process. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { shareStore } from "../../store/adapter.ts";
import {
  azureBlob,
  gcs,
  kubernetes,
  type MemoryStore,
  memoryStore,
  type ScheduledJob,
  type Store,
  s3,
} from "../../store/index.ts";
import { type Copy, june, passUntil, Service } from "./service.ts";

let service: Service;
let database: MemoryStore;
let copies: Copy[];

beforeEach(() => {
  vi.useFakeTimers({ now: june("01T00:00") });
  service = new Service();
  database = memoryStore();
  copies = [];
});
afterEach(() => {
  for (const copy of copies) copy.stop();
  vi.useRealTimers();
});

const refused = expect.stringContaining('already runs the job "fees"');
const listResults = (): readonly unknown[] => copies.map(({ result }) => result);

function start(store: Store, options: Partial<ScheduledJob> = {}): Copy {
  const copy = service.start({ store, ...options });
  copies.push(copy);
  return copy;
}

function adapt(client: object, tenant = ""): Store {
  const locate = (name: string): string => tenant + name;
  return shareStore<Store>(client, [], () => database, locate);
}

test.each([
  ["one adapter", () => database],
  ["two adapters of one client", () => adapt(database)],
])("With %s, the second schedule is refused without a request, and the first goes on", async (_, open) => {
  database.isDown = true;
  start(open());
  start(open(), { cron: "0 * * * *" });
  await passUntil("01T00:00:01");
  expect(listResults()).toEqual([undefined, refused]);
  database.isDown = false;
  await passUntil("01T04:00");
  expect(service.completed).toEqual(["01T03:00"]);
});

test.each<[string, (client: never, place: string) => Store]>([
  ["Kubernetes", (client, namespace) => kubernetes(client, { namespace })],
  ["S3", (client, bucket) => s3(client, { bucket })],
  ["Google Cloud Storage", (client, prefix) => gcs(client, { prefix })],
  ["Azure", (client, prefix) => azureBlob(client, { prefix })],
])("Two adapters of one client of %s are one store, unless their options differ", async (_, open) => {
  const names =
    "readNamespacedLease createNamespacedLease replaceNamespacedLease getObject headObject putObject file getFiles getBlockBlobClient listBlobsFlat";
  const client = Object.fromEntries(names.split(" ").map((name) => [name, () => new Promise(() => {})]));
  for (const place of ["acme", "other", "acme"]) start(open(client as never, place));
  await passUntil("01T00:00:01");
  expect(listResults()).toEqual([undefined, undefined, refused]);
});

test.each(["01T00:00", "01T01:00"])(
  "With two clients, one that starts at %s is refused before a slot",
  async (time) => {
    start(adapt({}));
    if (june(time) > Date.now()) await passUntil(time);
    start(adapt({}));
    await passUntil("01T01:01");
    expect(listResults()).toEqual([undefined, refused]);
    await passUntil("01T04:00");
    expect(service.completed).toEqual(["01T03:00"]);
  },
);

test("The second schedule is also the one that is refused if it reaches the store first", async () => {
  const slow = { ...database, isDown: true };
  start(shareStore<Store>({}, [], () => slow, String));
  start(adapt({}));
  await passUntil("01T00:01");
  slow.isDown = false;
  await passUntil("01T00:02");
  expect(listResults()).toEqual([undefined, refused]);
});

test("Another name, store or tenant, and a call of runDue, are no duplicates", async () => {
  start(database);
  start(database, { name: "invoices" });
  start(memoryStore());
  for (const tenant of ["acme", "other"]) start(adapt(database, tenant));
  await passUntil("01T04:00");
  copies.push(service.ask({ store: database }));
  await passUntil("01T04:01");
  expect(listResults()).toEqual([...Array(5).fill(undefined), { hasRun: false, reason: "done" }]);
  expect(service.completed).toHaveLength(5);
});

test("A hot reload may start the job as soon as it has aborted the first call, also during a run", async () => {
  const first = start(adapt({}));
  await passUntil("01T03:00:01");
  first.stop();
  start(adapt({}));
  await passUntil("02T04:00");
  expect(listResults()).toEqual(["returned", undefined]);
  expect(service.completed).toEqual(["01T03:00", "02T03:00"]);
});

test.each([
  ["copies of a store in memory", () => start({ ...database })],
  ["allowSplitSlots", () => start(adapt(database), { allowSplitSlots: true })],
])("A test can run replicas with %s", async (_, startReplica) => {
  for (let replica = 0; replica < 3; replica++) startReplica();
  await passUntil("02T04:00");
  expect(listResults()).toEqual([undefined, undefined, undefined]);
  expect(service).toMatchObject({ completed: ["01T03:00", "02T03:00"], warnings: [] });
});
