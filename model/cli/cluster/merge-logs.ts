/** Merges the logs of a cluster into one possible order, in which each message is sent before it is received. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical } from "../../checker/index.ts";
import { checkHeap } from "../../output/input/limits.ts";
import type { Deviation, LoggedEvent, LoggedStep } from "./replay-log.ts";

/** The events in a possible order. */
export interface Merged {
  readonly items: readonly LoggedEvent[];
  /** For each step that received a message, the step that sent it. Both are places in `items`. */
  readonly sentBy: ReadonlyMap<number, number>;
}

/**
 * Merges the events of all processes. Each message is sent before it is received. Apart
 * from that, the clocks of the hosts decide the order. These clocks may differ, so the
 * order of independent steps means nothing.
 *
 * @param hasGaps - whether steps are missing. Then messages are not matched, and the clocks alone decide the order
 */
export function merged(byProcess: ReadonlyMap<ProcessId, readonly LoggedEvent[]>, hasGaps = false): Merged | Deviation {
  const items: LoggedEvent[] = [];
  const sentBy = new Map<number, number>();
  const inFlight = new Map<string, number[]>();
  const places = new Map([...byProcess.keys()].map((process) => [process, 0]));
  for (;;) {
    const heads = [...byProcess].flatMap(([process, all]) => all[places.get(process)!] ?? []);
    if (heads.length === 0) return { items, sentBy };
    const ready = heads.filter((item) => hasGaps || isReady(item, inFlight));
    if (ready.length === 0) return unsent(earliest(heads) as LoggedStep, byProcess);
    const next = earliest(ready);
    const place = items.push(next) - 1;
    // The list and the map are copied when they grow.
    if (place % 4096 === 0) checkHeap(`${next.journal.path}, line ${next.line}`, 40 * place);
    places.set(next.process, places.get(next.process)! + 1);
    if (next.kind !== "taken" || hasGaps) continue;
    const key = keyOf(next);
    if (key !== null) sentBy.set(place, inFlight.get(key)!.shift()!);
    if (next.isSent) post(next, place, inFlight);
  }
}

function isReady(item: LoggedEvent, inFlight: ReadonlyMap<string, readonly number[]>): boolean {
  const key = item.kind === "taken" ? keyOf(item) : null;
  return key === null || (inFlight.get(key)?.length ?? 0) > 0;
}

/** Identifies the message that a step received. */
function keyOf({ action, sender }: LoggedStep): string | null {
  if (action.type !== "deliver") return null;
  return canonical([action.from, sender, action.process, action.message]);
}

function post({ process, incarnation, effects }: LoggedStep, place: number, inFlight: Map<string, number[]>): void {
  for (const effect of effects) {
    if (effect.type !== "send") continue;
    const key = canonical([process, incarnation, effect.to, effect.message]);
    const known = inFlight.get(key);
    if (known === undefined) inFlight.set(key, [place]);
    else known.push(place);
  }
}

function earliest(items: readonly LoggedEvent[]): LoggedEvent {
  return items.reduce((first, item) => (item.at < first.at ? item : first));
}

/** The error for a message that no log shows as sent. */
function unsent(item: LoggedStep, byProcess: ReadonlyMap<ProcessId, readonly LoggedEvent[]>): Deviation {
  const { process, line, journal, action, sender } = item;
  const from = action.type === "deliver" ? action.from : process;
  const has = byProcess.get(from)?.some((other) => other.kind === "taken" && other.incarnation === sender) === true;
  const why = has
    ? `it received ${canonical(action.type === "deliver" ? action.message : null)} from process ${from}, whose log does not say that it sent it: that log is cut off, or is of another run`
    : `it received a message from process ${from}, incarnation ${sender}, of which there is no log`;
  return { path: journal.path, line, process, why, isBetweenLogs: true };
}
