import { StoreElector } from "../store/elector.ts";
import type { StoreElectorOptions } from "../store/options.ts";
import { peerNaming } from "./naming.ts";

/**
 * Takes part in an election over a store, with an adapter of your own. It returns when the store has answered or
 * failed for the first time. Errors of the store go to `onError`, and this process keeps trying.
 *
 * @remarks
 * This is the elector of `interregnum/hosts/store`, and processes of both entries can share an election. Only the
 * default of `label` differs: here it is `peer`. It needs neither Node nor a page, and does not notice by itself
 * that a tab is closed.
 *
 * @throws HostError `option` if an option is wrong
 * @example
 * ```ts
 * import { createStoreElector, type Store } from "interregnum/hosts/browser";
 * declare const store: Store; // reads and writes a record on your server
 *
 * const elector = await createStoreElector({ store, name: "room-7", label: "player-1", leaseMs: 6_000 });
 * elector.on("leader", ({ epoch }) => console.log(`This peer leads the room in the epoch ${epoch}`));
 * ```
 */
export async function createStoreElector(options: StoreElectorOptions): Promise<StoreElector> {
  const elector = new StoreElector(options, peerNaming);
  await elector.begin();
  return elector;
}
