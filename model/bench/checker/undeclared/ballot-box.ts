/** The state and the steps that the elections by majority in this folder share. */
import type { Cluster, Leadership, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, isQuorum, send, setTimer } from "../../../../spec/index.ts";

interface Disk {
  readonly term: number;
  readonly hasVoted: boolean;
}

export interface Voter extends Disk {
  readonly role: "follower" | "polling" | "candidate" | "leader";
  /** The processes that have answered its latest poll, request for votes or heartbeat. */
  readonly support: readonly ProcessId[];
  /** Whether it refuses to vote, since it may be part of the majority behind a lease. */
  readonly isBound: boolean;
}

export interface Election extends Vocabulary {
  readonly State: Voter;
  readonly Message: {
    readonly type: "Poll" | "Willing" | "Stale" | "Request" | "Grant" | "Heartbeat" | "Ack";
    readonly term: number;
  };
  readonly Timer: string;
  readonly Durable: Disk;
}

type Group = Cluster<Election>;

export function init(_cluster: Group, disk: Disk = { term: 0, hasVoted: false }): Voter {
  return { ...disk, role: "follower", support: [], isBound: false };
}

export function durable({ term, hasVoted }: Voter): Disk {
  return { term, hasVoted };
}

export function leadership({ self }: Group, { role, term }: Voter): Leadership {
  return { leader: role === "leader" ? self : null, epoch: term };
}

export function follow(voter: Voter): Voter {
  return { ...voter, role: "follower", support: [] };
}

/** A process that hears of a later term follows in it. */
export function catchUp(voter: Voter, term: number): Voter {
  return term > voter.term ? { ...follow(voter), term, hasVoted: false } : voter;
}

export function addSupport({ processes }: Group, voter: Voter, from: ProcessId): Voter {
  return { ...voter, support: processes.filter((process) => process === from || voter.support.includes(process)) };
}

/** A process asks all others something about its term, and waits for their answers. */
export function askOthers({ self, processes }: Group, voter: Voter, type: Election["Message"]["type"]): Step<Election> {
  const others = processes.filter((process) => process !== self);
  return [{ ...voter, support: [self] }, ...broadcast(others, { type, term: voter.term }), setTimer("election")];
}

/** A process begins the next term as a candidate. */
export function campaign(cluster: Group, voter: Voter): Step<Election> {
  return askOthers(cluster, { ...voter, term: voter.term + 1, hasVoted: true, role: "candidate" }, "Request");
}

export function sendHeartbeat(cluster: Group, voter: Voter): Step<Election> {
  return [...askOthers(cluster, { ...voter, role: "leader" }, "Heartbeat"), setTimer("heartbeat")];
}

/** A process votes once in a term. */
export function vote(voter: Voter, candidate: ProcessId): Step<Election> {
  if (voter.hasVoted) return [voter];
  return [{ ...voter, hasVoted: true }, send(candidate, { type: "Grant", term: voter.term }), setTimer("election")];
}

/** A candidate leads once a majority has voted for it. */
export function countVote(cluster: Group, voter: Voter, from: ProcessId): Step<Election> {
  if (voter.role !== "candidate") return [voter];
  const counted = addSupport(cluster, voter, from);
  return isQuorum(cluster.processes, counted.support) ? sendHeartbeat(cluster, counted) : [counted];
}
