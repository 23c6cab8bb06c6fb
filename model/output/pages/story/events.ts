/**
 * Chooses the steps of a counterexample that its story tells.
 *
 * @remarks
 * The story has each fault, each request, and each step that changes the state of a process. If it has the arrival or
 * loss of a message, it also has the step that sends it. So it begins with the first cause, and leaves out ticks and idle
 * heartbeats. It always has the last step, and each step of a process in a loop.
 */
import type { Effect } from "../../../../spec/effect.ts";
import { isEqual } from "../../../../spec/values.ts";
import { canonical, type ProcessSnapshot, type Trace } from "../../../checker/index.ts";
import { type CausalStep, causalTraceOf, processIn } from "../../trace/causes.ts";

/** A step of the story. */
export interface StoryEvent extends CausalStep {
  /** Whether its message arrives more often than it was sent. */
  readonly isCopy: boolean;
  /** Whether even a shortened story should have it: a fault, a request, or the beginning or the end of a lead. */
  readonly isLandmark: boolean;
  /** The process before the step. After a restart, it is the process before the crash. */
  readonly was?: ProcessSnapshot;
  readonly is?: ProcessSnapshot;
}

/** The steps of the story, in their order. */
export function listEvents(trace: Trace): readonly StoryEvent[] {
  const { episodes } = causalTraceOf(trace);
  const copies = listCopies(trace);
  const needed = new Set([episodes.length]);
  const told: StoryEvent[] = [];
  for (const episode of episodes.toReversed()) {
    const event = toEvent(episode, episodes, copies.has(episode.step));
    const isInLoop = event.step > (trace.repeatsFrom ?? Number.POSITIVE_INFINITY) && event.actor !== null;
    const hasChanged = !isEqual(event.was?.state, event.is?.state);
    if (!(event.isLandmark || hasChanged || isInLoop || needed.has(event.step))) continue;
    told.push(event);
    if (event.sentIn !== undefined) needed.add(event.sentIn);
  }
  return told.toReversed();
}

/** Whether a process takes itself for the leader. */
export function leads({ process, leadership }: ProcessSnapshot): boolean {
  return leadership.leader === process;
}

/** Whether a step is the return of a crashed process. */
export function isRestart({ action }: CausalStep): boolean {
  return action.type === "restart" || action.type === "amnesia";
}

function toEvent(episode: CausalStep, all: readonly CausalStep[], isCopy: boolean): StoryEvent {
  const { action, actor, after, since = 0 } = episode;
  const isOrdinary =
    ["start", "deliver", "timeout", "tick"].includes(action.type) ||
    (action.type === "drop" && action.cause !== "lost");
  const isFault = isCopy || !isOrdinary;
  if (actor === null) return { ...episode, isCopy, isLandmark: isFault };
  const { before } = (isRestart(episode) && all[since - 1]) || episode;
  const was = processIn(before, actor);
  const is = processIn(after, actor);
  return { ...episode, isCopy, isLandmark: isFault || leads(was) !== leads(is), was, is };
}

/** The steps in which a message arrives more often than it was sent. A duplicating network has no step for that. */
function listCopies({ initial, steps }: Trace): ReadonlySet<number> {
  const unread = new Map<string, number>();
  const add = (count: number, ...letter: readonly [from: number, to: number, message: unknown]): number => {
    const key = canonical(letter);
    const left = (unread.get(key) ?? 0) + count;
    unread.set(key, Math.max(0, left));
    return left;
  };
  for (const { process, inbox } of initial.processes)
    for (const { from, message } of inbox) add(1, from, process, message);
  const copies = new Set<number>();
  for (const { step, action, effects } of steps) {
    if (!("process" in action)) continue;
    const arrives = action.type === "deliver" || action.type === "duplicate";
    if (arrives && add(-1, action.from, action.process, action.message) < 0) copies.add(step);
    for (const one of effects as readonly Effect[])
      if (one.type === "send") add(1, action.process, one.to, one.message);
  }
  return copies;
}
