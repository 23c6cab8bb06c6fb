/** The steps of the grantor. */

import type { Lease, LeaseGrantor, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import { cancelTimer, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** After a restart, the lease runs for its full time again, since the grantor does not know how much of it is over. */
export function honour(granted: LeaseGrantor): Step<Lease> {
  return granted.holder === null ? [granted] : [granted, setTimer("lease")];
}

/**
 * Grants the lease if no process holds it, or if its holder is gone. If the holder itself asks, it
 * does not lead, and has to wait like all others until the lease is over. Otherwise a process whose
 * answers are always late would keep the lease forever.
 */
export function decide(granted: LeaseGrantor, asker: ProcessId, gone: ProcessId | null): Step<Lease> {
  const { epoch, holder } = granted;
  if (holder !== null && holder !== gone) {
    return [granted, send(asker, { type: "refused", epoch, holder })];
  }
  const next: LeaseGrantor = { role: "grantor", epoch: epoch + 1, holder: asker };
  return [next, setTimer("lease"), send(asker, { type: "granted", epoch: next.epoch })];
}

/** Extends the lease for its full time if the sender still holds it. */
export function extend(
  granted: LeaseGrantor,
  from: ProcessId,
  { epoch, question }: LeaseMessage & { readonly type: "renew" },
): Step<Lease> {
  const { holder } = granted;
  if (holder !== from || epoch !== granted.epoch) {
    return [granted, send(from, { type: "refused", epoch: granted.epoch, holder })];
  }
  const number = question === undefined ? {} : { question };
  return [granted, setTimer("lease"), send(from, { type: "granted", epoch, ...number })];
}

/** Ends the lease if its holder gives it back. */
export function takeBack(granted: LeaseGrantor, from: ProcessId, epoch: number): Step<Lease> {
  if (granted.holder !== from || granted.epoch !== epoch) return [granted];
  return [{ role: "grantor", epoch, holder: null }, cancelTimer("lease")];
}

/** Ends a lease that was not renewed. */
export function runOut(granted: LeaseGrantor): Step<Lease> {
  return [granted.holder === null ? granted : { ...granted, holder: null }];
}
