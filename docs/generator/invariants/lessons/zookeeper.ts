import type { Lessons } from "./lesson.ts";

/** The lessons of `zookeeper`. */
export const zookeeper: Lessons = {
  "one leader per epoch": {
    lines: {
      "leads only after": [["acknowledge", "const next", "if (!isQuorum(", '"established"', "const synchronizing"]],
      "only if it is later": [["acceptEpoch", "if (from"]],
    },
    change: {
      suppose: "Suppose that an elected process does not wait for a quorum to acknowledge its epoch or its log.",
      in: "acknowledge",
      replace: ["  if (!isQuorum(cluster.processes, next.followers)) return [next];\n", ""],
      entry: "zookeeper, partition",
      story:
        "Process 3 is elected and leads in epoch 1 as soon as process 1 connects. A partition cuts it off before any other process has heard of that epoch. The other two elect process 2, which therefore chooses epoch 1 as well, and leads in it.",
    },
  },
  "followers agree": {
    lines: {
      "names a leader only": [
        ["zookeeper", "const leader", "return { leader, epoch"],
        ["join", "if (from", "const next"],
      ],
      "is sent only after": [
        ["acknowledge", "if (!isQuorum(", "heartbeat("],
        ["heartbeat", "return ["],
      ],
    },
    change: {
      suppose: "Suppose that a follower names its leader as soon as the votes are counted.",
      in: "zookeeper",
      replace: [" && state.joined", ""],
      entry: "zookeeper, slow network",
      story:
        "Process 1 adopts the vote for process 2, which makes a quorum, and settles on it. Process 2 then sees the better vote for process 3 and settles on that. Both are still in epoch 0, and they name different leaders: the votes alone do not make processes agree.",
    },
  },
  "epochs never go back": {
    lines: {
      "only by a later one": [
        ["acceptEpoch", "if (from", "acceptedEpoch: epoch"],
        ["lead", "const leader"],
        ["connect", "const epoch", "const proposing"],
      ],
      "on the disk": [["zookeeper", "const known", "durable: ("]],
    },
    change: {
      suppose: "Suppose that the disk keeps only the current epoch, and uses it as the accepted one too.",
      in: "zookeeper",
      replace: [
        "({ acceptedEpoch, currentEpoch, zxid }) => ({ acceptedEpoch,",
        "({ currentEpoch, zxid }) => ({ acceptedEpoch: currentEpoch,",
      ],
      entry: "zookeeper, crash and return",
      story:
        "Process 3 is elected, and when process 1 connects, it accepts epoch 1 and proposes it. It crashes before that epoch has become its current one. By its disk, its accepted epoch is 0 again.",
    },
    fault: {
      entry: "zookeeper, lost write",
      story:
        "Process 3 is elected, and when process 1 connects, it accepts epoch 1 and proposes it. Then it crashes, and its disk loses that write. Its accepted epoch is 0 again.",
    },
  },
  "at most one leads": {
    lines: {
      "a heartbeat every tick": [
        ["zookeeper", "timers:"],
        ["heartbeat", "return ["],
        ["join", "return [next"],
        ["step", 'timeout("patience")', 'receive("leaderInfo")'],
      ],
    },
    change: {
      suppose: "Suppose that a heartbeat does not restart the follower's timer.",
      in: "join",
      replace: ['setTimer("patience"), ', ""],
      entry: "zookeeper, calm",
      story:
        "Process 3 leads in epoch 1, and its heartbeats arrive in time. After three ticks, both followers look for a leader anyway and elect process 2. It establishes epoch 2 before process 3 has missed its quorum for three ticks, so both lead.",
    },
    fault: {
      entry: "zookeeper, crash and return",
      story:
        "Process 3 leads in epoch 1 with the acknowledgement of process 1, which restarts at once and votes for itself. That vote carries epoch 1, so process 2, which is still looking, prefers it to its vote for process 3 with epoch 0. Process 1 establishes epoch 2 with process 2 before process 3 misses its quorum, so both lead.",
    },
  },
  "current epochs were accepted": {
    lines: {
      "Leader and follower": [
        ["connect", "const proposing"],
        ["acknowledge", "const synchronizing"],
        ["join", "if (from", "const currentEpoch"],
        ["log", "return [{"],
      ],
      "one durable value": [["zookeeper", "durable: ("]],
    },
    change: {
      suppose: "Suppose that a follower refuses a `newLeader` only if its epoch is earlier than the accepted one.",
      in: "join",
      replace: ["epoch !== follower.acceptedEpoch", "epoch < follower.acceptedEpoch"],
      entry: "zookeeper, calm",
      story:
        "Process 3 gets epoch 1 accepted by process 1 and sends `newLeader` to both others. Process 2 has only just begun to follow and has not been asked to accept that epoch. It makes epoch 1 its current one while its accepted epoch is still 0.",
    },
  },
  "leaders are most recent": {
    lines: {
      "reports its current epoch": [["acceptEpoch", '"ackEpoch"']],
      "does not count": [
        ["countAccepted", "const isNew", "return isNew"],
        ["isMoreRecent"],
        ["acknowledge", "if (!isQuorum("],
      ],
    },
    change: {
      suppose: "Suppose that an elected process counts a follower without comparing their logs.",
      in: "countAccepted",
      replace: [" && !isMoreRecent(follower, leader)", ""],
      entry: "zookeeper, slow network",
      parameters: { log: { 1: { epoch: 0, counter: 1 } } },
      story:
        "Only process 1 has a transaction in its log, but its vote is slow, and process 3 is elected with the vote of process 2. Process 1 joins this leader and reports its newer log. Process 3 counts the report anyway and goes on with a quorum in which another log is ahead of its own.",
    },
    fault: {
      entry: "zookeeper, lost write",
      story:
        "Process 1 accepts epoch 1 from process 3, answers, and crashes, and its disk loses the epoch. Process 3 counts the answer and goes on. No log is more recent than its own, but the quorum that the claim demands is gone: only process 3 still has epoch 1.",
    },
  },
  "leaders are followed": {
    lines: {
      "leads only when": [
        ["countSynchronized", "const isAsked", "return isAsked"],
        ["acknowledge", "if (!isQuorum(", '"established"', "const synchronizing"],
        ["zookeeper", '"established"'],
      ],
      "acknowledges only after": [["join", "const currentEpoch", "return [next"]],
      "on the disk": [["zookeeper", "durable: ("]],
    },
    change: {
      suppose: "Suppose that a process leads as soon as a quorum has accepted its epoch.",
      in: "acknowledge",
      replace: ['phase: "synchronizing"', 'phase: "established"'],
      entry: "zookeeper, calm",
      story:
        "Process 3 is elected and begins to lead when it hears that process 1 has accepted epoch 1. Its `newLeader` has not reached any follower yet. So epoch 1 is the current epoch of only one of the three processes.",
    },
    fault: {
      entry: "zookeeper, lost write",
      story:
        "Process 1 makes epoch 1 its current one and acknowledges the `newLeader` of process 3. It crashes, and its disk loses that write. The acknowledgement still arrives, so process 3 begins to lead while both others have the current epoch 0.",
    },
  },
  "leaders stay in their round": {
    lines: {
      "is elected either": [
        ["compare", "round < looking.round"],
        ["step", '[looking, receive("notification")]', 'timeout("finalize")'],
      ],
      "takes over the round": [["hearOfLeader", "const isLed", "if (isLed"]],
    },
    change: {
      suppose: "Suppose that a process accepts reports of any round that name it as the leader.",
      exhibit: "elected-by-an-earlier-round",
      story:
        "Process 3 is elected in round 1, but a partition keeps its followers from connecting, so it gives up and begins round 2. The partition heals, and both others answer that they follow it in round 1. Process 3 mistakes this for its election and returns to the round that it had left.",
    },
  },
  "everybody finds the leader": {
    lines: {
      "repeats its vote": [["step", 'timeout("notification")', "[P._, fromLooking]"]],
      "into their votes": [
        ["acknowledge", "peerEpoch: epoch"],
        ["join", "const vote"],
      ],
      "joins a leader": [["hearOfLeader", "const agreeing", "const voters", "const isLed", "if (isLed"]],
      "time out too": [
        ["step", 'timeout("patience")'],
        ["compare", "if (isLater ||"],
      ],
    },
    change: {
      suppose: "Suppose that a follower keeps the vote with which it elected its leader.",
      exhibit: "votes-from-different-times",
      story:
        "Process 2 is down while process 3 establishes epoch 1 with process 1. When it restarts and asks, both name process 3, but process 1 does so with epoch 0 and process 3 with epoch 1. No quorum gives the same answer, so process 2 asks forever.",
    },
    fault: {
      entry: "zookeeper, missing link",
      story:
        "Processes 2 and 3 have no link, and process 3 leads in epoch 1 with process 1 as its follower. Process 2 asks repeatedly, and each time process 1 names process 3. One report is no quorum, and the leader can never confirm it, so process 2 looks forever.",
    },
  },
};
