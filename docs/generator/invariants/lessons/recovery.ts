import type { RecoveryLesson } from "./lesson.ts";

const tokenRing: RecoveryLesson = {
  reason:
    "Every follower watches its leader with a timer. The leader's successor waits three ticks, and each further process waits two ticks longer, so they act one at a time. A process whose timer fires makes a token of a newer generation. If the receiver does not answer, the maker tries the next process, and in the end leads itself. The new leader then stays, because it sends a heartbeat and sets its timer again at every tick. Each heartbeat restarts the timers of the followers and turns a leader of an older generation into a follower.",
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
      "Process 2 takes the first token, sends two heartbeats, and falls silent. Three ticks later, process 3 makes a new token, and process 1 leads until it falls silent too. Leadership goes round the ring forever, although nothing has failed.",
  },
  premises: [
    "At least one process is up, and all processes that are up reach each other. The ring needs no majority and no random timeouts.",
    "A process that is up knows the newest generation that had a leader. Otherwise your data may refuse the leader that stays.",
    "The parameters `generations`, `skip` and `regenerate` are on, as they are by default.",
  ],
  limits:
    "On a slow network, a timer can fire although the leader is up. Then new tokens can replace each other forever. Three processes recover from one missing link, but not if the process between the other two crashes as well: those two then both lead forever.",
};

const bully: RecoveryLesson = {
  reason:
    "Every role has a timer, so no process waits forever. A follower that hears no heartbeat holds an election, and so does a process that has timed out waiting for a winner. No process answers the highest one that is up, so that one leads, at the latest when its timer `answer` fires. It repeats `Coordinator` at every tick. Every lower process follows it then, even one that was leading.",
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
    suppose: "Suppose that a candidate asks again when its timer fires, instead of taking the lead.",
    in: "step",
    replace: ['"answer" }], () => lead(cluster))', '"answer" }], () => holdElection(cluster))'],
    entry: "bully, leader crash",
    story:
      "Process 3 leads and crashes. Process 2 asks it at every tick and never concludes that it is down. Process 1 gets an answer from process 2 each time it asks, so it waits for a winner that never comes.",
  },
  premises: [
    "The highest process that is up reaches all others that are up. Bully needs no majority and no random timeouts.",
  ],
  limits:
    "A process that does not answer in time looks crashed. On a slow network, a lower process can therefore take the lead repeatedly. If the two highest processes have no link, both lead forever.",
};

const randomTimeouts =
  "Election timeouts are random. Any number of elections in a row can fail, so recovery has probability 1, but no deadline.";

const raft: RecoveryLesson = {
  reason:
    "A process that hears from no leader becomes a candidate when its timer fires. It sets the timer again, so an election without a winner is followed by another. Each timeout is three or four ticks, chosen at random. So sooner or later one process becomes a candidate a tick before all others and gets their votes. The winner stays, because its heartbeats restart the election timers of the others. A leader of an earlier term steps down as soon as it sees the later term.",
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
    "A leader that no majority answers steps down after three ticks, and a follower that hears no leader for three ticks is free to vote again. A process whose election timer fires asks for pre-votes, and then for votes. It sets the timer again both times, so a failed attempt is followed by another. Each timeout is three or four ticks, chosen at random; `longer` is 0 unless you give priorities. So sooner or later one process asks a tick before all others, and wins. The winner stays, because its heartbeats restart the timers of its followers, and their answers restart its own timer `quorum`.",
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
      "All three processes time out in the same tick, and each gets a pre-vote, since a pre-vote binds nobody. Each then votes for itself and refuses the other two. The same happens every three ticks, so pre-votes do not replace random timeouts.",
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
    "A candidate reads the record at every tick. It restarts its timer `lease` only if the record has changed. So if the holder stops writing, this timer fires after six ticks. If the next answer still shows the same record, the candidate writes itself into it, with a later epoch. The store accepts the first of several such writes and refuses the others, so there is no tie. The winner stays, because it renews the record at every tick.",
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
      "Process 2 takes the lease and crashes. Process 3 reads the same record at every tick, and each answer restarts its six ticks. The lease never expires, and nobody leads again.",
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

const paxos: RecoveryLesson = {
  reason:
    "A follower watches its leader with the timer `silence`, whose duration differs between processes by their `rank`, their place in the list of processes. When this timer fires, the follower begins the next epoch and proposes in a new synod. A process that knows no leader of its epoch tries a higher ballot whenever its timer `proposal` fires, so a failed ballot is followed by another. A process that promises a higher ballot gives up its own and backs off until that timer fires again. Both phases fit into one tick, so the proposer with the highest ballot finishes before the others try again. The winner stays, because it repeats `chosen` at every tick, which restarts the timers of its followers. A leader of an earlier epoch steps down as soon as it sees the later epoch.",
  lines: {
    "watches its leader": [["paxos", "timers:"]],
    "begins the next epoch": [["paxos/step", 'timer: "silence"'], ["succeed"]],
    "tries a higher ballot": [
      ["synod/step", '{ type: "timeout" }'],
      ["prepare", "const ballot", 'setTimer("proposal")'],
    ],
    "backs off": [["promise", "const next", "backOff"]],
    "The winner stays": [
      ["showItself", "return [..."],
      ["hear", "return"],
    ],
    "steps down": [["paxos/step", "event.message.epoch > state.epoch"]],
  },
  change: {
    suppose: "Suppose that a follower that misses its leader proposes in the same epoch, instead of the next.",
    in: "succeed",
    replace: ["epoch: epoch + 1", "epoch"],
    entry: "paxos, leader crash",
    story:
      "Process 3 is chosen in epoch 1 and crashes. Process 2 times out and proposes again in epoch 1, but the decision of a synod is final, so process 1 answers that process 3 is chosen. Processes 1 and 2 keep giving each other this answer, and nobody leads again.",
  },
  premises: [
    "A majority of the processes is up, and all processes that are up reach each other. Paxos needs no random timeouts here, because a whole ballot takes less than a tick.",
    "The parameters are the defaults: the quorums are majorities, and `backOff` is on.",
    "No epoch has two leaders, since these would ignore each other. Two lost disks can cause that, but one does not in the checked runs.",
  ],
  limits:
    "On a slow network, the timer `silence` can fire although the leader is up, so each new leader can be replaced at once. Two processes without a link miss each other's heartbeats and depose each other forever through the third.",
};

const epochsAreKept =
  "Enough disks keep the latest epoch. Otherwise your data may refuse the winner. One lost disk does no harm in the checked runs.";

const viewstamped: RecoveryLesson = {
  reason:
    "A backup that hears no heartbeat for three ticks asks for the next view. A process in an earlier view that receives this request asks for that view too, unless it is recovering. Once a majority wants the view, its members send their logs to the primary of the view, which then leads. The processes take turns as the primary, so there is no tie. If the view has a majority but does not begin, for example because its primary is down, the timer `progress` fires and the next view is tried. A process that has restarted repeats its request for the log until it has one, and then counts for a majority again. The new primary stays, because its heartbeats restart the timers of the backups and turn the primary of an earlier view into a backup.",
  lines: {
    "hears no heartbeat": [["viewstamped", 'timer: "progress"', "timers:"]],
    "asks for that view too": [["join", '"recovering"', "const [changing"]],
    "send their logs": [["join", "const isWanted", "isWanted ?", "const senders", "return lead("]],
    "take turns": [["primaryOf"]],
    "the next view is tried": [["loseHope"]],
    "repeats its request": [["ask", "return"]],
    "The new primary stays": [
      ["tell", "return"],
      ["follow", "const next", 'setTimer("progress")'],
    ],
  },
  change: {
    suppose: "Suppose that a backup that misses its primary asks for the same view again, instead of the next.",
    in: "loseHope",
    replace: ["state.view + 1", "state.view"],
    entry: "viewstamped, leader crash",
    story:
      "Process 1, the primary of view 0, crashes, and both backups ask for view 0 again. They are a majority, so they send their logs to the primary of that view, which is still process 1. The logs are lost, and the same happens every three ticks.",
  },
  premises: [
    "A majority of the processes is up and is not recovering, and all processes that are up reach each other. Viewstamped Replication needs no random timeouts.",
    `A disk holds the number of the view, which is the epoch, but no log. ${epochsAreKept}`,
  ],
  limits:
    "On a slow network, a backup can time out although the primary is up, so the processes can take turns forever. If the primary and one of its two backups are recovering at the same time, neither gets enough answers, and nobody leads again. The missing link of the matrix is between the two backups, so it causes no view change.",
};

const zookeeper: RecoveryLesson = {
  reason:
    "A follower that hears no leader for three ticks begins a new round and votes for itself, and so does a leader that no quorum answers. A process repeats its vote until a quorum shares it, enters any later round that it hears of, and adopts every better vote. Votes are ordered by epoch, then by log, and then by the number of the process, so there is no tie. A tick after a quorum has the same vote, the round is over, unless a better vote has arrived. If the winner then gets no quorum for its epoch and its log, the timer `patience` fires and another round begins. The winner stays, because its heartbeats restart this timer in its followers, and their answers restart its own. The winner and its followers answer any further vote with the winner's name, so a process that is still looking does not disturb them.",
  lines: {
    "begins a new round": [["step", 'timeout("patience")']],
    "repeats its vote": [
      ["step", 'timeout("notification")'],
      ["compare", "const isBetter", "if (isLater || isBetter)"],
    ],
    "no tie": [["isBetterVote"]],
    "the round is over": [
      ["count", "return isQuorum"],
      ["step", 'timeout("finalize")'],
    ],
    "another round begins": [["settle", 'setTimer("patience")']],
    "The winner stays": [
      ["join", 'setTimer("patience")'],
      ["acknowledge", 'phase: "established"'],
    ],
    "does not disturb": [["step", "[P._, fromLooking]"]],
  },
  change: {
    suppose: "Suppose that a process adopts a vote only for a more recent log, and not for a higher number.",
    in: "compare",
    replace: ["isBetterVote(vote, known)", "isBetterVote({ ...vote, leader: known.leader }, known)"],
    entry: "zookeeper, calm",
    story:
      "All three processes have empty logs, and each votes for itself. No vote seems better than another, so no process changes its vote. They repeat the same three votes every three ticks, and none ever has a quorum.",
  },
  premises: [
    "A majority of the processes is up, and all processes that are up reach each other. ZooKeeper needs no random timeouts.",
    "The log of each follower catches up with that of its leader. Your program copies the log, and the reducer only waits for it. In the checked runs, all logs are empty.",
    epochsAreKept,
  ],
  limits:
    "On a slow network, the timer `patience` can fire although the leader is up, and then a new round begins. The checker cannot show this as a loop, because the rounds keep rising and no state repeats. Recovery also does not mean that every process follows: a process without a link to the leader looks for one forever.",
};

const lease: RecoveryLesson = {
  reason:
    "A candidate that is refused, or gets no answer, waits two ticks and asks again. A renewal by the holder restarts the grantor's timer `lease`, but a refusal does not. So if the holder stops renewing, the lease expires after six ticks. The grantor gives a free lease to the first candidate that asks, with a later epoch, so there is no tie. The winner stays, because it renews the lease at every tick. An earlier leader steps down when its tenure ends or its renewal is refused.",
  lines: {
    "asks again": [
      ["lease", 'timeout("patience")', 'timeout("answer")'],
      ["wait", "return"],
    ],
    "a refusal does not": [["extend", "if (holder !== from", 'setTimer("lease")']],
    "after six ticks": [["lease", "timers:"], ["runOut"]],
    "no tie": [["decide"]],
    "The winner stays": [["renew", "return"]],
    "steps down": [["lease", '[renewing, arrival("refused")]', '[leading, timeout("tenure")]', 'timeout("extension")']],
  },
  change: {
    suppose: "Suppose that the grantor also restarts its timer `lease` when it refuses a candidate.",
    in: "decide",
    replace: ["return [granted, send(", 'return [granted, setTimer("lease"), send('],
    entry: "lease, leader crash",
    story:
      "The grantor gives the lease to process 2, which crashes. Process 3 asks every two ticks, and each refusal extends the lease of the crashed process by restarting the timer. The lease never expires, and nobody ever leads.",
  },
  premises: [
    "The grantor is up, or returns after a crash. It is process 1.",
    "At least one candidate is up and reaches the grantor. The lease needs no majority and no random timeouts.",
    epochsAreKept,
  ],
  limits:
    "On a slow network, each lease can expire before its renewal arrives. Without the grantor, no process can get or renew the lease.",
};

const omniPaxos: RecoveryLesson = {
  reason:
    "Every process sends a heartbeat in each round of two ticks and forgets a heartbeat after two rounds. So a follower becomes unhappy soon after its leader has fallen silent. An unhappy process that hears a majority, and no happy process, becomes a candidate with a higher ballot. Each process follows the highest candidate that it hears, and each ballot belongs to one process, so there is no tie. A candidate leads once a majority follows it. The winner stays, because its heartbeats keep its followers happy, and no process that hears a happy one becomes a candidate.",
  lines: {
    "forgets a heartbeat": [["beginRound"]],
    "becomes unhappy": [["judge", "const happy"]],
    "with a higher ballot": [["judge", "if (!happy"]],
    "no tie": [["judge", "const ballot"], ["ballotAfter"]],
    "leads once": [["isElected"]],
  },
  change: {
    suppose: "Suppose that a process never forgets a heartbeat.",
    in: "beginRound",
    replace: [".filter(({ isNew }) => isNew)", ""],
    entry: "omni-paxos, leader crash",
    story:
      "Process 3 sends one heartbeat as a happy candidate in the highest ballot, and then crashes. Processes 1 and 2 follow it and count this heartbeat again in every round. Both stay happy, so neither becomes a candidate, and nobody ever leads.",
  },
  premises: [
    "One process that is up has links in both directions to enough others for a majority. These need not reach each other, and Omni-Paxos needs no random timeouts.",
    epochsAreKept,
  ],
  limits:
    "On a slow network, a round can end before its heartbeats arrive, so a leader can lose its majority at any time. The bounded search has found no loop, but it does not rule one out.",
};

/** The lessons on recovery, by the ids of their rows. */
export const recoveryLessons: Readonly<Record<string, RecoveryLesson>> = {
  "token-ring": tokenRing,
  bully,
  raft,
  "raft-production": raftProduction,
  "record-lease": recordLease,
  paxos,
  viewstamped,
  zookeeper,
  lease,
  "omni-paxos": omniPaxos,
};
