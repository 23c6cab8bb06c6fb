/** What a process with agreed voters tells its user. */
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { yieldsToRival } from "../../voters/rivals.ts";
import { isMajority, isSameList, wishOf } from "../../voters/roster.ts";
import type { Voters, VotersState } from "../../voters/vocabulary.ts";
import { HostError } from "../error.ts";
import type { Names } from "../names.ts";

export function describeOverride(names: Names, silent: readonly ProcessId[]): HostError {
  return new HostError(
    "members",
    `the voters had no majority, and the removed ones stayed silent: ${names.list(silent)}. The others have elected a leader without them\nIf these processes are stopped, all is well. If they are only cut off, they may have a leader of their own: stop them.`,
  );
}

/**
 * A learner founds no cluster, so it has most likely found one in its files. Even so it must keep them for now: if the
 * clusters unite, the voters in these files may replace those of the other cluster.
 *
 * @param learner - the one of the two that is a learner by its own options; `null` if both are, or neither
 */
export function describeFoundedApart(self: string, other: string, learner: string | null): HostError {
  const what = `process ${self} has met a process ${other} of a cluster that was founded apart, so each may have a leader`;
  const remedy =
    learner === null
      ? "Otherwise give all processes the same list: the clusters unite once they can call each other. If you stop one of them instead, restart the leader of the other, so that its epoch is the highest."
      : `Otherwise the learner ${learner} probably has the files of an earlier cluster: a new process must start with an empty data directory. But keep it running with its files, unless it reports no-leader with other advice. If the clusters unite, the others may need its vote.`;
  return new HostError("members", `${what}\nIf that is another installation, correct the address. ${remedy}`);
}

/** Why nobody leads if the files are from another cluster than that of these processes, a line break, and the remedy. */
export function explainOldFiles(self: string, others: string): string {
  return `its files are from another cluster than that of process ${others}, in which it has no vote\nIf ${self} is a new process of that cluster, stop it, and start it with an empty data directory. Keep the files of all other processes. If that is another installation, keep all files, and correct the addresses.`;
}

export function describeOtherAddresses(self: string, other: string): HostError {
  return new HostError(
    "members",
    `process ${self} has met a process ${other} with other addresses in its list, and takes it for another installation\nGive all processes the same addresses.`,
  );
}

export function describeFixedList(self: string, other: string): HostError {
  return new HostError(
    "members",
    `process ${self} does not talk to process ${other}, which does not agree on the voters\nThat process has the option algorithm, or runs another version of the package. Stop all processes, and then start them with the same options and version.`,
  );
}

export const nobodyMayLead: string =
  "each process that it reaches is a learner or a witness by its own options, or its mayLead is false\nStart or restart a process with options that let it lead.";

/** Why nobody leads, a line break, and the remedy; `null` if the list in the options explains it as well. */
export function explainVoters(
  cluster: Cluster<Voters>,
  state: VotersState | null,
  connected: readonly ProcessId[],
  names: Names,
): string | null {
  const wish = wishOf(cluster);
  const reached = [cluster.self, ...connected];
  if (state === null || state.roster === null) {
    if (!isMajority(wish, reached)) return null;
    return "it reaches a majority, but no cluster has been founded\nStart a majority of the processes with the same list and learners. Raise tickMs if the network, the disks or the programs are slow.";
  }
  if (yieldsToRival(cluster, state)) {
    return "it does not stand for election, since another cluster with the same list may have a leader\nThe clusters unite once their processes can call each other in both directions. Check DNS and the firewall.";
  }
  const { voters } = state.roster;
  if (isSameList(voters, wish) || isMajority(voters, reached)) return null;
  const missing = voters.filter((voter) => !reached.includes(voter));
  const removed = voters.filter((voter) => !cluster.processes.includes(voter));
  const awaited = missing.filter((voter) => !removed.includes(voter));
  const whom = awaited.length > 0 ? `process ${names.list(awaited)}` : "the removed processes";
  const remedy =
    removed.length > 0
      ? "Keep the removed processes stopped. Run all others with the new list, and do not wait for isReady in between."
      : "Start these processes. If they are gone for good, take them out of the list, and restart the others.";
  return `the voters are still ${names.list(voters)}. It has no connection to ${whom}, and so no majority\n${remedy}`;
}
