import type { Move } from "./moves.ts";
import { isWhole, type NaiveState, type Setting, spent } from "./state.ts";

/** The transitions in which time passes: a tick, a late tick, and the missed and extra ticks of each process. */
export function* ticks({ scenario }: Setting, state: NaiveState): Generator<Move> {
  const { processes, left, configuration } = state;
  const all = [...processes.keys()];
  const isDue = (index: number): boolean => Object.values(processes[index]!.timers).includes(0);
  const isArmed = (index: number): boolean => Object.keys(processes[index]!.timers).length > 0;
  // A message on a cut link holds up time only if it cannot wait there.
  const holdsUpTime = (index: number): boolean =>
    processes[index]!.inbox.some(
      ({ from }) => scenario.cutMessages !== "wait" || isWhole(state, from, configuration.processes[index]!),
    );
  const mayTick = (indexes: readonly number[]): boolean =>
    indexes.some(isArmed) && !indexes.some(isDue) && !indexes.some(holdsUpTime);

  // Tick: no message is in flight, no timer is at zero, and at least one is armed.
  if (mayTick(all)) yield { row: "tick", actor: null, after: ticked(state, all), cause: { row: "tick" } };

  // Late tick: a message stays in flight. The conditions on timers are those of a tick.
  if (left.lateTicks > 0 && all.some(holdsUpTime) && all.some(isArmed) && !all.some(isDue)) {
    yield { row: "lateTick", actor: null, after: ticked(spent(state, "lateTicks"), all) };
  }

  for (const index of all) {
    // Missed tick of p: the conditions of a tick are true for all other processes, whatever is in flight to p.
    const others = all.filter((other) => other !== index);
    if (left.missedTicks > 0 && mayTick(others)) {
      const after = ticked(spent(state, "missedTicks"), others);
      yield { row: "missedTick", actor: null, after, cause: { row: "missedTick" } };
    }

    // Extra tick of p: a tick may pass, and a timer of p is armed.
    if (left.extraTicks > 0 && mayTick(all) && isArmed(index)) {
      const after = ticked(spent(state, "extraTicks"), [index]);
      yield { row: "extraTick", actor: null, after, cause: { row: "extraTick" } };
    }
  }
}

/** `state` with one tick less on every armed timer of the processes at `indexes`. */
function ticked(state: NaiveState, indexes: readonly number[]): NaiveState {
  return {
    ...state,
    processes: state.processes.map((process, index) => {
      if (!indexes.includes(index)) return process;
      const timers = Object.entries(process.timers).map(([timer, ticks]) => [timer, ticks! - 1] as const);
      return { ...process, timers: Object.fromEntries(timers) };
    }),
  };
}
