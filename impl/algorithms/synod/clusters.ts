/** Shared parts of the models of the synod and of election by Paxos. */
import type { SynodParameters, SynodState } from "../../../spec/algorithms/synod/vocabulary.ts";
import { checkQuorumSystem, majorities } from "../../../spec/quorum-system.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";

/** The default parameters: quorums are majorities, and an outdated proposer waits. */
export const usualParameters: SynodParameters = { quorums: majorities, backOff: true };

/** The processes 1, 2, ... `size`, if their quorums overlap. */
export function configurations<V extends Vocabulary & { readonly Parameters: SynodParameters }>(
  size: number,
  parameters: V["Parameters"],
): readonly Configuration<V>[] {
  const processes = Array.from({ length: size }, (_, i) => i + 1);
  checkQuorumSystem(processes, parameters.quorums);
  return [{ processes, parameters }];
}

/** The highest ballot that an acceptor has promised. For a learner, the ballot in which the value was chosen. */
export function highestBallot(state: SynodState): number {
  return state.role === "learner" ? state.chosen.ballot : state.promised;
}
