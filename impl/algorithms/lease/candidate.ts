/** The steps of a candidate until it leads, and the steps by which it stops leading. */

import type {
  Lease,
  LeaseAsking,
  LeaseGrantor,
  LeaseHolding,
  LeaseMessage,
  LeaseRenewing,
  LeaseState,
  LeaseTimer,
  LeaseWaiting,
} from "../../../spec/algorithms/lease/vocabulary.ts";
import { cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { nextRenewal } from "./leader.ts";
import { toGrantor } from "./to-grantor.ts";

type Cell = Cluster<Lease>;
type Member = Exclude<LeaseState, LeaseGrantor>;
type Candidate = LeaseWaiting | LeaseAsking;

/** Asks for the lease. */
export function ask(cell: Cell, state: Member, gone: ProcessId | null = null): Step<Lease> {
  const leader = gone === null && "leader" in state ? state.leader : null;
  const next: LeaseAsking = { role: "asking", epoch: state.epoch, leader };
  return [next, ...stopTimers(state), toGrantor(cell, { type: "ask", gone }), setTimer("answer")];
}

/** If the process follows one that is gone, asks for that one's lease. */
export function succeed(cell: Cell, state: Candidate, gone: ProcessId): Step<Lease> {
  return state.leader === gone ? ask(cell, state, gone) : [state];
}

/**
 * Renews a lease that was just granted. The grant may answer any earlier question, so it does not
 * say until when the lease runs. The answer to the first renewal does.
 */
export function claim(cell: Cell, state: Candidate, epoch: number): Step<Lease> {
  if (epoch <= state.epoch) return [state];
  const next: LeaseAsking = { role: "asking", epoch, leader: null, isGranted: true };
  const message: LeaseMessage = { type: "renew", epoch };
  return [next, ...stopTimers(state), setTimer("tenure"), setTimer("renewal"), toGrantor(cell, message)];
}

/** Repeats the first renewal if it was not answered. */
export function claimAgain(cell: Cell, state: LeaseAsking): Step<Lease> {
  return [{ ...state, isRepeated: true }, setTimer("renewal"), toGrantor(cell, { type: "renew", epoch: state.epoch })];
}

/** Leads once the first renewal is answered. The tenure counts from when that renewal was first sent. */
export function lead(cell: Cell, state: LeaseAsking, answer: LeaseMessage & { type: "granted" }): Step<Lease> {
  const { epoch, question } = answer;
  if (epoch !== state.epoch || question !== undefined) return claim(cell, state, epoch);
  return [{ role: "holding", epoch, ...nextRenewal(state) }];
}

/**
 * Waits after a refusal before it asks again. If the refusal names this process as the holder, it
 * answers an earlier question. The grant may still arrive, so the refusal is ignored.
 */
export function giveWay(cell: Cell, state: Member, answer: LeaseMessage & { type: "refused" }): Step<Lease> {
  const { epoch, holder } = answer;
  return epoch < state.epoch || holder === cell.self ? [state] : wait(state, epoch, holder);
}

/** Stops leading, and then gives the lease back. */
export function resign(cell: Cell, state: LeaseHolding | LeaseRenewing): Step<Lease> {
  const { epoch } = state;
  return [...wait(state, epoch, null), toGrantor(cell, { type: "resign", epoch })];
}

/** Waits for a while before it asks again. */
export function wait(state: Member, epoch: number, leader: ProcessId | null): Step<Lease> {
  return [{ role: "waiting", epoch, leader }, ...stopTimers(state), setTimer("patience")];
}

function stopTimers(state: Member): readonly Effect<Lease>[] {
  return timersOf(state).map((timer) => cancelTimer(timer));
}

function timersOf(state: Member): readonly LeaseTimer[] {
  if (state.role === "waiting") return ["patience"];
  if (state.role === "asking") return state.isGranted === true ? ["tenure", "renewal"] : ["answer"];
  return ["tenure", "extension", "renewal"];
}
