/**
 * **Itai and Rodeh**: election in an anonymous ring, by random choice.
 *
 * *Idea.* Processes that are identical and deterministic stay identical forever. So each process
 * draws a random identity and sends it round the ring. A process that receives a higher identity
 * becomes passive. It drops lower ones, and marks equal ones as not unique. Messages count their
 * hops, so a process recognizes its own. If its identity returns and is unique, the process is
 * elected. If it is not unique, all processes that have drawn it draw again, in a new round. The
 * probability that this goes on forever is 0.
 *
 * *Randomness.* Reducers are deterministic, so the random choice comes from timers. There is one
 * for each identity, all with the same range, and the first one that runs out is drawn. If timers
 * are more precise than a tick, all identities are equally likely. If two run out at once, the host
 * chooses between them.
 *
 * *Premises.* All processes know the size of the ring. The paper proves that no algorithm can do
 * without. No message is lost, and no process stops. If no message overtakes another, rounds need
 * no numbers, and there are finitely many states.
 *
 * *Source.* A. Itai and M. Rodeh, "Symmetry breaking in distributed networks", Information and
 * Computation 88(1), 1990 (FOCS 1981), as described by the authors of the version without round
 * numbers: W. Fokkink and J. Pang, "Variations on Itai-Rodeh leader election for anonymous rings
 * and their analysis in PRISM", Journal of Universal Computer Science 12(8), 2006.
 */
import { match, P } from "ts-pattern";
import type {
  IdentityMessage,
  ItaiRodeh,
  ItaiRodehMessage,
  ItaiRodehState,
} from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { place, successor } from "../ring/ring.ts";

type Ring = Cluster<ItaiRodeh>;
type State = ItaiRodehState;
type Active = Extract<State, { readonly role: "active" }>;
type Drawing = Extract<State, { readonly role: "drawing" }>;

/** The parameters with which it runs and is checked, unless you give others. */
export const itaiRodehDefaults: ItaiRodeh["Parameters"] = { identities: 2, rounds: true, uncounted: 0 };

/**
 * Election in an anonymous ring by Itai and Rodeh: a process with the highest identity is elected
 * once no other has the same.
 */
export const itaiRodeh: ProtocolWithDefaults<ItaiRodeh> = defineAlgorithm<ItaiRodeh>({
  name: "itai-rodeh",
  init: (ring) => {
    checkParameters(ring);
    return { role: "drawing", round: 1, kept: [] };
  },

  step: (ring, state, event) =>
    match<[State, Event<ItaiRodeh>], Step<ItaiRodeh>>([state, event])
      .with([{ role: "drawing" }, { type: "start" }], () => [state, ...identities(ring).map(setTimer)])
      .with([{ role: "drawing" }, { type: "timeout" }], ([drawing, { timer }]) => draw(ring, drawing, timer))
      .with([P.any, arrival("identity")], ([, { message }]) => receive(ring, state, message))
      .with([P.any, arrival("elected")], ([, { message }]) => hearOfTheElected(ring, state, message.hops))
      .otherwise(() => [state]),

  durable: () => null,
  leadership: (ring, state) => ({ leader: leaderOf(ring, state) }),
  timers: (ring) => Object.fromEntries(identities(ring).map((identity) => [identity, [1, 2]])),
  hostRequirements: requirements.itaiRodeh,
  usesList: ["places"],
  defaults: itaiRodehDefaults,
});

const arrival = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;

/** Draws the identity whose timer ran out first, sends it, and handles the messages that arrived before. */
function draw(ring: Ring, { round, kept }: Drawing, timer: ItaiRodeh["Timer"]): Step<ItaiRodeh> {
  const identity = identities(ring).indexOf(timer) + 1;
  const others = identities(ring).filter((other) => other !== timer);
  const own: IdentityMessage = { type: "identity", identity, round, hops: 1, unique: true };
  const drawn: Step<ItaiRodeh> = [{ role: "active", round, identity }, ...others.map(cancelTimer), on(ring, own)];
  return kept.reduce<Step<ItaiRodeh>>(([state, ...effects], message) => {
    const [next, ...more] = receive(ring, state, message);
    return [next, ...effects, ...more];
  }, drawn);
}

/** Handles an identity according to the role of the process. */
function receive(ring: Ring, state: State, message: IdentityMessage): Step<ItaiRodeh> {
  return match<State, Step<ItaiRodeh>>(state)
    .with({ role: "drawing" }, (drawing) => keep(ring, drawing, message))
    .with({ role: "active" }, (active) => compare(ring, active, message))
    .with({ role: "elected" }, () => [state])
    .otherwise(() => [state, ...passOn(ring, message)]);
}

/** Keeps an identity of the same round until this process has drawn its own. Duplicates are kept once. */
function keep(ring: Ring, state: Drawing, message: IdentityMessage): Step<ItaiRodeh> {
  if (message.round < state.round) return [state];
  if (message.round > state.round) return giveWay(ring, message, identities(ring));
  const isKept = state.kept.some(({ identity, hops }) => identity === message.identity && hops === message.hops);
  return isKept ? [state] : [{ ...state, kept: [...state.kept, message] }];
}

/** Compares by round, then by identity. An equal identity is the process's own if it has come all the way round. */
function compare(ring: Ring, state: Active, message: IdentityMessage): Step<ItaiRodeh> {
  const order = message.round - state.round || message.identity - state.identity;
  if (order > 0) return giveWay(ring, message, []);
  if (order < 0) return [state];
  if (message.hops < size(ring)) return [state, ...passOn(ring, { ...message, unique: false })];
  return message.unique ? win(ring) : drawAgain(ring, state);
}

/** A process that receives a higher identity becomes passive, and does not draw again. */
function giveWay(ring: Ring, message: IdentityMessage, armed: readonly ItaiRodeh["Timer"][]): Step<ItaiRodeh> {
  return [{ role: "passive" }, ...armed.map(cancelTimer), ...passOn(ring, message)];
}

/** No other process has drawn the same identity, so the process is elected and announces this. */
function win(ring: Ring): Step<ItaiRodeh> {
  return [{ role: "elected" }, on(ring, { type: "elected", hops: 1 })];
}

/** Other processes have drawn the same identity, so all of them draw again. */
function drawAgain(ring: Ring, { round }: Active): Step<ItaiRodeh> {
  const next = ring.parameters.rounds ? round + 1 : round;
  return [{ role: "drawing", round: next, kept: [] }, ...identities(ring).map(setTimer)];
}

/** Notes the distance to the elected process, and forwards the announcement once round the ring. */
function hearOfTheElected(ring: Ring, state: State, hops: number): Step<ItaiRodeh> {
  if (hops === size(ring) || state.role === "elected") return [state];
  const isNews = state.role !== "following" || state.distance !== hops;
  const armed = state.role === "drawing" ? identities(ring) : [];
  return [
    isNews ? { role: "following", distance: hops } : state,
    ...armed.map(cancelTimer),
    ...passOn(ring, { type: "elected", hops }),
  ];
}

/** Forwards a message, but at most once round the ring. */
function passOn(ring: Ring, message: ItaiRodehMessage): readonly Effect<ItaiRodeh>[] {
  return message.hops < size(ring) ? [on(ring, { ...message, hops: message.hops + 1 })] : [];
}

function on({ processes, self }: Ring, message: ItaiRodehMessage): Effect<ItaiRodeh> {
  return send(successor(processes, self), message);
}

/** The size of the ring, as the processes know it. */
function size({ processes, parameters }: Ring): number {
  return processes.length - parameters.uncounted;
}

/** The timers that draw an identity. */
function identities({ parameters }: Ring): readonly ItaiRodeh["Timer"][] {
  return Array.from({ length: parameters.identities }, (_, index): ItaiRodeh["Timer"] => `identity ${index + 1}`);
}

/** The leader, from its distance. Only an observer can do this, since the processes know no names. */
function leaderOf({ processes, self }: Ring, state: State): ProcessId | null {
  return match(state)
    .with({ role: "elected" }, () => self)
    .with(
      { role: "following" },
      ({ distance }) => processes.at((place(processes, self) - distance) % processes.length)!,
    )
    .otherwise(() => null);
}

/**
 * Requires two identities or more, since with one all processes would stay identical, and a known
 * ring size of at least 1.
 */
function checkParameters({ processes, parameters: { identities, uncounted } }: Ring): void {
  if (!Number.isInteger(identities) || identities < 2)
    throw new RangeError(`itai-rodeh: ${identities} identities to draw from; give an integer of at least 2`);
  if (!Number.isInteger(uncounted) || uncounted < 0 || uncounted >= processes.length)
    throw new RangeError(
      `itai-rodeh: ${uncounted} of ${processes.length} processes are not counted; give an integer from 0 to ${processes.length - 1}`,
    );
}
