import { raftLogModel, raftLogModelWith } from "../../../impl/algorithms/raft-log/model.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { above, below, type Fact, type Link, type SeenWithIds } from "../../../spec/proof/link.ts";
import { readElection } from "../raft/link.ts";
import { generateLogs, numberEntry, summarizeEntries, varyLeader } from "./logs.ts";
import { mostEntries, raftLog } from "./proof.ts";

const parameters = raftLogModel.parameters!;

/** Raft with its log, as the proof sees it: an entry is its term and its index. */
export const raftLogLink: Link<RaftLog> = {
  specification: raftLog,
  ids: "any",
  model: raftLogModelWith(parameters, ["propose"]),
  sizes: ({ bounds }) => ({
    term: bounds["term"]! + 1,
    entry: [...Array(bounds["term"]! + 1).keys()].flatMap((term) =>
      Array.from({ length: bounds["log"]! + 1 }, (_, index) => numberEntry(term, index)),
    ),
  }),
  lasting: ["granted", "leads", "held", "offered", "confirmed", "committed"],
  generate(processes, dice) {
    const isLong = dice.choose(3) === 0;
    const batchSizes = isLong ? [64, 64, 300, mostEntries] : [1, 3, 64, 64];
    return {
      parameters: { ...parameters, emptyEntry: dice.choose(2) === 0, maxEntries: batchSizes[dice.choose(4)]! },
      ...generateLogs(processes, isLong, dice),
    };
  },
  vary: varyLeader,
  *facts(seen) {
    yield* readElection(seen);
    yield* readLog(seen);
    yield* readMessages(seen);
  },
};

function* readLog({ process, numberOf, state, leadership }: SeenWithIds<RaftLog>): Generator<Fact> {
  const { term, commitIndex } = state;
  const { entries } = state.log;
  const log = summarizeEntries(entries, 0);
  for (const entry of log) yield ["has", process, entry];
  for (const entry of summarizeEntries(entries, 0, commitIndex)) yield ["committed", entry, above(term - 1)];
  if (state.role === "candidate") yield* offer(process, term, numberEntry(entries.at(-1)?.term ?? 0, entries.length));
  if (leadership.leader === process) for (const entry of log) yield ["held", leadership.epoch!, entry];
  if (state.role !== "leader") return;
  yield* confirm(process, term, entries.length);
  for (const [other, index] of Object.entries(state.matchIndex)) yield* confirm(numberOf(Number(other)), term, index);
}

function* readMessages({ inbox }: SeenWithIds<RaftLog>): Generator<Fact> {
  for (const { from, message } of inbox) {
    const { type, term } = message;
    if (type === "RequestVote") yield* offer(from, term, numberEntry(message.lastLogTerm, message.lastLogIndex));
    if (type === "AppendEntriesResponse" && message.success) yield* confirm(from, term, message.matchIndex);
    if (type !== "AppendEntries") continue;
    if (message.prevLogIndex > 0) yield ["held", term, numberEntry(message.prevLogTerm, message.prevLogIndex)];
    for (const entry of summarizeEntries(message.entries, message.prevLogIndex)) yield ["held", term, entry];
  }
}

function offer(process: number, term: number, last: number): readonly Fact[] {
  return last === 0 ? [] : [below(last), last].map((entries) => ["offered", process, term, entries]);
}

function confirm(process: number, term: number, index: number): readonly Fact[] {
  const last = numberEntry(term, index);
  return index === 0
    ? []
    : [above(numberEntry(term, 0) - 1, last), last].map((entries) => ["confirmed", process, entries]);
}
