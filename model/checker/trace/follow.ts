/** Has a program take the very events of a trace. The search has only asked it for one run to each dump. */
import type { Event } from "../../../spec/event.ts";
import { fromJson } from "../../../spec/values.ts";
import type { Foreign } from "../semantics/foreign.ts";
import type { Action, Trace } from "../semantics/trace-types.ts";

/** @throws ProgramError if a process answers otherwise than its dumps say */
export function followTrace(foreign: Foreign, { initial, steps, parameters }: Trace): void {
  const processes = initial.processes.map(({ process }) => process);
  for (const [position, self] of processes.entries()) {
    // One for each boot.
    const lives = [{ state: initial.processes[position]!.state, events: [] as Event[] }];
    for (const { action, after } of steps) {
      if (!("process" in action) || action.process !== self) continue;
      if (action.type === "restart" || action.type === "amnesia") {
        lives.push({ state: after.processes[position]!.state, events: [] });
      } else lives.at(-1)!.events.push(...listEvents(action));
    }
    for (const { state, events } of lives) {
      if (state !== undefined && events.length > 1)
        foreign.follow({ self, processes, parameters }, fromJson(state), events);
    }
  }
}

function listEvents(action: Action): readonly Event[] {
  switch (action.type) {
    case "start":
      return [{ type: "start" }];
    case "deliver":
    case "duplicate":
      return [{ type: "receive", from: action.from, message: fromJson(action.message) }];
    case "timeout":
      return [{ type: "timeout", timer: action.timer }];
    case "request":
      return [{ type: "request", request: fromJson(action.request) }];
    case "tornStep":
      return listEvents(action.step);
    default:
      return [];
  }
}
