import { garciaMolinaModel } from "../../../impl/algorithms/garcia-molina/model.ts";
import type { GarciaMolina } from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import type { Link } from "../../../spec/proof/link.ts";
import { garciaMolina } from "./proof.ts";

/** Garcia-Molina's algorithm, as the proof sees it. If messages arrive in time, a silent process is down. */
export const garciaMolinaLink: Link<GarciaMolina> = {
  specification: garciaMolina,
  model: garciaMolinaModel,
  network: { network: "fifo", timing: "timely" },
  sizes: () => ({}),
  *given(_configuration, { timing }) {
    if (timing === "timely") yield ["isAccurate"];
  },
  *facts({ process, status, state }, { process: processes }) {
    if (status !== "up") return;
    const hasOutranked = state.role === "halting" || state.role === "reorganizer" || state.role === "coordinator";
    if (!hasOutranked) return;
    for (let other = process + 1; other < processes!; other++) yield ["foundDown", process, other];
    // Processes are halted from the highest down.
    const last = state.role === "halting" ? state.pending : 0;
    for (let other = last; other < process; other++) yield ["halted", process, other];
    if (state.role === "coordinator") yield ["leads", process];
  },
};
