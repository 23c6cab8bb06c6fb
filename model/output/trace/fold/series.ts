/** Consecutive steps that share a line in the short form: equal ticks, or messages that are lost on the same cut. */

import { actionInWords } from "../../text/actions.ts";
import { grouped, listed } from "../../text/words.ts";
import type { CausalStep } from "../causes.ts";
import { changesLeaders } from "../lines.ts";

const ticks: readonly string[] = ["tick", "lateTick", "missedTick", "extraTick"];

/** Whether a step can share the line of the step before it. */
export function continuesSeries(previous: CausalStep, step: CausalStep): boolean {
  if (changesLeaders(previous) || changesLeaders(step)) return false;
  if (isLostOnCut(previous)) return isLostOnCut(step);
  const { type } = step.action;
  return ticks.includes(type) && type === previous.action.type && step.actor === previous.actor;
}

function isLostOnCut({ action }: CausalStep): boolean {
  return action.type === "drop" && action.cause === "cut";
}

/** Two or more steps in words, such as `3 ticks pass`. */
export function describeSeries(steps: readonly CausalStep[]): string {
  const { action, names } = steps[0]!;
  const count = grouped(steps.length);
  if (action.type === "tick") return `${count} ticks pass`;
  if (action.type !== "drop") return `${count} times: ${actionInWords(action, names)}`;
  const senders = new Set(steps.flatMap((step) => ("from" in step.action ? names.short(step.action.from) : [])));
  return `${count} messages from ${listed([...senders])} are lost on the cut`;
}
