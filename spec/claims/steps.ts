/** The factual steps of the reasons, as claims that the checker checks. No entry of the package imports them. */

import { everyStep, type StepClaim } from "../claim.ts";
import type { Event } from "../event.ts";
import type { Protocol } from "../protocol.ts";
import { isEqual } from "../values.ts";
import type { Cluster, ProcessId, Vocabulary } from "../vocabulary.ts";
import { leads, type View } from "../world.ts";

/** One call of a reducer. */
export interface Call<V extends Vocabulary> extends Cluster<V> {
  readonly was: V["State"];
  readonly is: V["State"];
  readonly event: Event<V>;
  /** The message that has arrived, and its sender; `null` and 0 for another event. */
  readonly got: V["Message"] | null;
  readonly from: ProcessId;
  /** The timer that has run out. */
  readonly timer: string | null;
  readonly sent: readonly V["Message"][];
  /** The receiver of each message in `sent`. */
  readonly to: readonly ProcessId[];
  /** The timers that it sets, each with its fewest ticks. */
  readonly set: Readonly<Record<string, number>>;
  /** Whether no fault has happened so far. */
  readonly isCalm: boolean;
  /** The other processes that are up after the call. */
  readonly others: readonly View<V>[];
}

/**
 * What a part of a reason says: something about a call, with `null` if it is about other calls, or that a crash keeps
 * a part of the state.
 */
export type Step<V extends Vocabulary> = ((call: Call<V>) => boolean | null) | { onDisk(state: V["State"]): unknown };

/** Steps, by the exact words in which a reason says them. */
export type Steps<V extends Vocabulary = Vocabulary> = Readonly<Record<string, Step<V>>>;

/** Steps without the types of their vocabulary. They only read calls of their own reducer. */
export function anySteps<V extends Vocabulary>(steps: Steps<V>): Steps {
  return steps as unknown as Steps;
}

/** `then`, if the step is about this call. */
export function when(applies: boolean, then: boolean): boolean | null {
  return applies ? then : null;
}

/** Whether a process has taken this role in a call. */
export function becomes(role: string, { was, is }: Readonly<Record<"was" | "is", { readonly role: string }>>): boolean {
  return is.role === role && was.role !== role;
}

/** Whether a call has sent a message of one of these types. */
export function sends({ sent }: { readonly sent: readonly { readonly type: string }[] }, ...types: string[]): boolean {
  return sent.some(({ type }) => types.includes(type));
}

/** Whether no other process leads after a call. */
export function isUnled({ others }: { readonly others: readonly View[] }): boolean {
  return !others.some(leads);
}

/** A step as a claim. `note` is called whenever the step is about what has happened. */
export function makeClaim(words: string, step: Step<Vocabulary>, protocol: Protocol, note: () => void): StepClaim {
  const judge: (...given: Required<Parameters<StepClaim["holds"]>>) => boolean | null = (
    { state: was, status },
    after,
    world,
    { event, effects },
  ) => {
    const { state: is, cluster } = after;
    if (was === undefined || is === undefined) return null;
    if ("onDisk" in step) {
      return when(event === null && world.faults.lostWrites === 0, isEqual(step.onDisk(was), step.onDisk(is)));
    }
    // After a torn step or a return without the disk, the two views are not those of the call.
    if (event === null || after.status !== "up" || (status === "down" && world.faults.amnesia > 0)) return null;
    const letters = effects.filter((effect) => effect.type === "send");
    const timers = effects.flatMap((effect) => (effect.type === "setTimer" ? effect.timer : []));
    return step({
      ...{ ...cluster, was, is, event },
      ...(event.type === "receive" ? { got: event.message, from: event.from } : { got: null, from: 0 }),
      timer: event.type === "timeout" ? event.timer : null,
      sent: letters.map(({ message }) => message),
      to: letters.map(({ to }) => to),
      set: Object.fromEntries(timers.map((timer) => [timer, [protocol.timers(cluster)[timer]!].flat()[0]!])),
      get isCalm() {
        return Object.values(world.faults).every((count) => count === 0);
      },
      get others() {
        return world.processes.filter((view) => view.status === "up" && view.process !== after.process);
      },
    });
  };
  return everyStep(words, (...given) => {
    const result = judge(...given);
    if (result !== null) note();
    return result !== false;
  });
}
