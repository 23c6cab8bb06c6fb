import { changRobertsModel } from "../../../impl/algorithms/chang-roberts/model.ts";
import type { ChangRoberts } from "../../../spec/algorithms/chang-roberts/vocabulary.ts";
import { shuffle } from "../../../spec/proof/ids.ts";
import type { Link } from "../../../spec/proof/link.ts";
import { changRoberts } from "./proof.ts";

/** Chang and Roberts' ring, as the proof sees it. */
export const changRobertsLink: Link<ChangRoberts> = {
  specification: changRoberts,
  ids: "rising",
  model: {
    ...changRobertsModel,
    // Every order of the ring: it may begin with the highest process.
    configurations: (size, parameters) => ordersOf(size).map((processes) => ({ processes, parameters })),
  },
  generate: (all, { choose }) => ({
    processes: shuffle(all, choose),
    parameters: { initiators: null, announce: true },
  }),
  *given({ processes }, _scenario, numberOf) {
    const ring = processes.map(numberOf);
    for (const a of processes.keys()) {
      for (const b of processes.keys()) {
        for (const c of processes.keys()) {
          const isOnTheWay = (a < b && b < c) || (b < c && c < a) || (c < a && a < b);
          if (isOnTheWay) yield ["between", ring[a]!, ring[b]!, ring[c]!];
        }
      }
    }
  },
  *facts({ process, numberOf, state, leadership: { leader }, inbox }) {
    if (leader !== null) yield leader === process ? ["leads", process] : ["follows", process, leader];
    if (state.role === "lost" || state.role === "following") yield ["hasLost", process];
    if (state.role === "following") yield ["follows", process, numberOf(state.leader)];
    if (state.role === "elected") yield ["leads", process];
    for (const { message } of inbox) {
      if (message.type === "id") yield ["sent", numberOf(message.id), process];
      else yield ["announced", numberOf(message.leader), process];
    }
  },
};

/** The processes 1 to `size` in every order that begins with the last one. */
function ordersOf(size: number): readonly (readonly number[])[] {
  const insert = (order: readonly number[], one: number): readonly (readonly number[])[] =>
    Array.from({ length: order.length + 1 }, (_, place) => order.toSpliced(place, 0, one));
  let orders: readonly (readonly number[])[] = [[]];
  for (let process = 1; process < size; process++) orders = orders.flatMap((order) => insert(order, process));
  return orders.map((order) => [size, ...order]);
}
