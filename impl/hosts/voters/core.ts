/** Runs the unchanged reducer of `raft-production` among the voters of the moment. */
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { following, stepDown } from "../../algorithms/raft-production/leading.ts";
import { raftProduction } from "../../algorithms/raft-production/production.ts";
import { writeRoster } from "./changes.ts";
import { listElectors } from "./purposes.ts";
import { isSettled, unite } from "./roster.ts";
import type { BareMessage, Voters, VotersState } from "./vocabulary.ts";

/** A step whose messages have no reports yet. */
export type Draft = Step<Omit<Voters, "Message"> & { readonly Message: BareMessage }>;

/** Lets Raft take a step. A process that wins by its wish makes that wish the roster. */
export function stepCore(cluster: Cluster<Voters>, state: VotersState, event: Event<RaftProduction>): Draft {
  const taken = raftProduction.step(viewCluster(cluster, state), state.core, event);
  const [core, ...effects] = skipTerms(state, taken);
  const next = { ...state, core };
  if (core.role !== "leader" || state.core.role === "leader") return [next, ...effects];
  // Its first heartbeat prepares a change, since a removed predecessor will not stay for long.
  const roster = isSettled(cluster, state) ? state.roster : writeRoster(cluster, next, listElectors(cluster, state));
  return [{ ...next, roster, peers: [], waits: 0 }, ...effects];
}

/** Ends the lead or the candidacy of a process, and moves it to `term` if that is later than its own. */
export function withdraw(cluster: Cluster<Voters>, state: VotersState, term = 0): Draft {
  const { core } = state;
  const [, ...effects] = core.role === "leader" ? stepDown(viewCluster(cluster, state), core) : [core];
  const follower = core.role === "follower" ? core : following(core);
  const moved = term > core.term ? { ...follower, term, votedFor: null, leader: null } : follower;
  return [{ ...state, core: moved, purpose: "lead" }, ...effects];
}

/** All processes that this one knows, itself included. */
export function listKnown({ processes }: Cluster<Voters>, { roster, guests }: VotersState): readonly ProcessId[] {
  return unite(processes, roster?.voters ?? [], guests);
}

/**
 * The cluster as Raft sees it: other processes without a vote are learners. This process always answers as a voter,
 * since only the roster of the candidate decides whether its vote counts.
 */
function viewCluster(cluster: Cluster<Voters>, state: VotersState): Cluster<RaftProduction> {
  const { self, parameters } = cluster;
  const processes = listKnown(cluster, state);
  const electors = listElectors(cluster, state);
  const learners = processes.filter((process) => process !== self && !electors.includes(process));
  const witnesses = parameters.raft.witnesses.filter((process) => process !== self);
  return { self, processes, parameters: { ...parameters.raft, learners, witnesses } };
}

/** A process that begins a term skips those up to its floor: a lost file or a restored backup may hide their use. */
function skipTerms(before: VotersState, taken: Step<RaftProduction>): typeof taken {
  const [core, ...effects] = taken;
  const hasBegunTerm = core.term > before.core.term && core.role !== "follower";
  if (!hasBegunTerm) return taken;
  const term = Math.max(core.term, before.floor + 1);
  return [
    { ...core, term },
    ...effects.map((effect) => (effect.type === "send" ? { ...effect, message: { ...effect.message, term } } : effect)),
  ];
}
