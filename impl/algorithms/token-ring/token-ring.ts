/**
 * **Token ring**: the process that receives the token leads. If it falls silent, the next one in
 * the ring takes over.
 *
 * *Idea.* The first process of the ring makes a token and gives it to its successor. A process that
 * receives a token leads, and sends heartbeats to all others from then on. If the leader falls
 * silent, the next process in the ring makes a new token. The leader's heartbeat also acknowledges
 * the token, so there are only two types of messages.
 *
 * *Mechanisms.* Tokens get lost, and processes crash. If a token only seemed lost, replacing it
 * creates a second one. Each mechanism against this is a parameter, so that you can see its effect.
 *
 * - `generations` distinguish tokens by a number. Each number belongs to one process, as with
 *   ballots in Paxos: 1 to the first process, 2 to the second, and so on round the ring. Its owner
 *   uses it once, for one receiver; a repeated attempt gets a new number. So a generation has at
 *   most one leader, on any network. The newest generation that a process has seen is durable, and
 *   older ones are ignored.
 * - `skip` passes over a process that does not take the token. If an attempt has come all the way
 *   round, the maker of the token leads itself.
 * - `regenerate` lets all processes watch the leader, not only its successor. Processes farther
 *   behind the leader wait longer, so that one acts at a time.
 *
 * *Premises.* One leader per generation requires that disks are not wiped. One leader at a time
 * requires that processes answer in time, and that there is no partition.
 *
 * *Source.* A token for the right to lead: G. Le Lann, "Distributed systems: towards a formal
 * approach", IFIP Congress 1977, which also replaces a lost token by an election. Numbers that
 * belong to their maker: L. Lamport, "The part-time parliament", TOCS 16(2), 1998, section 2.2.
 */
import { match, P } from "ts-pattern";
import type { TokenRing, TokenRingState, TokenRingTimer } from "../../../spec/algorithms/token-ring/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Ticks } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { distance, successor } from "../ring/ring.ts";

type Ring = Cluster<TokenRing>;
type State = TokenRingState;

/** The parameters with which it runs and is checked, unless you give others. */
export const tokenRingDefaults: TokenRing["Parameters"] = { generations: true, skip: true, regenerate: true };

/** Election by a token: the process that receives it leads, and the next one in the ring succeeds it. */
export const tokenRing: ProtocolWithDefaults<TokenRing> = defineAlgorithm<TokenRing>({
  name: "token-ring",
  init: (_ring, generation = 0) => ({ role: "waiting", generation }),

  step: (ring, state, event) =>
    match<[State, Event<TokenRing>], Step<TokenRing>>([state, event])
      .with([{ role: "waiting" }, { type: "start" }], () => begin(ring, state))
      .with([P.any, arrival("token")], ([, { message }]) => receiveToken(ring, state, message.generation))
      .with([P.any, arrival("heartbeat")], ([, { from, message }]) => hear(ring, state, from, message.generation))
      .with([{ role: "leading" }, timeout("heartbeat")], () => enter(ring, state, ...announcement(ring, state)))
      .with([{ role: "passing" }, timeout("acknowledgement")], ([{ to }]) => passTokenOn(ring, state, to))
      .with([{ role: P.not("leading") }, timeout(silence)], () => passTokenOn(ring, state, ring.self))
      .otherwise(() => [state]),

  durable: ({ generation }) => generation,
  leadership: (ring, state) => leadershipOf(ring, state),
  // An acknowledgement may take two ticks. So if the first heartbeat is lost, the second one still arrives in time.
  timers: ({ processes }) => ({ heartbeat: 1, acknowledgement: 2, ...silences(processes.length) }),
  hostRequirements: requirements.tokenRing,
  usesList: ["places"],
  defaults: tokenRingDefaults,
});

const arrival = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;
const silence = P.string.startsWith("silence ");

/** The first process makes the first token. Others, and a process that restarts, wait for a leader. */
function begin(ring: Ring, state: State): Step<TokenRing> {
  const isFirst = ring.self === ring.processes[0] && state.generation === 0;
  return isFirst ? passTokenOn(ring, state, ring.self) : enter(ring, state);
}

/** Sends a new token to the process after `last`. If that is the process itself, it leads. */
function passTokenOn(ring: Ring, { generation }: State, last: ProcessId): Step<TokenRing> {
  const token = { type: "token", generation: next(ring, generation) } as const;
  const to = successor(ring.processes, last);
  if (to === ring.self) return lead(ring, token.generation);
  return enter(ring, { role: "passing", generation: token.generation, to }, send(to, token));
}

/**
 * A process that receives a token leads. With generations, it ignores tokens that are not newer
 * than the newest it has seen.
 */
function receiveToken(ring: Ring, state: State, generation: number): Step<TokenRing> {
  if (ring.parameters.generations && generation <= state.generation) return [state];
  return insteadOf(ring, state, lead(ring, generation));
}

/** Leads, and announces this to all others. */
function lead(ring: Ring, generation: number): Step<TokenRing> {
  const leading: State = { role: "leading", generation };
  return enter(ring, leading, ...announcement(ring, leading));
}

/** Follows the sender of a heartbeat, unless it is from an older generation. */
function hear(ring: Ring, state: State, leader: ProcessId, generation: number): Step<TokenRing> {
  if (generation < state.generation) return [state];
  const isNews = state.role !== "following" || state.leader !== leader || state.generation !== generation;
  return insteadOf(ring, state, enter(ring, isNews ? { role: "following", generation, leader } : state));
}

/** A leader's heartbeat to all others. */
function announcement({ processes, self }: Ring, { generation }: State): readonly Effect<TokenRing>[] {
  const others = processes.filter((process) => process !== self);
  return broadcast(others, { type: "heartbeat", generation });
}

/** The number of a new token: the next one that belongs to this process. */
function next({ processes, self, parameters }: Ring, generation: number): number {
  if (!parameters.generations) return generation;
  const owner = processes.at((generation - 1) % processes.length)!;
  return generation + distance(processes, owner, self);
}

/** Enters a state and sets its timer. */
function enter(ring: Ring, state: State, ...effects: readonly Effect<TokenRing>[]): Step<TokenRing> {
  const timer = timerOf(ring, state);
  return timer === null ? [state, ...effects] : [state, setTimer(timer), ...effects];
}

/** Cancels the timer of `state` if a step replaced this state before the timer ran out. */
function insteadOf(ring: Ring, state: State, [after, ...effects]: Step<TokenRing>): Step<TokenRing> {
  const timer = timerOf(ring, state);
  return timer === null || timer === timerOf(ring, after)
    ? [after, ...effects]
    : [after, cancelTimer(timer), ...effects];
}

/** The timer of a state: one or none. */
function timerOf(ring: Ring, state: State): TokenRingTimer | null {
  const { skip, regenerate } = ring.parameters;
  return match<State, TokenRingTimer | null>(state)
    .with({ role: "leading" }, () => "heartbeat")
    .with({ role: "following" }, ({ leader }) =>
      regenerate || isNext(ring, leader) ? silenceAfter(ring, leader) : null,
    )
    .with({ role: "passing" }, ({ to }) => (skip ? "acknowledgement" : regenerate ? silenceAfter(ring, to) : null))
    .with({ role: "waiting" }, () => (regenerate ? silenceAfter(ring, ring.processes[0]!) : null))
    .exhaustive();
}

/**
 * The timer of a process that watches `leader`. Each process in the ring has a different one, so
 * that one acts at a time.
 */
function silenceAfter({ processes, self }: Ring, leader: ProcessId): TokenRingTimer {
  return `silence ${distance(processes, leader, self)}`;
}

/** Whether this process is the successor of `leader`. */
function isNext({ processes, self }: Ring, leader: ProcessId): boolean {
  return successor(processes, leader) === self;
}

/**
 * The durations of the timers that watch the leader: 3 ticks for its successor, and 2 more for each
 * place farther.
 *
 * @remarks
 * Three ticks outlast one lost heartbeat. Skipping a process takes two ticks. So the maker of a
 * token reaches the next process before that one makes a token, too.
 */
function silences(size: number): Readonly<Record<`silence ${number}`, Ticks>> {
  return Object.fromEntries(Array.from({ length: size }, (_, index) => [`silence ${index + 1}`, 3 + 2 * index]));
}

/** The leader as this process knows it. Without generations there are no epochs. */
function leadershipOf({ self, parameters }: Ring, state: State): Leadership {
  const leader = match(state)
    .with({ role: "leading" }, () => self)
    .with({ role: "following" }, ({ leader }) => leader)
    .otherwise(() => null);
  return parameters.generations ? { leader, epoch: state.generation } : { leader };
}
