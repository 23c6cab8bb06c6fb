/** Leaves out the moves that a finding does not need. */
import type { Limits } from "../state-space/limits.ts";
import { isFault, type Move } from "./moves.ts";

/** Takes some moves in a new run. Returns those that are needed for the finding, or `null` if it is gone. */
export type Attempt = (moves: readonly Move[]) => { readonly kept: readonly Move[] | null; readonly work: number };

/** Shrinking yields after this many moves. */
const workAtOnce = 2_000;

/** Stretches up to this length are tried at every place. */
const shortStretch = 8;

/**
 * Returns a run with the same finding, and with fewer faults or else fewer moves. It need not be a shortest run. Ends
 * when nothing changes, the work is used up, or the signal is aborted. Yields now and then.
 *
 * @param mostWork - the moves of all attempts together
 */
export function* shrink(
  given: readonly Move[],
  attempt: Attempt,
  mostWork: number,
  signal?: Limits["signal"],
): Generator<void, readonly Move[]> {
  const best = { moves: given };
  let work = 0;
  let yielded = 0;
  for (let before: readonly Move[] | undefined; best.moves !== before; ) {
    before = best.moves;
    for (const proposal of propose(best)) {
      if (work >= mostWork || signal?.aborted === true) return best.moves;
      const { kept, work: spent } = attempt(proposal);
      if (kept !== null && isSimpler(kept, best.moves)) best.moves = kept;
      work += spent + 1;
      if (work - yielded < workAtOnce) continue;
      yielded = work;
      yield;
    }
  }
  return best.moves;
}

function isSimpler(one: readonly Move[], other: readonly Move[]): boolean {
  const moreFaults = one.filter(isFault).length - other.filter(isFault).length;
  return (moreFaults || one.length - other.length) < 0;
}

/** One round of proposals. Each is made from the best run at its time. */
function* propose(best: { readonly moves: readonly Move[] }): Generator<readonly Move[]> {
  for (let width = best.moves.length >> 1; width > shortStretch; width >>= 1) yield* leaveOut(best, width, width);
  for (let at = best.moves.length - 1; at >= 0; at--) {
    const move = best.moves[at];
    if (move === undefined || !isFault(move)) continue;
    const { moves } = best;
    for (const milder of listMilder(move)) if (best.moves === moves) yield moves.toSpliced(at, 1, ...milder);
  }
  for (let width = shortStretch; width >= 1; width--) yield* leaveOut(best, width, 1);
  yield* shortenTimers(best);
}

function* leaveOut(
  best: { readonly moves: readonly Move[] },
  width: number,
  stride: number,
): Generator<readonly Move[]> {
  for (let at = best.moves.length - width; at >= 0; at = Math.min(at - stride, best.moves.length - width))
    yield best.moves.toSpliced(at, width);
}

/** A tick may only be needed because a timer was set for longer than it could be. */
function* shortenTimers(best: { readonly moves: readonly Move[] }): Generator<readonly Move[]> {
  for (let at = best.moves.length - 1; at >= 0; at--) {
    if (best.moves[at]?.type !== "tick") continue;
    yield best.moves.toSpliced(at, 1).map((move, i) => (i < at && move.draw ? { ...move, draw: 0 } : move));
  }
}

/** What may happen instead of a fault: nothing, the same move without the fault, or a milder fault. */
function listMilder(move: Move): readonly (readonly Move[])[] {
  const { type, position, torn } = move;
  if (torn !== undefined) return [[], [{ ...move, torn: undefined }]];
  if (type === "loss" || type === "duplicate") return [[], [{ ...move, type: "deliver" }]];
  if (type === "lostWrite") return [[], [{ type: "crash", position }]];
  return type.endsWith("Tick") ? [[], [{ type: "tick", position: -1 }]] : [[]];
}
