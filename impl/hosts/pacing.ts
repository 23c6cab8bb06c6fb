/**
 * When the election timer of Raft with pre-votes runs out. Processes that stand at the same time split the vote, so
 * they take turns. Each timeout stays within the range that the checker explores.
 */
import type { ProductionState, RaftProduction } from "../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../spec/event.ts";
import type { HostRequirements } from "../../spec/host-requirements.ts";
import { isQuorum } from "../../spec/quorum.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../spec/vocabulary.ts";
import { findTraits } from "../algorithms/requirements.ts";
import type { Surroundings } from "./runner.ts";

type Raft = Cluster<RaftProduction>;

/** A part of the range of a timer, from 0 to 1. */
export type Share = readonly [least: number, most: number];

const whole: Share = [0, 1];

/** The share of timeouts that are drawn from the whole range. A run that recovers only by chance then still does. */
const randomShare = 0.01;

/** Whether a protocol is Raft with pre-votes. A process then cannot begin a term without a majority. */
export function hasPreVotes(requirements: HostRequirements, { parameters }: Pick<Cluster, "parameters">): boolean {
  return findTraits(requirements).offersPreVotes === true && Object(parameters).preVote !== false;
}

/** The draws of one process. */
export class Pacing {
  readonly #cluster: Raft;
  readonly #chance: () => number;
  /** The processes that have asked for votes in the latest term. */
  #asked: { readonly term: number; readonly candidates: readonly ProcessId[] } = { term: -1, candidates: [] };

  constructor(cluster: Raft, chance: () => number) {
    [this.#cluster, this.#chance] = [cluster, chance];
  }

  note(event: Event<RaftProduction>): void {
    if (event.type !== "receive" || event.message.type !== "RequestVote") return;
    const [{ term }, { term: latest, candidates }] = [event.message, this.#asked];
    if (term > latest) this.#asked = { term, candidates: [event.from] };
    else if (term === latest && !candidates.includes(event.from)) {
      this.#asked = { term, candidates: [...candidates, event.from] };
    }
  }

  /** Whether a process has voted and knows no winner. Its share is best chosen late, when it knows the candidates. */
  isUndecided(state: ProductionState): boolean {
    return (
      state.role === "candidate" || (state.role === "follower" && state.leader === null && state.votedFor !== null)
    );
  }

  /** The part of the range from which the timeout is drawn. */
  chooseShare(state: ProductionState): Share {
    const share = this.isUndecided(state) ? this.#afterVote(state) : this.#behindLeader(state);
    return share === whole || this.#chance() < randomShare ? whole : share;
  }

  /** After a split vote, the candidate with the lowest number is first, and all others are last. */
  #afterVote({ role, term, votedFor }: ProductionState): Share {
    const rivals = this.#asked.term === term ? this.#asked.candidates.filter((one) => one !== votedFor) : [];
    if (rivals.length === 0) return whole;
    return role === "candidate" && rivals.every((rival) => this.#cluster.self < rival) ? [0, 0.02] : [0.98, 1];
  }

  /** Followers are spread evenly. The first one leaves the others a moment to miss the leader too. */
  #behindLeader(state: ProductionState): Share {
    if (state.role !== "follower" || state.leader === null) return whole;
    const { self, parameters } = this.#cluster;
    const isPeer = (heir: ProcessId): boolean => (parameters.priority[heir] ?? 0) === (parameters.priority[self] ?? 0);
    const heirs = listHeirs(this.#cluster, state.leader).filter(isPeer);
    const least = 0.05 + (0.9 * Math.max(0, heirs.indexOf(self))) / Math.max(1, heirs.length - 1);
    return [least, least + 0.05];
  }
}

/** The processes that may follow a leader: by priority, and then in a circle that begins after it. */
function listHeirs({ processes, parameters }: Raft, leader: ProcessId): readonly ProcessId[] {
  const { learners, witnesses, priority } = parameters;
  return processes
    .filter((process) => ![leader, ...learners, ...witnesses].includes(process))
    .sort((a, b) => (priority[b] ?? 0) - (priority[a] ?? 0) || Number(a < leader) - Number(b < leader) || a - b);
}

/** The other processes as a host finds them, after one has closed its connection and refused a new one. */
export interface Refusals {
  /** The processes that have done so, and have not connected since. A leader also tries its own address. */
  readonly refusing: readonly ProcessId[];
  readonly connected: readonly ProcessId[];
  /** The voters, if they need not be those of the cluster. */
  readonly voters?: readonly ProcessId[];
  /** How long the refusal took. */
  readonly roundTripTicks: number;
}

/**
 * The timers that need not be waited for, each with the ticks after which it runs out instead.
 *
 * A follower stops waiting for a leader that refuses it. It still needs the pre-votes of a majority, so it cannot
 * depose a leader that the others hear. A majority can. So a leader that has lost its connections to one steps down, if
 * their ports refuse or its own does. A lease relies on the followers waiting, so it changes nothing there.
 */
export function listEarlyTimers(
  cluster: Raft,
  state: ProductionState,
  { refusing, connected, roundTripTicks, voters: agreed }: Refusals,
): readonly (readonly [RaftProduction["Timer"], number])[] {
  const { self, parameters } = cluster;
  if (!parameters.preVote || parameters.leaderLease) return [];
  const voters = agreed ?? cluster.processes.filter((process) => !parameters.learners.includes(process));
  const isLost = (voter: ProcessId): boolean =>
    refusing.includes(voter) || (refusing.includes(self) && !connected.includes(voter));
  const lost = voters.filter((voter) => voter !== self && isLost(voter));
  if (state.role === "leader") return isQuorum(voters, lost) ? [["quorum", 0]] : [];
  if (state.role !== "follower" || state.leader === null || !refusing.includes(state.leader)) return [];
  const heirs = listHeirs(cluster, state.leader).filter((heir) => heir === self || connected.includes(heir));
  // The first heir fails if the others have not noticed yet, and the next one wins. A priority is worth a longer wait.
  const turns = Math.max(0, heirs.indexOf(self)) + Math.min(1, Object.keys(parameters.priority).length);
  return [
    ["silence", 0],
    ["election", 0.02 + roundTripTicks / 4 + turns * (0.125 + 3 * roundTripTicks)],
  ];
}

/** The services of a runtime, which may be told of closed ports. */
export interface Paced extends Surroundings<Vocabulary> {
  noteRefusals?(refusals: Refusals): void;
}

/**
 * Puts these rules between an algorithm and its timers, if it is Raft with pre-votes.
 *
 * @param chance - gives a number from 0 to 1, 1 excluded
 */
export function pace(
  given: Surroundings<Vocabulary>,
  requirements: HostRequirements,
  cluster: Cluster,
  findState: () => unknown,
  chance: () => number,
): Paced {
  if (!hasPreVotes(requirements, cluster)) return given;
  // The reducer has defaults, so a cluster may leave these out.
  const { preVote = true, priority = {}, learners = [], witnesses = [], ...others } = Object(cluster.parameters);
  const complete: Raft = { ...cluster, parameters: { ...others, preVote, priority, learners, witnesses } };
  const pacing = new Pacing(complete, chance);
  const state = findState as () => ProductionState;
  /** The latest setting of each timer. Whichever of its alarms rings first counts. */
  const settings = new Map<string, { readonly ring: () => void; readonly stops: (() => void)[] }>();
  return {
    ...given,
    note(entry) {
      if (entry.type === "step") pacing.note(entry.event as Event<RaftProduction>);
      given.note(entry);
    },
    arm(timer, ticks, ring) {
      const setting = { ring, stops: [] as (() => void)[] };
      const [least = 0, most = least] = [ticks].flat();
      const draw = (from: number): void => {
        if (settings.get(timer) !== setting) return;
        const [first, last] = pacing.chooseShare(state());
        setting.stops.push(given.arm(timer, [from + first * (most - least), from + last * (most - least)], ring));
      };
      settings.set(timer, setting);
      if (timer !== "election") setting.stops.push(given.arm(timer, ticks, ring));
      // After a vote it waits for the shortest timeout, and then chooses the rest.
      else if (pacing.isUndecided(state())) setting.stops.push(given.arm(timer, least, () => draw(0)));
      else draw(least);
      return () => {
        settings.delete(timer);
        for (const stop of setting.stops) stop();
      };
    },
    noteRefusals(refusals) {
      if (settings.size === 0) return;
      for (const [timer, ticks] of listEarlyTimers(complete, state(), refusals)) {
        const setting = settings.get(timer);
        setting?.stops.push(given.arm(timer, ticks, setting.ring));
      }
    },
  };
}
