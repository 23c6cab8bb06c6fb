/**
 * **Dolev, Klawe and Rodeh**: election in a unidirectional ring with *n* log *n* messages.
 *
 * *Idea.* Every active process has a value, at first its own id. In each phase it learns the values
 * of the two active processes before it. If the nearer one's value is the highest of the three, the
 * process takes this value and stays active. Otherwise it becomes passive. So at most half of the
 * processes stay active, and the highest value is never lost. A process that receives its own value
 * is the only active one. It announces the process with this id as the leader.
 *
 * *Premises.* Ids are distinct, no message is lost, and none overtakes another. No process stops.
 *
 * *Source.* D. Dolev, M. Klawe and M. Rodeh, "An O(n log n) unidirectional distributed algorithm
 * for extrema finding in a circle", Journal of Algorithms 3(3), 1982: the simple algorithm, with
 * its two messages M1 and M2. It is implemented from the abstract and from descriptions by other
 * authors. Its three steps are called A0 to A2 here. G. L. Peterson found the same algorithm at the
 * same time ("An O(n log n) unidirectional algorithm for the circular extrema problem", TOPLAS
 * 4(4), 1982).
 */
import { match, P } from "ts-pattern";
import type {
  DolevKlaweRodeh,
  DolevKlaweRodehMessage,
  DolevKlaweRodehState,
} from "../../../spec/algorithms/dolev-klawe-rodeh/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { successor } from "../ring/ring.ts";

type Ring = Cluster<DolevKlaweRodeh>;
type State = DolevKlaweRodehState;

/** Election in a ring by Dolev, Klawe and Rodeh: the process with the highest id is elected. */
export const dolevKlaweRodeh: ProtocolWithDefaults<DolevKlaweRodeh> = defineAlgorithm<DolevKlaweRodeh>({
  name: "dolev-klawe-rodeh",
  init: ({ self }) => ({ role: "active", maximum: self, left: null }),

  step: (ring, state, event) =>
    match<[State, Event<DolevKlaweRodeh>], Step<DolevKlaweRodeh>>([state, event])
      .with([active, { type: "start" }], ([{ maximum }]) => [state, on(ring, { type: "M1", value: maximum })])
      .with([active, value("M1")], ([process, { message }]) => hearOfLeft(ring, process, message.value))
      .with([{ ...active, left: P.number }, value("M2")], ([process, { message }]) =>
        compare(ring, process, message.value),
      )
      .with([passing, value(P.union("M1", "M2"))], ([, { message }]) => [state, on(ring, message)])
      .with([P.any, elected], ([, { message }]) => hearOfTheHighest(ring, state, message.leader))
      .otherwise(() => [state]),

  durable: () => null,
  leadership: ({ self }, state) => ({ leader: leaderOf(self, state) }),
  timers: () => ({}),
  hostRequirements: requirements.dolevKlaweRodeh,
  usesList: ["numbers", "places"],
});

const active = { role: "active" } as const;

/** A process without a value: it forwards what it receives. */
const passing = { role: P.not("active") } as const;

/** The arrival of a value. */
const value = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;

/** The arrival of the announcement. */
const elected = { type: "receive", message: { type: "elected" } } as const;

type Active = Extract<State, { readonly role: "active" }>;

/** A1: forwards the value of the previous active process. If it is its own value, no other process is active. */
function hearOfLeft(ring: Ring, state: Active, left: ProcessId): Step<DolevKlaweRodeh> {
  if (left === state.maximum) return hearOfTheHighest(ring, state, left);
  return [{ ...state, left }, on(ring, { type: "M2", value: left })];
}

/**
 * A2: if the previous active process has a higher value than both of its neighbours, takes this
 * value and stays active.
 */
function compare(
  ring: Ring,
  { maximum, left }: Active & { readonly left: ProcessId },
  beforeLeft: ProcessId,
): Step<DolevKlaweRodeh> {
  if (left < beforeLeft || left < maximum) return [{ role: "passive" }];
  return [{ role: "active", maximum: left, left: null }, on(ring, { type: "M1", value: left })];
}

/** Notes the leader and forwards the announcement, unless the process knows it already. */
function hearOfTheHighest(ring: Ring, state: State, leader: ProcessId): Step<DolevKlaweRodeh> {
  if (leaderOf(ring.self, state) === leader) return [state];
  const next: State = leader === ring.self ? { role: "elected" } : { role: "following", leader };
  return [next, on(ring, { type: "elected", leader })];
}

/** Sends a message to the next process. */
function on({ processes, self }: Ring, message: DolevKlaweRodehMessage) {
  return send(successor(processes, self), message);
}

/** The leader as this process knows it. */
function leaderOf(self: ProcessId, state: State): ProcessId | null {
  return match(state)
    .with({ role: "elected" }, () => self)
    .with({ role: "following" }, ({ leader }) => leader)
    .otherwise(() => null);
}
