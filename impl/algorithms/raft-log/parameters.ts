/** The initial state of a process, and the check of the parameters. */
import { everybodyIn } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  Entry,
  Log,
  RaftLog,
  RaftLogDurable,
  RaftLogParameters,
  RaftLogState,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/**
 * The initial state of a process: a follower that knows only its snapshot to be committed.
 *
 * @throws RangeError if the parameters are invalid
 */
export function boot({ self, processes, parameters }: Cluster<RaftLog>, durable?: RaftLogDurable): RaftLogState {
  validate(processes, parameters);
  const known = durable ?? beginning(parameters, self, processes);
  return { role: "follower", leader: null, commitIndex: known.log.snapshot.lastIncludedIndex, ...known };
}

/**
 * The first content of a disk. If a log ends in some term, there was an election in it, and all
 * processes have seen this term.
 */
function beginning(
  { voters, logs }: RaftLogParameters,
  self: ProcessId,
  processes: readonly ProcessId[],
): RaftLogDurable {
  const current = [...(voters ?? processes)].sort((a, b) => a - b);
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, voters: { current, next: null }, data: "" };
  const log: Log = { snapshot, entries: logs[self] ?? [] };
  const terms = Object.values(logs).map((entries) => entries.at(-1)?.term ?? 0);
  return { term: Math.max(0, ...terms), votedFor: null, log };
}

/** The processes that may vote according to an entry. */
function namedIn(entry: Entry): readonly ProcessId[] {
  return entry.type === "configuration" ? everybodyIn(entry.voters) : [];
}

/** Throws if the parameters are invalid. */
function validate(processes: readonly ProcessId[], { voters, membership, logs, maxEntries }: RaftLogParameters): void {
  if (maxEntries !== undefined && !(Number.isSafeInteger(maxEntries) && maxEntries >= 1))
    refuse(`maxEntries ${maxEntries}; give an integer from 1, or leave it out`);
  const inLogs = Object.values(logs).flatMap((entries) => entries.flatMap(namedIn));
  const strangers = [...(voters ?? []), ...inLogs].filter((voter) => !processes.includes(voter));
  if (strangers.length > 0)
    refuse(`voters ${strangers.join(", ")} are no processes of the cluster; name some of ${processes.join(", ")}`);
  if (voters !== null && (voters.length === 0 || new Set(voters).size < voters.length))
    refuse(`voters [${voters.join(", ")}]; name at least one, each once, or give null`);
  if (!["fixed", "joint", "single"].includes(membership))
    refuse(`membership “${membership}”; choose “fixed”, “joint” or “single”`);
  for (const [process, entries] of Object.entries(logs)) {
    if (!processes.some((each) => String(each) === process || each === Number(process)))
      refuse(`a log for ${process}, which is no process of the cluster; leave it out`);
    const terms = entries.map(({ term }) => term);
    if (terms.some((term, i) => !Number.isInteger(term) || term < (terms[i - 1] ?? 1)))
      refuse(`the log of ${process} has the terms ${terms.join(", ")}; give integers from 1 that never decrease`);
  }
}

function refuse(what: string): never {
  throw new RangeError(`raft-log: ${what}`);
}
