import type { Lessons } from "./lesson.ts";

/** Process 3 still has the entry of a deposed leader. */
const conflictingLogs = {
  logs: { 1: [{ type: "empty", term: 2 }], 2: [{ type: "empty", term: 2 }], 3: [{ type: "empty", term: 1 }] },
};

/** The lessons of `raft-log`. */
export const raftLog: Lessons = {
  "one leader per epoch": {
    paper: "The Raft paper calls this Election Safety (figure 3).",
    lines: {
      "votes once per term": [
        ["vote", "const isFree", "const voteGranted", "votedFor: candidate"],
        ["raftLog", "durable:"],
      ],
    },
    change: {
      suppose: "Suppose that a follower grants a vote, but does not note it.",
      in: "vote",
      replace: ["votedFor === candidate ? voter : { ...voter, votedFor: candidate }", "voter"],
      entry: "raft-log, calm",
      story:
        "Processes 1 and 3 both become candidates in term 1. Process 2 votes for process 1, but `votedFor` stays empty, so it votes for process 3 as well. Each candidate has two of three votes, and both lead in term 1.",
    },
    fault: {
      entry: "raft-log, amnesia",
      story:
        "Processes 1 and 3 both become candidates in term 1, and process 2 votes for process 1. Process 2 then restarts with an empty disk, so it has forgotten this vote and votes for process 3 as well. Both candidates lead in term 1.",
    },
  },
  "followers agree": {
    lines: {
      "learns the leader only": [
        ["step", "[P._, earlierTerm]", 'receive("AppendEntries")', 'receive("InstallSnapshot")'],
        ["enterTerm", "const follower"],
      ],
      "Only a leader sends": [["step", 'timeout("heartbeat")'], ["replicate"]],
    },
    change: {
      suppose: "Suppose that a follower keeps its leader when it enters a later term.",
      in: "enterTerm",
      replace: ["leader: null", 'leader: "leader" in state ? state.leader : null'],
      entry: "raft-log, slow network",
      story:
        "Process 1 wins term 1, and both others follow it. Process 2 then becomes a candidate in term 2, and process 3 enters that term to vote for it, but still names process 1. Process 2 wins and names itself, so they disagree about the leader of term 2.",
    },
    fault: {
      entry: "raft-log, amnesia",
      story:
        "Process 2 votes for process 1, loses its disk, and votes for process 3 in the same term. Both candidates win, and each names itself as the leader of term 1.",
    },
  },
  "epochs never go back": {
    paper: "Figure 2 of the Raft paper demands this of `currentTerm`.",
    lines: {
      "changes only when": [
        ["standForElection", "const term ="],
        ["step", "const laterTerm", "[P._, laterTerm]"],
      ],
      "on the disk": [
        ["raftLog", "durable:"],
        ["boot", "const known", "return {"],
      ],
    },
    change: {
      suppose: "Suppose that a process enters the term of a message whenever it differs from its own.",
      in: "step",
      replace: ["P.number.gt(state.term)", "P.when((term) => term !== state.term)"],
      entry: "raft-log, slow network",
      story:
        "Process 1 starts an election in term 1, gets no answer in time and starts another in term 2. Then the vote of process 2 for term 1 arrives and takes process 1 back to term 1.",
    },
    fault: {
      entry: "raft-log, lost write",
      story:
        "Process 1 becomes a candidate in term 1 and crashes. Its disk has lost the last write, so it is back in term 0.",
    },
  },
  "leaders were elected": {
    lines: {
      "each voter once": [
        ["tally", "const needed", '"won"'],
        ["step", "[P._, earlierTerm]", 'receive("RequestVoteResponse")'],
      ],
      "makes a leader only": [["countVote", "return decide("], ["decide"]],
      "on the disk": [["raftLog", "durable:"]],
    },
    change: {
      suppose: "Suppose that a candidate counts every answer, even a refusal.",
      in: "step",
      replace: [
        "message.voteGranted ? countVote(cluster, candidate, from) : [state]",
        "countVote(cluster, candidate, from)",
      ],
      entry: "raft-log, calm",
      story:
        "Processes 1 and 2 both become candidates in term 1, so each refuses the other. Process 1 counts the refusal of process 2 and leads with no vote but its own.",
    },
    fault: {
      entry: "raft-log, lost write",
      story:
        "Process 2 votes for process 1 in term 1 and crashes, and its disk loses the vote. The answer still arrives, and process 1 leads. Only its own vote is on record, and process 2 would be free to vote in term 1 again.",
    },
  },
  "leaders only append": {
    paper: "The Raft paper calls this Leader Append-Only (figure 3).",
    lines: {
      "Entries are removed": [
        ["merged", "return first"],
        ["installSnapshot", "isNews ?"],
      ],
      "A leader ignores": [
        ["step", "const notLeading", "[P._, laterTerm]", 'receive("AppendEntries")', 'receive("InstallSnapshot")'],
      ],
      "Its own compaction": [
        ["compact", "const isNews", "if (!isNews", "beginningWith("],
        ["beginningWith", "const follows", "return {"],
      ],
    },
    change: {
      suppose: "Suppose that a snapshot always replaces the whole log.",
      in: "beginningWith",
      replace: ["follows ? entriesFrom(log, lastIncludedIndex + 1) : []", "[]"],
      entry: "raft-log, two processes, whatever may be asked for",
      scenario: { requests: 2 },
      story:
        "Process 1 leads in term 1, commits its first entry, and appends a client's command as the second. It is then asked to compact the first entry and drops both. The leader has deleted a command that its snapshot does not cover.",
    },
  },
  "logs match": {
    paper: "The Raft paper calls this Log Matching (figure 3).",
    lines: {
      "takes new entries only": [["appendEntries", "const success", "const log ="], ["matches"], ["merged"]],
    },
    change: {
      suppose:
        "Suppose that a follower checks only that it has an entry at a position, and does not compare the terms.",
      in: "matches",
      replace: ["=== term", "!== undefined"],
      entry: "raft-log, calm",
      parameters: conflictingLogs,
      story:
        "At position 1, process 3 begins with an entry of term 1, and the others with one of term 2. Process 1 wins term 3 and sends an entry for position 2, which process 3 appends after its outdated one. The two logs now share their second entry, but differ in their first.",
    },
  },
  "leaders have what is committed": {
    paper: "The Raft paper calls this Leader Completeness (figure 3).",
    lines: {
      "commits only by counting": [["commit", "for (let index"]],
      "it votes only for": [["vote", "const voteGranted"], ["isUpToDate"]],
    },
    change: {
      suppose:
        "Suppose that a leader also commits an entry of an earlier term once a majority has it, as in figure 8 of the Raft paper.",
      exhibit: "figure-eight",
      story:
        "At position 2, processes 1 and 2 begin with an entry of term 2, and process 5 with one of term 3. Process 1 wins term 4, copies its entry to process 3, and commits it, since three of five have it. But the log of process 5 ends in a later term, so processes 3 and 4 elect it in term 5, and it leads without the committed entry.",
    },
    fault: {
      entry: "raft-log, a log forgotten",
      story:
        "Process 1 leads in term 1 and commits its first entry because process 3 has acknowledged it. But process 3 has restarted with an empty disk, and so it votes for process 2, whose log is empty. Process 2 leads in term 2 without the committed entry.",
    },
  },
  "state machines agree": {
    paper: "The Raft paper calls this State Machine Safety (figure 3).",
    lines: {
      "only if the leader says so": [["appendEntries", "const matchIndex", "const committed"]],
      "A snapshot covers": [["compact", "const isNews", "if (!isNews"]],
    },
    change: {
      suppose:
        "Suppose that a follower limits what it commits by the length of its log, and not by the part that matches.",
      in: "appendEntries",
      replace: ["Math.min(leaderCommit, matchIndex)", "Math.min(leaderCommit, follower.log.entries.length)"],
      entry: "raft-log, lost message",
      parameters: conflictingLogs,
      story:
        "At position 1, process 3 begins with an entry of term 1, and the others with one of term 2. Process 1 wins term 3 and commits its log with process 2, while its `AppendEntries` to process 3 is lost. Process 3 refuses the next heartbeat but uses its commit index, so its committed entry at position 1 differs from the leader's.",
    },
    fault: {
      entry: "raft-log, a log forgotten",
      story:
        "Process 1 commits an entry of term 1 at position 1 with the acknowledgement of process 3, which loses its disk. Process 3 then elects process 2 in term 2 and stores its entry at the same position. Process 2 commits it, so two different entries are committed at position 1.",
    },
  },
  "majorities meet across a change": {
    lines: {
      "adds or removes one voter": [["reconfigure", "const change", 'membership === "single"']],
      "a configuration in between": [["admit", "const isJoint", "return changedTo("], ["decide"]],
      "begins a change only": [["reconfigure", "!isSettled(leader)"], ["isSettled"]],
    },
    change: {
      suppose: "Suppose that a single change may add and remove any number of voters.",
      in: "reconfigure",
      replace: ["(change > 1 || !hasCommittedOfItsTerm(leader))", "!hasCommittedOfItsTerm(leader)"],
      entry: "raft-log, single change of one and two",
      parameters: { voters: [1, 2] },
      story:
        "Process 1 leads, and first removes process 2, so that it is the only voter. It is then asked to make process 2 the only voter and appends this as one change once process 2 has caught up. Process 1 alone is a majority before this change, and process 2 alone after it, so the two do not overlap.",
    },
  },
  "new voters have caught up": {
    lines: {
      "first notes": [
        ["reconfigure", "return admit("],
        ["receiversOf", "const all"],
      ],
      "appends the configuration only": [["admit", "const joining", "joining.some("]],
    },
    change: {
      suppose: "Suppose that a leader does not wait for the new voters.",
      in: "admit",
      replace: ["  if (joining.some((process) => matchIndex[process]! < upTo)) return leader;\n", ""],
      entry: "raft-log, single change of one and two",
      story:
        "Process 1 is the only voter, elects itself, and commits its first entry. It is asked to add process 2 and does so at once, although the log of process 2 is empty. Nothing more can be committed until the new voter has caught up.",
    },
  },
  "a leader commits before it changes who votes": {
    lines: { "refuses until": [["reconfigure", 'membership === "single"'], ["hasCommittedOfItsTerm"]] },
    change: {
      suppose: "Suppose that a new leader accepts a change at once.",
      in: "reconfigure",
      replace: ["(change > 1 || !hasCommittedOfItsTerm(leader))", "change > 1"],
      entry: "raft-log, single change",
      story:
        "Process 1 wins term 1 and appends its empty entry. Before process 2 has acknowledged it, process 1 is asked to leave the voters and appends that configuration. It has changed who votes while no entry of its term is committed.",
    },
  },
};
