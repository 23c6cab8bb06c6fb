/**
 * The Bully algorithm: the highest process that is up leads, and takes over from any lower leader.
 *
 * If a process does not hear from its coordinator, it asks all higher processes. If none answers in
 * time, it leads, and tells all lower processes. If one answers, that one holds an election itself,
 * and the asker waits for the result.
 *
 * Premises: processes fail only by stopping, no message is lost, and each answer arrives before the
 * timer `answer` runs out. A slow or unreachable process looks crashed, and then two processes can
 * lead.
 *
 * Source: Hector Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
 * Computers C-31(1), 1982: the first of its two algorithms, for networks without losses or delays.
 * Differences:
 *
 * - In the paper, followers ask the coordinator "are you up?" from time to time. Here, the
 *   coordinator repeats Coordinator as a heartbeat.
 * - In the paper, a winner first halts the lower processes, and then sends them a new state. Here,
 *   one Coordinator does both, as in most textbooks.
 * - A leader that receives Election does not hold another election. It answers with Coordinator.
 */
import { match, P } from "ts-pattern";
import type { Bully, BullyState } from "../../../spec/algorithms/bully/vocabulary.ts";
import { broadcast, cancelTimer, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";

/** The Bully algorithm as a pure reducer. */
export const bully: ProtocolWithDefaults<Bully> = defineAlgorithm<Bully>({
  name: "bully",
  // A process starts as a candidate. The `start` event begins the election.
  init: () => ({ role: "candidate" }),
  step,
  durable: () => null,
  leadership: ({ self }, state) => ({
    leader: state.role === "leader" ? self : state.role === "follower" ? state.leader : null,
  }),
  timers: () => ({ heartbeat: 1, answer: 1, coordinator: 2, silence: 3 }),
  hostRequirements: requirements.bully,
  usesList: ["numbers"],
});

/** The timer of each role. A follower has `silence`. */
const timerOf = { candidate: "answer", deferring: "coordinator", leader: "heartbeat" } as const;

function step(cluster: Cluster<Bully>, state: BullyState, event: Event<Bully>): Step<Bully> {
  const outranked = P.number.lt(cluster.self);
  const outranking = P.number.gt(cluster.self);
  return (
    match<[BullyState, Event<Bully>], Step<Bully>>([state, event])
      // A process that starts or restarts always holds an election, even if there is a leader.
      .with([P._, { type: "start" }], () => holdElection(cluster))
      .with([{ role: "follower" }, { type: "timeout", timer: "silence" }], () => holdElection(cluster))
      .with([{ role: "deferring" }, { type: "timeout", timer: "coordinator" }], () => holdElection(cluster))
      .with([{ role: "candidate" }, { type: "timeout", timer: "answer" }], () => lead(cluster))
      .with([{ role: "leader" }, { type: "timeout", timer: "heartbeat" }], () => lead(cluster, state))

      .with([{ role: "follower" }, receive("Election", outranked)], ([, { from }]) => takeOver(cluster, from))
      .with([{ role: "leader" }, receive("Election", outranked)], ([, { from }]) => [
        state,
        send(from, { type: "Coordinator" }),
      ])
      .with([P._, receive("Election", outranked)], ([, { from }]) => [state, send(from, { type: "Answer" })])

      .with([{ role: "candidate" }, receive("Answer", outranking)], () => defer())
      .with([P._, receive("Coordinator", outranking)], ([, { from }]) => follow(state, from))

      // Everything else arrives too late or is for another role, so it is ignored.
      .otherwise(() => [state])
  );
}

/** Holds an election: the process asks all higher ones. If there is none, it wins. */
function holdElection(cluster: Cluster<Bully>): Step<Bully> {
  const above = cluster.processes.filter((process) => process > cluster.self);
  if (above.length === 0) return lead(cluster);
  return [{ role: "candidate" }, ...broadcast(above, { type: "Election" }), setTimer("answer")];
}

/** Answers a lower process that holds an election, and holds one in its place. */
function takeOver(cluster: Cluster<Bully>, asker: ProcessId): Step<Bully> {
  const [state, ...effects] = holdElection(cluster);
  return [state, cancelTimer("silence"), send(asker, { type: "Answer" }), ...effects];
}

/** Leads, and tells all lower processes. This is also the heartbeat. */
function lead(cluster: Cluster<Bully>, state: BullyState = { role: "leader" }): Step<Bully> {
  const below = cluster.processes.filter((process) => process < cluster.self);
  return [state, ...broadcast(below, { type: "Coordinator" }), setTimer("heartbeat")];
}

/** A candidate that gets an answer leaves the election to the higher processes. */
function defer(): Step<Bully> {
  return [{ role: "deferring" }, cancelTimer("answer"), setTimer("coordinator")];
}

/** Follows a coordinator, and stops any election of its own. */
function follow(state: BullyState, leader: ProcessId): Step<Bully> {
  if (state.role === "follower" && state.leader === leader) return [state, setTimer("silence")];
  const stopped = state.role === "follower" ? [] : [cancelTimer(timerOf[state.role])];
  return [{ role: "follower", leader }, ...stopped, setTimer("silence")];
}

/** The pattern of a message of type `type` from a process that fits `from`. */
function receive<const T extends string, const F>(
  type: T,
  from: F,
): { readonly type: "receive"; readonly from: F; readonly message: { readonly type: T } } {
  return { type: "receive", from, message: { type } };
}
