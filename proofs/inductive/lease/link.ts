import { leaseModel } from "../../../impl/algorithms/lease/model.ts";
import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Link } from "../../../spec/proof/link.ts";
import { lease } from "./proof.ts";

/** The lease, as the proof sees it. Epoch 1 is the first. */
export const leaseLink: Link<Lease> = {
  specification: lease,
  model: leaseModel,
  sizes: ({ bounds }) => ({ epoch: bounds["epoch"]! }),
  *facts({ process, status, state, inbox }) {
    if (state.role === "grantor") {
      for (let epoch = 1; epoch <= state.epoch; epoch++) yield ["used", epoch - 1];
    }
    const isLeading = state.role === "holding" || state.role === "renewing";
    if (status === "up" && isLeading) yield ["leads", process, state.epoch - 1];
    for (const { message } of inbox) if (message.type === "granted") yield ["granted", process, message.epoch - 1];
  },
};
