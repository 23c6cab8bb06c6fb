/**
 * Garcia-Molina's original Bully algorithm: the highest process that is up halts all others before
 * it leads them.
 *
 * An election has two parts. First, a process asks all higher processes whether they are there. If
 * one answers, it leaves the election to that one. If none answers, it halts all lower processes:
 * each stops its work, even if it has another leader. Then it tells the halted processes who their
 * new coordinator is, and finally that they are ready. So no process works for the old leader when
 * the new one begins. `interregnum/bully` is the simplified algorithm of textbooks, without
 * halting.
 *
 * Premises: no message is lost, each is answered before the timer `answer` runs out, and no process
 * pauses. So a process that does not answer is down.
 *
 * Source: Hector Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
 * Computers C-31(1), 1982, Appendix I. Differences:
 *
 * - Instead of calls with a time-out there are messages and a timer. All processes are called at
 *   once, not one after the other.
 * - In the paper, a process keeps its status while it asks the higher ones. Here, it has no
 *   coordinator from then on.
 * - The work of the members (the paper's d) is left to the application.
 */
import { match, P } from "ts-pattern";
import type {
  GarciaMolina,
  GarciaMolinaCall,
  GarciaMolinaReorganizer,
  GarciaMolinaState,
} from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";

/** Garcia-Molina's Bully algorithm as a pure reducer. */
export const garciaMolina: ProtocolWithDefaults<GarciaMolina> = defineAlgorithm<GarciaMolina>({
  name: "garcia-molina",
  // Recovery: a process starts as a candidate. The `start` event begins the election.
  init: () => ({ role: "candidate" }),
  step,
  durable: () => null,
  leadership: leadershipOf,
  // An election takes one tick for each process that is down.
  timers: ({ processes: { length } }) => ({ answer: 1, check: 1, silence: Math.max(3, length) }),
  hostRequirements: requirements.garciaMolina,
  usesList: ["numbers"],
});

/**
 * The timers of each role. A process that knows its coordinator has `answer` while it asks whether
 * that one is there.
 */
const timersOf = {
  candidate: ["answer"],
  halting: ["answer"],
  reorganizer: ["answer"],
  coordinator: ["check"],
  halted: ["silence"],
  reorganized: ["silence", "answer"],
  member: ["silence", "answer"],
} as const;

function step(
  cluster: Cluster<GarciaMolina>,
  state: GarciaMolinaState,
  event: Event<GarciaMolina>,
): Step<GarciaMolina> {
  const led = { role: P.union("reorganized", "member") } as const;
  return (
    match<[GarciaMolinaState, Event<GarciaMolina>], Step<GarciaMolina>>([state, event])
      .with([P._, { type: "start" }], () => elect(cluster, state))
      .with([{ role: "candidate" }, timeout("answer")], () => haltNext(cluster, state, cluster.self, []))
      .with([{ role: "halting" }, timeout("answer")], ([{ pending, up }]) => haltNext(cluster, state, pending, up))
      // A process that had halted is down again, so hold another election.
      .with([{ role: "reorganizer" }, timeout("answer")], () => elect(cluster, state))
      .with([{ role: "coordinator" }, timeout("check")], () => check(cluster, state))
      .with([{ role: "halted" }, timeout("silence")], () => elect(cluster, state))
      .with([led, timeout("silence")], ([{ coordinator }]) => [
        state,
        send(coordinator, { type: "AreYouThere" }),
        setTimer("answer"),
      ])
      .with([led, timeout("answer")], () => elect(cluster, state))

      .with([P._, receive("Halt")], ([, { from }]) => halt(state, from, answer(from, "Halt")))
      .with([{ role: "halted" }, receive("NewCoordinator")], ([{ by }, { from }]) =>
        by === from
          ? [{ role: "reorganized", coordinator: from }, answer(from, "NewCoordinator"), setTimer("silence")]
          : [state, answer(from, "NewCoordinator")],
      )
      .with([{ role: "reorganized" }, receive("Ready")], ([{ coordinator }, { from }]) =>
        coordinator === from
          ? [{ role: "member", coordinator }, answer(from, "Ready"), ...hear()]
          : [state, answer(from, "Ready")],
      )
      .with([P._, receive(P.union("AreYouThere", "NewCoordinator", "Ready"))], ([, { from, message }]) => [
        state,
        answer(from, message.type),
      ])

      .with([{ role: "candidate" }, answerTo("AreYouThere")], () => halt(state, null))
      .with([led, answerTo("AreYouThere")], () => [state, ...hear()])
      .with([{ role: "halting" }, answerTo("Halt")], ([{ pending, up }, { from }]) =>
        from === pending ? haltNext(cluster, state, pending, [...up, from]) : [state],
      )
      .with([{ role: "reorganizer" }, answerTo(P._)], ([reorganizer, { from, message }]) =>
        message.call === reorganizer.call ? countAnswer(reorganizer, from) : [state],
      )

      .with([{ role: "member" }, receive("AreYouNormal")], ([{ coordinator }, { from }]) =>
        coordinator === from ? [state, ...hear()] : [state],
      )
      .with([{ role: "coordinator" }, receive("AreYouNormal")], () => [state])
      .with([P._, receive("AreYouNormal")], ([, { from }]) => [state, send(from, { type: "NotNormal" })])
      .with([{ role: "coordinator" }, receive("NotNormal")], () => elect(cluster, state))

      // Everything else arrives too late or is for another role, so it is ignored.
      .otherwise(() => [state])
  );
}

/** Election, first part: asks all higher processes whether they are there. */
function elect(cluster: Cluster<GarciaMolina>, state: GarciaMolinaState): Step<GarciaMolina> {
  const above = cluster.processes.filter((process) => process > cluster.self);
  if (above.length === 0) return haltNext(cluster, state, cluster.self, []);
  return [{ role: "candidate" }, ...stopping(state), ...broadcast(above, { type: "AreYouThere" }), setTimer("answer")];
}

/**
 * Election, second part: halts the next process below `last`. If there is none, reorganizes the
 * processes that have halted.
 *
 * @remarks
 * The order matters: a higher process that has been halted can neither halt the lower ones nor
 * become their coordinator.
 */
function haltNext(
  { processes }: Cluster<GarciaMolina>,
  state: GarciaMolinaState,
  last: ProcessId,
  up: readonly ProcessId[],
): Step<GarciaMolina> {
  const below = processes.filter((process) => process < last);
  if (below.length === 0) return reorganize(state, "NewCoordinator", up);
  const pending = Math.max(...below);
  return [{ role: "halting", pending, up }, ...stopping(state), send(pending, { type: "Halt" }), setTimer("answer")];
}

/** Reorganization: the new coordinator calls all processes that have halted. If there are none, it leads at once. */
function reorganize(
  state: GarciaMolinaState,
  call: GarciaMolinaReorganizer["call"],
  up: readonly ProcessId[],
): Step<GarciaMolina> {
  if (up.length === 0) return lead(state);
  const reorganizer: GarciaMolinaState = { role: "reorganizer", call, up, pending: up };
  return [reorganizer, ...stopping(state), ...broadcast(up, { type: call }), setTimer("answer")];
}

/**
 * Reorganization: counts the answers to a call. After the last answer to NewCoordinator it calls
 * Ready, and after that it leads.
 */
function countAnswer(reorganizer: GarciaMolinaReorganizer, from: ProcessId): Step<GarciaMolina> {
  if (!reorganizer.pending.includes(from)) return [reorganizer];
  const pending = reorganizer.pending.filter((process) => process !== from);
  if (pending.length > 0) return [{ ...reorganizer, pending }];
  return reorganizer.call === "Ready" ? lead(reorganizer) : reorganize(reorganizer, "Ready", reorganizer.up);
}

/** Leads the reorganized processes. */
function lead(state: GarciaMolinaState): Step<GarciaMolina> {
  return [{ role: "coordinator" }, ...stopping(state), setTimer("check")];
}

/** Check: the coordinator asks from time to time whether all others work normally. */
function check({ processes, self }: Cluster<GarciaMolina>, state: GarciaMolinaState): Step<GarciaMolina> {
  const others = processes.filter((process) => process !== self);
  return [state, ...broadcast(others, { type: "AreYouNormal" }), setTimer("check")];
}

/** Stops all work, and leaves the election to another process. */
function halt(
  state: GarciaMolinaState,
  by: ProcessId | null,
  ...answers: readonly Effect<GarciaMolina>[]
): Step<GarciaMolina> {
  return [{ role: "halted", by }, ...stopping(state), ...answers, setTimer("silence")];
}

/** The process has heard from its coordinator, so it resets its timers. */
function hear(): readonly Effect<GarciaMolina>[] {
  return [cancelTimer("answer"), setTimer("silence")];
}

/** Cancels the timers of a role. */
function stopping({ role }: GarciaMolinaState): readonly Effect<GarciaMolina>[] {
  return timersOf[role].map((timer) => cancelTimer(timer));
}

function leadershipOf({ self }: Cluster<GarciaMolina>, state: GarciaMolinaState): Leadership {
  if (state.role === "coordinator") return { leader: self };
  return { leader: state.role === "member" ? state.coordinator : null };
}

/** The effect that answers a call. */
function answer(to: ProcessId, call: GarciaMolinaCall): Effect<GarciaMolina> {
  return send(to, { type: "Answer", call });
}

const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;
const receive = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
const answerTo = <const C>(call: C) => ({ type: "receive", message: { type: "Answer", call } }) as const;
