/** A run that ends with no leader, no timer and no message, in words. */
import type { Decision, Trace } from "../../checker/index.ts";
import { actionInWords } from "./actions.ts";
import { namesIn } from "./names.ts";
import { counted } from "./words.ts";

/** A note on the first deadlock of some decisions, if they have one. */
export function describeDeadEnd(all: readonly Decision[]): readonly string[] {
  const run = all.find(({ deadEnd }) => deadEnd !== undefined)?.deadEnd;
  if (run === undefined) return [];
  return [
    `Deadlock: after ${counted(run.steps.length, "step")} of one run, no process leads, no timer is set and no message is in flight. ${describeLastTimer(run)} If a setTimer is missing, the verdicts leave out all that would follow. To see a run that stays without a leader, use check with --recovers.`,
  ];
}

/** The step after which a process that still runs was left without a timer. */
function describeLastTimer(run: Trace): string {
  const states = [run.initial, ...run.steps.map(({ after }) => after)];
  const end = states.at(-1)!.processes;
  const last = states.findLastIndex(({ processes }) =>
    processes.some(({ timers }, i) => end[i]!.status === "up" && Object.keys(timers).length > 0),
  );
  if (last < 0) return "No running process has ever set a timer.";
  return `The last timer ends when ${actionInWords(run.steps[last]!.action, namesIn(run))}.`;
}
