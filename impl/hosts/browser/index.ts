/**
 * Elects one leading tab among all tabs of an origin, or one leader among browsers that share a store.
 *
 * @remarks
 * Use {@link createStoreElector} for browsers on different machines. The rest of this text is about
 * {@link createTabElector}.
 *
 * **The algorithm** is `interregnum/lease`: one process grants the lead, and the others only know
 * this one. So tabs can come and go. The grantor is not a tab but a record in IndexedDB. A tab that
 * sends it a message runs its reducer in a transaction. Algorithms with majorities would need to
 * know the number of tabs, and those that rank processes have no epochs for fencing.
 *
 * **Time.** A tab leads for a limited time, and all tabs of a machine share its clock. Each action
 * of a tab first checks the time. If a leader was paused for too long, it gets `lost`, and its
 * signal aborts, before `reign` returns, a message is handled or a timer runs. Like any program, a
 * tab can be paused between such a check and the next action. This is why there are epochs: send
 * the epoch with everything that the leader writes elsewhere, and let the receiver refuse older
 * ones.
 *
 * **Web Locks** decide nothing. They only report at once that a tab is gone, even if it crashed, so
 * that the others need not wait for its lease to run out. Each tab holds a lock with its own number
 * while it takes part. Numbers are never used twice, and locks are never stolen. So a tab that gets
 * the lock of another one knows that it is gone for good. Without Web Locks (`locks: false`, or if
 * the page is not secure), a tab that is closed says so on a BroadcastChannel. After a crash, the
 * lease has to run out.
 *
 * **Sleep.** A page gets an event before it is frozen or put into the back-forward cache. It then
 * leaves the election, which ends its lead, and joins again with another number when it returns.
 * The page stores nothing, so a duplicated tab is a separate tab.
 *
 * **A known limit:** a page can be stopped without an event during the few milliseconds of a
 * transaction. Then all others wait for the database until the page continues or is discarded, and
 * no tab leads in the meantime.
 *
 * @module interregnum/hosts/browser
 */

export { HostError } from "../error.ts";
export { joinMetrics } from "../metrics.ts";
export type {
  CallOptions,
  ElectionEvents,
  FullParticipant,
  Leader,
  LossReason,
  Participant,
  Reign,
  ReignWithEpoch,
  Work,
} from "../participant.ts";
export type { StoreElector } from "../store/elector.ts";
export type { StoreElectorOptions } from "../store/options.ts";
export type { ElectionRecord, Store, StoredRecord } from "../store/store.ts";
export type { WarningOptions } from "../warnings.ts";
export { createTabElector, type TabElector, type TabElectorOptions } from "./elector.ts";
export { createStoreElector } from "./store-elector.ts";
