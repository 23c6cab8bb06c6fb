/** The timers of a run: how a step sets them, and when a tick passes. */
import type { Effect } from "../../../spec/effect.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Packet, TickType } from "./moves.ts";
import type { Member } from "./teams.ts";

/** What a tick reads of a run. */
interface Ticking {
  readonly nodes: readonly Node[];
  readonly scenario: Scenario;
  mayWait(packet: Packet, position: number): boolean;
}

/** What belongs to one process, beside its view. */
export interface Node extends Member {
  /** By the index of a timer: the ticks that are left, or -1 if it is not set. Without time, a timer is always at 0. */
  readonly timers: number[];
  /** In the order of sending. */
  readonly inbox: Packet[];
  /** While the process is down: its durable value. While it is up and writes can be lost: the one before the last write. */
  disk: { readonly value: unknown } | null;
}

/** Scratch space: the timers that a step sets or cancels, in the order of their first effects. */
const touched: number[] = [];

/**
 * Carries out the effects on timers.
 *
 * @param draw - chooses the durations. Its remainder by the number of outcomes is the index of the checker's outcome
 */
export function setTimers(node: Node, effects: readonly Effect[], draw: number, isTimely: boolean): void {
  const { timers, timerNames, durations } = node;
  let count = 0;
  for (const effect of effects) {
    if (effect.type === "send") continue;
    const timer = timerNames.indexOf(effect.timer);
    const isSet = effect.type === "setTimer";
    if (timer < 0 || !(isSet || effect.type === "cancelTimer")) throw new RangeError("the effect is invalid");
    timers[timer] = isSet ? 0 : -1;
    touched[count] = timer;
    if (touched.indexOf(timer) === count) count++;
  }
  let rest = draw;
  while (isTimely && count > 0) {
    const timer = touched[--count]!;
    const ticks = durations[timer]!;
    if (timers[timer]! < 0) continue;
    if (typeof ticks === "number") {
      timers[timer] = ticks;
      continue;
    }
    const width = ticks[1] - ticks[0] + 1;
    timers[timer] = ticks[0] + (rest % width);
    rest = Math.floor(rest / width);
  }
}

/**
 * Lets a tick pass if that is possible. Returns whether it is.
 *
 * @param erring - the position of the process that misses the tick, or that alone has it
 */
export function passTick(run: Ticking, type: TickType, erring: number): boolean {
  const { nodes, scenario } = run;
  if (scenario.timing !== "timely") return false;
  let isArmed = false;
  let isAwaited = false;
  for (let position = 0; position < nodes.length; position++) {
    if (type === "missedTick" && position === erring) continue;
    const { timers, inbox } = nodes[position]!;
    const isTicking = type !== "extraTick" || position === erring;
    for (const left of timers) {
      if (left === 0) return false;
      isArmed ||= isTicking && left > 0;
    }
    for (const packet of inbox) isAwaited ||= !run.mayWait(packet, position);
  }
  if (!isArmed || isAwaited !== (type === "lateTick")) return false;
  for (let position = 0; position < nodes.length; position++) {
    if (type === "missedTick" ? position === erring : type === "extraTick" && position !== erring) continue;
    const { timers } = nodes[position]!;
    for (let timer = 0; timer < timers.length; timer++) if (timers[timer]! > 0) timers[timer]!--;
  }
  return true;
}
