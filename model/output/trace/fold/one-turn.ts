/**
 * Cuts a loop to its first turn, for a report. A fair loop must draw every duration of every timer, so it often goes
 * through the same few steps many times. The cut trace is only for reading: it need not replay as a fair loop.
 */

import { canonical, type Snapshot, type Trace, type TraceStep } from "../../../checker/index.ts";

/** The trace with one turn of its loop. It is the same object if its loop has only one. */
export function cutToOneTurn(trace: Trace): Trace {
  const { steps, repeatsFrom } = trace;
  if (repeatsFrom === undefined) return trace;
  const loop = steps.slice(repeatsFrom);
  for (let length = 1; 2 * length <= loop.length; length++) {
    if (loop.length % length === 0 && consistsOfTurns(loop, length))
      return { ...trace, steps: steps.slice(0, repeatsFrom + length) };
  }
  return trace;
}

/** Whether all stretches of this length have the same steps in some order, and end in the same state. */
function consistsOfTurns(loop: readonly TraceStep[], length: number): boolean {
  const first = describeTurn(loop.slice(0, length));
  for (let start = length; start < loop.length; start += length) {
    if (describeTurn(loop.slice(start, start + length)) !== first) return false;
  }
  return true;
}

/** The order of the steps and the remaining ticks of timers do not count. Who leads on the way does. */
function describeTurn(turn: readonly TraceStep[]): string {
  const actions = turn.map(({ action }) => canonical(action)).toSorted();
  const leaders = [...new Set(turn.map(({ after }) => listLeaders(after).join()))].toSorted();
  const end = turn.at(-1)!.after.processes.map(({ timers, ...rest }) => ({ ...rest, timers: Object.keys(timers) }));
  return JSON.stringify([actions, leaders, end]);
}

function listLeaders({ processes }: Snapshot): readonly number[] {
  return processes.filter(({ process, leadership }) => leadership.leader === process).map(({ process }) => process);
}
