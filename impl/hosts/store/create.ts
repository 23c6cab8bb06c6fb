import { StoreElector } from "./elector.ts";
import { nodeNaming } from "./node-naming.ts";
import type { StoreElectorOptions } from "./options.ts";

/**
 * Takes part in an election over a store. It returns when the store has answered or failed for the
 * first time. Errors of the store go to `onError`, and this process keeps trying.
 *
 * @throws HostError `option` if an option is wrong
 * @example
 * ```ts
 * import { setTimeout as sleep } from "node:timers/promises";
 * import { createStoreElector, type PostgresPool, postgres } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function runJobs(epoch: number): Promise<void>;
 *
 * const elector = await createStoreElector({ store: postgres(pool), name: "cron" });
 * await elector.lead(async ({ epoch, signal }) => {
 *   while (!signal.aborted) {
 *     await runJobs(epoch);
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
