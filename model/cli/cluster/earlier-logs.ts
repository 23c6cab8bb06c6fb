/** Finds the logs that were written before their algorithm was corrected. */
import type { Protocol } from "../../../spec/protocol.ts";
import type { Earlier } from "../../catalogue/earlier/index.ts";
import type { Journal, Journals } from "./logs.ts";
import { replayed } from "./replay-log.ts";

/**
 * Marks each log that the earlier version of the protocol follows further than today's. During a rolling upgrade,
 * each boot may have run either one.
 *
 * @returns `null` if there is no such log
 */
export function markEarlierLogs(today: Protocol, earlier: Earlier | undefined, journals: Journals): Journals | null {
  if (earlier === undefined) return null;
  const mark = (journal: Journal): Journal => {
    const wrong = findWrongLine(today, journal);
    const isEarlier = Number.isFinite(wrong) && findWrongLine(earlier.protocol, journal) > wrong;
    return isEarlier ? { ...journal, writtenBy: earlier.protocol } : journal;
  };
  const marked = new Map([...journals].map(([process, logs]) => [process, logs.map(mark)]));
  return [...marked.values()].flat().some(({ writtenBy }) => writtenBy !== undefined) ? marked : null;
}

/** The first line of a log that a protocol does not follow; infinite if there is none. */
function findWrongLine(protocol: Protocol, journal: Journal): number {
  const result = replayed(protocol, [journal]);
  return "why" in result ? result.line : Number.POSITIVE_INFINITY;
}
