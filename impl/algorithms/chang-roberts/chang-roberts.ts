/**
 * **Chang and Roberts**: election in a ring in which only the highest id gets all the way round.
 *
 * *Idea.* Every candidate sends its id round the ring. A candidate that receives a higher id
 * forwards it and has lost. It drops lower ids. So no id passes a higher candidate, and an id that
 * returns to its own process is the highest. If the order of the ring is random, this takes about
 * *n* log *n* messages on average, since most ids are dropped early. The worst case is *n* (*n* +
 * 1) / 2 messages, if ids decrease along the ring.
 *
 * *Premises.* Ids are distinct, and each process can reach its successor. A leader is elected if no
 * process stops and no message is lost. Even without these two premises, no wrong process is
 * elected.
 *
 * *Source.* E. Chang and R. Roberts, "An improved algorithm for decentralized extrema-finding in
 * circular configurations of processes", CACM 22(5), 1979. The paper leaves open whether the others
 * learn the result: see `announce`.
 */
import { match, P } from "ts-pattern";
import type {
  ChangRoberts,
  ChangRobertsMessage,
  ChangRobertsState,
} from "../../../spec/algorithms/chang-roberts/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { hearOfTheElected } from "../ring/news.ts";
import { successor } from "../ring/ring.ts";

type State = ChangRobertsState;

/** The parameters with which it runs and is checked, unless you give others. */
export const changRobertsDefaults: ChangRoberts["Parameters"] = { initiators: null, announce: true };

/** Election in a ring by Chang and Roberts: the highest process that takes part is elected. */
export const changRoberts: ProtocolWithDefaults<ChangRoberts> = defineAlgorithm<ChangRoberts>({
  name: "chang-roberts",
  init: (cluster) => ({ role: isInitiator(cluster) ? "candidate" : "lost" }),

  step: (cluster, state, event) =>
    match<[State, Event<ChangRoberts>], Step<ChangRoberts>>([state, event])
      .with([{ role: "candidate" }, { type: "start" }], () => [state, send(next(cluster), ownId(cluster))])
      .with([racing, id(P.number.gt(cluster.self))], ([, { message }]) => [lost, send(next(cluster), message)])
      .with([racing, id(P.number.lt(cluster.self))], () => [state])
      .with([{ role: "candidate" }, id(cluster.self)], () => win(cluster))
      .with([beaten, id(P.number)], ([, { message }]) => [state, send(next(cluster), message)])
      .with([P.any, elected(P.number)], ([, { message }]) => hearOfTheElected(cluster, state, message.leader))
      .otherwise(() => [state]),

  durable: () => null,
  leadership: (cluster, state) => ({ leader: leaderOf(cluster, state) }),
  timers: () => ({}),
  hostRequirements: requirements.changRoberts,
  usesList: ["numbers", "places"],
  namesInParameters: { initiators: "values" },
  defaults: changRobertsDefaults,
});

/** A candidate, or the elected process: it drops lower ids. */
const racing = { role: P.union("candidate", "elected") } as const;

/** A process that is not a candidate, or has lost: it forwards every id. */
const beaten = { role: P.union("lost", "following") } as const;

const lost: State = { role: "lost" };

/** The arrival of an id. */
const id = <const I>(id: I) => ({ type: "receive", message: { type: "id", id } }) as const;

/** The arrival of the announcement. */
const elected = <const L>(leader: L) => ({ type: "receive", message: { type: "elected", leader } }) as const;

/** The own id has returned, so the process is elected. It announces this if `announce` is on. */
function win(cluster: Cluster<ChangRoberts>): Step<ChangRoberts> {
  const state: State = { role: "elected" };
  if (!cluster.parameters.announce) return [state];
  return [state, send(next(cluster), { type: "elected", leader: cluster.self })];
}

/** The leader as this process knows it. */
function leaderOf({ self }: Cluster<ChangRoberts>, state: State): ProcessId | null {
  return match(state)
    .with({ role: "elected" }, () => self)
    .with({ role: "following" }, ({ leader }) => leader)
    .otherwise(() => null);
}

/** The message with a candidate's own id. */
function ownId({ self }: Cluster<ChangRoberts>): ChangRobertsMessage {
  return { type: "id", id: self };
}

/** The successor, the only process to which this one sends. */
function next({ processes, self }: Cluster<ChangRoberts>): ProcessId {
  return successor(processes, self);
}

/** Whether this process takes part from the beginning. */
function isInitiator({ self, parameters }: Cluster<ChangRoberts>): boolean {
  return parameters.initiators?.includes(self) ?? true;
}
