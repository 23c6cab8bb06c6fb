/**
 * The lease of one process on a seat, as a pure reducer.
 *
 * It keeps one promise: from `seated` until `unseated`, the record of the seat names this lease. Others free a seat
 * only if it has not changed for a whole lease, and the holder's own timer, the tenure, is shorter than that.
 */
import type { Member } from "./vocabulary.ts";

/** A seat, and the version that the next write replaces. */
export interface Place {
  readonly seat: number;
  readonly over: string | null;
  /** The lease of this process in that version. Nobody has ended such a lease, so the process goes on with it. */
  readonly lease?: string;
}

/** Names a write, so that its answer can be told from older answers. */
export type Attempt = Place & Member;

interface Active {
  readonly phase: "taking" | "holding" | "leaving";
  readonly attempt: Attempt;
  /** The seats to try if another process gets this one. */
  readonly others: readonly Attempt[];
}

export type Seat = { readonly phase: "none" } | Active;

export type SeatEvent =
  | { readonly type: "take"; readonly lease: string; readonly places: readonly Place[] }
  | { readonly type: "tick" | "tenure" | "leave" }
  | {
      /** The seat has a new version. A write `isInTime` if it has succeeded, and was answered within its tenure. */
      readonly type: "answer";
      readonly attempt: Attempt;
      readonly lease: string | null;
      readonly version: string | null;
      readonly isInTime: boolean;
    };

export type SeatEffect =
  | {
      /** Write the lease, or free the seat. If the store refuses, read the seat for the answer. */
      readonly type: "write";
      readonly attempt: Attempt;
      readonly frees: boolean;
    }
  | { readonly type: "seated"; readonly member: Member }
  | {
      /** `extend` sets the tenure, counted from when the answered write was sent. */
      readonly type: "extend" | "unseated" | "left";
    };

export type SeatStep = readonly [seat: Seat, ...effects: readonly SeatEffect[]];

export const noSeat: Seat = { phase: "none" };

export function stepSeat(state: Seat, event: SeatEvent): SeatStep {
  switch (event.type) {
    case "take":
      return state.phase === "none"
        ? take(event.places.map(({ seat, over, lease = event.lease }) => ({ seat, lease, over })))
        : [state];
    case "tick":
      return state.phase === "none" ? [state] : write(state);
    case "tenure":
      return state.phase === "holding" ? lose(state) : [state];
    case "leave":
      return state.phase === "none" ? [state, { type: "left" }] : write({ ...state, phase: "leaving", others: [] });
    case "answer":
      return state.phase !== "none" && isSame(state.attempt, event.attempt) ? hear(state, event) : [state];
  }
}

function take([attempt, ...others]: readonly Attempt[]): SeatStep {
  return attempt === undefined ? [noSeat] : write({ phase: "taking", attempt, others });
}

function write(state: Active): SeatStep {
  return [state, { type: "write", attempt: state.attempt, frees: state.phase === "leaving" }];
}

/** A process that finds its own lease does not know when that was written. So it writes again before it relies on it. */
function hear(state: Active, answer: SeatEvent & { readonly type: "answer" }): SeatStep {
  const { seat, lease } = state.attempt;
  if (answer.lease !== lease) return lose(state);
  const attempt = { seat, lease, over: answer.version };
  if (!answer.isInTime || state.phase === "leaving") return write({ ...state, attempt });
  const seated: readonly SeatEffect[] = state.phase === "taking" ? [{ type: "seated", member: { seat, lease } }] : [];
  return [{ phase: "holding", attempt, others: [] }, { type: "extend" }, ...seated];
}

function lose({ phase, others }: Active): SeatStep {
  if (phase === "taking") return take(others);
  return [noSeat, { type: phase === "holding" ? "unseated" : "left" }];
}

function isSame(a: Attempt, b: Attempt): boolean {
  return a.lease === b.lease && a.seat === b.seat && a.over === b.over;
}
