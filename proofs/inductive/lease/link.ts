import { leaseModelWithNotices } from "../../../impl/algorithms/lease/model.ts";
import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import { below, type Dice, type Generated, type Link } from "../../../spec/proof/link.ts";
import { lease } from "./proof.ts";

/** The lease, as the proof sees it. Epoch 1 is the first. */
export const leaseLink: Link<Lease> = {
  specification: lease,
  model: leaseModelWithNotices,
  sizes: ({ bounds }) => ({ epoch: bounds["epoch"]! }),
  generate: generateDisks,
  *facts({ process, status, state, leadership: { leader, epoch }, inbox }) {
    if (state.role === "grantor") yield ["used", below(state.epoch)];
    if (leader !== null) yield [leader === process ? "leads" : "granted", leader, epoch! - 1];
    const isLeading = state.role === "holding" || state.role === "renewing";
    if (status === "up" && isLeading) yield ["leads", process, state.epoch - 1];
    for (const { message } of inbox) if (message.type === "granted") yield ["granted", process, message.epoch - 1];
  },
};

/** The grantor has the latest epoch on its disk. Each candidate knows it, or an earlier one. */
export function generateDisks(processes: readonly number[], { epoch }: Dice): Generated<Lease> {
  const latest = epoch();
  return { disks: processes.map((_, i) => ({ epoch: i === 0 ? latest : Math.min(latest, epoch()), holder: null })) };
}
