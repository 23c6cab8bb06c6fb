import { paxosModel } from "../../../impl/algorithms/paxos/model.ts";
import type { Paxos } from "../../../spec/algorithms/paxos/vocabulary.ts";
import { below, type Denial, type Fact, type Link } from "../../../spec/proof/link.ts";
import { generateBallots } from "../synod/ballots.ts";
import { readLeader, readMessage, readState } from "../synod/link.ts";
import { paxos } from "./proof.ts";

/** Paxos, as the proof sees it: the facts of the synod, each with its epoch. Epoch 1 is the first. */
export const paxosLink: Link<Paxos> = {
  specification: paxos,
  ids: "any",
  model: paxosModel,
  sizes: ({ bounds, nodes }) => ({ epoch: bounds["epoch"]!, ballot: bounds["ballot"]!, value: nodes }),
  lasting: ["promised", "proposed", "accepted", "chosen"],
  generate(processes, dice) {
    const { disks, past } = generateBallots(processes, dice);
    const epoch = 1 + dice.epoch();
    // Only a process that has promised nothing in this epoch may still be in an earlier one.
    const isIn = (own: number, process: number): boolean =>
      own === epoch || (own < epoch && past.some(([name, who]) => name === "promised" && who === process));
    return {
      parameters: { ...paxosModel.parameters!, backOff: dice.choose(4) > 0 },
      disks: disks.map((synod, process) => {
        const own = 1 + dice.epoch();
        return isIn(own, process) ? { epoch, synod } : { epoch: own, synod: { promised: 0, accepted: null } };
      }),
      past: past.map((fact): Fact => [...fact, epoch - 1]),
    };
  },
  *facts(seen) {
    const { process, numberOf, state, leadership, inbox } = seen;
    yield ["left", process, below(), below(state.epoch - 1)];
    yield* addEpoch(readState(seen, state.synod), state.epoch);
    if (leadership.leader !== null) yield* addEpoch([readLeader(state.synod, leadership.leader)], leadership.epoch!);
    for (const { from, message } of inbox) yield* addEpoch(readMessage(from, message, numberOf), message.epoch);
  },
};

function* addEpoch(facts: Iterable<Fact | Denial>, epoch: number): Generator<Fact | Denial> {
  for (const fact of facts) yield "not" in fact ? { not: [...fact.not, epoch - 1] } : [...fact, epoch - 1];
}
