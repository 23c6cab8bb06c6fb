/** Writes a run of the hunt in the terms of the checker, which can then take it again. */
import { toJson } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Action, Failing, StepAction } from "../semantics/trace-types.ts";
import type { Schedule, ScheduledStep } from "../trace/schedule.ts";
import type { Move } from "./moves.ts";
import { retakeMove } from "./retake.ts";
import { type Beginning, Run } from "./run.ts";
import type { Setting } from "./setting.ts";

/** Takes the moves of a run again. Returns its actions with the durations that they draw, and the new run. */
export function writeSchedule(
  setting: Setting,
  beginning: Beginning,
  moves: readonly Move[],
): { readonly schedule: Schedule; readonly run: Run } {
  const run = new Run(setting, beginning);
  const { configuration, beginnings } = run.team;
  const { processes, parameters = null } = configuration;
  const byProcess = <T>(read: (position: number) => T): Record<ProcessId, T> =>
    Object.fromEntries(processes.map((process, position) => [process, read(position)]));
  // After an exception in a start step, the later processes have not started.
  const start = run.error === null && {
    timers: byProcess((position) => readTimers(run, position)),
    ...(beginnings.length > 1 && { states: byProcess((position) => toJson(run.watch.views[position]!.state)) }),
  };
  const steps: ScheduledStep[] = [];
  let failing = run.cut?.failing;
  const note = (): void => {
    const move = run.moves.at(-1)!;
    const action = toJson(writeAction(run, move, failing)) as Action;
    // A step that throws sets no timer.
    const drawsTimers = move.draw !== undefined && run.error === null;
    steps.push(drawsTimers ? { action, timers: readTimers(run, move.position) } : { action });
    failing = run.cut?.failing;
  };
  for (const move of moves) retakeMove(run, move, note);
  return { schedule: { processes, parameters, ...start, steps }, run };
}

function readTimers({ nodes, scenario }: Run, position: number): Readonly<Record<string, number>> {
  const { timers, timerNames } = nodes[position]!;
  const armed = timerNames.flatMap((name, timer) => (timers[timer]! < 0 ? [] : [[name, timers[timer]!] as const]));
  return scenario.timing === "timely" ? Object.fromEntries(armed) : {};
}

/** @param failing - the mark of the cut before the move */
function writeAction(run: Run, move: Move, failing: Failing | undefined): Action {
  const { type, position, packet, content, torn } = move;
  const { processes } = run.team.configuration;
  const process = processes[position]!;
  const arrival = packet && { process, from: processes[packet.from]!, message: packet.message };
  if (torn !== undefined && run.error === null) {
    const step = writeAction(run, { ...move, torn: undefined }, failing) as StepAction;
    return { type: "tornStep", process, step, sent: torn, of: run.sends };
  }
  switch (type) {
    case "tick":
    case "lateTick":
      return { type };
    case "deliver":
    case "duplicate":
      return { type, ...arrival! };
    case "loss":
      return { type: "drop", ...arrival!, cause: "lost" };
    case "drop":
      return { type, ...arrival!, cause: run.isUp(position) ? "cut" : "down" };
    case "timeout":
      return { type, process, timer: content as string };
    case "request":
      return { type, process, request: content };
    case "heal":
      return { type, ...(failing && { failing }) };
    case "cut": {
      const [first, second] = run.cut!.sides.map((side) => side.map((one) => processes[one]!));
      return { type, sides: [first!, second!], ...(run.cut!.failing && { failing: run.cut!.failing }) };
    }
    default:
      return { type, process };
  }
}

/** The scenario with only as many faults and requests as a run has, or as `least` allows if that is more. */
export function fitToRun({ scenario, used }: Run, least?: Scenario): Scenario {
  const { crashing, failingLinks, ...rest } = scenario;
  const budgets = { ...used, restarts: Math.max(used.restarts, used.lostWrites) };
  for (const name of Object.keys(budgets) as (keyof typeof budgets)[])
    budgets[name] = Math.max(budgets[name], least?.[name] ?? 0);
  return {
    ...rest,
    ...budgets,
    ...(budgets.crashes > 0 && crashing && { crashing }),
    ...(budgets.partitions > 0 ? failingLinks && { failingLinks } : { cutMessages: "lost" }),
  };
}
