/** The lease of version 0.1.0-79de08a. A tenure counted from the answer, so a late answer could give two leaders. */
import { match, P } from "ts-pattern";
import { decide } from "../../../impl/algorithms/lease/grantor.ts";
import { lease } from "../../../impl/algorithms/lease/lease.ts";
import { toGrantor } from "../../../impl/algorithms/lease/to-grantor.ts";
import type {
  Lease,
  LeaseGrantor,
  LeaseMessage,
  LeaseState,
  LeaseTimer,
} from "../../../spec/algorithms/lease/vocabulary.ts";
import { cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

type Member = Exclude<LeaseState, LeaseGrantor>;

export const earlierLease: Protocol<Lease> = {
  ...lease,
  init: (cell, durable) => lease.init(cell, cell.self === cell.processes[0] ? durable : undefined),
  step: (cell, state, event) => (state.role === "grantor" ? grant(cell, state, event) : compete(cell, state, event)),
  durable: (state) => (state.role === "grantor" ? lease.durable(state) : null),
  timers: () => ({ renewal: 1, answer: 1, patience: 2, tenure: 4, lease: 6 }) as ReturnType<typeof lease.timers>,
};

/** A holder that asked again got a new lease at once. */
function grant(cell: Cluster<Lease>, state: LeaseGrantor, event: Event<Lease>): Step<Lease> {
  const isAskedByHolder = event.type === "receive" && event.message.type === "ask" && event.from === state.holder;
  return isAskedByHolder ? decide(state, event.from, event.from) : lease.step(cell, state, event);
}

function compete(cell: Cluster<Lease>, state: Member, event: Event<Lease>): Step<Lease> {
  const { epoch } = state;
  const leader = "leader" in state ? state.leader : null;
  const ask = (gone: ProcessId | null = null): Step<Lease> =>
    become(
      state,
      { role: "asking", epoch, leader: gone === null ? leader : null },
      toGrantor(cell, { type: "ask", gone }),
    );
  const renew = (): Step<Lease> =>
    become(state, { role: "renewing", epoch }, toGrantor(cell, { type: "renew", epoch }));
  const hold = (granted: number): Step<Lease> => become(state, { role: "holding", epoch: granted });
  const giveWay = ({ epoch: known, holder }: LeaseMessage & { type: "refused" }): Step<Lease> =>
    known < epoch
      ? [state]
      : become(state, { role: "waiting", epoch: known, leader: holder === cell.self ? null : holder });

  return match<[Member["role"], Event<Lease>], Step<Lease>>([state.role, event])
    .with(["waiting", { type: "start" }], ["waiting", timeout("patience")], [leading, timeout("tenure")], () => ask())
    .with(
      [P.union("waiting", "asking"), request("gone")],
      ([
        ,
        {
          request: { process },
        },
      ]) => (leader === process ? ask(process) : [state]),
    )
    .with(["asking", arrival("granted")], ([, { message }]) => (message.epoch > epoch ? hold(message.epoch) : [state]))
    .with(["asking", timeout("answer")], () => become(state, { role: "waiting", epoch, leader }))
    .with([P.union("asking", "renewing"), arrival("refused")], ([, { message }]) => giveWay(message))
    .with(["holding", timeout("renewal")], ["renewing", timeout("answer")], renew)
    .with(["renewing", arrival("granted")], ([, { message }]) => (message.epoch === epoch ? hold(epoch) : [state]))
    .with([leading, request("resign")], () =>
      become(state, { role: "waiting", epoch, leader: null }, toGrantor(cell, { type: "resign", epoch })),
    )
    .otherwise(() => [state]);
}

const leading = P.union("holding", "renewing");
const arrival = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
const request = <const T>(type: T) => ({ type: "request", request: { type } }) as const;
const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;

const timersOf: Readonly<Record<Member["role"], readonly LeaseTimer[]>> = {
  waiting: ["patience"],
  asking: ["answer"],
  holding: ["tenure", "renewal"],
  renewing: ["tenure", "answer"],
};

/** Cancels the timers of the old role, and sets those of the new one. Asking for a tenure does not begin one. */
function become(before: Member, after: Member, ...effects: readonly Effect<Lease>[]): Step<Lease> {
  const over = timersOf[before.role].filter((timer) => !timersOf[after.role].includes(timer));
  const begun = timersOf[after.role].filter((timer) => timer !== "tenure" || after.role === "holding");
  return [after, ...over.map((timer) => cancelTimer(timer)), ...effects, ...begun.map((timer) => setTimer(timer))];
}
