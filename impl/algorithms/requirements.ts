/**
 * What each algorithm needs from a host, and what it lacks there. Each protocol carries its own function.
 * `hosts/test/algorithms` checks them, and the manual shows them.
 */
import type { RaftProduction } from "../../spec/algorithms/raft-production/vocabulary.ts";
import type { TokenRing } from "../../spec/algorithms/token-ring/vocabulary.ts";
import type { HostRequirements } from "../../spec/host-requirements.ts";
import type { Cluster, ProcessId } from "../../spec/vocabulary.ts";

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
  /** A process that finds anything on its disk behaves as after a restart. So its epochs cannot begin with the clock. */
  readonly cannotSkip?: true;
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

const traits: Readonly<Record<string, Traits>> = {
  raft: { canAbstain: true, reads: { timers: ["election"], messages: [["AppendEntries", "term"]] } },
  "raft-production": {
    canAbstain: true,
    offersPreVotes: true,
    hasLearners: true,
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
  paxos: { storesDecision: true, reads: { parameters: ["quorums"] } },
  "omni-paxos": { hasRounds: true, cannotSkip: true },
  viewstamped: { cannotSkip: true },
  zookeeper: {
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
