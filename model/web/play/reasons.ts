/** Explains to beginners how each algorithm elects a leader, and why two can or cannot lead at once. */

import type { AlgorithmName, ForSomeAlgorithms } from "../../catalogue/registry.ts";
import { algorithms } from "./game.ts";

/** The explanations for an algorithm. */
interface Reasons {
  /** Why two can lead, and epochs do not distinguish them. */
  readonly two: string;
  /** Why two can lead, but only the one with the later epoch counts. */
  readonly outdated: string;
  /** Why at most one leads. */
  readonly one: string;
}

const byMajority: Reasons = {
  two: "A leader needs the support of a majority. But a process that loses data on its disk forgets its vote, and can vote for another process. Then each of two leaders has a majority.",
  outdated:
    "The old leader has not heard yet that a majority has replaced it. Elections are numbered, so every process that knows of the later one rejects the old leader.",
  one: "A leader needs the support of a majority, so no election has two winners. That alone would allow an old leader beside a new one. But the faults that are left here cannot hide a new election from a running leader for long enough.",
};

const byNumber: Reasons = {
  two: "A process takes the lead if it hears of nobody with a higher number. It needs no permission. So a process that restarts, or that does not hear from the others in time, can take over while another one still leads.",
  outdated:
    "Each process believes what it has heard, and the two have heard of different elections. Elections are numbered, so the later one counts.",
  one: "Only the process with the highest number takes the lead, and the others learn of it before they time out.",
};

const inRing: Reasons = {
  two: "Each process decides by the messages that passed it. If one of them was late, or if a process restarted, two processes come to different results, and nobody compares them.",
  outdated: "The old leader has not heard yet that there is a new one. The later number counts.",
  one: "The winner's message has to pass every other process on its way round the ring. Only one message gets that far.",
};

const byGrant: Reasons = {
  two: "One store or process grants the lease. If it forgets its last grant, it grants the lease again, and two processes hold it.",
  outdated:
    "The old leader has not noticed that it has lost its lease, for example because it was paused or the clocks drift. Each grant has a number, so the later one counts.",
  one: "One store or process grants the lease for a limited time. A leader steps down before its lease expires, and only then can another process get it.",
};

const exceptions: Readonly<Record<string, Partial<Reasons>>> = {
  "garcia-molina": {
    one: "The highest process leads, and it halts all others before it does. So an old leader has stopped before a new one begins.",
  },
  invitation: {
    two: "Each group has a leader and a number. A process that has forgotten its last number gives it to another group.",
    one: "All processes have merged into one group, and a group has one leader.",
    outdated:
      "That is the purpose of this algorithm: processes that do not know each other are groups, and each group has a leader of its own. Groups merge when they meet.",
  },
  "token-ring": {
    one: "The process that has the token leads, and there is only one token. A new one has a higher number, and the old one is refused.",
  },
  synod: {
    one: "The synod decides only once. Two majorities always have a process in common, so every later proposal names the same leader.",
  },
} satisfies ForSomeAlgorithms<Partial<Reasons>>;

const byFamily = {
  bully: byNumber,
  raft: byMajority,
  paxos: byMajority,
  zookeeper: byMajority,
  lease: byGrant,
  ring: inRing,
} as const;

/** What can be said about any protocol. */
const inGeneral: Reasons = {
  two: "Each of them became the leader without hearing of the other, and no epoch tells them apart. The history shows in which step each took the lead, and what it knew then.",
  outdated: "The old leader has not stepped down yet. The history shows in which step the new one took the lead.",
  one: "The checker has tried every order of the events that are left, and none has two leaders.",
};

/** The explanation for the state of the cluster. */
export function reasonFor(name: string, what: keyof Reasons): string {
  const { family } = algorithms[name]!;
  return exceptions[name]?.[what] ?? (family === undefined ? inGeneral : byFamily[family])[what];
}

/** How an algorithm elects a leader, in one sentence. */
const rules: Readonly<Record<string, string>> = {
  "token-ring": "The process that has the token leads.",
  lelann: "Each process sends its number round a ring, and the highest number wins.",
  "chang-roberts": "Numbers travel round a ring. A process stops each number that is lower than its own.",
  "hirschberg-sinclair":
    "Numbers travel both ways round a ring, twice as far each time, until a higher one stops them.",
  "dolev-klawe-rodeh": "Of two neighbours in a ring, at least one gives up, until one is left.",
  "itai-rodeh": "The processes are identical and draw lots, until one has the only highest number.",
  bully: "The process with the highest number leads, of those that are up.",
  "garcia-molina": "The process with the highest number leads, after it has halted all others.",
  stoller: "The process with the highest number leads, after those below it have agreed.",
  invitation: "Groups of processes, each with a leader, invite each other to merge.",
  raft: "A process leads if a majority votes for it.",
  "raft-log": "A process leads if a majority votes for it, and only if it has every committed entry.",
  "raft-production": "A process first asks whether it could win, and then for the votes of a majority.",
  synod: "A majority promises to listen to one proposal, and then accepts it permanently.",
  paxos: "A majority decides on the leader of each epoch.",
  "omni-paxos": "A process leads if it and a majority hear each other.",
  viewstamped: "Processes take turns to lead. A majority decides when it is the next one's turn.",
  zookeeper: "The process with the most recent data leads, if a majority agrees.",
  lease: "Process 1 decides who leads, and for how long.",
  "record-lease": "A store keeps the name of the leader, which must renew its lease before it expires.",
} satisfies Record<AlgorithmName, string>;

/** The rule of an algorithm. For a user's own protocol, this is its own description. */
export function ruleOf(name: string): string {
  return rules[name] ?? algorithms[name]!.line;
}
