import { raftProductionModel } from "../../../impl/algorithms/raft-production/model.ts";
import type { ProductionParameters, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Dice, Link } from "../../../spec/proof/link.ts";
import { majoritiesOf } from "../../../spec/proof/theories.ts";
import { generateDisk, readElection } from "../raft/link.ts";
import { raftProduction } from "./proof.ts";

/** The parameters of a host that is given no others. */
export const hostParameters: ProductionParameters = { ...raftProductionModel.parameters!, transfer: true };

/** Raft with options, as the proof sees it. The quorums are the majorities of the voters. */
export const raftProductionLink: Link<RaftProduction> = {
  specification: raftProduction,
  ids: "any",
  model: {
    ...raftProductionModel,
    parameters: hostParameters,
    // Every request, even if its option is off.
    requests: (process, { processes }) => [
      { type: "appended", lastLogTerm: 0, lastLogIndex: process % 2 },
      ...processes.map((to) => ({ type: "transfer", to }) as const),
      { type: "resign" },
      { type: "campaign" },
    ],
  },
  sizes: ({ bounds }) => ({ term: bounds["term"]! + 1 }),
  lasting: ["granted", "leads"],
  generate: (processes, dice) => ({
    parameters: dice.choose(4) === 0 ? hostParameters : generateOptions(processes, dice),
    disks: processes.map(() => generateDisk(processes, dice)),
  }),
  *given({ processes, parameters }, _scenario, numberOf) {
    const voters = processes.filter((process) => !parameters.learners.includes(process));
    const majorities = majoritiesOf(voters.length);
    // The proof's cluster has a quorum for each majority of all processes. With learners, some of them are equal.
    for (const quorum of majoritiesOf(processes.length).keys()) {
      for (const place of majorities[quorum % majorities.length]!) yield ["member", numberOf(voters[place]!), quorum];
    }
  },
  facts: readElection,
};

/** Any options that the algorithm accepts. One process is neither a learner nor a witness. */
function generateOptions(processes: readonly number[], { choose }: Dice): ProductionParameters {
  const isOn = (): boolean => choose(2) === 0;
  const able = processes[choose(processes.length)]!;
  const checkQuorum = choose(3) > 0;
  const hasParts = isOn();
  const parts = processes.map((process) => (process === able || !hasParts ? 3 : choose(4)));
  const having = (part: number): readonly number[] => processes.filter((_, i) => parts[i] === part);
  return {
    log: {},
    preVote: isOn(),
    checkQuorum,
    leaderLease: checkQuorum && isOn(),
    transfer: isOn(),
    resign: isOn(),
    campaign: isOn(),
    priority: isOn() ? { [able]: 1 } : {},
    learners: having(0),
    witnesses: having(1),
  };
}
