/** What each algorithm needs from a host, and what it gives there. `test/algorithms` checks both; the manual shows them. */
import type { Model } from "../../spec/model.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { HostError } from "./error.ts";

/**
 * A premise that a host has to keep.
 *
 * - `answers in time`: it takes a silent process for dead. So a process connects before it starts, and one with another
 *   tick stays out.
 * - `equal ticks`: it relies on time, but is safe in a partition. Processes with different ticks refuse each other.
 * - `first process`: nobody leads without the first process, which never leads itself. A host says so if it is missing.
 * - `every message`: it repeats nothing. A message waits for its receiver, and is never too old.
 * - `fit to lead`: a process that returns may take the lead. So one that could not work stays out while another works.
 * - `no restarts`: a restart loses something that it needs. A process gives up the lead without one.
 * - `highest epoch`: each process counts its own epochs. One that is elected below a known epoch boots again above it.
 * - `no later epoch`: a process whose first epoch comes from the clock joins no leader of an earlier one, and cannot
 *   depose it. So a leader that meets such a process boots again.
 * - `one order`: it gives a process its part by its place in the list: see `portable/order.ts`.
 */
export type Need =
  | "answers in time"
  | "equal ticks"
  | "first process"
  | "every message"
  | "fit to lead"
  | "no restarts"
  | "highest epoch"
  | "no later epoch"
  | "one order";

/** Something that an algorithm can do: elect after a crash, fence earlier leaders, and elect after all have stopped. */
export type Gift = "failover" | "rising epochs" | "restart of all";

export interface Bargain {
  readonly needs: readonly Need[];
  /** What it does not give. Nothing is known of a user's protocol. */
  readonly lacks: readonly Gift[];
}

const quorum: Bargain = { needs: [], lacks: [] };
const lease: Bargain = { needs: ["equal ticks", "first process", "one order"], lacks: [] };
const bully: Bargain = { needs: ["answers in time", "fit to lead"], lacks: ["rising epochs"] };
const ring: Bargain = { needs: ["every message", "no restarts", "one order"], lacks: ["failover", "rising epochs"] };

/** By the name of the protocol, with its default parameters. */
export const bargains: Readonly<Record<string, Bargain>> = {
  raft: quorum,
  "raft-production": quorum,
  "raft-log": quorum,
  "omni-paxos": { needs: ["fit to lead"], lacks: [] },
  zookeeper: { needs: ["no later epoch"], lacks: [] },
  paxos: { needs: ["fit to lead", "one order"], lacks: [] },
  lease,
  "record-lease": lease,
  "token-ring": { needs: ["answers in time", "one order"], lacks: [] },
  stoller: { needs: ["answers in time", "fit to lead", "highest epoch", "one order"], lacks: [] },
  viewstamped: { needs: ["no restarts", "one order"], lacks: ["restart of all"] },
  invitation: { needs: ["fit to lead", "one order"], lacks: ["rising epochs"] },
  bully,
  "garcia-molina": bully,
  synod: { needs: ["one order"], lacks: ["failover", "rising epochs"] },
  lelann: ring,
  "chang-roberts": ring,
  "hirschberg-sinclair": ring,
  "dolev-klawe-rodeh": ring,
  "itai-rodeh": ring,
};

/** The bargain of the built-in algorithm with this name. */
export function findBuiltIn(name: string): Bargain | undefined {
  return Object.hasOwn(bargains, name) ? bargains[name] : undefined;
}

/** The parameters of built-in algorithms that change their bargain. */
interface Switches {
  readonly leaderLease?: unknown;
  readonly skip?: unknown;
  readonly generations?: unknown;
}

/** What an algorithm needs and lacks in a cluster. A user's protocol is taken to rely on time and order. */
export function findBargain({ protocol, epochs }: Pick<Model, "protocol" | "epochs">, cluster: Cluster): Bargain {
  const { name } = protocol;
  const builtIn = findBuiltIn(name);
  if (builtIn === undefined) {
    const hasTimers = Object.keys(protocol.timers(cluster)).length > 0;
    return { needs: ["answers in time", ...(hasTimers ? [] : (["every message"] as const)), "one order"], lacks: [] };
  }
  const { needs, lacks } = builtIn;
  const { leaderLease, skip, generations } = (cluster.parameters ?? {}) as Switches;
  if (leaderLease) return { needs: [...needs, "equal ticks"], lacks };
  if (name === "token-ring") {
    const lost: Gift[] = [...(skip ? [] : ["failover" as const]), ...(generations ? [] : ["rising epochs" as const])];
    return { needs, lacks: lost };
  }
  if (!needs.includes("highest epoch") || epochs?.durable !== undefined) return { needs, lacks };
  return { needs: needs.filter((need) => need !== "highest epoch"), lacks: ["rising epochs"] };
}

const limits: Readonly<Record<Gift, string>> = {
  failover: "elects no other leader after a process has stopped",
  "rising epochs": "has no rising epochs, so your data cannot refuse the writes of an earlier leader",
  "restart of all": "never elects again after half of the processes were down or recovering at once",
};

/** The warning at the start; `null` if the algorithm lacks nothing. */
export function describeLacks(name: string, { lacks }: Bargain): HostError | null {
  if (lacks.length === 0) return null;
  const what = lacks.map((gift) => limits[gift]).join(", and ");
  return new HostError("algorithm", `${name} ${what}\nUse Raft if you need that.`);
}

/** Why an algorithm may be unable to elect however well all works, a line break, and the remedy; `null` if it is able. */
export function explainLack(name: string, { lacks, needs }: Bargain): string | null {
  if (lacks.includes("restart of all")) {
    return `${name} ${limits["restart of all"]}\nStop all processes, delete what they have stored, and start them. Epochs then begin again.`;
  }
  if (!lacks.includes("failover")) return null;
  const remedy = needs.includes("no restarts") ? "Stop all processes, and then start all." : "Start all processes.";
  return `${name} ${limits.failover}\n${remedy}`;
}
