/**
 * The **lease over a record**: processes elect a leader through a store that has no support for
 * elections.
 *
 * *Idea.* The first process of the cluster is the store. It keeps one record, and accepts a write
 * only if the record has not changed since the writer read it. The others are candidates. A
 * candidate writes itself into the record with a higher epoch, and then writes it again and again
 * as long as it wants to lead. The others read the record. One of them takes it if it has not
 * changed for the duration of a lease.
 *
 * *Time.* No process reads the clock of another. A candidate measures by its own timer how long the
 * record has not changed. A leader's tenure counts from when it sent its write. The tenure is
 * shorter than the lease, so it ends before another process can take the record. This needs a store
 * that never uses a version twice, and no answers to what a process asked before its restart.
 *
 * *Lost answers.* A write may succeed although its answer is lost. If the process repeats it, the
 * store refuses it and returns the record. If the process finds its own write there, it renews it,
 * and counts its tenure from that renewal.
 *
 * *Lost records.* If the record is deleted or goes back to an earlier epoch, a candidate that has seen
 * the later one waits for a lease. The holder takes the record again, in a new epoch.
 *
 * *Jumps.* A host may add `leastEpoch` to each record that it has read, for example from its clock. A
 * candidate that takes this record skips all lower epochs, which the store may have used and lost. No
 * claim depends on that number, so the clock may be wrong.
 *
 * *Wake-ups.* A store may say that the lease was given back. A candidate then only reads early, so a
 * wake-up may be lost, late, repeated or false.
 *
 * *Disconnects.* With the parameter `disconnects`, a lease also ends when the store has lost its
 * connection to the holder. Two processes can then lead at once, in different epochs.
 *
 * *Members.* Candidates do not know each other, so they can join and leave.
 *
 * *Premises.* At most one leader per epoch requires that the store keeps what it wrote. At most one
 * leader at a time also requires that clocks run at similar rates, and that a process that was
 * paused checks the time before it acts. To elect a leader in the end, the store must be up and
 * answer soon enough.
 *
 * *Source.* C. Gray and D. Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed
 * file cache consistency", SOSP 1989. Kubernetes' client-go, package `leaderelection`, also judges
 * a lease by how long it has not changed.
 */
import { match, P } from "ts-pattern";
import type { RecordLease, RecordLeaseState } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, Protocol, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { consider, forget, lead, read, returnFrom, runOut, takeAgain, yieldTo } from "./candidate.ts";
import { keep, leave, release, renew, renewAgain, resign, rest, stop, yieldLead } from "./leader.ts";
import { recordOf, show, write } from "./store.ts";

/** The parameters with which it runs and is checked, unless you give others. Its model has at most 12 versions. */
export const recordLeaseDefaults: RecordLease["Parameters"] = { versions: 2 ** 31 };

/** Election over a record: the process that is named there leads, as long as it renews the record. */
export const recordLease: ProtocolWithDefaults<RecordLease> = defineAlgorithm<RecordLease>({
  name: "record-lease",
  init: ({ self, processes }, durable) => {
    if (self !== processes[0]) return { role: "reading", epoch: null };
    return { role: "store", ...(durable ?? { epoch: 0, version: 0, holder: null }) };
  },

  step: (cell, state, event) => chooseStep(state)(cell, state, event),
  durable: (state) => (state.role === "store" ? recordOf(state) : null),
  leadership: ({ self }, state) => leadershipOf(self, state),
  // A tenure outlasts two lost renewals, and ends two ticks before the lease.
  timers: () => ({ beat: 1, tenure: 4, extension: 4, lease: 6, memory: 4, rest: 3 }),
  hostRequirements: requirements.recordLease,
  usesList: ["first"],
  defaults: recordLeaseDefaults,
  optionalParameters: ["disconnects"],
});

/**
 * Each role tries only its own rules, since a process may run a thousand elections. An event without a rule arrives
 * too late or is for another role, so it is ignored.
 */
function chooseStep({ role }: RecordLeaseState): Protocol<RecordLease>["step"] {
  if (role === "store") return stepAsStore;
  if (role === "reading" || role === "watching") return stepAsWatcher;
  if (role === "taking") return stepAsTaker;
  if (role === "holding" || role === "renewing") return stepAsLeader;
  return stepAsLeaver;
}

function stepAsStore(
  cell: Cluster<RecordLease>,
  state: RecordLeaseState,
  event: Event<RecordLease>,
): Step<RecordLease> {
  return match<[RecordLeaseState, Event<RecordLease>], Step<RecordLease>>([state, event])
    .with([store, arrival("read")], ([record, { from }]) => show(record, from))
    .with([store, arrival("write")], ([record, { from, message }]) => write(cell, record, from, message))
    .otherwise(() => [state]);
}

function stepAsWatcher(
  cell: Cluster<RecordLease>,
  state: RecordLeaseState,
  event: Event<RecordLease>,
): Step<RecordLease> {
  return match<[RecordLeaseState, Event<RecordLease>], Step<RecordLease>>([state, event])
    .with([idle, timeout("beat")], ([candidate]) => read(cell, candidate))
    .with([idle, arrival("record")], ([candidate, { message }]) => consider(cell, candidate, message))
    .with([reading, { type: "start" }], ([candidate]) => read(cell, candidate))
    .with([watching, timeout("lease")], ([candidate]) => runOut(cell, candidate))
    .with([watching, timeout("memory")], ([candidate]) => forget(candidate))
    .with([idle, asked("wake")], ([candidate]) => read(cell, candidate))
    .with([watching, asked("gone")], ([candidate]) => (cell.parameters.disconnects ? runOut(cell, candidate) : [state]))
    .otherwise(() => [state]);
}

function stepAsTaker(
  cell: Cluster<RecordLease>,
  state: RecordLeaseState,
  event: Event<RecordLease>,
): Step<RecordLease> {
  return match<[RecordLeaseState, Event<RecordLease>], Step<RecordLease>>([state, event])
    .with([taking, arrival("written")], ([candidate, { message }]) => lead(cell, candidate, message))
    .with([taking, arrival("record")], ([candidate, { message }]) => yieldTo(cell, candidate, message))
    .with([taking, timeout("beat")], ([candidate]) => takeAgain(cell, candidate))
    .with([taking, timeout("tenure")], ([candidate]) => runOut(cell, candidate))
    .otherwise(() => [state]);
}

function stepAsLeader(
  cell: Cluster<RecordLease>,
  state: RecordLeaseState,
  event: Event<RecordLease>,
): Step<RecordLease> {
  return match<[RecordLeaseState, Event<RecordLease>], Step<RecordLease>>([state, event])
    .with([holding, timeout("beat")], ([leader]) => renew(cell, leader))
    .with([renewing, timeout("beat")], ([leader]) => renewAgain(cell, leader))
    .with([renewing, arrival("written")], ([leader, { message }]) => keep(leader, message))
    .with([renewing, arrival("record")], ([leader, { message }]) => yieldLead(cell, leader, message))
    .with([leading, timeout("tenure")], ([leader]) => stop(cell, leader))
    .with([leading, timeout("extension")], ([leader]) => stop(cell, leader))
    .with([leading, asked("gone")], ([leader]) => (cell.parameters.disconnects ? stop(cell, leader) : [state]))
    .with([leading, asked("wake")], () => [state])
    .with([leading, { type: "request" }], ([leader]) => resign(cell, leader))
    .otherwise(() => [state]);
}

function stepAsLeaver(
  cell: Cluster<RecordLease>,
  state: RecordLeaseState,
  event: Event<RecordLease>,
): Step<RecordLease> {
  return match<[RecordLeaseState, Event<RecordLease>], Step<RecordLease>>([state, event])
    .with([leaving, arrival("written")], ([leaver, { message }]) => leave(cell, leaver, message.record))
    .with([leaving, arrival("record")], ([leaver, { message }]) => leave(cell, leaver, message.record))
    .with([leaving, timeout("beat")], ([leaver]) => release(cell, leaver))
    .with([leaving, timeout("tenure")], ([leaver]) => rest(leaver))
    .with([resting, timeout("rest")], ([rested]) => returnFrom(cell, rested))
    .otherwise(() => [state]);
}

const store = { role: "store" } as const;
const reading = { role: "reading" } as const;
const watching = { role: "watching" } as const;
const idle = { role: P.union("reading", "watching") } as const;
const taking = { role: "taking" } as const;
const holding = { role: "holding" } as const;
const renewing = { role: "renewing" } as const;
const leading = { role: P.union("holding", "renewing") } as const;
const leaving = { role: "leaving" } as const;
const resting = { role: "resting" } as const;
const arrival = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
const asked = <const T>(type: T) => ({ type: "request", request: { type } }) as const;
const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;

/** The leader as this process knows it. A candidate in the record does not lead until its write is answered. */
function leadershipOf(self: ProcessId, state: RecordLeaseState): Leadership {
  switch (state.role) {
    case "store":
      return { leader: state.holder, epoch: state.epoch };
    case "reading":
    case "resting":
      return { leader: null };
    case "watching":
      return { leader: state.seen.holder === self ? null : state.seen.holder, epoch: state.seen.epoch };
    case "taking":
      return { leader: null, epoch: state.epoch };
    case "holding":
    case "renewing":
      return { leader: self, epoch: state.seen.epoch };
    case "leaving":
      return { leader: null, epoch: state.seen.epoch };
  }
}
