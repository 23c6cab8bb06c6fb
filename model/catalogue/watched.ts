/** What the search for one term says about the built-in algorithms. `one-term.test.ts` checks it. */
import { keepsDisks } from "../checker/all-epochs/index.ts";
import type { Entry } from "./entry.ts";
import { type AlgorithmName, registry } from "./registry.ts";

/**
 * The algorithms to which the search says yes. It would spend its time in vain on the others that have epochs:
 *
 * - Paxos agrees on the leader of one epoch over any number of ballots, whose order the search forgets.
 * - Viewstamped Replication and Raft with its log have lists that grow.
 * - Omni-Paxos, ZooKeeper and the lease over a record have too many terms in one state.
 */
export const watchedAlgorithms: readonly string[] = [
  "token-ring",
  "stoller",
  "invitation",
  "raft",
  "raft-production",
  "lease",
] satisfies AlgorithmName[];

/** Whether it has shown that epochs tell the leaders of a recorded cell apart, whatever the bounds of that cell are. */
export function isFencedInAllTerms({ algorithm, row, given, model, scenario }: Entry): boolean {
  const isUsual = row === algorithm && given === undefined && scenario.nodes === 3;
  const isWatched = watchedAlgorithms.includes(algorithm) && registry[algorithm]!.model.protocol === model.protocol;
  return isUsual && isWatched && keepsDisks(scenario);
}
