import { recordOf } from "../../../impl/algorithms/record-lease/store.ts";
import type { RecordLease } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** The candidate `to` reads the record while its clock is `by` epochs ahead of that. */
interface Jump {
  readonly type: "jump";
  readonly to: ProcessId;
  readonly by: number;
}

/**
 * Adds the clocks of the hosts to a model. A request to the store stands for a read to which a host adds `leastEpoch`.
 * It can come at any moment and for any candidate, so the clocks need not agree, and can go back.
 *
 * @param distances - how far a clock can be ahead of the record; 1 is no jump
 */
export function withJumps(model: Model<RecordLease>, distances: readonly number[]): Model<RecordLease> {
  const { protocol, requests } = model;
  return {
    ...model,
    protocol: {
      ...protocol,
      step(cluster, state, event) {
        if (state.role !== "store" || event.type !== "request") return protocol.step(cluster, state, event);
        const { to, by } = event.request as unknown as Jump;
        return [state, send(to, { type: "record", record: recordOf(state), leastEpoch: state.epoch + by })];
      },
    },
    requests(process, configuration) {
      const [store, ...candidates] = configuration.processes;
      if (process !== store) return requests?.(process, configuration) ?? [];
      const jumps = candidates.flatMap((to) => distances.map((by): Jump => ({ type: "jump", to, by })));
      return jumps as unknown as readonly RecordLease["Request"][];
    },
  };
}
