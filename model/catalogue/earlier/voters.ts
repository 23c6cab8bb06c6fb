/**
 * The reducer of agreed voters in stored logs. `majority-founding.ts` has the elections in which it differs from today's,
 * and this file has its further steps.
 *
 * - Up to version 0.6.0, agreed voters talked to processes with a fixed list. The host wrote their reports, with
 *   `isFixed`, and the reducer noted that in its peers.
 * - Version 0.4.0 had the request `rival` in place of `stranger`.
 */
import { findNewcomer, writeRoster } from "../../../impl/hosts/voters/changes.ts";
import { stepCore, withdraw } from "../../../impl/hosts/voters/core.ts";
import { isNewer, isSameList } from "../../../impl/hosts/voters/roster.ts";
import type { Peer, Voters, VotersMessage, VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import { finishStep } from "../../../impl/hosts/voters/voters.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { foundingByMajority } from "./majority-founding.ts";
import { skipEpochs } from "./strangers.ts";

export const loggedVoters: Protocol<Voters> = {
  ...foundingByMajority,
  step(cluster, state, event) {
    if (event.type === "receive" && isFixed(event.message.report)) {
      return receiveFixed(cluster, state, event.from, event.message);
    }
    if (event.type === "timeout" && event.timer === "heartbeat" && keepsVoters(cluster, state)) {
      return beatWithoutChange(cluster, state);
    }
    const request = Object(event.type === "request" ? event.request : null);
    if (request.type === "rival") return finishStep(cluster, [skipEpochs(state, request.epoch)]);
    return foundingByMajority.step(cluster, state, event);
  },
};

/** A state from a log. Only a peer with a fixed list keeps the field `isFixed`. */
export function readLoggedState(state: unknown): unknown {
  const { peers } = Object(state);
  if (!Array.isArray(peers)) return state;
  const readPeer = ({ isFixed: flag, ...peer }: Record<string, unknown>): object =>
    flag === true ? { ...peer, isFixed: true } : peer;
  return { ...Object(state), peers: peers.map((peer) => readPeer(Object(peer))) };
}

function isFixed(reportOrPeer: unknown): boolean {
  return Object(reportOrPeer).isFixed === true;
}

/** A process ignored a fixed list that was not its roster, and noted the sender of any other. */
function receiveFixed(
  cluster: Cluster<Voters>,
  before: VotersState,
  from: ProcessId,
  message: VotersMessage,
): Step<Voters> {
  const { wish } = message.report;
  if (!isSameList(wish, before.roster?.voters ?? wish)) return finishStep(cluster, [before]);
  const [state, ...effects] = answerFixed(cluster, before, from, message);
  const mark = (peer: Peer): Peer => (before.peers.includes(peer) ? peer : Object.assign({ isFixed: true }, peer));
  return [{ ...state, peers: state.peers.map(mark) }, ...effects];
}

/** A candidate with a fixed list knew no roster and no floor. It learned of a later term only from a rejection. */
function answerFixed(
  cluster: Cluster<Voters>,
  before: VotersState,
  from: ProcessId,
  received: VotersMessage,
): Step<Voters> {
  const receive = (message: VotersMessage): Step<Voters> =>
    foundingByMajority.step(cluster, before, { type: "receive", from, message });
  const { report, ...message } = received;
  if (message.type !== "RequestVote" && message.type !== "RequestPreVote") return receive(received);
  // This message only passes the report.
  const [informed, ...first] = receive({ type: "HelloResponse", report });
  const { core, forgotten } = informed;
  const hearsLeader = core.role === "leader" || (core.role === "follower" && core.heard);
  if (message.term >= forgotten || hearsLeader) {
    const roster = isNewer(before.roster, report.roster) ? before.roster : report.roster;
    return receive({ ...message, report: { ...report, roster } });
  }
  const [skipped] = withdraw(cluster, informed, forgotten);
  const [state, ...effects] = finishStep(cluster, stepCore(cluster, skipped, { type: "receive", from, message }));
  return [state, ...first, ...effects];
}

/** A leader changed no voters while a process with a fixed list answered. */
function keepsVoters(cluster: Cluster<Voters>, { core, roster, peers, purpose }: VotersState): boolean {
  if (core.role !== "leader" || roster === null) return false;
  const givesUp = purpose === "admit" && findNewcomer(cluster, peers, roster) === undefined;
  return !givesUp && peers.some((peer) => isFixed(peer) && !peer.isGone);
}

/** It still gave a cluster without an identity its own. */
function beatWithoutChange(cluster: Cluster<Voters>, state: VotersState): Step<Voters> {
  const { core } = state;
  const before = state.roster!;
  const isDue =
    core.role === "leader" && core.transferee === null && before.identity === null && before.term < core.term;
  const roster = isDue ? writeRoster(cluster, state, before.voters) : before;
  const heartbeat = { type: "timeout", timer: "heartbeat" } as const;
  return finishStep(cluster, stepCore(cluster, { ...state, roster, peers: [] }, heartbeat));
}
