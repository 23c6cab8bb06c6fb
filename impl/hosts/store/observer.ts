import { Announcer } from "../announcer.ts";
import { Observer } from "../observer.ts";
import { labelOf, numberOf, storeId } from "./identity.ts";
import { nodeNaming } from "./node-naming.ts";
import { checkedOptions, type StoreObserverOptions } from "./options.ts";
import { measureToBeat, Questions } from "./questions.ts";
import { isOutdated, judgeHolder, noteRead, type Sighting } from "./sighting.ts";
import { startHost } from "./start.ts";

/**
 * Follows an election over a store without taking part. It only reads, once a tick.
 *
 * @remarks
 * It names a leader only after it has seen that leader write. If the leader then crashes, it is still reported until
 * its lease has run out, as in all other processes.
 *
 * @returns when the first read has failed, or when it is known whether a process leads. If the record names a leader,
 * that takes about one of the leader's ticks, or a lease if the leader is dead
 * @throws HostError `option` if an option is wrong, or if the store refuses the set-up
 * @example
 * ```ts
 * import { createStoreObserver, type PostgresPool, postgres } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 *
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const observer = await createStoreObserver({ store, name: "worker" });
 * console.log(observer.leaderName);
 * await observer.close();
 * ```
 */
export async function createStoreObserver(options: StoreObserverOptions): Promise<Observer<AbortSignal>> {
  const { store, name, tickMs, onError, onWarning } = checkedOptions(options, "createStoreObserver", nodeNaming);
  const questions = new Questions(store, name, tickMs, { onError, onWarning });
  let timeout: NodeJS.Timeout | undefined;
  let isClosed = false;
  const announcer = new Announcer<AbortSignal>(storeId, () => new AbortController(), onError);
  let sighting: Sighting | null = null;
  const leave = (): void => {
    isClosed = true;
    clearTimeout(timeout);
    questions.close();
  };
  const tell = (isAlive: boolean): void => {
    const record = sighting?.record ?? null;
    const holder = isAlive ? record!.holder : null;
    observer.tell({
      ...(record === null ? {} : { epoch: record.epoch }),
      leader: holder === null ? null : numberOf(holder),
      name: holder === null ? null : labelOf(holder),
    });
  };
  const observer = new Observer(announcer, leave, () => {
    if (sighting?.record && isOutdated(sighting, sighting.record, performance.now(), tickMs)) tell(false);
  });
  const look = async (decided: () => void): Promise<void> => {
    const record = await questions.read();
    if (isClosed) return;
    if (questions.refusal !== null) return decided();
    const nowMs = performance.now();
    const isFirst = sighting === null;
    if (record !== undefined) sighting = noteRead(sighting, record, nowMs, tickMs);
    const verdict = judgeHolder(sighting, nowMs);
    const beatMs = store.gathersRequests === true ? measureToBeat(tickMs) + 1 : tickMs;
    // The leader writes six times in a lease, and its tick may be much shorter than that of the observer.
    const waitMs = verdict === "unproven" ? Math.min(beatMs, sighting!.record!.leaseMs / 12) : beatMs;
    timeout = setTimeout(() => void look(decided), waitMs);
    tell(verdict === "alive");
    // If answers are so slow that the wait for a write begins anew, it might never end.
    const beginsAnew = !isFirst && sighting?.sinceMs === nowMs;
    if (verdict !== "unproven" || beginsAnew) decided();
  };
  const begin = (): Promise<void> => new Promise((resolve, reject) => void look(resolve).catch(reject));
  await startHost(questions, { begin, close: () => observer.close(), onError });
  return observer;
}
