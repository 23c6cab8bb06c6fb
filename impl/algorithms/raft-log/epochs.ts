import { shiftedEntry } from "../../../spec/algorithms/raft-log/commits.ts";
import type { Log, RaftLog, RaftLogMessage, Snapshot } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/**
 * Where terms occur in Raft with its log: in every process, every message and every entry.
 *
 * @remarks
 * At index 0 there is no entry. The 0 that stands there for a term is not shifted. Entries keep
 * their terms forever. So if elections keep failing once there is an entry, the terms in a state
 * drift apart.
 */
export const raftLogEpochs: Epochs<RaftLog> = {
  state: (state, shift) => ({ ...state, term: shift(state.term), log: shiftedLog(state.log, shift) }),
  message: (message, shift): RaftLogMessage => {
    const term = shift(message.term);
    switch (message.type) {
      case "RequestVote":
        return { ...message, term, lastLogTerm: termAt(message.lastLogIndex, message.lastLogTerm, shift) };
      case "AppendEntries": {
        const prevLogTerm = termAt(message.prevLogIndex, message.prevLogTerm, shift);
        return { ...message, term, prevLogTerm, entries: message.entries.map((entry) => shiftedEntry(entry, shift)) };
      }
      case "AppendEntriesResponse": {
        const last = message.lastPossible;
        return {
          ...message,
          term,
          ...(last && { lastPossible: { ...last, term: termAt(last.index, last.term, shift) } }),
        };
      }
      case "InstallSnapshot":
        return { ...message, term, snapshot: shiftedSnapshot(message.snapshot, shift) };
      default:
        return { ...message, term };
    }
  },
  durable: (durable, shift) => ({ ...durable, term: shift(durable.term), log: shiftedLog(durable.log, shift) }),
  saturation: 2,
};

function shiftedLog({ snapshot, entries }: Log, shift: Shift): Log {
  return { snapshot: shiftedSnapshot(snapshot, shift), entries: entries.map((entry) => shiftedEntry(entry, shift)) };
}

function shiftedSnapshot(snapshot: Snapshot, shift: Shift): Snapshot {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  return { ...snapshot, lastIncludedTerm: termAt(lastIncludedIndex, lastIncludedTerm, shift) };
}

/** The shifted term of the entry at an index. */
function termAt(index: number, term: number, shift: Shift): number {
  return index === 0 ? term : shift(term);
}
