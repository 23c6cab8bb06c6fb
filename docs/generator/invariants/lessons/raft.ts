import type { Lessons } from "./lesson.ts";

/** The lessons of `raft`. */
export const raft: Lessons = {
  "one leader per epoch": {
    paper: "The Raft paper calls this Election Safety (figure 3).",
    lines: {
      "the votes of a majority": [["countVote", "if (tally(", 'role: "leader"']],
      "It has only": [["vote", "const isFree", "if (!isFree"]],
    },
    change: {
      suppose: "Suppose that a follower grants a request even if it has already voted.",
      in: "vote",
      replace: ["!isFree || ", ""],
      entry: "raft, calm",
      story:
        "Processes 1 and 3 time out together, and each votes for itself in term 1. Process 2 votes for process 1, and then for process 3 as well. Each candidate now has two of three votes, so both lead in term 1.",
    },
    fault: {
      entry: "raft, amnesia",
      story:
        "Processes 1 and 3 both become candidates in term 1, and process 2 votes for process 1. Process 2 then restarts with an empty disk, so it has forgotten this vote and votes for process 3 as well. Both candidates lead in term 1.",
    },
  },
  "followers agree": {
    lines: {
      "learns the leader only": [["step", "event.message.term < state.term", 'receive("AppendEntries")']],
      "forgets the leader": [["enterTerm", "const follower"]],
    },
    change: {
      suppose: "Suppose that a process accepts a heartbeat of an earlier term.",
      exhibit: "stale-leader",
      story:
        "Process 1 wins term 1, but its heartbeat is slow. Process 3 has already voted for process 2 in term 2 when the heartbeat arrives, and so it names process 1 as the leader of term 2. The real leader of term 2 is process 2.",
    },
    fault: {
      entry: "raft, amnesia",
      story:
        "Process 2 votes for process 1, loses its disk, and votes for process 3 in the same term. Both candidates win, and each names itself as the leader of term 1.",
    },
  },
  "epochs never go back": {
    paper: "Figure 2 of the Raft paper demands this of `currentTerm`.",
    lines: {
      "Only two steps": [
        ["standForElection", "const candidate"],
        ["step", "event.message.term > state.term"],
      ],
      "a lower term": [["step", "event.message.term < state.term"]],
      "on the disk": [["raft", "if (durable !== undefined)", "durable: ("]],
    },
    change: {
      suppose: "Suppose that a process does not read its term from the disk.",
      exhibit: "term-not-durable",
      story:
        "Process 1 becomes a candidate in term 1 and crashes. Its disk says term 1, but it will start in term 0 and go through term 1 a second time.",
    },
    fault: {
      entry: "raft, amnesia",
      story:
        "Process 1 becomes a candidate in term 1 and crashes. It restarts with an empty disk and is back in term 0.",
    },
  },
  "one vote per term": {
    lines: {
      "grants a request": [
        ["vote", "const isFree", "if (!isFree", "return ["],
        ["standForElection", "const candidate"],
      ],
      "on the disk": [
        ["raft", "durable: ("],
        ["enterTerm", "const follower"],
      ],
    },
    change: {
      suppose: "Suppose that the vote is not written to the disk.",
      in: "raft",
      replace: ["=> ({ term, votedFor, log })", "=> ({ term, votedFor: null, log })"],
      entry: "raft, crash and return",
      story:
        "Process 1 votes for itself in term 1 and restarts. It remembers the term, but not the vote. So it gives a second vote of term 1 to process 2.",
    },
    fault: {
      entry: "raft, amnesia",
      story:
        "Process 1 votes for itself in term 1 and restarts with an empty disk. Then the request of process 2 arrives, and process 1 votes in term 1 again.",
    },
  },
  "leaders were elected": {
    lines: {
      "only with a majority": [["countVote", "const votes", "if (tally(", 'role: "leader"']],
      "voters, not answers": [["tally", "const needed", '"won"']],
      "starts empty": [
        ["standForElection", "const candidate"],
        ["step", "event.message.term < state.term"],
      ],
    },
    change: {
      suppose: "Suppose that a candidate counts a vote from an earlier term.",
      exhibit: "stale-vote",
      story:
        "Process 2 votes for process 1 in term 1, but the answer is slow. Process 1 times out, begins term 2 and then counts the old answer. It leads in term 2, in which only it has voted.",
    },
  },
  "leaders are up to date": {
    paper:
      "The Raft paper calls the rule the election restriction (section 5.4.1), and derives Leader Completeness from it.",
    lines: { "refuses a candidate": [["vote", "const log", "if (!isFree"], ["isUpToDate"]] },
    change: {
      suppose: "Suppose that a voter does not compare the logs.",
      in: "vote",
      replace: [" || !isUpToDate(log, voter.log)", ""],
      entry: "raft, calm",
      parameters: { log: { 2: { term: 1, index: 2 }, 3: { term: 1, index: 2 }, 1: { term: 1, index: 1 } } },
      story:
        "Processes 2 and 3 have two entries in their logs, and process 1 has only the first. Process 1 times out first and wins with the vote of process 2. The new leader lacks an entry that a majority has stored.",
    },
  },
  "at most one leads": {
    lines: {
      "a heartbeat every tick": [
        ["raft", "timers:"],
        ["heartbeat", "return ["],
        ["follow", "return ["],
      ],
      "a leader that restarts": [["raft", "if (durable !== undefined)"]],
    },
    change: {
      suppose: "Suppose that a heartbeat does not restart the follower's election timer.",
      in: "follow",
      replace: ['    setTimer("election"),\n', ""],
      entry: "raft, calm",
      story:
        "Process 1 wins term 1, and its heartbeats arrive in time. Three ticks later, process 2 still starts an election and wins term 2 with the vote of process 3. Process 1 has not heard of term 2 yet, so both lead.",
    },
    fault: {
      entry: "raft, partition",
      story:
        "Process 3 wins term 1, and then a partition cuts it off. After three ticks without a heartbeat, the other two elect process 1 in term 2. No message reaches process 3, so it goes on leading in term 1.",
    },
  },
  "one leads again and again": {
    fault: {
      entry: "raft, timers that run out at any moment",
      story:
        "Process 1 becomes a candidate, and both others vote for it. Its timer fires before their votes arrive, so it begins the next term, in which these votes no longer count. Every later candidate also leaves its term too early, and nobody ever leads.",
    },
  },
};
