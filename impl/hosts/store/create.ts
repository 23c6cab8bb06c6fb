import { StoreElector } from "./elector.ts";
import { nodeNaming } from "./node-naming.ts";
import type { StoreElectorOptions } from "./options.ts";

/**
 * Joins a leader election over a database or object storage. All processes with the same store and `name` compete for
 * one lease.
 *
 * The promise resolves when the store has answered or failed for the first time, whether or not this process leads.
 * Errors of the store go to `onError`, and this process keeps trying.
 *
 * @throws {@link HostError} with the code `option` if an option is wrong, or if the store refuses the set-up
 * @example
 * ```ts
 * import { setTimeout as sleep } from "node:timers/promises";
 * import { createStoreElector, type PostgresPool, postgres } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function runJobs(epoch: number): Promise<void>;
 *
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const elector = await createStoreElector({ store, name: "worker", leaseMs: 10_000 });
 * process.once("SIGTERM", () => elector.close()); // graceful shutdown
 *
 * await elector.lead(async ({ epoch, signal }) => {
 *   while (!signal.aborted) {
 *     await runJobs(epoch); // The epoch is the fencing token.
 *     await sleep(100); // The election needs its turn in the event loop.
 *   }
 * });
 * ```
 */
export async function createStoreElector(options: StoreElectorOptions): Promise<StoreElector> {
  const elector = new StoreElector(options, nodeNaming);
  await elector.begin();
  return elector;
}
