/**
 * Raft with agreed voters: the reducer that the host between processes runs by default. It decides when a process
 * votes, when it stands, and in which epoch.
 *
 * The voters are stored in a *roster*. Every message carries the roster of its sender, and a process keeps the newest
 * one that it sees. The list in its options is only a *wish*. The leader moves the roster towards the wishes, by one
 * voter at a time. A process without a file follows any leader, and votes only above the epoch of its clock. A
 * candidate takes a term above the epoch of its clock, and above each such *floor* that the others report.
 *
 * Premises: those of Raft. Also, the clock is ahead of every epoch that a process has forgotten. With `mayOverride`, a
 * process that stays silent while others override its roster is really stopped.
 *
 * Source: Schultz, Zhou, Dardik and Tripakis, "Design and Analysis of a Logless Dynamic Reconfiguration Protocol",
 * OPODIS 2021. Differences: a leader writes a roster of its own term only when it needs one. Founding, lost files,
 * rivals and the override are ours.
 */
import { match } from "ts-pattern";
import type { ProductionRequestVote, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { broadcast, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { following } from "../../algorithms/raft-production/leading.ts";
import { raftProduction } from "../../algorithms/raft-production/production.ts";
import { findNewcomer, reviseRoster, writeRoster } from "./changes.ts";
import { type Draft, listKnown, stepCore, withdraw } from "./core.ts";
import { foundIfAble } from "./founding.ts";
import { findLastResort, findPurpose } from "./purposes.ts";
import { forgetRival, isFoundedApart, noteRival, yieldsToRival } from "./rivals.ts";
import { isNewer, isSettled, unite, wishOf } from "./roster.ts";
import type { Purpose, Report, Voters, VotersDurable, VotersMessage, VotersState } from "./vocabulary.ts";

/** At this election timeout in a row, a process takes its last resort. */
const mostWaits = 3;

/** It has the name of the election inside, which is in files and greetings. */
export const agreedVoters: Protocol<Voters> = {
  name: raftProduction.name,
  init,
  step,
  durable: ({ core, roster, forgotten }) => ({ core: raftProduction.durable(core), roster, forgotten }),
  leadership: (cluster, { core, purpose }) =>
    purpose === "admit" ? { leader: null, epoch: core.term } : raftProduction.leadership(asListed(cluster), core),
  timers: (cluster) => ({ ...raftProduction.timers(asListed(cluster)), pledge: 2 }),
};

function init(cluster: Cluster<Voters>, durable?: VotersDurable): VotersState {
  const { clock, firstEpoch } = cluster.parameters;
  const roster = durable?.roster ?? null;
  const unknown = firstEpoch ?? (roster === null ? clock : 0);
  const forgotten = Math.max(durable?.forgotten ?? 0, unknown);
  return tidy({
    core: raftProduction.init(asListed(cluster), durable?.core),
    roster,
    forgotten,
    floor: forgotten,
    mayLead: true,
    isPledged: false,
    guests: [],
    peers: [],
    waits: 0,
    purpose: "lead",
  });
}

function step(cluster: Cluster<Voters>, before: VotersState, event: Event<Voters>): Step<Voters> {
  const draft = match<Event<Voters>, Draft>(event)
    .with({ type: "receive" }, ({ from, message }) => hear(cluster, before, from, message))
    .with({ type: "request" }, ({ request }) => serve(cluster, before, request))
    .with({ type: "timeout", timer: "election" }, () =>
      andThen(foundIfAble(cluster, before, wishOf(cluster)), (state) => missLeader(cluster, state)),
    )
    .with({ type: "timeout", timer: "heartbeat" }, () => beat(cluster, before))
    .with({ type: "timeout", timer: "pledge" }, () => [{ ...before, isPledged: false }])
    .otherwise((other) => stepCore(cluster, before, other as Event<RaftProduction>));
  return finishStep(cluster, draft);
}

/** Continues a step from its state, and keeps its effects. */
export function andThen([before, ...first]: Draft, next: (state: VotersState) => Draft): Draft {
  const [state, ...effects] = next(before);
  return [state, ...first, ...effects];
}

/** Tidies the state, and adds the report of this process to each message. */
export function finishStep(cluster: Cluster<Voters>, [state, ...effects]: Draft): Step<Voters> {
  const report = { roster: state.roster, wish: wishOf(cluster), floor: state.floor };
  return [
    tidy(state),
    ...effects.map((effect) => (effect.type === "send" ? send(effect.to, { ...effect.message, report }) : effect)),
  ];
}

/** Handles a request of the host or of the program. */
function serve(cluster: Cluster<Voters>, state: VotersState, request: Voters["Request"]): Draft {
  return match<Voters["Request"], Draft>(request)
    .with({ type: "connected" }, ({ process }) => {
      const guests = cluster.processes.includes(process) ? state.guests : unite(state.guests, [process]);
      return [{ ...state, guests }, send(process, { type: "Hello" })];
    })
    .with({ type: "disconnected" }, ({ process }) => [
      { ...state, peers: state.peers.map((peer) => (peer.process === process ? { ...peer, isGone: true } : peer)) },
    ])
    .with({ type: "clock" }, ({ epoch }) => [readClock(cluster, state, epoch)])
    .with({ type: "rivalMet" }, ({ process }) => meetRival(cluster, state, process))
    .with({ type: "rivalGone" }, ({ process }) => [forgetRival(state, process)])
    .with({ type: "permit" }, ({ mayLead }) => [{ ...state, mayLead }])
    .with({ type: "campaign" }, (campaign) =>
      andThen(foundIfAble(cluster, state, wishOf(cluster)), (founded) =>
        standIfAble(cluster, founded, { type: "request", request: campaign }),
      ),
    )
    .otherwise((other) => stepCore(cluster, state, { type: "request", request: other }));
}

/**
 * The clock raises the floor, and not the term, so it deposes no leader. Pre-votes carry the floor, so two processes
 * that campaign together mostly take the same term, as they do in plain Raft.
 */
function readClock({ parameters }: Cluster<Voters>, state: VotersState, epoch: number): VotersState {
  return parameters.firstEpoch === null ? { ...state, floor: Math.max(state.floor, epoch) } : state;
}

/** A leader or a candidate gives up if the cluster of a rival may be the one that its list means. */
function meetRival(cluster: Cluster<Voters>, before: VotersState, rival: ProcessId): Draft {
  const state = noteRival(before, rival);
  return yieldsToRival(cluster, state) ? withdraw(cluster, state) : [state];
}

/** A leader may change the voters before each heartbeat. */
function beat(cluster: Cluster<Voters>, state: VotersState): Draft {
  const { core, roster, peers, purpose } = state;
  if (core.role !== "leader" || roster === null) return [state];
  if (purpose === "admit" && findNewcomer(cluster, peers, roster) === undefined) return withdraw(cluster, state);
  // A successor that has been told to stand would lose with an older roster.
  const revised = core.transferee === null ? reviseRoster(cluster, state, roster) : roster;
  return stepCore(cluster, { ...state, roster: revised, peers: [] }, { type: "timeout", timer: "heartbeat" });
}

/** A process that hears no leader stands if it may. */
function missLeader(cluster: Cluster<Voters>, before: VotersState): Draft {
  if (before.core.role === "leader") return [before];
  const lastResort = findLastResort(cluster, before);
  const waits = lastResort === null ? 0 : Math.min(mostWaits, before.waits + 1);
  const purpose = waits === mostWaits ? lastResort : findPurpose(cluster, before);
  return standOrWait(cluster, { ...before, waits }, purpose);
}

/** Stands for a purpose, if there is one. Unless the voters are as the process wishes, it also asks who is there. */
export function standOrWait(cluster: Cluster<Voters>, before: VotersState, purpose: Purpose | null): Draft {
  const state = { ...before, peers: [] };
  const others = listKnown(cluster, state).filter((process) => process !== cluster.self);
  const hellos = isSettled(cluster, state) ? [] : broadcast(others, { type: "Hello" } as const);
  if (purpose === null) return [{ ...state, core: following(state.core) }, setTimer("election"), ...hellos];
  return [...stepCore(cluster, { ...state, purpose }, { type: "timeout", timer: "election" }), ...hellos];
}

/** A process is asked to stand at once. If Raft ignores that, a running election keeps its purpose. */
function standIfAble(cluster: Cluster<Voters>, state: VotersState, event: Event<RaftProduction>): Draft {
  const purpose = findPurpose(cluster, state);
  if (purpose === null) return [state];
  const [next, ...effects] = stepCore(cluster, { ...state, purpose }, event);
  return [next.core === state.core ? state : next, ...effects];
}

/**
 * A process ignores another cluster, which may have connected while one of the two knew none. Before its election
 * timeout, it founds a cluster only if the learners have answered, too: they may know of one.
 */
function hear(cluster: Cluster<Voters>, before: VotersState, from: ProcessId, message: VotersMessage): Draft {
  if (isFoundedApart(before.roster, message.report.roster?.identity ?? null)) return [before];
  return andThen(receive(cluster, before, from, message), (state) => foundIfAble(cluster, state, cluster.processes));
}

/** A process reads the report of a message before the message itself. */
export function receive(cluster: Cluster<Voters>, before: VotersState, from: ProcessId, message: VotersMessage): Draft {
  const { roster, floor } = message.report;
  const heard = forgetRival({ ...before, floor: Math.max(before.floor, floor) }, from);
  const informed = adopt(cluster, heard, roster);
  return andThen(informed, (state) => answer(cluster, notePeer(cluster, state, from, message), from, message));
}

/** A process keeps the newest roster. A candidate then gives up, since it has asked the wrong voters. */
export function adopt(cluster: Cluster<Voters>, state: VotersState, roster: Report["roster"]): Draft {
  if (roster === null || !isNewer(roster, state.roster)) return [state];
  const isOutranked = state.core.role === "leader" && roster.term < state.core.term;
  if (isOutranked) return [{ ...state, roster: writeRoster(cluster, state, state.roster!.voters), peers: [] }];
  return withdraw(cluster, { ...state, roster }, roster.term);
}

/** A leader notes the answers to its heartbeats. Other processes note who is there while they have no leader. */
function notePeer(cluster: Cluster<Voters>, state: VotersState, from: ProcessId, message: VotersMessage): VotersState {
  const { core } = state;
  if (message.type === "AppendEntries" && message.term >= core.term) return { ...state, peers: [], waits: 0 };
  const isAcknowledgement = message.type === "AppendEntriesResponse" && message.term === core.term;
  if (core.role === "leader" ? !isAcknowledgement : isSettled(cluster, state)) return state;
  const { roster, wish } = message.report;
  const peer = { process: from, wish, hasRoster: isAcknowledgement && !isNewer(state.roster, roster) };
  const others = state.peers.filter(({ process }) => process !== from);
  return { ...state, peers: [...others, peer].sort((a, b) => a.process - b.process) };
}

/** Passes a message to Raft, unless it asks for a vote that this process must not give. Its report then says why. */
function answer(cluster: Cluster<Voters>, state: VotersState, from: ProcessId, received: VotersMessage): Draft {
  const { report, ...message } = received;
  const onlyReport: Draft = [state, send(from, { type: "HelloResponse" })];
  if (message.type === "Hello") return onlyReport;
  if (message.type === "HelloResponse") return [state];
  const event = { type: "receive", from, message } as const;
  if (message.type === "TimeoutNow") return standIfAble(cluster, state, event);
  if (message.type !== "RequestVote" && message.type !== "RequestPreVote") return stepCore(cluster, state, event);
  if (isNewer(state.roster, report.roster)) return onlyReport;
  if (message.type === "RequestPreVote") return stepCore(cluster, state, event);
  if (message.term <= state.forgotten) return onlyReport;
  return vote(cluster, state, from, message);
}

/**
 * A voter stays with its candidate for a moment, as it stays with a leader. Two processes that stand together may have
 * skipped to different terms, and could otherwise both win.
 */
function vote(cluster: Cluster<Voters>, state: VotersState, from: ProcessId, message: ProductionRequestVote): Draft {
  if (state.isPledged && message.term > state.core.term && message.disruptsLeader !== true) return [state];
  const [next, ...effects] = stepCore(cluster, state, { type: "receive", from, message });
  if (next.core.votedFor !== from || !cluster.parameters.raft.checkQuorum) return [next, ...effects];
  return [{ ...next, isPledged: true }, ...effects, setTimer("pledge")];
}

/** Drops what no longer has an effect. */
function tidy(state: VotersState): VotersState {
  const { core, forgotten, floor, isPledged, purpose } = state;
  return {
    ...state,
    forgotten: forgotten < core.term ? 0 : forgotten,
    floor: floor <= core.term ? 0 : floor,
    isPledged: isPledged && core.role === "follower" && core.leader === null,
    purpose: core.role === "follower" ? "lead" : purpose,
  };
}

function asListed(cluster: Cluster<Voters>): Cluster<RaftProduction> {
  return { ...cluster, parameters: cluster.parameters.raft };
}
