/** What the tests of single stores have in common. */
import { onTestFinished, vi } from "vitest";
import {
  createStoreElector,
  type ElectionRecord,
  type Store,
  type StoreElector,
  type StoreElectorOptions,
} from "../../../store/index.ts";
import type { StoreKind } from "./kind.ts";

export const record: ElectionRecord = { epoch: 7, holder: "web-1", leaseMs: 3_000 };

/** Names that a collation, a path or a statement could confuse. */
export const awkwardNames: readonly string[] = [
  ...["cron", "Cron", "cron ", "crön", "cro\u0308n", "cron.", "🙂", "🙃", "a\0b"],
  ...["a/../cron", "..", "a%2Fb", "a/b", "a\\b", "a?b#c", "it's", "$name", ":name"],
];

/** A signal for a request that is never given up. */
export function never(): AbortSignal {
  return new AbortController().signal;
}

/** Whether the tests of a store are skipped. With INTERREGNUM_RUNTIMES=all they fail instead. */
export function isPassedOver({ missing }: StoreKind): boolean {
  return missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";
}

/** Repeats a function until it does not throw. The limit allows for a busy machine. */
export function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 120_000, interval: 100 });
}

/** An elector that is closed after the test, and the messages of its errors. */
export async function joinElection(options: StoreElectorOptions): Promise<{
  readonly elector: StoreElector;
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}> {
  const [errors, warnings]: [string[], string[]] = [[], []];
  const elector = await createStoreElector({
    ...options,
    onError: (error) => errors.push((error as Error).message),
    onWarning: ({ message }) => warnings.push(message),
  });
  onTestFinished(() => elector.close());
  return { elector, errors, warnings };
}

/** Creates a record for each name, with that name as its holder, renews it, and returns the holders that are read. */
export async function writeAndReadNames(store: Store, names: readonly string[]): Promise<unknown[]> {
  const writeTwice = async (name: string): Promise<unknown> => {
    const first = await store.write(name, record, null, never());
    return first === null || store.write(name, { ...record, holder: name }, first, never());
  };
  await Promise.all(names.map(writeTwice));
  return Promise.all(names.map(async (name) => (await store.read(name, never()))?.holder));
}
