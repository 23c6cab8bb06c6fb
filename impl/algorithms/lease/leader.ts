/**
 * The steps of a leader.
 *
 * A leader must know which renewal an answer belongs to. Otherwise it could count its tenure from a
 * later renewal than the one that the grantor answered. A renewal that was sent once has only one
 * answer, so the next one can have the same number. A renewal that was repeated may have more
 * answers in flight, so the next one gets a greater number.
 */

import type { Lease, LeaseHolding, LeaseMessage, LeaseRenewing } from "../../../spec/algorithms/lease/vocabulary.ts";
import { cancelTimer, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { toGrantor } from "./to-grantor.ts";

type Cell = Cluster<Lease>;
type Leader = LeaseHolding | LeaseRenewing;

/** Asks for more time. The current tenure continues until the answer arrives. */
export function renew(cell: Cell, state: LeaseHolding): Step<Lease> {
  const other = state.until === undefined ? "extension" : "tenure";
  return [{ ...state, role: "renewing" }, setTimer(other), setTimer("renewal"), toGrantor(cell, renewal(state))];
}

/** Repeats a renewal that was not answered. The new tenure still counts from when it was first sent. */
export function renewAgain(cell: Cell, state: LeaseRenewing): Step<Lease> {
  return [{ ...state, isRepeated: true }, setTimer("renewal"), toGrantor(cell, renewal(state))];
}

/** The renewal was answered, so its tenure replaces the previous one. */
export function keep(state: LeaseRenewing, { epoch, question }: LeaseMessage & { type: "granted" }): Step<Lease> {
  if (epoch !== state.epoch || question !== state.question) return [state];
  const next: LeaseHolding = { role: "holding", epoch, ...nextRenewal(state) };
  return state.until === undefined
    ? [{ ...next, until: "extension" }, cancelTimer("tenure")]
    : [next, cancelTimer("extension")];
}

/** The number of the next renewal after an answered one. */
export function nextRenewal(
  state: Pick<LeaseRenewing, "epoch" | "question" | "isRepeated">,
): Pick<LeaseHolding, "question"> {
  const { epoch, question, isRepeated } = state;
  if (isRepeated === true) return { question: (question ?? epoch) + 1 };
  return question === undefined ? {} : { question };
}

function renewal({ epoch, question }: Leader): LeaseMessage {
  return question === undefined ? { type: "renew", epoch } : { type: "renew", epoch, question };
}
