/** Bugs of Raft's log: wrong commits, entries that are cut off, and votes for outdated logs. */

import type { Entry, RaftLogParameters } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { bothWays, calmScenario, type Scenario } from "../../checker/index.ts";
import type { Exhibit } from "../exhibit.ts";
import { raftLogPlace } from "./places.ts";

const slow: Scenario = { ...calmScenario, timing: "asynchronous", network: "set" };

/** A log with one command for each of these terms. */
const written = (...terms: readonly number[]): readonly Entry[] =>
  terms.map((term): Entry => ({ type: "command", term, command: "x" }));

const beginningWith = (
  logs: Readonly<Record<ProcessId, readonly Entry[]>>,
  others: Partial<RaftLogParameters> = {},
): RaftLogParameters => ({ voters: null, membership: "fixed", emptyEntry: true, ...others, logs });

/** An entry of a leader's first term that changes the configuration from some processes to others. */
const configuration = (current: readonly ProcessId[], next: readonly ProcessId[] | null = null): readonly Entry[] => [
  { type: "configuration", term: 1, voters: { current, next } },
];

/** Entries that are committed too early, cut off wrongly, or decided by the wrong majority. */
export const wrongLogs: readonly Exhibit[] = [
  {
    name: "figure-eight",
    title: "A leader commits an entry from an earlier term because a majority has it",
    story: [
      "A leader commits every entry that a majority has, also one from an earlier term. But processes of this majority can still vote for a candidate whose log ends in a later term, even if that log is not longer. The new leader replaces the committed entry with its own. This is figure 8 of the Raft paper.",
      "In this package, a majority commits only an entry from the leader's own term. Earlier entries are committed together with it.",
      "The exploration starts where part (b) of the figure ends, with the logs of its five processes. Only the links that the figure needs are available.",
    ],
    seen: [
      {
        system: "async-raft",
        reference: "async-raft/async-raft#108",
        told: "the new commit index is calculated without the terms of the entries",
      },
      {
        system: "canonical/raft",
        reference: "canonical/raft#220",
        told: "the code does not require an entry of the leader's own term; fixed by #336, together with an empty entry at the start of a term",
      },
      {
        system: "PySyncObj",
        reference: "bakwc/PySyncObj#169",
        told: "the term of an entry is not checked before it is committed",
      },
      {
        system: "NATS",
        reference: "nats-io/nats-server#7955",
        told: "responses about entries from previous terms also advance the commit index",
      },
    ],
    place: raftLogPlace("commit"),
    bug: [
      ["if (termAt(log, index) === term && decide(", "if (decide("],
      ["const { log, term, commitIndex } = leader;", "const { log, commitIndex } = leader;"],
      ["import { decide, endOf, termAt, votersOf }", "import { decide, endOf, votersOf }"],
    ],
    scenario: {
      ...slow,
      nodes: 5,
      links: bothWays([
        [1, 2],
        [1, 3],
        [3, 5],
        [4, 5],
      ]),
      bounds: { term: 5, log: 2, inflight: 3 },
    },
    parameters: beginningWith(
      { 1: written(1, 2), 2: written(1, 2), 3: written(1), 4: written(1), 5: written(1, 3) },
      { emptyEntry: false },
    ),
    claim: "leaders have what is committed",
    steps: 18,
  },
  {
    name: "stale-entries-truncate",
    title: "Every AppendEntries truncates the log",
    story: [
      "A follower truncates its log where the new entries begin, and then appends them. It does not check whether they differ from what it has. If a longer AppendEntries overtakes a shorter one, the shorter one removes entries that the follower has already acknowledged. These entries may be committed.",
      "In this package, a follower removes only an entry that conflicts with a new one, and all entries after it.",
    ],
    seen: [
      {
        system: "HashiCorp Raft",
        reference: "hashicorp/raft#113",
        told: "entries that overlap with the request are deleted and written again, so a crash between the two can lose them",
      },
      {
        system: "Ongaro and Ousterhout 2014",
        reference: "figure 2, step 3 of the receiver of AppendEntries",
        told: "only an entry that conflicts with a new one is deleted, together with all entries after it",
      },
    ],
    place: raftLogPlace("replication"),
    bug: [
      [
        `  const first = entries.findIndex(({ term }, i) => !matches(log, prevLogIndex + 1 + i, term));
  return first === -1 ? log : withEntries(upTo(log, prevLogIndex + first), ...entries.slice(first));`,
        "  return withEntries(upTo(log, prevLogIndex), ...entries);",
      ],
    ],
    scenario: { ...slow, requests: 1, bounds: { term: 2, log: 1, inflight: 3 } },
    parameters: beginningWith({}, { emptyEntry: false }),
    claim: "leaders have what is committed",
    steps: 17,
  },
  {
    name: "commit-beyond-match",
    title: "A follower commits entries that the leader has not confirmed",
    story: [
      "A heartbeat contains the leader's commit index, and confirms that the beginning of the follower's log matches. The follower commits everything up to this index, as far as its log goes. The entries after the confirmed part may come from a deposed leader.",
      "In this package, a follower commits at most up to the last entry that the message has confirmed.",
      "This package's leader sends a batch of the entries that follow, so in a short log a message that matches also replaces wrong entries. For this exhibit, it is first changed to send entries only when it knows where the logs match, as many systems do.",
    ],
    seen: [
      {
        system: "ScyllaDB",
        reference: "scylladb/scylladb#9965",
        told: "after a probe with few entries, a follower marks obsolete entries of its own as committed",
      },
      {
        system: "Copycat",
        reference: "atomix/copycat#265",
        told: "an empty request matches and contains a commit index, and a former leader commits its own entry at that index",
      },
      {
        system: "etcd",
        reference: "etcd-io/etcd#1203",
        told: "the commit index becomes the minimum of the leader's commit index and the index of the last new entry",
      },
    ],
    place: raftLogPlace("replication"),
    ground: [
      [
        "const entries = entriesFrom(",
        "const entries = leader.matchIndex[process] !== prevLogIndex ? [] : entriesFrom(",
      ],
    ],
    bug: [
      [
        "Math.min(leaderCommit, matchIndex)",
        "Math.min(leaderCommit, success ? log.snapshot.lastIncludedIndex + log.entries.length : 0)",
      ],
    ],
    scenario: { ...slow, bounds: { term: 2, log: 2, inflight: 3 } },
    parameters: beginningWith({ 1: written(1), 2: written(1), 3: written(1, 1) }),
    claim: "state machines agree",
    steps: 12,
  },
  {
    name: "compacted-log-votes-empty",
    title: "A voter treats a fully compacted log as empty",
    story: [
      "A process has compacted its whole log into a snapshot. When a candidate asks for its vote, the process finds no last entry, and uses 0 as its last term. It then votes for a candidate that lacks the entries in the snapshot.",
      "In this package, if no entry follows the snapshot, the last term and index are those of the last entry in the snapshot.",
    ],
    seen: [
      {
        system: "NuRaft",
        reference: "eBay/NuRaft#668",
        told: "after compaction, the last term is that of a dummy entry, and a candidate without the committed entries gets the vote",
      },
      {
        system: "RedisRaft",
        reference: "RedisLabs/raft#14",
        told: "the last log term is 0 if no entry follows the snapshot",
      },
    ],
    place: raftLogPlace("elections"),
    bug: [
      [
        "index: message.lastLogIndex }, endOf(log));",
        "index: message.lastLogIndex }, { ...endOf(log), term: log.entries.at(-1)?.term ?? 0 });",
      ],
    ],
    scenario: { ...slow, requests: 1, bounds: { term: 3, log: 2, inflight: 3 } },
    parameters: beginningWith({ 1: written(1), 2: written(1), 3: written(1) }),
    claim: "leaders have what is committed",
    steps: 13,
  },
  {
    name: "single-change-too-early",
    title: "A new leader changes the membership before it has committed an entry",
    story: [
      "A new leader adds or removes a process before it has committed an entry of its own term. Because only one process joins or leaves at a time, the majorities before and after a change always overlap. But two leaders of different terms can each start a change from the same configuration, and the majorities of the two results need not overlap.",
      "The first leader has its change only in its own log. The second leader is elected without it, and commits another change. Then the first one returns, and its own configuration elects it. It lacks what the second leader has committed.",
      "In this package, a leader first commits an entry of its own term. Ongaro published the bug and this fix in July 2015, when the method had been in use for years.",
      "The exploration starts when process 1 has the removal of process 4 in its log. Only processes with neighbouring numbers can exchange messages.",
    ],
    seen: [
      {
        system: "Ongaro's thesis, chapter 4",
        reference: "Ongaro on raft-dev, July 2015: bug in single-server membership changes",
        told: "two leaders that start changes from the same configuration can commit with majorities that do not overlap",
      },
      {
        system: "Copycat",
        reference: "atomix/copycat#23",
        told: "a leader accepts requests to join before it has committed an entry of its own term",
      },
      {
        system: "Axon",
        reference: "AxonIQ/axon-server-se#120",
        told: "a change is now refused until an entry of the current term is committed",
      },
    ],
    place: raftLogPlace("membership"),
    bug: [["(change > 1 || !hasCommittedOfItsTerm(leader))", "change > 1"]],
    scenario: {
      ...slow,
      nodes: 4,
      links: bothWays([
        [1, 2],
        [2, 3],
        [3, 4],
      ]),
      requests: 1,
      bounds: { term: 3, log: 2, inflight: 2 },
    },
    parameters: beginningWith({ 1: configuration([1, 2, 3]) }, { membership: "single" }),
    claim: "leaders have what is committed",
    steps: 16,
  },
  {
    name: "majority-of-the-union",
    title: "Joint consensus counts one majority of both configurations together",
    story: [
      "During a membership change, a candidate needs a majority of the old configuration and a majority of the new one. The code counts one majority of all processes that are in either. This majority can lie entirely in the new configuration. Meanwhile, processes of the old one that have not heard of the change elect another leader in the same term.",
      "In this package, a candidate needs both majorities.",
      "The exploration starts when process 3, the leader of term 1, has told processes 4 and 5 of the change, but not 1 and 2. The network is split: 1 and 2 cannot reach the others.",
    ],
    seen: [
      {
        system: "CCF",
        reference: "microsoft/CCF#3948",
        told: "a quorum of all active nodes decides an election, not a quorum of each active configuration",
      },
      {
        system: "async-raft",
        reference: "async-raft/async-raft#62",
        told: "there is one counter for both configurations, which cannot distinguish their majorities",
      },
    ],
    place: raftLogPlace("elections"),
    bug: [
      ["decide(votersOf(candidate.log), votes)", "isQuorum(everybodyIn(votersOf(candidate.log)), votes)"],
      ["import { decide, endOf, everybodyIn,", "import { endOf, everybodyIn,"],
      [
        'import type { Step } from "../../../spec/protocol.ts";',
        'import type { Step } from "../../../spec/protocol.ts";\nimport { isQuorum } from "../../../spec/quorum.ts";',
      ],
    ],
    scenario: {
      ...slow,
      nodes: 5,
      links: bothWays([
        [1, 2],
        [3, 4],
        [3, 5],
      ]),
      bounds: { term: 2, log: 2, inflight: 3 },
    },
    parameters: beginningWith(
      {
        3: configuration([1, 2, 3], [3, 4, 5]),
        4: configuration([1, 2, 3], [3, 4, 5]),
        5: configuration([1, 2, 3], [3, 4, 5]),
      },
      { membership: "joint", voters: [1, 2, 3] },
    ),
    claim: "one leader per epoch",
    steps: 8,
  },
];
