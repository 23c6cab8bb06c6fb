/** Reads logs of earlier releases: it translates their first lines, and finds those of an algorithm that was corrected since. */
import type { Protocol } from "../../../spec/protocol.ts";
import { type Earlier, listEarlier } from "../../catalogue/earlier/index.ts";
import { readStoredParameters } from "../../catalogue/earlier/switches.ts";
import { readLoggedState } from "../../catalogue/earlier/voters.ts";
import type { Journal, Journals } from "./logs.ts";
import { replayed } from "./replay-log.ts";

/** The log with its parameters and its resumed state as today's host would write them. */
export function translateLog(protocol: Protocol, journal: Journal): Journal {
  const { parameters, voters, resumed } = journal.boot;
  const boot = {
    ...journal.boot,
    parameters: readStoredParameters(protocol, parameters),
    ...(voters && resumed && { resumed: { ...resumed, state: readLoggedState(resumed.state) } }),
  };
  return { ...journal, boot };
}

/**
 * Marks each log that an earlier version of a built-in protocol follows further than today's. During a rolling upgrade,
 * each boot may have run another one.
 *
 * @returns the logs and the oldest version that one of them needs; `null` if there is no such log
 */
export function markEarlierLogs(
  today: Protocol,
  journals: Journals,
): { readonly journals: Journals; readonly earlier: Earlier } | null {
  const versions = listEarlier(today.name);
  if (versions.length === 0) return null;
  const mark = (journal: Journal): Journal => {
    let [marked, wrong] = [journal, findWrongLine(today, journal)];
    for (const { protocol } of versions) {
      const line = Number.isFinite(wrong) ? findWrongLine(protocol, journal) : wrong;
      if (line > wrong) [marked, wrong] = [{ ...journal, writtenBy: protocol }, line];
    }
    return marked;
  };
  const marked = new Map([...journals].map(([process, logs]) => [process, logs.map(mark)]));
  const used = new Set([...marked.values()].flat().map(({ writtenBy }) => writtenBy));
  const earlier = versions.findLast(({ protocol }) => used.has(protocol));
  return earlier === undefined ? null : { journals: marked, earlier };
}

/** The first line of a log that a protocol does not follow; infinite if there is none. */
function findWrongLine(protocol: Protocol, journal: Journal): number {
  const result = replayed(protocol, [journal]);
  return "why" in result ? result.line : Number.POSITIVE_INFINITY;
}
