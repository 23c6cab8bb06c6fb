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
    `the voters had no majority, and the removed ones stayed silent: ${names.list(silent)}. The others have elected a leader without them\nIf these processes are only cut off, they may have a leader of their own: stop them. Then take allowTwoLeadersOnRemoval out of the options.`,
  );
}

export function describeOtherCluster(self: string, other: string): HostError {
  return new HostError(
    "members",
    `process ${self} refuses a process ${other}, whose files are from another cluster\nIf one of the two has the files of a trial run or of an earlier installation, stop it and every new process that has joined it. Then start them with empty data directories. Keep the files of all other processes. If ${other} belongs to another installation, correct the address.`,
  );
}

/** Why nobody leads, a line break, and the remedy, if rivals keep this process from standing; otherwise `null`. */
export function explainRivals(cluster: Cluster<Voters>, state: VotersState | null, names: Names): string | null {
  if (state === null || !yieldsToRival(cluster, state)) return null;
  const rivals = names.list(state.rivals!);
  return `its files are from another cluster than those of process ${rivals}, so it does not stand for election\nStop the processes that have the files of a trial run or of an earlier installation, and every new process that has joined them. Then start each with an empty data directory. Keep the files of all others. If that is another installation, correct the addresses.`;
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
  if (state === null) return null;
  if (state.roster === null) return explainFounding(wish, reached, names);
  const { voters } = state.roster;
  if (isSameList(voters, wish) || isMajority(voters, reached)) return null;
  const missing = voters.filter((voter) => !reached.includes(voter));
  const removed = voters.filter((voter) => !cluster.processes.includes(voter));
  const awaited = missing.filter((voter) => !removed.includes(voter));
  const whom = awaited.length > 0 ? `process ${names.list(awaited)}` : "the removed processes";
  const remedy = isMajority(voters, [...reached, ...awaited])
    ? "Start these processes, and do not wait for isReady in between."
    : "Start the removed processes again, until the leader has removed them.";
  const lastResort =
    "If they are gone for good, take them out of the list, and restart the others once with allowTwoLeadersOnRemoval: true.";
  return `the voters are still ${names.list(voters)}. It has no connection to ${whom}, and so no majority\n${remedy} ${lastResort}`;
}

/** Why no cluster has been founded, a line break, and the remedy. */
function explainFounding(wish: readonly ProcessId[], reached: readonly ProcessId[], names: Names): string {
  const missing = wish.filter((voter) => !reached.includes(voter));
  if (missing.length > 0) {
    return `it has no connection to process ${names.list(missing)}, and a new cluster is founded only when all its voters answer\nStart these processes, and check their addresses, firewalls, cluster names, algorithms and credentials.`;
  }
  return "it reaches all voters, but no cluster has been founded\nGive all processes the same list and learners, and check that they reach each other. Raise tickMs if the network, the disks or the programs are slow.";
}
