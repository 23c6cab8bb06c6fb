import type { Lessons } from "./lesson.ts";

const withoutTerms = "raft-production (pre-votes that tell no term; a process lags behind)";

/** The lessons of `raft-production`. */
export const raftProduction: Lessons = {
  "one leader per epoch": {
    paper: "The Raft paper calls this Election Safety (figure 3).",
    lines: {
      "a majority of the voters": [["countVote", "return isQuorum"]],
      overlap: [["vote", "const isFree", "if (!isFree"]],
      "not counted as a vote": [
        ["countPreVote", "return standForElection"],
        ["standForElection", "const candidate"],
        ["step", 'receive("TimeoutNow")'],
      ],
    },
    change: {
      suppose: "Suppose that a majority of pre-votes makes a leader at once, without the real election.",
      in: "countPreVote",
      replace: [
        "standForElection(cluster, asking)",
        'lead(cluster, { ...asking, role: "candidate", term: asking.term + 1, votes: preVotes })',
      ],
      entry: "raft-production, calm",
      story:
        "Processes 1 and 2 time out together, and grant each other a pre-vote. That is allowed, since a pre-vote is no promise. Each now has two of three, and both lead in term 1.",
    },
    fault: {
      entry: "raft-production, amnesia",
      story:
        "Process 2 votes for process 1 in term 1 and restarts with an empty disk. Process 3 has heard nothing yet and gets first a pre-vote and then a vote from process 2. Processes 1 and 3 both lead in term 1.",
    },
  },
  "followers agree": {
    lines: {
      "learns the leader only": [
        ["step", "[P._, earlierTerm]", '[notLeading, receive("AppendEntries")]'],
        ["enterTerm", "const follower"],
      ],
    },
    change: {
      suppose: "Suppose that a process that enters a later term treats the sender of the message as its leader.",
      in: "enterTerm",
      replace: ["}, null, heard)", "}, received.from, heard)"],
      entry: "raft-production, calm",
      scenario: { nodes: 4, timing: "asynchronous", bounds: { term: 1 } },
      parameters: { preVote: false },
      story:
        "In a cluster of four, processes 1 and 3 both become candidates in term 1. Process 2 is asked by process 1, and process 4 by process 3. They now name different leaders, although nobody has won.",
    },
    fault: {
      entry: "raft-production, amnesia",
      story:
        "Process 2 votes for process 1, loses its disk, and votes for process 3 in the same term. Both candidates win, and each names itself as the leader of term 1.",
    },
  },
  "epochs never go back": {
    lines: {
      "changes only when": [
        ["standForElection", "const term"],
        ["step", "const laterTerm", "[P._, laterTerm]"],
      ],
      "steps down": [
        ["stepDown", "return"],
        ["following", "return"],
      ],
      "on the disk": [["raftProduction", "const kept", "durable: ("]],
    },
    change: {
      suppose: "Suppose that a process does not read its disk when it starts.",
      in: "raftProduction",
      replace: ["durable ?? ", ""],
      entry: "raft-production, crash and return",
      story:
        "Process 1 gets a pre-vote, begins term 1, and crashes. The term is on its disk, but it will start in term 0 again.",
    },
    fault: {
      entry: "raft-production, lost write",
      story:
        "Process 1 gets a pre-vote and begins term 1. It crashes, and its disk has lost that write, so it is back in term 0.",
    },
  },
  "one vote per term": {
    lines: {
      "grants a request": [["vote", "const isFree", "if (!isFree"]],
      "on the disk": [
        ["raftProduction", "durable: ("],
        ["askForPreVotes", "const asking"],
        ["following", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a process clears its vote when it asks for pre-votes.",
      in: "askForPreVotes",
      replace: ["term, votedFor, preVotes", "term, votedFor: null, preVotes"],
      entry: "raft-production, calm",
      scenario: { nodes: 2, timing: "asynchronous", bounds: { term: 1 } },
      story:
        "Two processes both become candidates in term 1, and each votes for itself. Process 1 times out and asks for pre-votes, still in term 1. Its vote is free again, so it gives a second one to process 2.",
    },
    fault: {
      entry: "raft-production, amnesia",
      story:
        "Process 2 votes for itself in term 1 and restarts with an empty disk. Then process 1 becomes a candidate in the same term, and process 2 votes for it too.",
    },
  },
  "leaders were elected by voters": {
    lines: {
      "only with a majority": [
        ["countVote", "const votes", "return isQuorum"],
        ["isQuorum", "return"],
        ["tally", "const needed", '"won"'],
        ["step", '[{ role: "candidate" }, receive('],
      ],
      "Learners are not asked": [
        ["couldWinVote", "return"],
        ["otherVoters", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a candidate counts every answer, even a refusal.",
      in: "step",
      replace: [
        "message.voteGranted ? countVote(cluster, candidate, from) : [state]",
        "countVote(cluster, candidate, from)",
      ],
      entry: "raft-production, calm",
      story:
        "Processes 1 and 3 both become candidates in term 1. Process 2 votes for process 1 and refuses process 3. Process 3 counts the refusal and leads with no vote but its own.",
    },
  },
  "a pre-vote changes no term": {
    paper: "Ongaro's thesis calls the extra round Pre-Vote (section 9.6).",
    lines: {
      "already in": [["askForPreVotes", "const asking", "const request"]],
      "makes a new term": [["standForElection", "const term", "const candidate"]],
    },
    change: {
      suppose: "Suppose that the request names the next term, and that its receiver treats this term like any other.",
      in: "askForPreVotes",
      replace: ['"RequestPreVote", term,', '"RequestPreVote", term: term + 1,'],
      entry: "raft-production, calm",
      story:
        "Process 1 is in term 0 and asks for a pre-vote with term 1. Process 2 enters term 1, which has never had a candidate.",
    },
  },
  "no term without pre-votes": {
    lines: {
      "the election timer": [["campaign", "return"]],
      "only with a majority": [["countPreVote", "if (!isQuorum", "return standForElection"]],
    },
    change: {
      suppose: "Suppose that a process does not wait for a majority of pre-votes.",
      in: "countPreVote",
      replace: ["  if (!isQuorum(votersOf(cluster), preVotes)) return [{ ...asking, preVotes }];\n", ""],
      entry: "raft-production (pre-vote; voters)",
      story:
        "The election timer of process 1 fires. It counts its own pre-vote and begins term 1, without having asked anybody.",
    },
  },
  "who heard from a leader votes for nobody else": {
    paper:
      "This is the rule against disruptive servers in Ongaro's thesis (section 4.2.3). It is also known as leader stickiness.",
    lines: {
      "sets `heard`": [
        ["follow", "const heard"],
        ["step", 'timeout("silence")'],
      ],
      "refuses any request": [["staysWithLeader", "if (message", "return state"]],
    },
    change: {
      suppose: "Suppose that a follower refuses only pre-votes, and never a real request.",
      in: "staysWithLeader",
      replace: [" && (!parameters.checkQuorum || message.disruptsLeader === true)", ""],
      entry: "raft-production (check-quorum; voters)",
      scenario: { losses: 0, timing: "asynchronous" },
      story:
        "Process 1 leads in term 1, and process 2 has just heard its heartbeat. The heartbeat to process 3 is slow, so process 3 becomes a candidate in term 2. Process 2 leaves its healthy leader and votes for process 3.",
    },
  },
  "a learner votes or leads, or a witness leads": {
    paper: "Ongaro's thesis calls a learner a non-voting member (section 4.2.1).",
    lines: {
      "first asks `mayLead`": [
        ["step", "const isEligible", 'timeout("election")', 'receive("TimeoutNow")', 'asked("campaign")'],
        ["mayLead", "return"],
      ],
      "at a learner": [["couldWinVote", "return"]],
    },
    change: {
      suppose: "Suppose that neither side of a transfer asks whether the chosen process may lead.",
      exhibit: "learner-told-to-lead",
      story:
        "Process 1 leads and is asked to transfer leadership to process 3, which is a learner. Process 3 obeys the `TimeoutNow`: it becomes a candidate in term 2 and votes for itself.",
    },
  },
  "a lease read is never stale": {
    lines: {
      "holds its lease only": [
        ["acknowledge", "if (!isQuorum", "const lease"],
        ["heartbeat", "const lease"],
      ],
      "These voters refuse": [
        ["staysWithLeader", "return state"],
        ["raftProduction", "heard:", "silence: 3"],
      ],
      "gives up its lease": [["handOver", '"given up"']],
    },
    change: {
      suppose: "Suppose that a leader keeps its lease when it transfers leadership.",
      exhibit: "lease-kept-in-a-transfer",
      story:
        "Process 1 leads and tells process 2 to take over. An answer to its heartbeat then gives process 1 the lease, while process 2 wins term 2 with the vote of process 3. Process 1 would still answer reads by itself, and miss what the new leader writes.",
    },
    fault: {
      entry: "raft-production (lease; a slow network)",
      story:
        "Process 2 answers the heartbeat of process 1, which now holds its lease. In this scenario a timer can fire at any moment, and the election timer of process 2 does so at once. Process 2 wins term 2 with the vote of process 3 before the lease has ended.",
    },
  },
  "whom a majority hears is not deposed": {
    lines: {
      "refuse pre-votes": [["staysWithLeader", "return state"]],
      "their answers keep": [
        ["acknowledge", "if (!isQuorum", 'setTimer("quorum")'],
        ["step", 'timeout("quorum")'],
      ],
    },
    change: {
      suppose: "Suppose that the answers of a majority do not restart the timer `quorum`.",
      in: "acknowledge",
      replace: [', setTimer("quorum")', ""],
      scenario: { nodes: 2 },
      entry: "raft-production, calm",
      story:
        "In a cluster of two, process 1 leads, and process 2 answers every heartbeat. Three ticks after the election, process 1 steps down anyway.",
    },
    fault: {
      entry: "raft-production, late messages",
      story:
        "Process 1 leads, and process 3 follows it. Then messages are late for three ticks, so no majority answers, and process 1 steps down. Process 3 still counts it as a leader that it has just heard.",
    },
  },
  "whom a majority follows is not deposed": {
    fault: {
      entry: "raft-production (check-quorum alone; a partition)",
      story:
        "Pre-votes are off, so process 1 raises its term to 2 while it is cut off. The other two elect process 2 in term 1. When the partition heals, process 1 answers a heartbeat with its later term, and the healthy leader steps down.",
    },
  },
  "a leader comes to stay, whatever is drawn": {
    fault: {
      entry: "raft-production (pre-vote, check-quorum; a chain led from its end)",
      story:
        "Four processes form a chain, and the leader at its end steps down, since it reaches no majority. Processes 2 and 3 then become candidates in the same tick, and each gets two of the four votes. If their timeouts are always equal, every term ends in this tie.",
    },
  },
  "a majority can follow a leader again": {
    fault: {
      entry: "raft-production (pre-vote; a chain led from its end)",
      story:
        "Four processes form a chain, and the leader at its end reaches only process 2. Without the quorum check it never steps down, so process 2 keeps refusing pre-votes to the others. Once processes 3 and 4 have stopped following, neither side can ever have three of the four.",
    },
  },
  "a transfer ends": {
    paper: "Ongaro's thesis calls this leadership transfer (section 3.10).",
    lines: {
      "sets the timer": [["handOver", "transferee: to", '"TimeoutNow"', "setTimer"]],
      "the timer fires": [["step", 'timeout("transfer")', 'receive("TimeoutNow")']],
    },
    change: {
      suppose: "Suppose that the leader sets no timer for the transfer.",
      in: "handOver",
      replace: ['    setTimer("transfer"),\n', ""],
      entry: "raft-production (transfer; a lost message)",
      story:
        "Process 1 tells process 2 to take over, and this `TimeoutNow` is lost. Process 1 goes on sending heartbeats, so nobody begins an election. It waits for process 2 forever and would refuse any further transfer.",
    },
  },
  "a transfer is given up cleanly": {
    lines: { "only clears": [["giveUpTransfer"]], "no answer renews": [["acknowledge", "const lease"]] },
    change: {
      suppose: "Suppose that a leader takes its lease back when the transfer has failed.",
      in: "giveUpTransfer",
      replace: ["transferee: null }", 'transferee: null, lease: "held" }'],
      entry: "raft-production (transfer under a lease)",
      story:
        "Process 1 tells process 2 to take over, and this `TimeoutNow` is lost. Three ticks later, process 1 gives up and holds its lease again. It cannot know that the message is lost: if it were only late, process 2 could win during the lease.",
    },
  },
  "a follower refuses its own leader's pre-vote": {
    lines: { "makes an exception": [["staysWithLeader", "return state"]] },
    change: {
      suppose: "Suppose that this exception is missing.",
      in: "staysWithLeader",
      replace: [" && state.leader !== from", ""],
      entry: "raft-production (a leader stands anew)",
      story:
        "Process 1 resigns and asks for pre-votes three ticks later. The timer `silence` of process 2 has not fired yet, so process 2 refuses. It protects the leadership of the same process that is asking.",
    },
    fault: {
      entry: "raft-production (strict followers; a leader stands anew)",
      story:
        "This scenario does not run our reducer, but one that lacks the exception, as in the change above. Process 1 resigns and campaigns again, and process 2 refuses its pre-vote.",
    },
  },
  "one leads again and again": {
    fault: {
      entry: withoutTerms,
      story:
        "This scenario runs a changed reducer, in which nobody learns a term from a pre-vote. Process 2 crashes, so processes 1 and 3 need each other, but process 3 is a term behind. Process 1 ignores both its requests and its answers, and nobody is ever elected.",
    },
  },
  "one leads for good": {
    fault: {
      entry: withoutTerms,
      story:
        "This is the same run of the changed reducer, in which nobody learns a term from a pre-vote. The two remaining processes stay in different terms, and neither ever leads.",
    },
  },
  "one can lead again": {
    fault: {
      entry: withoutTerms,
      story:
        "This scenario runs a changed reducer, in which nobody learns a term from a pre-vote. Once process 1 has crashed, processes 2 and 3 need each other's votes. They are in different terms, and no message can change that.",
    },
  },
  "a voter refuses a pre-vote to whom it elected": {
    fault: {
      entry: "raft-production (lease; a voter returns, and its leader stands anew)",
      story:
        "Process 3 elects process 1 and crashes. Process 1 resigns and asks for pre-votes again. Process 3 has just restarted, so it must assume that some leader's lease depends on it, and refuses.",
    },
  },
};

/** The lessons of `raft-production (priorities)`. */
export const raftWithPriorities: Lessons = {
  "at most one leads": {
    fault: {
      entry: "raft-production (priorities), paused process",
      story:
        "Process 2 is paused while the votes for its term 1 are on their way. The other two hear no heartbeat and elect process 1 in term 2. Process 2 wakes up, counts an old vote and becomes a second leader, in term 1.",
    },
  },
};
