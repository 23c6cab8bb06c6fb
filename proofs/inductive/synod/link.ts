import { synodModel } from "../../../impl/algorithms/synod/model.ts";
import type { Synod } from "../../../spec/algorithms/synod/vocabulary.ts";
import type { Link } from "../../../spec/proof/link.ts";
import { synod } from "./proof.ts";

/** The synod, as the proof sees it. The values are the processes, and ballot 1 is the first. */
export const synodLink: Link<Synod> = {
  specification: synod,
  model: synodModel,
  sizes: ({ bounds, nodes }) => ({ ballot: bounds["ballot"]!, value: nodes }),
  *facts({ process, state, inbox }, { ballot: ballots }) {
    if (state.role === "learner") {
      yield ["chosen", state.chosen.ballot - 1, state.chosen.value - 1];
      for (let ballot = 1; ballot <= ballots!; ballot++) yield ["left", process, ballot - 1];
    } else {
      for (let ballot = 1; ballot < state.promised; ballot++) yield ["left", process, ballot - 1];
    }
    for (const { from, message } of inbox) {
      // A proposer promises its own ballot when it starts it, and accepts its own proposal when it makes it.
      if (message.type === "prepare" || message.type === "promise") yield ["promised", from, message.ballot - 1];
      if (message.type === "accept" || message.type === "accepted") yield ["accepted", from, message.ballot - 1];
      if (message.type === "accept") yield ["proposed", message.ballot - 1, message.value - 1];
      if (message.type === "chosen") yield ["chosen", message.ballot - 1, message.value - 1];
    }
  },
};
