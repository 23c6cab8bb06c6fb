/**
 * **Election by Paxos**: an instance of single-decree Paxos (a synod) decides who leads, and a new
 * instance who succeeds.
 *
 * *Idea.* Time is divided into epochs. Each epoch has its own instance of the synod, which decides
 * once and forever who leads. The leader repeats the decision as a heartbeat. If it falls silent,
 * the first process that notices begins the next epoch, and is its distinguished proposer. The
 * others get its request for promises, and wait before they propose anything themselves.
 *
 * *Premises.* The epoch, and what was promised and accepted in it, survive a crash. Nothing else is
 * needed for one leader per epoch. To elect a leader in the end, timers must outlast messages most
 * of the time. A leader of an earlier epoch may not notice at once that it has been succeeded.
 *
 * *Source.* L. Lamport, "The Part-Time Parliament", TOCS 16(2), 1998: a separate instance of the
 * synod for each decree, section 3.1, and a president that is elected by a timeout, section 2.4;
 * "Paxos Made Simple", 2001, sections 2.4 and 3. Differences: a decree is only the name of a
 * leader, and only the latest instance is kept.
 */
import { isMatching, match, P } from "ts-pattern";
import type { Paxos, PaxosState } from "../../../spec/algorithms/paxos/vocabulary.ts";
import type { Proposal, Synod } from "../../../spec/algorithms/synod/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event, Receive } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { usualParameters } from "../synod/clusters.ts";
import { rank, synod } from "../synod/synod.ts";

/** Election by Paxos as a pure reducer. */
export const paxos: ProtocolWithDefaults<Paxos> = defineAlgorithm<Paxos>({
  name: "paxos",
  init: (cluster, durable) => ({ epoch: durable?.epoch ?? 1, synod: synod.init(asSynod(cluster), durable?.synod) }),
  step,
  durable: ({ epoch, synod: instance }) => ({ epoch, synod: synod.durable(instance) }),
  leadership: (cluster, { epoch, synod: instance }) => ({ ...synod.leadership(asSynod(cluster), instance), epoch }),
  // `silence` outlasts a lost heartbeat, and differs between processes, so that they do not all time out at once.
  timers: (cluster) => ({ ...synod.timers(asSynod(cluster)), heartbeat: 1, silence: 3 + rank(cluster) }),
  hostRequirements: requirements.paxos,
  usesList: ["places", "majorities"],
  namesInParameters: { quorums: "values" },
  defaults: usualParameters,
});

/** The synod with which each epoch begins. It is the same in every cluster, so a step need not check the cluster again. */
const newSynod: PaxosState["synod"] = { role: "acceptor", promised: 0, accepted: null };

function step(cluster: Cluster<Paxos>, state: PaxosState, event: Event<Paxos>): Step<Paxos> {
  if (isMatching(anyMessage, event)) {
    if (event.message.epoch > state.epoch) return enterEpoch(cluster, state, event);
    if (event.message.epoch < state.epoch) return helpToCatchUp(state, event);
  }
  const heartbeat = { type: "receive", message: { type: "chosen" } } as const;

  return match<[PaxosState, Event<Paxos>], Step<Paxos>>([state, event])
    .with([knowing, { type: "start" }], ([{ synod: learner }]) => [
      state,
      setTimer(watch(cluster, learner.chosen.value)),
    ])
    .with([knowing, heartbeat], ([{ synod: learner }, { from }]) => hear(state, learner.chosen.value, from))
    .with([knowing, { type: "timeout", timer: "silence" }], ([{ synod: learner }]) =>
      learner.chosen.value === cluster.self ? [state] : succeed(cluster, state),
    )
    .with([knowing, { type: "timeout", timer: "heartbeat" }], ([{ synod: learner }]) => [
      state,
      ...showItself(cluster, state, learner.chosen),
    ])
    .with([P._, { type: "start" }], ([, start]) => decide(cluster, state, start))
    .with([P._, { type: "timeout", timer: "proposal" }], ([, { type, timer }]) =>
      decide(cluster, state, { type, timer }),
    )
    .with([P._, { type: "receive" }], ([, { type, from, message }]) => decide(cluster, state, { type, from, message }))
    .otherwise(() => [state]);
}

// Made once: making a pattern takes longer than matching it.
const anyMessage = { type: "receive", message: { epoch: P.number } } as const;
const request = { type: P.union("prepare", "accept", "chosen") } as const;

/** A process that knows the leader of its epoch tells it to one that still asks or leads in an earlier epoch. */
function helpToCatchUp(state: PaxosState, { from, message }: Receive<Paxos>): Step<Paxos> {
  if (state.synod.role !== "learner" || !isMatching(request, message)) return [state];
  return [state, send(from, { type: "chosen", epoch: state.epoch, ...state.synod.chosen })];
}

/** A process that knows the decision of its epoch. */
const knowing = { synod: { role: "learner" } } as const;

/**
 * Lets the synod of this epoch take the step. Once it has decided, the leader sends heartbeats and
 * the others watch it.
 */
function decide(cluster: Cluster<Paxos>, state: PaxosState, event: Event<Synod>): Step<Paxos> {
  const { epoch } = state;
  const [next, ...effects] = synod.step(asSynod(cluster), state.synod, event);
  const said = effects.map((effect): Effect<Paxos> => {
    return effect.type === "send" ? { ...effect, message: { ...effect.message, epoch } } : effect;
  });
  if (next === state.synod) return [state, ...said];
  const isDecided = next.role === "learner";
  return [{ epoch, synod: next }, ...said, ...(isDecided ? [setTimer(watch(cluster, next.chosen.value))] : [])];
}

/**
 * A process that receives a message of a later epoch enters that epoch, without any promises, and
 * handles the message.
 */
function enterEpoch(cluster: Cluster<Paxos>, state: PaxosState, received: Receive<Paxos>): Step<Paxos> {
  const entered: PaxosState = { epoch: received.message.epoch, synod: newSynod };
  const [next, ...effects] = step(cluster, entered, received);
  // A process that knew no leader keeps its timer, since it still waits for one.
  if (state.synod.role !== "learner") return [next, ...effects];
  return [next, cancelTimer(watch(cluster, state.synod.chosen.value)), setTimer("proposal"), ...effects];
}

/** The leader has fallen silent: begins the next epoch, and is the first to propose in it. */
function succeed(cluster: Cluster<Paxos>, { epoch }: PaxosState): Step<Paxos> {
  const begun: PaxosState = { epoch: epoch + 1, synod: newSynod };
  return decide(cluster, begun, { type: "timeout", timer: "proposal" });
}

/** Resets the timer if the message is from the leader. */
function hear(state: PaxosState, leader: ProcessId, from: ProcessId): Step<Paxos> {
  return from === leader ? [state, setTimer("silence")] : [state];
}

/** A leader repeats that it is chosen, as long as it leads. */
function showItself(
  { processes, self }: Cluster<Paxos>,
  { epoch }: PaxosState,
  { ballot, value }: Proposal,
): readonly Effect<Paxos>[] {
  if (value !== self) return [];
  const others = processes.filter((process) => process !== self);
  return [...broadcast(others, { type: "chosen", epoch, ballot, value }), setTimer("heartbeat")];
}

/** The timer of a process that knows the leader of its epoch. */
function watch({ self }: Cluster<Paxos>, leader: ProcessId): "heartbeat" | "silence" {
  return leader === self ? "heartbeat" : "silence";
}

/** The cluster with the types of the synod. The values are the same. */
function asSynod({ self, processes, parameters }: Cluster<Paxos>): Cluster<Synod> {
  return { self, processes, parameters };
}
