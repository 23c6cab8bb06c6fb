/** Chooses the next step of a run without faults: messages arrive in turn, due timers expire, and time passes. */

import type { Snapshot } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import type { Choose } from "../../checker/util/random.ts";
import type { Choice, Move } from "./moves.ts";

/**
 * The next step without a fault, or `null` if only faults are possible.
 *
 * @param choose - decides between equally good timers; by default the first one is taken. A protocol that draws lots
 * would then draw the same ones forever
 */
export function ordinaryMove(choices: readonly Choice[], place: Place, choose: Choose = () => 0): Move | null {
  const last = lastTimes(place);
  const waited = ({ outcomes }: Choice): number => last.get(outcomes[0]!.code) ?? -1;
  const ranked = choices
    .filter(({ kind, outcomes }) => (kind === "message" || kind === "time") && outcomes[0]!.action.type !== "request")
    .map((choice) => ({ choice, rank: rankOf(choice, waited(choice) >= 0), waited: waited(choice) }))
    .sort((a, b) => a.rank - b.rank || a.waited - b.waited);
  const due = ranked.filter(({ rank }) => rank === 2 && ranked[0]!.rank === 2);
  const best = (due.length > 0 ? due[choose(due.length)] : ranked[0])?.choice.outcomes;
  if (best === undefined) return null;
  const first = choose(best.length);
  return mostSpread([...best.slice(first), ...best.slice(0, first)]);
}

function rankOf({ action, outcomes }: Choice, isRepeated: boolean): number {
  if (action.type === "start") return 0;
  if (action.type === "timeout") return 2;
  if (action.type === "tick") return 3;
  // If a message stays in flight after its arrival, it would arrive forever.
  const [{ to, after }] = outcomes as readonly [Move];
  const stays = to.from!.place.state.join() === to.state.join() || (isRepeated && staysIn(after(), action));
  return stays ? 4 : 1;
}

function staysIn({ processes }: Snapshot, action: Choice["action"]): boolean {
  if (action.type !== "deliver") return false;
  const wanted = JSON.stringify(action.message);
  const inbox = processes.find(({ process }) => process === action.process)?.inbox ?? [];
  return inbox.some(({ from, message }) => from === action.from && JSON.stringify(message) === wanted);
}

/** When each delivery was last taken, by its code. A higher value is later. */
function lastTimes(place: Place): ReadonlyMap<string, number> {
  const last = new Map<string, number>();
  let back = 0;
  for (let at: Place | undefined = place; at?.from !== null && at !== undefined; at = at.from.place) {
    const { action } = at.from.taken;
    if (action.type === "deliver") {
      const code = `d${action.from}-${action.process}`;
      if (!last.has(code)) last.set(code, 1_000_000 - back);
    }
    back++;
  }
  return last;
}

/** The outcome in which timers of the same name differ most, so that no two processes time out at once. */
export function mostSpread<T extends { after(): Snapshot }>(outcomes: readonly T[]): T {
  if (outcomes.length === 1) return outcomes[0]!;
  const spreadOf = ({ after }: T): number => {
    const timers = after().processes.flatMap(({ timers }) => Object.entries(timers).map((timer) => timer.join()));
    return new Set(timers).size;
  };
  return outcomes.reduce((best, other) => (spreadOf(other) > spreadOf(best) ? other : best));
}

/** The processes that lead. */
export function leadersIn({ processes }: Snapshot): readonly number[] {
  return processes
    .filter(({ process, status, leadership }) => status === "up" && leadership.leader === process)
    .map(({ process }) => process);
}

/** The processes that are up, and do not follow the first leader. A store follows nobody. */
export function listUnaware(snapshot: Snapshot, store?: number): readonly number[] {
  const [leader] = leadersIn(snapshot);
  return snapshot.processes
    .filter(({ process, status, leadership }) => status === "up" && process !== store && leadership.leader !== leader)
    .map(({ process }) => process);
}

/** Whether exactly one process leads, all others that are up follow it, and no message is in flight. */
export function isSettled(snapshot: Snapshot): boolean {
  const [leader, ...others] = leadersIn(snapshot);
  const up = snapshot.processes.filter(({ status }) => status === "up");
  return (
    leader !== undefined &&
    others.length === 0 &&
    up.every(({ leadership }) => leadership.leader === leader) &&
    snapshot.processes.every(({ inbox }) => inbox.length === 0)
  );
}
