import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import type { Bully } from "../../../spec/algorithms/bully/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { anyModel } from "../registry.ts";

/**
 * The Bully algorithm with the highest process as the leader from the start: every other process starts by
 * receiving its Coordinator message.
 *
 * @remarks
 * After a crash at rest, the same can happen as in the algorithm itself (a test compares the two). But the
 * first election, which has by far the most schedules, need not be explored.
 */
export const bullyAtRest: Model = anyModel({
  ...bullyModel,
  protocol: {
    ...bullyModel.protocol,
    step: (cluster, state, event) => {
      const { step } = bullyModel.protocol;
      const top = Math.max(...cluster.processes);
      if (event.type !== "start" || cluster.self === top) return step(cluster, state, event);
      return step(cluster, state, { type: "receive", from: top, message: { type: "Coordinator" } });
    },
  },
} satisfies Model<Bully>);
