/**
 * **Hirschberg and Sinclair**: election in a bidirectional ring with *n* log *n* messages.
 *
 * *Idea.* A candidate sends its value 1 place in both directions, then 2, then 4, as long as no
 * process on the way is higher. A process that receives a higher value than its own has lost. A
 * process that is still a candidate after phase *i* is the highest within 2^*i* places. So there
 * are fewer candidates as messages travel farther, and no phase takes more than 8*n* messages. A
 * process whose value returns from all the way round is elected.
 *
 * *Premises.* Ids are distinct, and each process can reach both neighbours. A leader is elected if
 * no process stops and no message is lost. Even without these two premises, no wrong process is
 * elected. Messages may overtake each other.
 *
 * *Source.* D. S. Hirschberg and J. B. Sinclair, "Decentralized extrema-finding in circular
 * configurations of processors", CACM 23(11), 1980. Two details are added: a reply contains its
 * phase, so that duplicates do no harm, and the elected process announces itself.
 */
import { match, P } from "ts-pattern";
import type {
  Direction,
  HirschbergSinclair,
  HirschbergSinclairMessage,
  HirschbergSinclairState,
} from "../../../spec/algorithms/hirschberg-sinclair/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { hearOfTheElected } from "../ring/news.ts";
import { predecessor, successor } from "../ring/ring.ts";

type Ring = Cluster<HirschbergSinclair>;
type State = HirschbergSinclairState;
type Message<T extends HirschbergSinclairMessage["type"]> = Extract<HirschbergSinclairMessage, { readonly type: T }>;

/** Election in a ring by Hirschberg and Sinclair: the process whose value gets all the way round is elected. */
export const hirschbergSinclair: ProtocolWithDefaults<HirschbergSinclair> = defineAlgorithm<HirschbergSinclair>({
  name: "hirschberg-sinclair",
  init: () => ({ role: "candidate", maxnum: 1, replied: null }),

  step: (ring, state, event) =>
    match<[State, Event<HirschbergSinclair>], Step<HirschbergSinclair>>([state, event])
      .with([candidate, { type: "start" }], ([{ maxnum }]) => [state, ...sendBoth(ring, maxnum)])
      .with([P.any, from(P.number.lt(ring.self))], ([, { message }]) => [state, refuse(ring, message)])
      .with([P.any, from(P.number.gt(ring.self))], ([, { message }]) => [giveWay(state), letPass(ring, message)])
      .with([{ role: P.not("won") }, from(ring.self)], () => win(ring))
      .with([candidate, reply("ok", ring.self)], ([candidate, { message }]) => countReply(ring, candidate, message))
      .with([candidate, reply("no", ring.self)], () => [lost])
      .with([P.any, reply(P.union("ok", "no"), ring.self)], () => [state])
      .with([P.any, reply(P.union("ok", "no"), P.number)], ([, { message }]) => [state, on(ring, message)])
      .with([P.any, elected], ([, { message }]) => hearOfTheElected(ring, state, message.leader))
      .otherwise(() => [state]),

  durable: () => null,
  leadership: ({ self }, state) => ({ leader: leaderOf(self, state) }),
  timers: () => ({}),
  hostRequirements: requirements.hirschbergSinclair,
  usesList: ["numbers", "places"],
});

const candidate = { role: "candidate" } as const;
const lost: State = { role: "lost" };

/** The arrival of a value that travels away from its process. */
const from = <const I>(value: I) => ({ type: "receive", message: { type: "from", value } }) as const;

/** The arrival of a reply that travels back to the process with this value. */
const reply = <const T, const I>(type: T, value: I) => ({ type: "receive", message: { type, value } }) as const;

/** The arrival of the announcement. */
const elected = { type: "receive", message: { type: "elected" } } as const;

/** The paper's *sendboth*: sends the candidate's value `maxnum` places in both directions. */
function sendBoth(ring: Ring, maxnum: number) {
  const value = { type: "from", value: ring.self, num: 0, maxnum } as const;
  return [on(ring, { ...value, direction: "forward" }), on(ring, { ...value, direction: "backward" })] as const;
}

/** The paper's *sendpass*: forwards a message in its direction. */
function on(ring: Ring, message: Exclude<HirschbergSinclairMessage, Message<"elected">>) {
  return send(neighbour(ring, message.direction), message);
}

/** The paper's *sendecho* of a *no*: rejects a value that is lower than this process's own. */
function refuse(ring: Ring, { value, direction }: Message<"from">) {
  return on(ring, { type: "no", value, direction: opposite(direction) });
}

/** A candidate that receives a higher value has lost. */
function giveWay(state: State): State {
  return state.role === "candidate" ? lost : state;
}

/** Forwards a higher value, or replies *ok* if it has travelled its full distance. */
function letPass(ring: Ring, message: Message<"from">) {
  const { value, maxnum, direction } = message;
  const num = message.num + 1;
  if (num < maxnum) return on(ring, { ...message, num });
  return on(ring, { type: "ok", value, maxnum, direction: opposite(direction) });
}

/** A candidate with an *ok* of this phase from both sides begins the next phase, with twice the distance. */
function countReply(
  ring: Ring,
  state: Extract<State, { role: "candidate" }>,
  { maxnum, direction }: Message<"ok">,
): Step<HirschbergSinclair> {
  if (maxnum !== state.maxnum || direction === state.replied) return [state];
  if (state.replied === null) return [{ ...state, replied: direction }];
  return [{ role: "candidate", maxnum: 2 * maxnum, replied: null }, ...sendBoth(ring, 2 * maxnum)];
}

/** The own value has returned from all the way round, so the process is elected and announces this. */
function win(ring: Ring): Step<HirschbergSinclair> {
  return [{ role: "won" }, send(neighbour(ring, "forward"), { type: "elected", leader: ring.self })];
}

/** The neighbour in a direction. */
function neighbour({ processes, self }: Ring, direction: Direction): ProcessId {
  return direction === "forward" ? successor(processes, self) : predecessor(processes, self);
}

function opposite(direction: Direction): Direction {
  return direction === "forward" ? "backward" : "forward";
}

/** The leader as this process knows it. */
function leaderOf(self: ProcessId, state: State): ProcessId | null {
  return match(state)
    .with({ role: "won" }, () => self)
    .with({ role: "following" }, ({ leader }) => leader)
    .otherwise(() => null);
}
