/** Election by Paxos with ballots that count as epochs, so that saturation can merge wide gaps between them. */
import { paxosModel } from "../../../impl/algorithms/paxos/model.ts";
import { paxos } from "../../../impl/algorithms/paxos/paxos.ts";
import { synodEpochs } from "../../../impl/algorithms/synod/epochs.ts";
import type { Paxos, PaxosState } from "../../../spec/algorithms/paxos/vocabulary.ts";
import type { Shift } from "../../../spec/epochs.ts";
import type { Model } from "../../../spec/model.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";

/**
 * Each epoch begins with the first ballot, so no shift may lower ballots. So each state has the epoch `base`, which is
 * 0, and its own numbers count from there.
 */
interface Anchored extends Omit<Paxos, "State"> {
  readonly State: { readonly base: number; readonly own: PaxosState };
}

function asPaxos({ self, processes, parameters }: Cluster<Anchored>): Cluster<Paxos> {
  return { self, processes, parameters };
}

/** A shift of numbers that count from a base. */
function countFrom(base: number, shift: Shift): Shift {
  const moved = shift(base);
  return (number) => shift(base + number) - moved;
}

/** A shift of ballots by whole turns: a ballot stays with its process, and 0 stays no ballot. */
function inTurns(shift: Shift, size: number): Shift {
  return (ballot) => (ballot === 0 ? 0 : shift(Math.floor((ballot - 1) / size)) * size + ((ballot - 1) % size) + 1);
}

/** The reducer of Paxos, unchanged. A process that is cut off raises its ballot without end, and this model covers that. */
export const paxosWithAllBallots: Model<Anchored> = {
  protocol: {
    name: paxos.name,
    init: (cluster, durable) => ({ base: 0, own: paxos.init(asPaxos(cluster), durable) }),
    step(cluster, { base, own }, event) {
      const [next, ...effects] = paxos.step(asPaxos(cluster), own, event);
      return [{ base, own: next }, ...effects];
    },
    durable: ({ own }) => paxos.durable(own),
    leadership(cluster, { base, own }) {
      const { leader, epoch } = paxos.leadership(asPaxos(cluster), own);
      return { leader, epoch: base + epoch! };
    },
    timers: (cluster) => paxos.timers(asPaxos(cluster)),
  },
  claims: [],
  parameters: paxosModel.parameters!,
  configurations: (size, parameters) =>
    paxosModel.configurations!(size, parameters).map(({ processes, parameters }) => ({ processes, parameters })),
  epochs: {
    state({ base, own }, shift, size) {
      const counted = countFrom(base, shift);
      const synod = synodEpochs.state(own.synod, inTurns(counted, size), size);
      return { base: shift(base), own: { epoch: counted(own.epoch), synod } };
    },
    message(message, shift, size) {
      const counted = countFrom(0, shift);
      return { ...synodEpochs.message(message, inTurns(counted, size), size), epoch: counted(message.epoch) };
    },
    saturation: 2,
  },
};
