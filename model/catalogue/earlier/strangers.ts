/** What agreed voters did when they met another cluster, while such clusters could still merge. Only stored logs have it. */
import { type Draft, withdraw } from "../../../impl/hosts/voters/core.ts";
import { forgetRival, isFoundedApart, noteRival } from "../../../impl/hosts/voters/rivals.ts";
import { isMajority, isSameList, isSettled, wishOf } from "../../../impl/hosts/voters/roster.ts";
import type { Voters, VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import { broadcast } from "../../../spec/effect.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/** What the request `stranger` said of the other end of a refused connection. */
export interface Meeting {
  readonly process: ProcessId;
  readonly identity: string | null;
  readonly wish: readonly ProcessId[];
  readonly term: number;
  readonly wasCalled: boolean;
  readonly hasOtherAddresses: boolean;
  readonly connected: readonly ProcessId[];
  readonly clock: number;
}

/** The epochs that were left to the other cluster. */
const epochsOfRival = 16;

/** A process skipped the epochs of a stranger, remembered a rival, and asked its newcomers for their reports. */
export function meetStranger(cluster: Cluster<Voters>, before: VotersState, meeting: Meeting): Draft {
  const { process, term, clock, connected } = meeting;
  const isAhead = term > Math.max(before.core.term, before.forgotten - epochsOfRival);
  const fitsClock = cluster.parameters.firstEpoch === null && term <= clock;
  const skipped = isAhead && fitsClock ? skipEpochs(before, term + epochsOfRival) : before;
  const state = isRival(cluster, skipped, meeting) ? noteRival(skipped, process) : forgetRival(skipped, process);
  if (yielded(cluster, state)) return withdraw(cluster, state);
  const newcomers = connected.filter((other) => state.roster?.voters.includes(other) === false);
  return [state, ...broadcast(newcomers, { type: "Hello" } as const)];
}

export function skipEpochs(state: VotersState, epoch: number): VotersState {
  return { ...state, forgotten: Math.max(state.forgotten, epoch), floor: Math.max(state.floor, epoch) };
}

/** Whether a rival kept a process from standing. */
export function yielded(cluster: Cluster<Voters>, state: VotersState): boolean {
  return state.rivals !== undefined && !isSettled(cluster, state);
}

function isRival(cluster: Cluster<Voters>, { roster }: VotersState, meeting: Meeting): boolean {
  const { process, identity, wish, wasCalled, hasOtherAddresses, connected } = meeting;
  const isListed = cluster.processes.includes(process) && (wasCalled || !hasOtherAddresses);
  const hasOwnMajority = isMajority(wish, [cluster.self, ...connected]);
  return isListed && isFoundedApart(roster, identity) && isSameList(wish, wishOf(cluster)) && !hasOwnMajority;
}
