/**
 * What each algorithm needs from a host, and what it lacks there. Each protocol carries its own function.
 * `hosts/test/algorithms` checks them, and the manual shows them.
 */
import type { RaftProduction } from "../../spec/algorithms/raft-production/vocabulary.ts";
import type { TokenRing } from "../../spec/algorithms/token-ring/vocabulary.ts";
import type { Epochs, Shift } from "../../spec/epochs.ts";
import type { HostRequirements } from "../../spec/host-requirements.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../spec/vocabulary.ts";

const quorum: HostRequirements = { needs: [], lacks: [] };
const granted: HostRequirements = { needs: ["equal ticks", "first process", "one order"], lacks: [] };
const highest: HostRequirements = { needs: ["answers in time", "fit to lead"], lacks: ["rising epochs"] };
const ring: HostRequirements = {
  needs: ["every message", "no restarts", "one order"],
  lacks: ["failover", "rising epochs"],
};

export const raft = (): HostRequirements => ({ of: "raft", ...quorum });
export const raftLog = (): HostRequirements => ({ of: "raft-log", ...quorum });
export const zookeeper = (): HostRequirements => ({ of: "zookeeper", needs: ["no later epoch"], lacks: [] });
export const paxos = (): HostRequirements => ({ of: "paxos", needs: ["fit to lead", "one order"], lacks: [] });
export const lease = (): HostRequirements => ({ of: "lease", ...granted });
export const recordLease = (): HostRequirements => ({ of: "record-lease", ...granted });
export const stoller = (): HostRequirements => ({
  of: "stoller",
  needs: ["answers in time", "fit to lead", "highest epoch", "one order"],
  lacks: [],
});
export const viewstamped = (): HostRequirements => ({
  of: "viewstamped",
  needs: ["no restarts", "one order"],
  lacks: ["restart of all"],
});
export const invitation = (): HostRequirements => ({
  of: "invitation",
  needs: ["fit to lead", "one order"],
  lacks: ["rising epochs"],
});
export const bully = (): HostRequirements => ({ of: "bully", ...highest });
export const garciaMolina = (): HostRequirements => ({ of: "garcia-molina", ...highest });
export const synod = (): HostRequirements => ({
  of: "synod",
  needs: ["one order"],
  lacks: ["failover", "rising epochs"],
});
export const lelann = (): HostRequirements => ({ of: "lelann", ...ring });
export const changRoberts = (): HostRequirements => ({ of: "chang-roberts", ...ring });
export const hirschbergSinclair = (): HostRequirements => ({ of: "hirschberg-sinclair", ...ring });
export const dolevKlaweRodeh = (): HostRequirements => ({ of: "dolev-klawe-rodeh", ...ring });
export const itaiRodeh = (): HostRequirements => ({ of: "itai-rodeh", ...ring });

/** It ranks processes of equal priority by their numbers. Texts, which a runner allows, keep their order in the list. */
export function omniPaxos(cluster?: Cluster): HostRequirements {
  const hasTexts = cluster?.processes.some((process) => Number.isNaN(Number(process)));
  return { of: "omni-paxos", needs: hasTexts ? ["fit to lead", "one order"] : ["fit to lead"], lacks: [] };
}

/** Only the lease relies on time. */
export function raftProduction({ parameters }: Cluster<RaftProduction>): HostRequirements {
  return { of: "raft-production", needs: parameters?.leaderLease ? ["equal ticks"] : [], lacks: [] };
}

export function tokenRing({ parameters }: Cluster<TokenRing>): HostRequirements {
  const { skip, generations } = parameters ?? {};
  const lacks = [...(skip ? [] : ["failover" as const]), ...(generations ? [] : ["rising epochs" as const])];
  return { of: "token-ring", needs: ["answers in time", "one order"], lacks };
}

const ourNames: readonly string[] = [
  "raft",
  "raft-log",
  "raft-production",
  "zookeeper",
  "synod",
  "paxos",
  "omni-paxos",
  "viewstamped",
  "lease",
  "record-lease",
  "bully",
  "garcia-molina",
  "stoller",
  "invitation",
  "token-ring",
  "lelann",
  "chang-roberts",
  "hirschberg-sinclair",
  "dolev-klawe-rodeh",
  "itai-rodeh",
];

/** Whether one of our algorithms has this name. */
export function isOurName(name: string): boolean {
  return ourNames.includes(name);
}

/** What a process must hold back after a restart, since a leader may still count on its answers from before. */
export interface StartRule {
  /** When this timer has run out without answers, a leader has stepped down. */
  readonly timer: string;
  /** A key if this message asks for help to lead, and otherwise `null`. It replaces an earlier message with that key. */
  findPlea(from: ProcessId, message: Readonly<Record<string, unknown>>): string | null;
}

/** The part of a model's `epochs` with which a host raises the stored ones. */
export type StoredEpochs<V extends Vocabulary = Vocabulary> = Pick<Epochs<V>, "durable" | "period" | "areMadeByFirst">;

/** What the hosts know of one of our algorithms, beyond the needs that any protocol can declare. */
export interface Traits {
  /** It elects a leader even if only one of its voters ever stands. */
  readonly canAbstain?: true;
  /** It has the parameter `preVote`, and the timers and states of `raft-production`. */
  readonly offersPreVotes?: true;
  /** Its parameter `learners` names processes without a vote. */
  readonly hasLearners?: true;
  /** It stores the decision of one epoch, which its parameter `quorums.phase2` has made. */
  readonly storesDecision?: true;
  /** Its epochs are ballots: a round times the number of processes, plus the place of the leader. */
  readonly hasRounds?: true;
  /** Present if its leader steps down without a majority. */
  readonly startRule?: StartRule;
  /** Whether a leader without a majority steps down before the others elect another, if all have the same tick. */
  stepsDownFirst?(parameters: Readonly<Record<string, unknown>>): boolean;
  /** Where it stores its epochs, for a host that has no model. */
  readonly epochs?: StoredEpochs;
  /** A stored field that says how recent the log is. A skip to a later epoch leaves it as it is. */
  readonly history?: string;
  /** A new process may begin like one that has restarted. */
  readonly mayBeginAsRestarted?: true;
  /** Fields with which a durable value says that its process is new. */
  readonly newcomer?: object;
  /** If one of these parameters is off, it must begin in epoch 0. */
  readonly skipsOnlyWith?: readonly string[];
  /** Parameters in which processes may differ, such as the log that each has. */
  readonly localParameters?: readonly string[];
  /** Whether it agrees on its voters itself, so that the lists of its processes may differ. */
  changesVoters?(parameters: Readonly<Record<string, unknown>>): boolean;
  /** What the hosts read for these traits. A copy with `like` must still have it: see `hosts/likeness.ts`. */
  readonly reads?: Marks;
}

/** Names in an algorithm. */
export interface Marks {
  readonly timers?: readonly string[];
  /** Fields of the first state. */
  readonly fields?: readonly string[];
  readonly parameters?: readonly string[];
  /** Types of messages that a first election sends, each followed by fields. */
  readonly messages?: readonly (readonly [type: string, ...fields: string[]])[];
  /** The same, if the parameter `preVote` is on. */
  readonly withPreVotes?: Marks["messages"];
}

/** Shifts one field of a durable value. A process that stores nothing has `null`. */
function shiftField(stored: unknown, field: string, shift: Shift): unknown {
  return stored && { ...Object(stored), [field]: shift(Object(stored)[field]) };
}

/** The remainder of an epoch, divided by the number of processes, says which process owns it. */
const period = (size: number): number => size;
const inBallot: StoredEpochs = { durable: (ballot, shift) => shift(ballot as number), period };
const inCounter: StoredEpochs = { durable: (count, shift, size) => shift((count as number) * size) / size, period };
const inTerm: StoredEpochs = { durable: (stored, shift) => shiftField(stored, "term", shift) };
const inRecord: StoredEpochs = { durable: (stored, shift) => shiftField(stored, "epoch", shift), areMadeByFirst: true };

const traits: Readonly<Record<string, Traits>> = {
  raft: {
    canAbstain: true,
    epochs: inTerm,
    localParameters: ["log"],
    reads: { timers: ["election"], messages: [["AppendEntries", "term"]] },
  },
  "raft-log": {
    epochs: inTerm,
    history: "log",
    localParameters: ["logs", "maxEntries"],
    changesVoters: ({ membership }) => membership !== "fixed",
  },
  "raft-production": {
    epochs: inTerm,
    localParameters: ["log"],
    canAbstain: true,
    offersPreVotes: true,
    hasLearners: true,
    stepsDownFirst: ({ checkQuorum }) => checkQuorum !== false,
    startRule: {
      timer: "quorum",
      // To answer several candidates at once would split the vote. A successor that the leader has chosen need not wait.
      findPlea: (_from, { type, disruptsLeader }) =>
        type === "RequestPreVote" || (type === "RequestVote" && disruptsLeader !== true) ? "vote" : null,
    },
    reads: {
      timers: ["election", "silence", "quorum"],
      fields: ["role", "leader", "term", "votedFor"],
      parameters: ["preVote", "leaderLease", "priority", "learners", "witnesses"],
      messages: [
        ["RequestVote", "term"],
        ["AppendEntries", "term"],
      ],
      withPreVotes: [["RequestPreVote"]],
    },
  },
  paxos: {
    storesDecision: true,
    epochs: { durable: (stored, shift) => shiftField(stored, "epoch", shift) },
    reads: { parameters: ["quorums"] },
  },
  "omni-paxos": { hasRounds: true, epochs: inBallot, mayBeginAsRestarted: true },
  viewstamped: {
    epochs: { durable: (stored, shift) => shiftField(stored, "view", shift), period },
    newcomer: { isNew: true },
  },
  lease: { epochs: inRecord },
  "record-lease": { epochs: inRecord },
  stoller: { epochs: inCounter },
  invitation: { epochs: inCounter },
  // Only in generation 0 does a process make a token without `regenerate`.
  "token-ring": { epochs: inBallot, skipsOnlyWith: ["generations", "regenerate"] },
  zookeeper: {
    epochs: { durable: (stored, shift) => shiftField(stored, "acceptedEpoch", shift) },
    history: "currentEpoch",
    localParameters: ["log"],
    startRule: {
      timer: "patience",
      findPlea: (from, { type }) => (type === "leaderInfo" || type === "followerInfo" ? `${type} ${from}` : null),
    },
    reads: { timers: ["patience"], messages: [["leaderInfo"], ["followerInfo"]] },
  },
};

/** The algorithms for which the hosts have special rules. A copy of one of these names it in `like`. */
export function listWithTraits(): readonly string[] {
  return Object.keys(traits);
}

/** The traits of the algorithm that has these requirements. A user's protocol has none, unless it is like one of ours. */
export function findTraits({ of = "", like = of }: HostRequirements): Traits {
  return Object.hasOwn(traits, like) ? traits[like]! : {};
}
