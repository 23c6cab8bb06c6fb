import type { Event } from "../../../spec/event.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { StepAction } from "./trace-types.ts";

/**
 * The action of a process that takes an event.
 *
 * @param boot - what a start is: the first one, or a return after a crash
 */
export function stepActionOf(process: ProcessId, event: Event, boot: "start" | "restart" | "amnesia"): StepAction {
  switch (event.type) {
    case "start":
      return { type: boot, process };
    case "receive":
      return { type: "deliver", process, from: event.from, message: event.message };
    case "timeout":
      return { type: "timeout", process, timer: event.timer };
    case "request":
      return { type: "request", process, request: event.request };
  }
}

/** The event that the reducer gets in an action. */
export function eventOf(action: StepAction): Event {
  switch (action.type) {
    case "deliver":
    case "duplicate":
      return { type: "receive", from: action.from, message: action.message };
    case "timeout":
      return { type: "timeout", timer: action.timer };
    case "request":
      return { type: "request", request: action.request };
    default:
      return { type: "start" };
  }
}
