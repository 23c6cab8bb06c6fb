import type { Lessons } from "./lesson.ts";

/** The lessons of `omni-paxos`. */
export const omniPaxos: Lessons = {
  "one leader per epoch": {
    lines: { "its remainder": [["ownerOf"]], "always this owner": [["leadership"]] },
    change: {
      suppose: "Suppose that a process that knows of a leader reports itself instead of the owner of the ballot.",
      in: "leadership",
      replace: ["ownerOf(cluster, ballot)", "cluster.self"],
      entry: "omni-paxos, calm",
      story:
        "In the first round, processes 1 and 2 hear process 3 campaign in ballot 5, and both adopt this ballot. Each now reports itself as the leader, so ballot 5 has two leaders.",
    },
  },
  "followers agree": {
    lines: { "computes the leader": [["leadership", "return {"], ["ownerOf"]], "rank the cluster": [["ranking"]] },
    change: {
      suppose:
        "Suppose that a follower looks up the owner of a ballot in the list of processes and forgets the priorities.",
      in: "leadership",
      replace: [
        "ownerOf(cluster, ballot)",
        '(role === "leader" ? cluster.self : cluster.processes[ballot % cluster.processes.length]!)',
      ],
      entry: "omni-paxos, calm",
      parameters: { priority: { 1: 1 } },
      story:
        "Process 1 has the highest priority, so it owns ballot 5, and the other two adopt this ballot. Its remainder is 2, which in the plain list means process 3. So when process 1 begins to lead in ballot 5, the others name process 3 as the leader of that ballot.",
    },
  },
  "epochs never go back": {
    lines: {
      "takes the highest": [["judge", "const ballot", "if (!happy"], ["ballotAfter"]],
      "on the disk": [["omniPaxos", "init:", "durable:"]],
    },
    change: {
      suppose: "Suppose that a process takes the highest ballot that it hears, without comparing it with its own.",
      in: "judge",
      replace: ["Math.max(state.ballot,", "Math.max(0,"],
      entry: "omni-paxos, calm",
      story:
        "Process 3 starts in ballot 5 and hears the other two campaign in ballots 3 and 4. At the end of the round, it takes the higher of these, and so goes back from ballot 5 to ballot 4.",
    },
    fault: {
      entry: "omni-paxos, lost write",
      story:
        "At the end of the first round, process 1 leaves ballot 3 to follow process 3 in ballot 5. It crashes, and its disk has lost this write, so it is back in ballot 3.",
    },
  },
  "leaders have a majority": {
    lines: { "leads only if": [["judge", "role: isElected"], ["isElected"], ["hasMajority"]] },
    change: {
      suppose: "Suppose that a candidate counts all processes that it hears, and not only its followers.",
      in: "isElected",
      replace: ["heard.filter((one) => one.ballot === ballot)", "heard"],
      entry: "omni-paxos, calm",
      story:
        "Process 3 is a candidate in ballot 5 and hears the candidates of ballots 3 and 4. It counts both and leads at the end of the first round. No other process has adopted ballot 5 yet.",
    },
  },
  "candidates are connected": {
    paper: "The Omni-Paxos paper calls a process that is linked to a majority quorum-connected.",
    lines: {
      "It does so only": [
        ["judge", "if (!happy"],
        ["beginRound", "const heard"],
      ],
    },
    change: {
      suppose: "Suppose that a process becomes a candidate even if it hears no majority.",
      in: "judge",
      replace: [" && hasMajority(cluster, heard)", ""],
      entry: "omni-paxos, partition",
      story:
        "A partition cuts process 2 off, so it hears no heartbeat in the first round. It still leaves ballot 4 and becomes a candidate in ballot 7 without having heard a majority.",
    },
  },
  "followed leaders stay": {
    lines: {
      "A leader stops": [["hear", "const hasLost", "role: hasLost"], ["judge", "role: isElected"], ["isElected"]],
      "every round": [["tell", "return ["], ["beginRound"]],
    },
    change: {
      suppose: "Suppose that a heartbeat counts only for the round in which it arrives.",
      in: "beginRound",
      replace: [
        "state.heard.filter(({ isNew }) => isNew).map((heartbeat) => ({ ...heartbeat, isNew: false }))",
        "[] as Heard[]",
      ],
      entry: "omni-paxos, lost message",
      scenario: { nodes: 2 },
      story:
        "Process 2 leads a cluster of two in ballot 3, and one heartbeat of process 1 is lost. Process 2 has already dropped the previous heartbeat, so it stops leading at the end of the round. Yet both processes are still in ballot 3.",
    },
    fault: {
      entry: "omni-paxos, paused process",
      story:
        "After a short pause of process 2, process 3 is paused before its first heartbeat, so process 1 follows process 2, which leads in ballot 4. Then process 3 resumes and announces ballot 5, in which it has been a candidate from the start. Process 2 stops leading at once, although a majority is still in ballot 4.",
    },
  },
  "nobody is deposed": {
    lines: {
      "does not become a candidate": [["judge", "if (!happy"]],
      "adopt a ballot": [
        ["tell", "return ["],
        ["judge", "const ballot"],
      ],
    },
    change: {
      suppose: "Suppose that a leader steps down at every new heartbeat, without checking whether it is still elected.",
      in: "hear",
      replace: [" && !isElected(cluster, { ...state, heard })", ""],
      entry: "omni-paxos, calm",
      story:
        "Process 3 leads in ballot 5 after two rounds, and both others follow it. The next heartbeat of process 1 confirms ballot 5, but process 3 stops leading when it arrives. Nothing has failed.",
    },
    fault: {
      entry: "omni-paxos, paused process",
      story:
        "Process 3 starts in the highest ballot, 5, but is paused before it can tell the others. Process 2 leads in ballot 4, with process 1 as its follower. The first heartbeat of process 3 then deposes process 2.",
    },
  },
  "at most one leads": {
    lines: {
      "stops leading": [["beginRound", "const heard"], ["judge", "role: isElected"], ["isElected"]],
      "need longer": [
        ["judge", "const happy", "if (!happy"],
        ["omniPaxos", "timers:"],
      ],
    },
    change: {
      suppose: "Suppose that a candidate does not wait to be followed, and also counts processes in lower ballots.",
      in: "isElected",
      replace: ["one.ballot === ballot", "one.ballot <= ballot"],
      entry: "omni-paxos, partition",
      story:
        "Process 3 hears the other two campaign in ballots 3 and 4, but a partition cuts it off before its own heartbeats arrive. At the end of the round, processes 2 and 3 both count process 1, which follows neither. So process 2 leads in ballot 4, and process 3 in ballot 5.",
    },
    fault: {
      entry: "omni-paxos, slow network",
      story:
        "Process 1 follows process 2 in ballot 4, and one round later process 3 in ballot 5, which then leads. Its heartbeat of ballot 4 reaches process 2 only afterwards. Process 2 has not heard of ballot 5, so it counts process 1 as a follower, and leads too.",
    },
  },
};
