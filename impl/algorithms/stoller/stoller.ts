/**
 * Stoller's Bully: the highest process leads, even if a silent process is not always down.
 *
 * As in Garcia-Molina's Bully, a process first asks all higher processes (stage 1). If none
 * answers, it *halts* the lower ones, one after the other (stage 2). There are three changes:
 *
 * - It leads only the processes that acknowledged. A process that follows a leader higher than the
 *   asker rejects.
 * - Each election has a number, so that messages of other elections can be recognized.
 * - A leader asks the lower processes again and again whether they are normal. One that has no
 *   leader or a lower one says so, and the leader holds another election. This repairs the effects
 *   of a false suspicion, a lost message or a partition.
 *
 * Premises: one leader per election only requires that the disk keeps the number of elections. One
 * leader at a time requires that no process is suspected while it is up.
 *
 * Source: Scott D. Stoller, "Leader Election in Distributed Systems with Crash Failures", technical
 * report, Indiana University, 1997, which adapts the first algorithm of Hector Garcia-Molina,
 * "Elections in a Distributed Computing System", 1982. (Stoller's "Leader Election in Asynchronous
 * Distributed Systems", IEEE Transactions on Computers 49(3), 2000, has only the specification.)
 * Differences:
 *
 * - Higher numbers outrank lower ones, as in Bully. In the report it is the other way round.
 * - The failure detector consists of messages and timers: AreYouUp with `answer`, and NormQ as a
 *   heartbeat with `silence`. So no process has to pretend to be down.
 * - In the report, the number of an election is (process, incarnation, counter), and the disk keeps
 *   the incarnation. Here, the disk keeps a single counter.
 * - A process that waits for the asker, or follows it from an older election, is not normal,
 *   either. Otherwise a lost Leader message, or a leader that restarts quickly, would only be
 *   noticed by a time-out.
 */
import { match, P } from "ts-pattern";
import type {
  ElectionNumber,
  Stoller,
  StollerElec2,
  StollerMessage,
  StollerState,
} from "../../../spec/algorithms/stoller/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";

/** Stoller's Bully as a pure reducer. */
export const stoller: ProtocolWithDefaults<Stoller> = defineAlgorithm<Stoller>({
  name: "stoller",
  init: (_cluster, held = 0) => ({ role: "elec1", held }),
  step,
  durable: ({ held }) => held,
  leadership: leadershipOf,
  // Stage 1 takes one tick, and each process that is down another one. A follower waits long enough for its leader to
  // hold an election.
  timers: ({ processes: { length } }) => ({
    heartbeat: 1,
    answer: 1,
    coordinator: length,
    silence: Math.max(3, length),
  }),
  hostRequirements: requirements.stoller,
  usesList: ["numbers", "places"],
});

/** The timer of each role. */
const timerOf = {
  elec1: "answer",
  elec2: "answer",
  wait: "coordinator",
  follower: "silence",
  leader: "heartbeat",
} as const;

function step(cluster: Cluster<Stoller>, state: StollerState, event: Event<Stoller>): Step<Stoller> {
  const outranked = P.number.lt(cluster.self);
  const outranking = P.number.gt(cluster.self);
  return (
    match<[StollerState, Event<Stoller>], Step<Stoller>>([state, event])
      .with([P._, { type: "start" }], () => startStage1(cluster, state))
      .with([{ role: "follower" }, timeout("silence")], () => startStage1(cluster, state))
      .with([{ role: "wait" }, timeout("coordinator")], () => startStage1(cluster, state))
      .with([{ role: "elec1" }, timeout("answer")], () => startStage2(cluster, state))
      .with([{ role: "elec2" }, timeout("answer")], ([elec2]) => continueStage2(cluster, elec2))
      .with([{ role: "leader" }, timeout("heartbeat")], () => askWhetherNormal(cluster, state))

      .with([P._, receive("AreYouUp", outranked)], ([, { from }]) => [state, send(from, { type: "Up" })])
      .with([{ role: "elec1" }, receive("Up", outranking)], ([, { from }]) => wait(state, from, null))

      .with([P._, receive("Halt", outranking)], ([, { from, message }]) => halt(cluster, state, from, message.election))
      .with([{ role: "elec2" }, receive("Ack", outranked)], ([elec2, { from, message }]) =>
        isAnswer(cluster, elec2, from, message)
          ? continueStage2(cluster, { ...elec2, acks: [...elec2.acks, from] }, cancelTimer("answer"))
          : [state],
      )
      .with([{ role: "elec2" }, receive("Rej", outranked)], ([elec2, { from, message }]) =>
        isAnswer(cluster, elec2, from, message) ? continueStage2(cluster, elec2, cancelTimer("answer")) : [state],
      )
      .with([{ role: "wait" }, receive("Leader", outranking)], ([{ held, election }, { from, message }]) =>
        election === message.election
          ? [{ role: "follower", held, leader: from, election }, cancelTimer("coordinator"), setTimer("silence")]
          : [state],
      )

      .with([P._, receive("NormQ", outranking)], ([, { from, message }]) => reply(state, from, message.election))
      .with([{ role: "leader" }, receive("NotNorm", outranked)], ([, { message }]) =>
        message.election === numberOf(cluster, state) ? startStage2(cluster, state, cancelTimer("heartbeat")) : [state],
      )

      // Everything else arrives too late or is for another role, so it is ignored.
      .otherwise(() => [state])
  );
}

/** Stage 1: asks all higher processes whether they are up. If there is none, goes on to stage 2. */
function startStage1(cluster: Cluster<Stoller>, state: StollerState): Step<Stoller> {
  const above = cluster.processes.filter((process) => process > cluster.self);
  if (above.length === 0) return startStage2(cluster, state);
  return [{ role: "elec1", held: state.held }, ...broadcast(above, { type: "AreYouUp" }), setTimer("answer")];
}

/** Stage 2: begins an election with a new number, and halts the lower processes. */
function startStage2(
  cluster: Cluster<Stoller>,
  { held }: StollerState,
  ...before: readonly Effect<Stoller>[]
): Step<Stoller> {
  return continueStage2(cluster, { role: "elec2", held: held + 1, pending: cluster.self, acks: [] }, ...before);
}

/** Stage 2: halts the next lower process. If there is none, the process leads those that acknowledged. */
function continueStage2(
  cluster: Cluster<Stoller>,
  elec2: StollerElec2,
  ...before: readonly Effect<Stoller>[]
): Step<Stoller> {
  const election = numberOf(cluster, elec2);
  const pending = Math.max(...cluster.processes.filter((process) => process < elec2.pending));
  if (pending > Number.NEGATIVE_INFINITY) {
    return [{ ...elec2, pending }, ...before, send(pending, { type: "Halt", election }), setTimer("answer")];
  }
  const leader: StollerState = { role: "leader", held: elec2.held };
  return [leader, ...before, ...broadcast(elec2.acks, { type: "Leader", election }), setTimer("heartbeat")];
}

/** Stops and waits for the asker. Rejects if the process follows, or waits for, a higher one. */
function halt(
  cluster: Cluster<Stoller>,
  state: StollerState,
  asker: ProcessId,
  election: ElectionNumber,
): Step<Stoller> {
  if (superiorOf(state, cluster.self) > asker) return [state, send(asker, { type: "Rej", election })];
  return wait(state, asker, election, send(asker, { type: "Ack", election }));
}

/** Leaves the election to another process. */
function wait(
  state: StollerState,
  awaited: ProcessId,
  election: ElectionNumber | null,
  ...answer: readonly Effect<Stoller>[]
): Step<Stoller> {
  const { role, held } = state;
  const stopped = role === "wait" ? [] : [cancelTimer(timerOf[role])];
  return [{ role: "wait", held, awaited, election }, ...stopped, ...answer, setTimer("coordinator")];
}

/** Asks all lower processes whether they are normal. This is also the heartbeat. */
function askWhetherNormal(cluster: Cluster<Stoller>, state: StollerState): Step<Stoller> {
  const below = cluster.processes.filter((process) => process < cluster.self);
  const question: StollerMessage = { type: "NormQ", election: numberOf(cluster, state) };
  return [state, ...broadcast(below, question), setTimer("heartbeat")];
}

/**
 * Answers a leader's question. It answers NotNorm if it has no leader, a lower one, or the asker
 * from an older election.
 */
function reply(state: StollerState, asker: ProcessId, election: ElectionNumber): Step<Stoller> {
  if (state.role === "follower") {
    if (state.leader > asker) return [state];
    // The number also identifies the process that holds the election.
    if (state.election === election) return [state, setTimer("silence")];
  }
  if (state.role === "wait" && state.awaited > asker) return [state];
  return [state, send(asker, { type: "NotNorm", election })];
}

/** The process that this one follows or waits for, or itself if there is none. */
function superiorOf(state: StollerState, self: ProcessId): ProcessId {
  if (state.role === "follower") return state.leader;
  return state.role === "wait" ? state.awaited : self;
}

/** Whether a message answers the Halt that is waiting for an answer. */
function isAnswer(
  cluster: Cluster<Stoller>,
  elec2: StollerElec2,
  from: ProcessId,
  message: { readonly election: ElectionNumber },
): boolean {
  return elec2.pending === from && message.election === numberOf(cluster, elec2);
}

/** The number of the last election that this process has held. */
function numberOf({ processes, self }: Cluster<Stoller>, { held }: StollerState): ElectionNumber {
  return held * processes.length + processes.indexOf(self);
}

function leadershipOf(cluster: Cluster<Stoller>, state: StollerState): Leadership {
  if (state.role === "leader") return { leader: cluster.self, epoch: numberOf(cluster, state) };
  if (state.role === "follower") return { leader: state.leader, epoch: state.election };
  return { leader: null };
}

const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;

/** The pattern of a message of type `type` from a process that fits `from`. */
function receive<const T extends string, const F>(
  type: T,
  from: F,
): { readonly type: "receive"; readonly from: F; readonly message: { readonly type: T } } {
  return { type: "receive", from, message: { type } };
}
