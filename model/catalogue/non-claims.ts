import { raftProductionNonClaims } from "./algorithms/raft-production-non-claims.ts";
import { ringNonClaims } from "./algorithms/rings.ts";
import type { NonClaim } from "./entry.ts";

/** Known failures. `traces/` has a shortest trace of each. */
export const nonClaims: readonly NonClaim[] = [
  {
    entry: "bully, slow network",
    claim: "at most one leads",
    story: "A process that answers slowly is assumed to have crashed, and two processes lead.",
  },
  {
    entry: "bully, crash and return",
    claim: "at most one leads",
    story: "The highest process leads at once after a restart, and a lower one leads until it hears of this.",
  },
  {
    entry: "bully, lost message",
    claim: "at most one leads",
    story: "An Election message is lost, and its sender believes that no process outranks it.",
  },
  {
    entry: "bully, partition",
    claim: "at most one leads",
    story: "Each side of a partition elects its highest process.",
  },
  {
    entry: "stoller, partition",
    claim: "at most one leads",
    story: "Each side of a partition holds its own election, with its own number.",
  },
  {
    entry: "stoller, lost write",
    claim: "followers follow winners",
    story:
      "A winner's disk has lost its last election, but another process follows it in this election. The number may be used again.",
  },
  {
    entry: "invitation, calm",
    claim: "at most one leads",
    story: "At the start, each process is a group by itself, and is its coordinator.",
  },
  {
    entry: "invitation, lost write",
    claim: "members are known",
    story: "The disk has lost a group number, and the number is used again for a group with other members.",
  },
  {
    entry: "raft, amnesia",
    claim: "one leader per epoch",
    story: "A voter that has lost its vote votes again, and a term has two leaders.",
  },
  {
    entry: "raft, partition",
    claim: "at most one leads",
    story: "A leader that is cut off does not know that it was deposed.",
  },
  {
    entry: "raft, slow network",
    claim: "at most one leads",
    story: "A leader whose heartbeats are slow is deposed, and does not know it yet.",
  },
  {
    entry: "raft, timers that run out at any moment",
    claim: "one leads again and again",
    story: "Candidates start a new election before their votes arrive, and no process is ever elected.",
  },
  {
    entry: "raft-log, a log forgotten",
    claim: "leaders have what is committed",
    story: "A process loses entries that it has acknowledged, and elects a leader that never had them.",
  },
  {
    entry: "raft-log, a log forgotten",
    claim: "state machines agree",
    story: "A process loses its log, and another entry is committed in place of one that was already committed.",
  },
  {
    entry: "lease, a long pause",
    claim: "at most one leads",
    story: "A holder is paused while its lease expires. When it continues, it still believes that it leads.",
  },
  {
    entry: "lease, amnesia",
    claim: "one leader per epoch",
    story: "A grantor that has lost what it granted grants the same epoch to another process.",
  },
  {
    entry: "record-lease, lost write",
    claim: "one leader per epoch",
    story: "A store that restarts without its last write gives the same epoch to another process.",
  },
  {
    entry: "token-ring (skip, regenerate), crash and return",
    claim: "at most one leads",
    story: "Without generations, a process that restarts creates a second token beside the existing one.",
  },
  {
    entry: "token-ring without generations, a crash and a loss",
    claim: "at most one leads",
    story: "Without generations, a crash and a lost message lead to two tokens that cannot be distinguished.",
  },
  {
    entry: "token-ring without generations, two losses",
    claim: "at most one leads",
    story: "Two heartbeats are lost, and a process replaces a token that is not lost.",
  },
  {
    entry: "token-ring, amnesia meets amnesia",
    claim: "one leader per epoch",
    story: "All processes have lost a generation, and it is used again.",
  },
  {
    entry: "token-ring, partition",
    claim: "at most one leads",
    story: "Even with generations, a leader that is cut off continues to lead in an old generation.",
  },
  {
    entry: "synod, amnesia in a slow network",
    claim: "agreement",
    story: "An acceptor that has lost its promise and its vote gives them again, and two values are chosen.",
  },
  {
    entry: "synod, quorums that do not meet",
    claim: "agreement",
    story: "Two quorums have no process in common, and each chooses a value.",
  },
  {
    entry: "paxos, crash and return",
    claim: "at most one leads",
    story: "A leader restarts and finds on its disk that it leads. It does not know that another one was elected.",
  },
  {
    entry: "paxos, partition",
    claim: "at most one leads",
    story: "A leader that is cut off does not know that another one was elected.",
  },
  ...raftProductionNonClaims,
  ...ringNonClaims,
];
