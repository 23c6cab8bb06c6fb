/**
 * **Le Lann**: election in a ring in which every process learns all ids.
 *
 * *Idea.* Every process sends its id all the way round the ring, and notes the highest id that it
 * sees. Messages do not overtake each other, so when its own id returns, it has seen all others.
 * The highest one is elected. No announcement is needed, since all processes get the same result.
 * This takes exactly *n* × *n* messages, whatever the order of the ring.
 *
 * *Premises.* Ids are distinct. No message is lost, and none overtakes another on a link. No
 * process stops.
 *
 * *Source.* G. Le Lann, "Distributed systems: towards a formal approach", IFIP Congress 1977: the
 * election by which a ring replaces a lost token.
 */
import { match, P } from "ts-pattern";
import type { LeLann, LeLannState } from "../../../spec/algorithms/lelann/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { successor } from "../ring/ring.ts";

type Ring = Cluster<LeLann>;
type State = LeLannState;

/** Election in a ring by Le Lann: every process learns all ids, and the highest is elected. */
export const leLann: ProtocolWithDefaults<LeLann> = defineAlgorithm<LeLann>({
  name: "lelann",
  init: ({ self }) => ({ role: "collecting", highest: self }),

  step: (ring, state, event) =>
    match<[State, Event<LeLann>], Step<LeLann>>([state, event])
      .with([{ role: "collecting" }, { type: "start" }], () => [state, passOn(ring, ring.self)])
      .with([{ role: "collecting" }, id(ring.self)], ([{ highest }]) => [decide(ring, highest)])
      .with([P.any, id(ring.self)], () => [state])
      .with([P.any, id(P.number)], ([, { message }]) => [note(state, message.id), passOn(ring, message.id)])
      .otherwise(() => [state]),

  durable: () => null,
  leadership: ({ self }, state) => ({ leader: leaderOf(self, state) }),
  timers: () => ({}),
  hostRequirements: requirements.lelann,
  usesList: ["numbers", "places"],
});

/** The arrival of an id. */
const id = <const I>(id: I) => ({ type: "receive", message: { type: "id", id } }) as const;

/** Sends an id to the next process. */
function passOn({ processes, self }: Ring, id: ProcessId) {
  return send(successor(processes, self), { type: "id", id } as const);
}

/** Notes an id if it is the highest so far and the process is still collecting. */
function note(state: State, id: ProcessId): State {
  return state.role === "collecting" && id > state.highest ? { role: "collecting", highest: id } : state;
}

/** The own id has returned, so the process has seen all ids, and the highest is elected. */
function decide({ self }: Ring, highest: ProcessId): State {
  return highest === self ? { role: "elected" } : { role: "following", leader: highest };
}

/** The leader as this process knows it. */
function leaderOf(self: ProcessId, state: State): ProcessId | null {
  return match(state)
    .with({ role: "elected" }, () => self)
    .with({ role: "following" }, ({ leader }) => leader)
    .with({ role: "collecting" }, () => null)
    .exhaustive();
}
