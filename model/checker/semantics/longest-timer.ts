import type { Model } from "../../../spec/model.ts";
import { configurationsOf } from "./check-model.ts";

/** In ticks; 0 if there is none, or if the model is invalid: the explorer then says what is wrong with it. */
export function findLongestTimer(model: Model, nodes: number, parameters: unknown): number {
  try {
    const ticks = configurationsOf(model, nodes, parameters ?? model.parameters ?? null).flatMap((configuration) =>
      configuration.processes.flatMap((self) =>
        Object.values(model.protocol.timers({ ...configuration, self })).flat(),
      ),
    );
    return ticks.filter(Number.isSafeInteger).reduce((longest, one) => Math.max(longest, one), 0);
  } catch {
    return 0;
  }
}
