import { Announcer } from "../announcer.ts";
import { Observer } from "../observer.ts";
import { labelOf, numberOf, storeId } from "./identity.ts";
import { checkedOptions, type StoreObserverOptions } from "./options.ts";
import { measureToBeat, Questions } from "./questions.ts";
import type { StoredRecord } from "./store.ts";

/**
 * Follows an election over a store without taking part. It only reads, once a tick.
 *
 * @remarks
 * After a leader has crashed, it is still reported until its lease has run out, as in all other
 * processes.
 *
 * @returns when the store has answered or failed for the first time
 * @throws HostError `option` if an option is wrong
 * @example
 * ```ts
 * import { createStoreObserver, type PostgresPool, postgres } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 *
 * const observer = await createStoreObserver({ store: postgres(pool), name: "cron" });
 * console.log(observer.leaderName);
 * await observer.close();
 * ```
 */
export async function createStoreObserver(options: StoreObserverOptions): Promise<Observer<AbortSignal>> {
  const { store, name, tickMs, onError, onWarning } = checkedOptions(options, "createStoreObserver");
  const questions = new Questions(store, name, tickMs, { onError, onWarning });
  let timeout: NodeJS.Timeout | undefined;
  let isClosed = false;
  const announcer = new Announcer<AbortSignal>(storeId, () => new AbortController(), onError);
  const observer = new Observer(announcer, () => {
    isClosed = true;
    clearTimeout(timeout);
    questions.close();
  });
  let seen: StoredRecord | null = null;
  let changedAt = 0;
  const look = async (): Promise<void> => {
    const record = await questions.read();
    if (isClosed) return;
    const now = performance.now();
    if (record !== undefined && record?.version !== seen?.version) [seen, changedAt] = [record, now];
    const holder = seen !== null && now - changedAt < seen.leaseMs ? seen.holder : null;
    observer.tell({
      ...(seen === null ? {} : { epoch: seen.epoch }),
      leader: holder === null ? null : numberOf(holder),
      name: holder === null ? null : labelOf(holder),
    });
    timeout = setTimeout(() => void look(), store.gathersRequests === true ? measureToBeat(tickMs) + 1 : tickMs);
  };
  await look();
  return observer;
}
