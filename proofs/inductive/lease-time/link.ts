import { leaseModel } from "../../../impl/algorithms/lease/model.ts";
import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Fact, Link } from "../../../spec/proof/link.ts";
import { leaseInTime } from "./proof.ts";

/** One more than the longest duration of a timer. It stands for never. */
const forEver = 7;

/** The lease in time, as the proof sees it: the armed timers say how long everything lasts. */
export const leaseInTimeLink: Link<Lease> = {
  specification: leaseInTime,
  model: leaseModel,
  network: { network: "fifo", timing: "timely" },
  sizes: () => ({ tick: forEver + 1 }),
  *facts({ process, status, state, timers, inbox }) {
    if (state.role === "grantor") {
      if (state.holder === null) return;
      yield ["holds", state.holder - 1];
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
    if (state.role !== "asking") yield* until("leads", process, timers[own!]);
    if (state.role === "renewing" || isGranted) yield* until("asks", process, timers[isGranted ? own! : next!]);
    const question = "question" in state ? state.question : undefined;
    const isAnswer = inbox.some(
      ({ message }) => message.type === "granted" && message.epoch === state.epoch && message.question === question,
    );
    if (isAnswer && (state.role === "renewing" || isGranted)) yield ["answered", process];
  },
};

function* until(relation: string, process: number, left: number | null | undefined): Generator<Fact> {
  for (let tick = 0; tick <= (left ?? -1); tick++) yield [relation, process, tick];
}
