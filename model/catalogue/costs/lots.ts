import { itaiRodehModelWith } from "../../../impl/algorithms/itai-rodeh/model.ts";
import type { ItaiRodeh, ItaiRodehParameters } from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { anyModel } from "../registry.ts";

/** Two identities, and no numbers for rounds. */
export const fewLots: ItaiRodehParameters = { identities: 2, rounds: false, uncounted: 0 };

/** As many identities as there are processes, as in the paper. */
export function manyLots(size: number): ItaiRodehParameters {
  return { identities: size, rounds: true, uncounted: 0 };
}

/**
 * Itai and Rodeh's algorithm for random runs: the timer of each identity runs out at the next tick.
 *
 * @remarks
 * In a random run, all possible transitions are equally likely. So if all timers are due at the same tick,
 * each one is equally likely to run out first, and all identities are equally likely to be drawn. Different
 * durations would only add more ways to set the timers.
 */
export function itaiRodehByLot(size: number): Model {
  const model = itaiRodehModelWith(manyLots(size));
  return anyModel({
    ...model,
    protocol: {
      ...model.protocol,
      timers: (ring) => Object.fromEntries(Object.keys(model.protocol.timers(ring)).map((identity) => [identity, 1])),
    },
  } satisfies Model<ItaiRodeh>);
}
