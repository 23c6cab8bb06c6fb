/** When an entry is committed: sections 5.3 and 5.4.2. */
import { decide, endOf, termAt, votersOf } from "../../../spec/algorithms/raft-log/log.ts";
import type { LogLeader } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/**
 * Section 5.4.2: commits the last entry of the leader's own term that a majority has, and all
 * entries before it.
 *
 * @remarks
 * Entries of earlier terms are never committed by counting processes: another leader may still
 * replace them (figure 8).
 */
export function commit(self: ProcessId, leader: LogLeader): LogLeader {
  const { log, term, commitIndex } = leader;
  const voters = votersOf(log);
  for (let index = endOf(log).index; index > commitIndex; index--) {
    if (termAt(log, index) === term && decide(voters, whoHas(self, leader, index)))
      return { ...leader, commitIndex: index };
  }
  return leader;
}

/** The processes that have the leader's log up to an index, including the leader. */
function whoHas(self: ProcessId, { matchIndex }: LogLeader, index: number): readonly ProcessId[] {
  const others = Object.entries(matchIndex).filter(([, match]) => match >= index);
  // A key is always a text, while a voter is a number or, in a runner, a text. Only the form that is a voter counts.
  return [self, ...others.flatMap(([process]) => [Number(process), process as unknown as ProcessId])];
}
