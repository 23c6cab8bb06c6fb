/**
 * Agreed voters in the logs whose first line lacks `mayOverride`. Every step that is not here is today's.
 *
 * - A majority with the same wish founded a cluster, by an election with the purpose `found`.
 * - Any process could override the roster. Only then did the clock raise the floor, so the state kept its last epoch.
 * - A process took the roster of another cluster.
 */
import { type Draft, stepCore } from "../../../impl/hosts/voters/core.ts";
import { findLastResort, findPurpose, listAllies } from "../../../impl/hosts/voters/purposes.ts";
import { forgetRival } from "../../../impl/hosts/voters/rivals.ts";
import {
  fixRoster,
  isEligible,
  isIndispensable,
  isMajority,
  isSameList,
  wishOf,
} from "../../../impl/hosts/voters/roster.ts";
import type { Purpose, Voters, VotersMessage, VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import { adopt, agreedVoters, andThen, finishStep, receive, standOrWait } from "../../../impl/hosts/voters/voters.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { meetStranger, yielded } from "./strangers.ts";

const mostWaits = 3;

export const foundingByMajority: Protocol<Voters> = {
  ...agreedVoters,
  init: (cluster, durable) => setClock(agreedVoters.init(cluster, durable), cluster.parameters.clock),
  step(cluster, state, event) {
    const draft = stepAsLogged(cluster, state, event);
    return draft === null ? agreedVoters.step(cluster, state, event) : finishStep(cluster, draft);
  },
};

function stepAsLogged(cluster: Cluster<Voters>, state: VotersState, event: Event<Voters>): Draft | null {
  if (event.type === "receive") return receiveAsLogged(cluster, state, event.from, event.message);
  if (event.type === "timeout" && event.timer === "election") return missLeader(cluster, state);
  const request = Object(event.type === "request" ? event.request : null);
  switch (request.type) {
    case "clock":
      return [setClock(state, request.epoch)];
    case "fixedVoters":
      return adopt(cluster, state, fixRoster(request.voters));
    case "stranger":
      return meetStranger(cluster, state, request.meeting);
    case "strangerGone":
      return [forgetRival(state, request.process)];
    case "campaign":
      return standIfAble(cluster, state, { type: "request", request });
    default:
      return null;
  }
}

function setClock(state: VotersState, clock: number): VotersState {
  return Object.assign({}, state, { clock });
}

function receiveAsLogged(cluster: Cluster<Voters>, state: VotersState, from: ProcessId, message: VotersMessage): Draft {
  const { report, ...bare } = message;
  if (bare.type === "TimeoutNow") {
    // This message only passes the report.
    const informed = receive(cluster, state, from, { type: "HelloResponse", report });
    return andThen(informed, (next) => standIfAble(cluster, next, { type: "receive", from, message: bare }));
  }
  const isPlea = bare.type === "RequestVote" || bare.type === "RequestPreVote";
  const foundsAnother = state.roster === null && report.roster === null && !isSameList(report.wish, wishOf(cluster));
  return receive(cluster, state, from, isPlea && foundsAnother ? { type: "Hello", report } : message);
}

function missLeader(cluster: Cluster<Voters>, state: VotersState): Draft {
  if (state.core.role === "leader") return [state];
  const overriding = { ...cluster, parameters: { ...cluster.parameters, mayOverride: true } };
  const lastResort = yielded(cluster, state) ? null : findLastResort(overriding, dropRivals(state));
  const waits = lastResort === null ? 0 : Math.min(mostWaits, state.waits + 1);
  const purpose = waits === mostWaits ? lastResort : findLoggedPurpose(cluster, state);
  const unknown = purpose === "override" ? (cluster.parameters.firstEpoch ?? Object(state).clock) : 0;
  return standOrWait(cluster, { ...state, waits, floor: Math.max(state.floor, unknown) }, purpose);
}

function standIfAble(cluster: Cluster<Voters>, state: VotersState, event: Event<RaftProduction>): Draft {
  const purpose = findLoggedPurpose(cluster, state);
  if (purpose === null) return [state];
  const [next, ...effects] = stepCore(cluster, { ...state, purpose }, event);
  return [next.core === state.core ? state : next, ...effects];
}

/** Without a roster, today's steps count the votes by the wish, whatever the purpose is called. */
function findLoggedPurpose(cluster: Cluster<Voters>, state: VotersState): Purpose | null {
  if (yielded(cluster, state)) return null;
  if (state.roster !== null) return findPurpose(cluster, dropRivals(state));
  return state.mayLead && isEligible(cluster) && mayFound(cluster, state) ? ("found" as Purpose) : null;
}

function dropRivals({ rivals: _, ...state }: VotersState): VotersState {
  return state;
}

/** If two groups with different wishes could found a cluster, only one of them did. */
function mayFound(cluster: Cluster<Voters>, { peers }: VotersState): boolean {
  const own = wishOf(cluster);
  const allies = listAllies(cluster, peers);
  const hasRival = peers.some(({ wish }) => comesFirst(wish, own) && !isIndispensable(wish, allies));
  return isMajority(own, allies) && !hasRival;
}

function comesFirst(a: readonly ProcessId[], b: readonly ProcessId[]): boolean {
  return a.length === b.length ? a.join() < b.join() : a.length < b.length;
}
