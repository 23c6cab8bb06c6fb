import { leaseModelWithNotices } from "../../../impl/algorithms/lease/model.ts";
import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import { below, type Dice, type Generated, type Link } from "../../../spec/proof/link.ts";
import { lease } from "./proof.ts";

/** The lease, as the proof sees it. Epoch 1 is the first. */
export const leaseLink: Link<Lease> = {
  specification: lease,
  ids: "any",
  model: leaseModelWithNotices,
  sizes: ({ bounds }) => ({ epoch: bounds["epoch"]! }),
  lasting: ["granted"],
  generate: generateDisks,
  *facts({ process, status, state, leadership: { leader, epoch }, inbox }) {
    if (state.role === "grantor") yield ["used", below(state.epoch)];
    if (leader !== null) yield [leader === process ? "leads" : "granted", leader, epoch! - 1];
    const isLeading = state.role === "holding" || state.role === "renewing";
    if (status === "up" && isLeading) yield ["leads", process, state.epoch - 1];
    for (const { message } of inbox) if (message.type === "granted") yield ["granted", process, message.epoch - 1];
  },
};

/** The grantor has the latest epoch on its disk, perhaps with a holder. Each candidate knows it, or an earlier one. */
export function generateDisks(processes: readonly number[], dice: Dice): Generated<Lease> {
  const latest = dice.epoch();
  const candidates = processes.slice(1).map(() => ({ epoch: Math.min(latest, dice.epoch()), holder: null }));
  return { disks: [{ epoch: latest, holder: generateHolder(processes, latest, dice) }, ...candidates] };
}

/** Any process but the first, or none. Epoch 0 has no holder. */
export function generateHolder(processes: readonly number[], epoch: number, { choose }: Dice): number | null {
  return epoch === 0 || processes.length === 1 || choose(2) === 0 ? null : processes[1 + choose(processes.length - 1)]!;
}
