import { garciaMolinaModel } from "../../../impl/algorithms/garcia-molina/model.ts";
import type { GarciaMolina } from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import { shuffle } from "../../../spec/proof/ids.ts";
import { above, type Link } from "../../../spec/proof/link.ts";
import { garciaMolina } from "./proof.ts";

/** Garcia-Molina's algorithm, as the proof sees it. If messages arrive in time, a silent process is down. */
export const garciaMolinaLink: Link<GarciaMolina> = {
  specification: garciaMolina,
  ids: "rising",
  model: garciaMolinaModel,
  network: { network: "fifo", timing: "timely" },
  generate: (processes, { choose }) => ({
    // Without clocks, the failure detector is inaccurate.
    ...(choose(3) === 0 && { timing: "asynchronous" }),
    processes: choose(2) === 0 ? processes : shuffle(processes, choose),
  }),
  *given(_configuration, { timing }) {
    if (timing === "timely") yield ["isAccurate"];
  },
  *facts({ process, numberOf, status, state, leadership }) {
    if (leadership.leader === process) yield ["leads", process];
    if (status !== "up") return;
    const hasOutranked = state.role === "halting" || state.role === "reorganizer" || state.role === "coordinator";
    if (!hasOutranked) return;
    yield ["foundDown", process, above(process)];
    // Processes are halted from the highest down.
    const last = state.role === "halting" ? numberOf(state.pending) : -1;
    yield ["halted", process, above(last, process)];
    if (state.role === "coordinator") yield ["leads", process];
  },
};
