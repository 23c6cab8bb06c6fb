import { leaseModel } from "../../../impl/algorithms/lease/model.ts";
import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import { below, type Fact, type Link } from "../../../spec/proof/link.ts";
import { generateDisks } from "../lease/link.ts";
import { leaseInTime } from "./proof.ts";

/** One more than the longest duration of a timer. It stands for never. */
export const forEver = 7;

/** The lease in time, as the proof sees it: the armed timers say how long everything lasts. */
export const leaseInTimeLink: Link<Lease> = {
  specification: leaseInTime,
  ids: "any",
  model: leaseModel,
  network: { network: "fifo", timing: "timely" },
  sizes: () => ({ tick: forEver + 1 }),
  generate: (processes, dice) => ({
    ...generateDisks(processes, dice),
    sizes: { tick: forEver + 1 },
    messages: ["lost", "reordered", dice.choose(3) === 0 ? "doubled" : "late"],
  }),
  *facts({ process, numberOf, status, state, leadership, timers, inbox }) {
    const isHolder = state.role === "holding" || state.role === "renewing";
    if (leadership.leader === process && !(isHolder && status === "up")) yield until("leads", process, undefined);
    if (state.role === "grantor") {
      if (state.holder === null) return;
      yield ["holds", numberOf(state.holder)];
      // While the grantor is down, it does not notice that its lease runs out. When it returns, it starts the
      // lease again.
      const left = status === "up" ? timers["lease"]! : forEver + 1;
      for (let tick = 0; tick < left; tick++) yield ["lease", tick];
      return;
    }
    if (status !== "up" || state.role === "waiting") return;
    const isGranted = state.role === "asking" && state.isGranted === true;
    const [own, next] =
      "until" in state && state.until === "extension" ? ["extension", "tenure"] : ["tenure", "extension"];
    if (state.role !== "asking") yield until("leads", process, timers[own!]);
    if (state.role === "renewing" || isGranted) yield until("asks", process, timers[isGranted ? own! : next!]);
    const question = "question" in state ? state.question : undefined;
    const isAnswer = inbox.some(
      ({ message }) => message.type === "granted" && message.epoch === state.epoch && message.question === question,
    );
    if (isAnswer && (state.role === "renewing" || isGranted)) yield ["answered", process];
  },
};

/** The fact that something lasts until a timer runs out. Without a timer, it never ends. */
export function until(relation: string, process: number, left: number | null | undefined): Fact {
  return [relation, process, below((left ?? forEver) + 1)];
}
