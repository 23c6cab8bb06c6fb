/** How long a fault lasts. Fixed durations miss bugs that need a delay between two timers of the code. */
import { latencyMs, type Point } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";

/** "Just" before and after a timer: enough for a request that the timer causes, and for its reply. */
const marginMs = 3 * latencyMs;

/**
 * The durations of a fault that begins at `timeMs`, in ascending order. They end just before and just after:
 *
 * - each timer of any process that is due within a lease, whether or not it is cancelled;
 * - each timer that is already set, and is due within four leases;
 * - one lease and two leases, since a store needs no timer to let a key expire.
 *
 * Timers that are due within a few milliseconds count as one.
 */
export function listDelays({ timers, setting: { leaseMs } }: Timeline, timeMs: number): number[] {
  const ends = timers
    .filter(({ setMs, dueMs }) => dueMs > timeMs && dueMs <= timeMs + (setMs <= timeMs ? 4 : 1) * leaseMs)
    .map(({ dueMs }) => dueMs - timeMs);
  const groups: [first: number, last: number][] = [];
  for (const end of [...ends, leaseMs, 2 * leaseMs].sort((a, b) => a - b)) {
    const group = groups.at(-1);
    if (group !== undefined && end - group[0] <= 2 * marginMs) group[1] = end;
    else groups.push([end, end]);
  }
  const delays = groups.flatMap(([first, last]) => [first - marginMs, last + marginMs]);
  return [...new Set(delays)].filter((ms) => ms > 0).sort((a, b) => a - b);
}

/** A fault of the leader that lasts so long lets another process take over. */
export function findLongDelay({ setting }: Timeline): number {
  return 2 * setting.leaseMs + marginMs;
}

/** The times after a point at which another process has begun to lead. */
export function listTakeovers({ reigns }: Timeline, point: Point): readonly number[] {
  return reigns.flatMap(({ process, timeMs }) => (process !== point.process && timeMs > point.timeMs ? timeMs : []));
}

/**
 * The durations with which a fault at a point ends just after another process has taken over, and just before: between
 * the last two requests of that process. Stale requests and replies do their harm there.
 *
 * @param run - the run in which the fault has the long delay
 */
export function listTakeoverDelays(run: Timeline, point: Point): number[] {
  return listTakeovers(run, point)
    .slice(0, 2)
    .flatMap((timeMs) => [timeMs - point.timeMs + marginMs, timeMs - point.timeMs - marginMs])
    .filter((ms) => ms > 0 && ms < findLongDelay(run));
}

/** At most `most` of the items, evenly spread. Each `turn` takes other ones, so neighbouring points share the delays. */
export function thin<T>(items: readonly T[], most: number, turn: number): readonly T[] {
  if (items.length <= most) return items;
  const goldenRatio = 0.618_034;
  const offset = (turn * goldenRatio) % 1;
  return Array.from({ length: most }, (_, i) => items[Math.floor(((i + offset) * items.length) / most)]!);
}
