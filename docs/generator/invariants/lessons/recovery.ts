import type { RecoveryLesson } from "./lesson.ts";

const tokenRing: RecoveryLesson = {
  reason:
    "Every follower watches its leader with a timer. The leader's successor waits three ticks, and each further process waits two ticks longer, so they act one at a time. A process whose timer runs out makes a token of a newer generation. If the receiver does not answer, the maker tries the next process, and in the end leads itself. The new leader then stays, because it sends a heartbeat and sets its timer again at every tick. Each heartbeat restarts the timers of the followers, and turns a leader of an older generation into a follower.",
  lines: {
    "waits three ticks": [
      ["timerOf", 'role: "following"'],
      ["silences", "return"],
    ],
    "makes a token": [["tokenRing", "timeout(silence)"]],
    "tries the next": [
      ["tokenRing", 'timeout("acknowledgement")'],
      ["passTokenOn", "if (to === ring.self)"],
    ],
    "sets its timer again": [
      ["tokenRing", 'timeout("heartbeat")'],
      ["enter", "const timer", "return"],
    ],
    "Each heartbeat": [["hear", "if (generation <", "return insteadOf"]],
  },
  change: {
    suppose: "Suppose that a leader does not set its heartbeat timer again.",
    in: "tokenRing",
    replace: ["enter(ring, state, ...announcement(ring, state))", "[state, ...announcement(ring, state)]"],
    entry: "token-ring, calm",
    story:
      "Process 2 takes the first token, sends two heartbeats, and falls silent. Three ticks later, process 3 makes a new token, and process 1 leads until it falls silent too. The lead goes round the ring forever, although nothing has failed.",
  },
  premises: [
    "At least one process is up, and all processes that are up reach each other. The ring needs no majority and no random timeouts.",
    "A process that is up knows the newest generation that had a leader. Otherwise your data may refuse the leader that stays.",
    "The parameters `generations`, `skip` and `regenerate` are on, as they are by default.",
  ],
  limits:
    "On a slow network, a timer can run out although the leader is up. Then new tokens can replace each other forever. Three processes recover from one missing link, but not if the process between the other two crashes as well: those two then both lead forever.",
};

const bully: RecoveryLesson = {
  reason:
    "Every role has a timer, so no process waits forever. A follower that hears no heartbeat holds an election, and so does a process that has waited in vain for a winner. No process answers the highest one that is up, so that one leads, at the latest when its timer `answer` runs out. It repeats `Coordinator` at every tick. Every lower process follows it then, even one that was leading.",
  lines: {
    "Every role": [["bully", "timers:"]],
    "hears no heartbeat": [["step", 'timer: "silence"', 'timer: "coordinator"']],
    "No process answers": [
      ["holdElection", 'setTimer("answer")'],
      ["step", 'timer: "answer"'],
    ],
    "at every tick": [["lead", "return"]],
    "Every lower process": [["step", 'receive("Coordinator"']],
  },
  change: {
    suppose: "Suppose that a candidate asks again when its timer runs out, instead of taking the lead.",
    in: "step",
    replace: ['"answer" }], () => lead(cluster))', '"answer" }], () => holdElection(cluster))'],
    entry: "bully, leader crash",
    story:
      "Process 3 leads, and crashes. Process 2 asks it at every tick, and never concludes that it is down. Process 1 gets an answer from process 2 each time it asks, so it waits for a winner that never comes.",
  },
  premises: [
    "The highest process that is up reaches all others that are up. Bully needs no majority and no random timeouts.",
    "Your data accepts any leader. Bully has no epochs, so the second half of the claim says nothing here.",
  ],
  limits:
    "A process that does not answer in time looks crashed. On a slow network, a lower process can therefore take the lead again and again. If the two highest processes have no link, both lead forever.",
};

const randomTimeouts =
  "Election timeouts are drawn at random. Any number of elections in a row can fail, so recovery has probability 1, but no deadline.";

const raft: RecoveryLesson = {
  reason:
    "A process that hears from no leader stands for election when its timer runs out. It sets the timer again, so an election without a winner is followed by another. The timer draws three or four ticks at random each time. So sooner or later one process stands a tick before all others, and gets their votes. The winner stays, because its heartbeats restart the election timers of the others. A leader of an earlier term steps down as soon as it sees the later term.",
  lines: {
    "hears from no leader": [["step", 'timeout("election")']],
    "sets the timer again": [["standForElection", 'setTimer("election")']],
    "at random": [["raft", "timers:"]],
    "The winner stays": [
      ["heartbeat", "return ["],
      ["follow", "return ["],
    ],
    "steps down": [["step", "event.message.term > state.term"]],
  },
  change: {
    suppose: "Suppose that the election timeout is fixed.",
    in: "raft",
    replace: ["election: [3, 4]", "election: 3"],
    entry: "raft, calm",
    story:
      "All three processes time out in the same tick, and each votes for itself, so each refuses the other two. Three ticks later, all time out together again. The terms rise forever, and nobody ever leads.",
  },
  premises: [
    "A majority of the processes is up, and all processes that are up reach each other.",
    randomTimeouts,
    "No disk loses a term or a vote.",
  ],
  limits:
    "After a forgotten vote, two processes can lead in the same term, and each ignores the heartbeats of the other. On a slow network, each candidate can time out before its votes arrive. Two processes without a link can depose each other forever through the third.",
};

const raftProduction: RecoveryLesson = {
  reason:
    "A leader that no majority answers steps down after three ticks, and a follower that hears no leader for three ticks is free to vote again. A process whose election timer runs out asks for pre-votes, and then for votes. It sets the timer again both times, so a failed attempt is followed by another. The timer draws three or four ticks at random each time; `longer` is 0 unless you give priorities. So sooner or later one process asks a tick before all others, and wins. The winner stays, because its heartbeats restart the timers of its followers, and their answers restart its own timer `quorum`.",
  lines: {
    "free to vote again": [["step", 'timeout("silence")', 'timeout("quorum")']],
    "asks for pre-votes": [["step", 'timeout("election")']],
    "both times": [
      ["askForPreVotes", 'setTimer("election")'],
      ["standForElection", 'setTimer("election")'],
    ],
    "at random": [["electionTicks", "return ["]],
    "The winner stays": [
      ["waiting", "return ["],
      ["acknowledge", 'setTimer("quorum")'],
    ],
  },
  change: {
    suppose: "Suppose that the election timeout is fixed.",
    in: "electionTicks",
    replace: ["[3 + longer, 4 + longer]", "3 + longer"],
    entry: "raft-production, calm",
    story:
      "All three processes time out in the same tick, and each gets a pre-vote, since a pre-vote binds nobody. Each then votes for itself, and refuses the other two. The same happens every three ticks, so pre-votes do not replace random timeouts.",
  },
  premises: [
    "A majority of the voters is up, and its members reach each other.",
    randomTimeouts,
    "The options are those that `createElector` uses by default: `preVote`, `checkQuorum` and `transfer` are on, and all others are off. In the checked runs, no transfer is requested, and the voters do not change.",
  ],
  limits: "On a slow network, each candidate can time out before its answers arrive.",
};

const recordLease: RecoveryLesson = {
  reason:
    "A candidate reads the record at every tick. It restarts its timer `lease` only if the record has changed. So if the holder stops writing, this timer runs out after six ticks. If the next answer still shows the same record, the candidate writes itself into it, with a later epoch. The store accepts the first of several such writes and refuses the others, so there is no tie. The winner stays, because it renews the record at every tick.",
  lines: {
    "reads the record": [["reads", "return"]],
    "only if the record has changed": [["consider", "if (isUnchanged) return", "const next", 'setTimer("lease")']],
    "after six ticks": [
      ["recordLease", "timers:"],
      ["stepAsWatcher", 'timeout("lease")'],
    ],
    "with a later epoch": [["consider", "state.isOver"]],
    "no tie": [["write"]],
    "The winner stays": [["renew", "return ["]],
  },
  change: {
    suppose: "Suppose that a candidate restarts its timer `lease` at every answer, even if the record has not changed.",
    in: "consider",
    replace: ["if (isUnchanged) return [state];", 'if (isUnchanged) return [state, setTimer("lease")];'],
    entry: "record-lease, leader crash",
    story:
      "Process 2 takes the lease, and crashes. Process 3 reads the same record at every tick, and each answer starts its six ticks anew. The lease never runs out, and nobody leads again.",
  },
  premises: [
    "The store is up, or returns after a crash. In the checked runs, it is process 1.",
    "At least one candidate is up and reaches the store. The lease needs no majority and no random timeouts.",
    "The store or the winner remembers the latest epoch. Otherwise your data may refuse the winner.",
    "The parameter `disconnects` is off. `createStoreElector` runs this reducer, and turns the parameter on only if the adapter reports disconnects, as with `allowTwoLeadersOnDisconnect`.",
  ],
  limits:
    "On a slow network, each tenure can end before the answer of the store arrives. Without the store, no process can take or renew the lease.",
};

/** The lessons on recovery, by the ids of their rows. */
export const recoveryLessons: Readonly<Record<string, RecoveryLesson>> = {
  "token-ring": tokenRing,
  bully,
  raft,
  "raft-production": raftProduction,
  "record-lease": recordLease,
};
