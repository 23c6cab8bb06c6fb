/**
 * Omni-Paxos' ballot leader election: a process leads if it and a majority hear each other, even if
 * other links are missing.
 *
 * Time is divided into rounds. In each round, a process tells all others which ballot it follows,
 * and whether it is happy: whether it knows of a process that can lead. If a process hears from a
 * majority, and all that it hears are as unhappy as itself, it stands for election in a ballot of
 * its own, higher than the last one. Its neighbours follow the highest ballot whose candidate they
 * hear, and a candidate that a majority follows leads. Processes do not forward later ballots. So a
 * later ballot does not depose a leader if the leader's followers do not hear its candidate.
 *
 * Premises: the ballot survives a crash, so epochs never go back. An epoch never has two leaders,
 * whatever happens, since a ballot belongs to one process. A stable leader requires that a process
 * is connected to a majority, and that heartbeats arrive within a round most of the time.
 *
 * Source: Harald Ng, Seif Haridi and Paris Carbone, "Omni-Paxos: Breaking the Barriers of Partial
 * Connectivity", EuroSys 2023, and its implementation in Rust, `ballot_leader_election.rs` of
 * haraldng/omnipaxos 0.2.2. Differences:
 *
 * - There, a process requests heartbeats, and accepts them only in the same round. Here, processes
 *   send heartbeats without a request, and each one counts for two rounds.
 * - There, the process with the highest ballot leads as soon as Sequence Paxos has promises from a
 *   majority. Here, the heartbeats of its followers are the promises.
 * - There, followers keep a ballot of their own. Here, their heartbeats contain their leader's
 *   ballot.
 */
import { match } from "ts-pattern";
import type {
  Heard,
  OmniPaxos,
  OmniPaxosMessage,
  OmniPaxosState,
} from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import { broadcast, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { ballotAfter, ownerOf } from "./ballots.ts";

type Cell = Cluster<OmniPaxos>;
type State = OmniPaxosState;

/** The parameters with which it runs and is checked, unless you give others. */
export const omniPaxosDefaults: OmniPaxos["Parameters"] = { priority: {} };

/** Omni-Paxos' ballot leader election as a pure reducer. */
export const omniPaxos: ProtocolWithDefaults<OmniPaxos> = defineAlgorithm<OmniPaxos>({
  name: "omni-paxos",
  // After a restart, a process does not lead in its ballot from before the crash.
  init: (cluster, ballot) =>
    ballot === undefined
      ? { role: "candidate", ballot: ballotAfter(cluster, 0), happy: true, heard: [] }
      : { role: "follower", ballot, happy: false, heard: [] },
  step: (cluster, state, event) =>
    match<Event<OmniPaxos>, Step<OmniPaxos>>(event)
      .with({ type: "start" }, () => beginRound(state))
      .with({ type: "timeout", timer: "heartbeat" }, () => tell(cluster, state))
      .with({ type: "timeout", timer: "round" }, () => beginRound(judge(cluster, state)))
      .with({ type: "receive" }, ({ from, message }) => [hear(cluster, state, from, message)])
      // There are no requests.
      .with({ type: "request" }, () => [state])
      .exhaustive(),
  durable: ({ ballot }) => ballot,
  leadership,
  timers: () => ({ heartbeat: 1, round: 2 }),
  hostRequirements: requirements.omniPaxos,
  usesList: ["places", "majorities"],
  namesInParameters: { priority: "keys" },
  defaults: omniPaxosDefaults,
});

/** A process knows the leader if it leads itself, or hears from a leader that is happy. */
function leadership(cluster: Cell, { role, ballot, happy }: State): Leadership {
  const isKnown = role === "leader" || (role === "follower" && happy);
  return { leader: isKnown ? ownerOf(cluster, ballot) : null, epoch: ballot };
}

/** Begins a round. Heartbeats of the previous round still count. */
function beginRound(state: State): Step<OmniPaxos> {
  const heard = state.heard.filter(({ isNew }) => isNew).map((heartbeat) => ({ ...heartbeat, isNew: false }));
  return [{ ...state, heard }, setTimer("heartbeat"), setTimer("round")];
}

/**
 * Sends a heartbeat in the middle of a round. So processes whose rounds begin at the same time
 * receive it in the same round.
 */
function tell({ processes, self }: Cell, state: State): Step<OmniPaxos> {
  const { role, ballot, happy } = state;
  const others = processes.filter((process) => process !== self);
  return [state, ...broadcast(others, { type: "Heartbeat", ballot, stands: role !== "follower", happy })];
}

/** Notes the latest heartbeat of a process. A leader without a majority of followers stops leading at once. */
function hear(cluster: Cell, state: State, from: ProcessId, { ballot, stands, happy }: OmniPaxosMessage): State {
  const known = state.heard.find((heartbeat) => heartbeat.from === from);
  if (known?.isNew && known.ballot === ballot && known.stands === stands && known.happy === happy) return state;
  const others = state.heard.filter((heartbeat) => heartbeat !== known);
  const heard = [...others, { from, ballot, stands, happy, isNew: true }].sort((a, b) => a.from - b.from);
  const hasLost = state.role === "leader" && !isElected(cluster, { ...state, heard });
  return { ...state, heard, role: hasLost ? "candidate" : state.role };
}

/** At the end of a round, follows the highest candidate that the process hears, leads, or stands for election. */
function judge(cluster: Cell, state: State): State {
  const { heard } = state;
  const ballot = Math.max(state.ballot, ...heard.filter(({ stands }) => stands).map((candidate) => candidate.ballot));
  const isOwn = state.role !== "follower" && ballot === state.ballot;
  const happy = isOwn ? canLead(cluster, state) : heard.some((one) => one.stands && one.happy && one.ballot === ballot);
  if (!happy && hasMajority(cluster, heard) && !heard.some((one) => one.happy))
    return { role: "candidate", ballot: ballotAfter(cluster, ballot), happy: true, heard };
  if (!isOwn) return { role: "follower", ballot, happy, heard };
  return { role: isElected(cluster, state) ? "leader" : "candidate", ballot, happy, heard };
}

/** A candidate is happy if a majority may still follow it, or if others know of a later leader that can lead. */
function canLead(cluster: Cell, { ballot, heard }: State): boolean {
  const mayFollow = heard.filter((one) => one.ballot <= ballot);
  return hasMajority(cluster, mayFollow) || heard.some((one) => one.happy && one.ballot > ballot);
}

/** A candidate is elected if a majority follows it and it hears no higher candidate. */
function isElected(cluster: Cell, { ballot, heard }: State): boolean {
  const followers = heard.filter((one) => one.ballot === ballot);
  return hasMajority(cluster, followers) && !heard.some((one) => one.stands && one.ballot > ballot);
}

/** Whether this process and those that it hears are a majority. */
function hasMajority({ processes, self }: Cell, heard: readonly Heard[]): boolean {
  return isQuorum(processes, [self, ...heard.map(({ from }) => from)]);
}
