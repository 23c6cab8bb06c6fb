/**
 * The **lease**: one process decides which process leads, and for how long.
 *
 * *Idea.* The first process of the cluster is the grantor, which never leads. The others are
 * candidates. A candidate asks the grantor for the lease, and renews it as long as it wants to
 * lead. Every grant has a number, the epoch. A leader writes it to your data before its first
 * read, and your data refuses every write of a lower epoch.
 *
 * *Time.* A leader's tenure counts from when it sent its renewal. The lease counts from when the
 * grantor answered, which is later, and it is longer. So the tenure always ends first, however late
 * the answer was. A candidate whose lease was granted renews it once before it leads, since the
 * grant may be the answer to a much older question.
 *
 * *Members.* Processes use only the first name of the list of processes, so candidates can join and
 * leave. A candidate can be told that the holder is gone forever (`gone`). Then no process waits
 * for its lease to run out. This information must be true.
 *
 * *Premises.* At most one leader per epoch requires that the grantor's disk keeps what it wrote. At
 * most one leader at a time requires the same of the candidates' disks, clocks that run at the same
 * speed, no paused processes, and no message that arrives a second time after a delay. To elect a
 * leader in the end, the grantor must be up and answer soon enough.
 *
 * *Source.* C. Gray and D. Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed
 * file cache consistency", SOSP 1989, sections 2 and 5. Epochs as fencing tokens: M. Burrows, "The
 * Chubby lock service for loosely-coupled distributed systems", OSDI 2006, section 2.4.
 */
import { match, P } from "ts-pattern";
import type { Lease, LeaseState } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { ask, claim, claimAgain, giveWay, lead, resign, succeed, wait } from "./candidate.ts";
import { decide, extend, honour, runOut, takeBack } from "./grantor.ts";
import { keep, renew, renewAgain } from "./leader.ts";

/** Election by a lease: the process that holds it leads, for a limited time. */
export const lease: ProtocolWithDefaults<Lease> = defineAlgorithm<Lease>({
  name: "lease",
  init: ({ self, processes }, durable) => {
    const { epoch, holder } = durable ?? { epoch: 0, holder: null };
    return self === processes[0] ? { role: "grantor", epoch, holder } : { role: "waiting", epoch, leader: null };
  },

  step: (cell, state, event) =>
    match<[LeaseState, Event<Lease>], Step<Lease>>([state, event])
      .with([grantor, { type: "start" }], ([granted]) => honour(granted))
      .with([grantor, arrival("ask")], ([granted, { from, message }]) => decide(granted, from, message.gone))
      .with([grantor, arrival("renew")], ([granted, { from, message }]) => extend(granted, from, message))
      .with([grantor, arrival("resign")], ([granted, { from, message }]) => takeBack(granted, from, message.epoch))
      .with([grantor, timeout("lease")], ([granted]) => runOut(granted))

      .with([waiting, { type: "start" }], ([candidate]) => ask(cell, candidate))
      .with([waiting, timeout("patience")], ([candidate]) => ask(cell, candidate))
      .with([asking, timeout("answer")], ([candidate]) => wait(candidate, candidate.epoch, candidate.leader))
      .with([asking, arrival("refused")], ([candidate, { message }]) => giveWay(cell, candidate, message))
      .with([hoping, notice], ([candidate, { request }]) => succeed(cell, candidate, request.process))

      .with([claiming, arrival("granted")], ([candidate, { message }]) => lead(cell, candidate, message))
      .with([claiming, timeout("renewal")], ([candidate]) => claimAgain(cell, candidate))
      .with([claiming, timeout("tenure")], ([candidate]) => ask(cell, candidate))
      .with([hoping, arrival("granted")], ([candidate, { message }]) => claim(cell, candidate, message.epoch))

      .with([holding, timeout("renewal")], ([leader]) => renew(cell, leader))
      .with([renewing, timeout("renewal")], ([leader]) => renewAgain(cell, leader))
      .with([renewing, arrival("granted")], ([leader, { message }]) => keep(leader, message))
      .with([renewing, arrival("refused")], ([leader, { message }]) => giveWay(cell, leader, message))
      .with([leading, timeout("tenure")], ([leader]) => ask(cell, leader))
      .with([leading, timeout("extension")], ([leader]) => ask(cell, leader))
      .with([leading, { type: "request", request: { type: "resign" } }], ([leader]) => resign(cell, leader))

      // Everything else arrives too late or is for another role, so it is ignored.
      .otherwise(() => [state]),

  durable: ({ epoch, ...state }) => ({ epoch, holder: state.role === "grantor" ? state.holder : null }),
  leadership: ({ self }, state) => leadershipOf(self, state),
  // A tenure outlasts two lost renewals, and ends two ticks before the lease.
  timers: () => ({ renewal: 1, answer: 1, patience: 2, tenure: 4, extension: 4, lease: 6 }),
  hostRequirements: requirements.lease,
  usesList: ["first"],
});

const grantor = { role: "grantor" } as const;
const waiting = { role: "waiting" } as const;
const asking = { role: "asking" } as const;
const claiming = { role: "asking", isGranted: true } as const;
const holding = { role: "holding" } as const;
const renewing = { role: "renewing" } as const;
const hoping = { role: P.union("waiting", "asking") } as const;
const leading = { role: P.union("holding", "renewing") } as const;
const notice = { type: "request", request: { type: "gone" } } as const;
const arrival = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;

/** The leader as this process knows it. The grantor knows the holder of the lease. */
function leadershipOf(self: ProcessId, state: LeaseState): Leadership {
  const { epoch } = state;
  return match(state)
    .with({ role: "grantor" }, ({ holder }) => ({ leader: holder, epoch }))
    .with(hoping, ({ leader }) => ({ leader, epoch }))
    .with(leading, () => ({ leader: self, epoch }))
    .exhaustive();
}
