/**
 * Finds the stretches of an endless run in which nothing new happens. A fair loop must draw every duration of every
 * timer, so it often goes through the same election dozens of times, each time in a slightly different order.
 */

import type { Action, Snapshot, Trace } from "../../../checker/index.ts";
import { isDrifting } from "../../../checker/trace/trace.ts";
import { type CausalStep, type CausalTrace, processIn } from "../causes.ts";
import { changesLeaders } from "../lines.ts";

/** The steps at the beginning of a run, and of its loop, that are always shown. */
const leastShown = 30;

/** A shorter stretch is easier to read than a gap. */
const leastFolded = 20;

/**
 * The stretches to fold. The steps before a loop and the loop are searched apart, so that the loop shows a whole turn.
 *
 * @param kept - the numbers of steps that are shown in any case
 */
export function findRepetitions(
  { trace, episodes }: CausalTrace,
  kept: ReadonlySet<number>,
): readonly (readonly CausalStep[])[] {
  const { repeatsFrom = episodes.length } = trace;
  const describe = mayRise(trace) ? describeWithoutNumbers : JSON.stringify;
  return [episodes.slice(0, repeatsFrom), episodes.slice(repeatsFrom)].flatMap((part) =>
    findWithin(part, describe, kept),
  );
}

/** Whether epochs may rise without end. A trace does not say which of its numbers are epochs, so none counts then. */
export function mayRise(trace: Trace): boolean {
  const { repeatsFrom, epochsRise = 0 } = trace;
  return repeatsFrom === undefined || epochsRise > 0 || isDrifting(trace);
}

/** Values with the same description count as the same. */
type Describe = (value: unknown) => string;

function describeWithoutNumbers(value: unknown): string {
  return JSON.stringify([value]).replaceAll(/\d+/g, "0");
}

function findWithin(
  steps: readonly CausalStep[],
  describe: Describe,
  kept: ReadonlySet<number>,
): readonly (readonly CausalStep[])[] {
  const stretches: CausalStep[][] = [[]];
  const seen = new Set<string>();
  for (const [i, step] of steps.entries()) {
    // This makes the fault new, and also what the processes do about it.
    if (!isRoutine(step.action)) seen.clear();
    const traits = listTraits(step, describe);
    const isNew = traits.some((trait) => !seen.has(trait));
    if (isNew || i < leastShown || kept.has(step.step)) stretches.push([]);
    else stretches.at(-1)!.push(step);
    for (const trait of traits) seen.add(trait);
  }
  return stretches.filter(({ length }) => length >= leastFolded);
}

/** Whether an action is neither a fault, nor the end of one, nor a start or a request. */
function isRoutine(action: Action): boolean {
  if (action.type === "drop") return action.cause !== "lost";
  return action.type === "deliver" || action.type === "timeout" || action.type === "tick";
}

/** What can be new in a step: its action, the state of its process, who leads, and whether all agree on that. */
function listTraits(step: CausalStep, describe: Describe): readonly string[] {
  const { action, actor, after } = step;
  const done = "message" in action ? { ...action, message: describe(action.message) } : action;
  const own = actor === null ? null : processIn(after, actor);
  const followed = new Set(after.processes.map(({ leadership }) => leadership.leader));
  return [
    `action ${JSON.stringify(done)}`,
    `agreed ${followed.size === 1}`,
    ...(own === null ? [] : [`state ${actor} ${own.leadership.leader} ${describe(own.state)}`]),
    ...(changesLeaders(step) ? [`leaders ${listLeaders(after)}`] : []),
  ];
}

function listLeaders({ processes }: Snapshot): readonly number[] {
  return processes.filter(({ process, leadership }) => leadership.leader === process).map(({ process }) => process);
}
