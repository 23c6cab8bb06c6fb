/** Many elections over a bucket that is slow or silent, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createStoreElector, type StoreElector, s3 } from "./index.ts";
import { untilAborted } from "./own-connection.ts";

const tickMs = 1_000;
const count = 60;
let latencyMs: number;
/** How many of the next requests get no answer. */
let silent: number;
let mostInFlight: number;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "performance", "Date"] });
  latencyMs = 5;
  silent = 0;
  mostInFlight = 0;
});
afterEach(() => {
  vi.clearAllTimers();
  vi.useRealTimers();
});

const advance = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);
const listReigns = (electors: readonly StoreElector[]): unknown[] => electors.map(({ reign }) => reign?.epoch);

type Input = Readonly<Record<"Key" | "Body" | "IfMatch", string>>;

function fail(name: string, httpStatusCode: number): never {
  throw Object.assign(new Error(name), { name, $metadata: { httpStatusCode } });
}

function createClient(): object {
  const objects = new Map<string, { readonly ETag: string; readonly Body: object }>();
  let inFlight = 0;
  const serve =
    (answer: (input: Input) => unknown) =>
    async (input: Input, { abortSignal }: { readonly abortSignal: AbortSignal }): Promise<unknown> => {
      mostInFlight = Math.max(mostInFlight, ++inFlight);
      const isLost = silent-- > 0;
      const arrival = new Promise((resolve) => isLost || setTimeout(resolve, latencyMs));
      await untilAborted(arrival, abortSignal).finally(() => inFlight--);
      return answer(input);
    };
  const getObject = serve(({ Key }) => objects.get(Key) ?? fail("NoSuchKey", 404));
  const putObject = serve(({ Key, Body, IfMatch }) => {
    if (objects.get(Key)?.ETag !== IfMatch) fail("PreconditionFailed", 412);
    return objects.set(Key, { ETag: Body, Body: { transformToString: async () => Body } }).get(Key);
  });
  return { getObject, headObject: getObject, putObject };
}

/** Starts elections with one process each, and waits until all lead. */
async function lead(): Promise<readonly StoreElector[]> {
  const store = s3(createClient() as never, { bucket: "elections" });
  const join = (index: number): Promise<StoreElector> =>
    createStoreElector({ store, name: `tenant-${index}`, tickMs, onError() {} });
  const joining = Promise.all(Array.from({ length: count }, (_, index) => join(index)));
  await advance(2.5);
  const electors = await joining;
  expect(listReigns(electors)).not.toContain(undefined);
  return electors;
}

test.each([
  [0.9, 1],
  [1.2, 2],
  [1.8, 2],
])(
  "If a renewal suddenly takes %d ticks, no reign ends, and each has %i requests in flight",
  { tags: ["long", "gate"] },
  async (ticks, most) => {
    const electors = await lead();
    const reigns = listReigns(electors);
    // A renewal is two requests.
    latencyMs = (ticks * tickMs) / 2;
    await advance(12);
    expect([listReigns(electors), mostInFlight]).toEqual([reigns, most * count]);
  },
);

test("One silent connection for each election costs no reign", { tags: ["long", "gate"] }, async () => {
  const electors = await lead();
  const reigns = listReigns(electors);
  silent = count;
  await advance(12);
  expect(listReigns(electors)).toEqual(reigns);
});

test("Requests do not pile up while the store is silent, and all lead again afterwards", {
  tags: ["long", "gate"],
}, async () => {
  const electors = await lead();
  silent = Number.POSITIVE_INFINITY;
  await advance(15);
  silent = 0;
  await advance(7);
  expect(mostInFlight).toBe(2 * count);
  expect(listReigns(electors)).not.toContain(undefined);
});
