/** Finds the choices for a process or a message that was clicked. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical } from "../../checker/index.ts";
import type { Choice } from "../play/moves.ts";
import type { Flying } from "./geometry.ts";

/** The choices for a process itself, without those for messages to it. */
export function choicesOfProcess(choices: readonly Choice[], process: ProcessId): readonly Choice[] {
  return choices.filter(({ action }) => {
    if (action.type === "cut") return action.sides.some((side) => side.length === 1 && side[0] === process);
    return "process" in action && !("message" in action) && action.process === process;
  });
}

/** The choices for a message. */
export function choicesOfMessage(choices: readonly Choice[], { from, to, message }: Flying): readonly Choice[] {
  const wanted = canonical(message);
  return choices.filter(({ action }) => {
    if (!("message" in action) || action.type === undefined) return false;
    return action.from === from && action.process === to && canonical(action.message) === wanted;
  });
}
