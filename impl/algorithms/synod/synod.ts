/**
 * **The synod**: single-decree Paxos. One value is chosen, once and forever. Here the value is the
 * leader.
 *
 * *Idea.* Proposals are numbered. In phase 1, a proposer asks a quorum of acceptors to promise that
 * they will accept nothing with a lower number, and to report what they have already accepted. It
 * must propose the reported value with the highest number. Only if there is none, it proposes
 * itself. In phase 2, a value that a quorum accepts is chosen. Every later proposer learns of it in
 * phase 1, and can only propose the same value.
 *
 * *Premises.* Promises and accepted proposals survive a crash. Then two different values are never
 * chosen, on any network and at any speed. A value is chosen in the end if one proposer is left
 * undisturbed for long enough. No algorithm can do without such a premise (Fischer, Lynch and
 * Paterson 1985).
 *
 * *Source.* L. Lamport, "The Part-Time Parliament", TOCS 16(2), 1998, section 2, and "Paxos Made
 * Simple", 2001, section 2, whose terms are used here. Differences:
 *
 * - A proposer accepts its own proposals as it makes them.
 * - A proposer is also the distinguished learner (section 2.3) of its proposals, and tells the
 *   others the result. A process that knows the chosen value only answers with it.
 * - Acceptors do not reject anything. An outdated proposer tries again when its timer runs out. It
 *   may not know the higher ballot, but the acceptors that promised it have timers, too, and then
 *   propose themselves.
 */
import { match, P } from "ts-pattern";
import {
  ballotAfter,
  type Proposal,
  type Synod,
  type SynodNotes,
  type SynodPreparing,
  type SynodProposing,
  type SynodState,
} from "../../../spec/algorithms/synod/vocabulary.ts";
import { broadcast, cancelTimer, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import { checkQuorumSystem, includesQuorum } from "../../../spec/quorum-system.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { usualParameters } from "./clusters.ts";

type Undecided = Exclude<SynodState, { readonly role: "learner" }>;

/** Single-decree Paxos as a pure reducer. It decides which process is chosen. */
export const synod: ProtocolWithDefaults<Synod> = defineAlgorithm<Synod>({
  name: "synod",
  init({ processes, parameters }, durable = { promised: 0, accepted: null }) {
    checkQuorumSystem(processes, parameters.quorums);
    return "chosen" in durable ? { role: "learner", ...durable } : { role: "acceptor", ...durable };
  },
  step,
  // A proposer also promises its own ballot, so it does not use the same ballot again after a crash.
  durable: (state) =>
    state.role === "learner" ? { chosen: state.chosen } : { promised: state.promised, accepted: state.accepted },
  leadership: (_cluster, state) => ({ leader: state.role === "learner" ? state.chosen.value : null }),
  timers: (cluster) => ({ proposal: 1 + rank(cluster) }),
  hostRequirements: requirements.synod,
  usesList: ["places", "majorities"],
  namesInParameters: { quorums: "values" },
  defaults: usualParameters,
});

function step(cluster: Cluster<Synod>, state: SynodState, event: Event<Synod>): Step<Synod> {
  return match<[SynodState, Event<Synod>], Step<Synod>>([state, event])
    .with([{ role: "learner" }, receive(request)], ([learner, { from }]) => [
      state,
      send(from, { type: "chosen", ...learner.chosen }),
    ])
    .with([undecided, { type: "start" }], () => [state, setTimer("proposal")])
    .with([undecided, { type: "timeout" }], ([outdone]) => prepare(cluster, outdone))
    .with([undecided, receive("prepare")], ([acceptor, { from, message }]) =>
      promise(cluster, acceptor, from, message.ballot),
    )
    .with([{ role: "preparing" }, receive("promise")], ([proposer, { from, message }]) =>
      message.ballot === proposer.promised ? countPromise(cluster, proposer, from, message.accepted) : [state],
    )
    .with([undecided, receive("accept")], ([acceptor, { from, message }]) => accept(acceptor, from, message))
    .with([{ role: "proposing" }, receive("accepted")], ([proposer, { from, message }]) =>
      message.ballot === proposer.promised ? countVote(cluster, proposer, from) : [state],
    )
    .with([undecided, receive("chosen")], ([, { message }]) => learn(message))
    .otherwise(() => [state]);
}

/** Phase 1a: chooses a ballot of its own that is higher than any it knows, and asks all acceptors. */
function prepare(cluster: Cluster<Synod>, { promised, accepted }: SynodNotes): Step<Synod> {
  const { processes, self } = cluster;
  const ballot = ballotAfter(processes, promised, self);
  const begun: SynodPreparing = { role: "preparing", promised: ballot, accepted, promises: [], highest: null };
  const [next, ...effects] = countPromise(cluster, begun, self, accepted);
  if (next.role !== "preparing") return [next, ...effects];
  return [next, ...broadcast(others(cluster), { type: "prepare", ballot }), setTimer("proposal")];
}

/** Phase 1b: promises a ballot that is higher than any before, and abandons an own one (section 2.2). */
function promise(cluster: Cluster<Synod>, acceptor: Undecided, proposer: ProcessId, ballot: number): Step<Synod> {
  if (ballot <= acceptor.promised) return [acceptor];
  const { accepted } = acceptor;
  const next: SynodState = { role: "acceptor", promised: ballot, accepted };
  const promised = send(proposer, { type: "promise", ballot, accepted });
  if (cluster.parameters.backOff) return [next, promised, setTimer("proposal")];
  if (acceptor.role === "acceptor") return [next, promised];
  const [again, ...effects] = prepare(cluster, next);
  return [again, promised, ...effects];
}

/**
 * Phase 2a: with promises from a quorum, proposes the accepted value with the highest ballot, or
 * itself if there is none.
 */
function countPromise(
  cluster: Cluster<Synod>,
  proposer: SynodPreparing,
  acceptor: ProcessId,
  accepted: Proposal | null,
): Step<Synod> {
  const { processes, self, parameters } = cluster;
  const promises = withOne(proposer.promises, acceptor);
  if (promises === proposer.promises) return [proposer];
  const highest = higher(proposer.highest, accepted);
  if (!includesQuorum(processes, parameters.quorums.phase1, promises)) return [{ ...proposer, promises, highest }];
  const { promised } = proposer;
  const proposal: Proposal = { ballot: promised, value: highest?.value ?? self };
  const issued: SynodProposing = { role: "proposing", promised, accepted: proposal, votes: [] };
  const [next, ...effects] = countVote(cluster, issued, self);
  if (next.role !== "proposing") return [next, ...effects];
  return [next, ...broadcast(others(cluster), { type: "accept", ...proposal }), setTimer("proposal")];
}

/** Phase 2b: accepts a proposal, unless the process has promised a higher ballot. */
function accept(acceptor: Undecided, proposer: ProcessId, { ballot, value }: Proposal): Step<Synod> {
  if (ballot < acceptor.promised) return [acceptor];
  const isKnown = acceptor.accepted?.ballot === ballot;
  return [
    isKnown ? acceptor : { role: "acceptor", promised: ballot, accepted: { ballot, value } },
    send(proposer, { type: "accepted", ballot }),
  ];
}

/** Section 2.3: a value that a quorum has accepted is chosen. The proposer tells all others. */
function countVote(cluster: Cluster<Synod>, proposer: SynodProposing, acceptor: ProcessId): Step<Synod> {
  const { processes, parameters } = cluster;
  const votes = withOne(proposer.votes, acceptor);
  if (votes === proposer.votes) return [proposer];
  if (!includesQuorum(processes, parameters.quorums.phase2, votes)) return [{ ...proposer, votes }];
  return [
    ...learn(proposer.accepted),
    ...broadcast(others(cluster), { type: "chosen", ...proposer.accepted } as const),
  ];
}

/** Section 2.3: a process that knows the chosen value stops proposing. */
function learn({ ballot, value }: Proposal): Step<Synod> {
  return [{ role: "learner", chosen: { ballot, value } }, cancelTimer("proposal")];
}

/** The proposal with the higher ballot. */
function higher(a: Proposal | null, b: Proposal | null): Proposal | null {
  return a === null || (b !== null && a.ballot < b.ballot) ? b : a;
}

/** The list with one more process, in ascending order. If the process is already in it, the same list. */
function withOne(list: readonly ProcessId[], process: ProcessId): readonly ProcessId[] {
  return list.includes(process) ? list : [...list, process].sort((a, b) => a - b);
}

/**
 * The number of processes that propose before this one. It is 0 for the last process, the
 * distinguished proposer.
 *
 * @remarks
 * Section 2.4: electing a proposer requires randomness or real time. A tick is longer than both
 * phases, so each process starts only after the ones before it are done.
 */
export function rank({ processes, self }: Pick<Cluster<Synod>, "processes" | "self">): number {
  return processes.length - 1 - processes.indexOf(self);
}

function others({ processes, self }: Cluster<Synod>): readonly ProcessId[] {
  return processes.filter((process) => process !== self);
}

/** A process that does not know the chosen value yet. */
const undecided = { role: P.union("acceptor", "preparing", "proposing") } as const;

/** What a proposer sends to acceptors. */
const request = P.union("prepare", "accept");

/** The pattern of a message of type `type`. */
function receive<const T>(type: T): { readonly type: "receive"; readonly message: { readonly type: T } } {
  return { type: "receive", message: { type } };
}
