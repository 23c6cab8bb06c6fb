import { tokenRingModel } from "../../../impl/algorithms/token-ring/model.ts";
import type { TokenRing } from "../../../spec/algorithms/token-ring/vocabulary.ts";
import { below, type Link } from "../../../spec/proof/link.ts";
import { tokenRing } from "./proof.ts";

/** The token ring with generations, as the proof sees it. Generation 1 is its first. */
export const tokenRingLink: Link<TokenRing> = {
  specification: tokenRing,
  ids: "any",
  model: tokenRingModel,
  sizes: ({ bounds }) => ({ generation: bounds["generation"]! }),
  lasting: ["given", "leads"],
  generate: (processes, { epoch }) => ({ disks: processes.map(epoch) }),
  *facts({ process, numberOf, state, leadership: { leader, epoch }, inbox }) {
    yield ["knows", process, below(state.generation)];
    if (leader !== null) yield ["leads", leader, epoch! - 1];
    if (state.role === "passing") yield ["given", state.generation - 1, numberOf(state.to)];
    if (state.role === "leading") yield ["leads", process, state.generation - 1];
    for (const { from, message } of inbox) {
      if (message.type === "token") yield ["given", message.generation - 1, process];
      else yield ["leads", from, message.generation - 1];
    }
  },
};
