/**
 * The reducer of the host between processes, with an operator who can give any process the old or the new list at any
 * moment. The process then restarts with its file, unless that list does not name it: see `hasLearners`.
 */
import { hostParameters, plainParameters } from "../../../impl/algorithms/raft-production/cluster.ts";
import { unite } from "../../../impl/hosts/voters/roster.ts";
import type { Voters, VotersDurable, VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import { agreedVoters } from "../../../impl/hosts/voters/voters.ts";
import { emptyLog } from "../../../spec/algorithms/raft/vocabulary.ts";
import { cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { stepWithCalls } from "./calls.ts";

type Setting = "old" | "new";

export interface RolloutParameters {
  readonly old: readonly ProcessId[];
  readonly new: readonly ProcessId[];
  /** The processes that have the new list at the start. */
  readonly updated: readonly ProcessId[];
  /** Who knows at the start that the old list is the roster: nobody, the processes of that list, or newcomers too. */
  readonly informed: "nobody" | "voters" | "all";
  /** The option `allowTwoLeadersOnRemoval`: whether a shorter list overrides silent voters. */
  readonly mayOverride: boolean;
  /** The processes whose `mayLead` is false. */
  readonly abstaining: readonly ProcessId[];
  /** Whether lower numbers have a higher priority, so that votes do not split again and again. */
  readonly hasPriorities: boolean;
  /** Whether pre-votes and the check of the quorum are off, and a process with a roster greets nobody. */
  readonly isPlain: boolean;
  /**
   * Whether a process that its list does not name runs as a learner, as in the manual's StatefulSet. It gets another list
   * only once it knows the roster, as every ready process does. By default, it stops.
   */
  readonly hasLearners?: boolean;
  /** Whether a process keeps the new list once it has it. */
  readonly neverRollsBack?: boolean;
  /** The processes that have the files of another cluster, whose voters they are. */
  readonly foreign?: readonly ProcessId[];
  /**
   * The epoch that the clock of each process gives at the start. By default, that of a voter is behind its term. A clock
   * of 0 stays there after a restart.
   */
  readonly clocks?: Readonly<Record<ProcessId, number>>;
  /** Whether a lost file is replaced by a backup from before the first election. */
  readonly hasBackup?: boolean;
}

export interface Rollout extends Omit<Voters, "State" | "Request" | "Durable" | "Parameters"> {
  /** The clock of a process stands still until it restarts. */
  readonly State: VotersState & { readonly setting: Setting; readonly clock: number };
  readonly Request: "switch the list";
  readonly Durable: VotersDurable & { readonly setting: Setting };
  readonly Parameters: RolloutParameters;
}

/** The epochs of the clock are multiples of this. It is ahead of the elections as long as fewer happen in a row. */
export const clockStep = 10;

const clockOfNewcomers = clockStep;
const clockOfRestarts = 2 * clockStep;
const clockOfLostFiles = 10 * clockStep;

export const rollout: Protocol<Rollout> = {
  name: "agreed voters",
  init: (cluster, file) => (file === undefined ? loseFile(cluster) : reload(cluster, file.setting, file)),
  step: (cluster, state, event) => operate(agreedVoters, cluster, state, event),
  durable: (state) => ({ ...agreedVoters.durable(state), setting: state.setting }),
  leadership: (cluster, state) => agreedVoters.leadership(configure(cluster, cluster.processes), state),
  timers: (cluster) => agreedVoters.timers(configure(cluster, cluster.processes)),
};

/** The same rollout with the steps of a changed reducer. */
export function addOperator(changed: Protocol): Protocol {
  const reducer = changed as Protocol<Voters>;
  const step: typeof rollout.step = (cluster, state, event) => operate(reducer, cluster, state, event);
  return { ...rollout, step };
}

/** A process before the first step. */
export function createFirstState(cluster: Cluster<Rollout>): Rollout["State"] {
  const { informed, old, foreign, clocks, mayOverride } = cluster.parameters;
  const setting = findFirstSetting(cluster);
  const clock = clocks?.[cluster.self];
  if (informed === "nobody") return load(cluster, setting, clock ?? 0);
  if (foreign?.includes(cluster.self)) {
    const term = clockOfNewcomers + 1;
    const roster = { identity: "second", voters: foreign, term, version: 0 };
    return load(cluster, setting, clock ?? 0, { core: { term, votedFor: null, log: emptyLog }, roster, forgotten: 0 });
  }
  const isVoter = old.includes(cluster.self);
  if (!isVoter && informed === "voters") return load(cluster, setting, clock ?? clockOfNewcomers);
  // A process has restarted to get a list with which it can override the roster.
  const hasRestarted = mayOverride && setting === "new";
  return load(cluster, setting, clock ?? (hasRestarted ? clockOfRestarts : 0), describeFirstFile(cluster));
}

function describeFirstFile({ self, parameters: { old } }: Cluster<Rollout>): VotersDurable {
  return {
    core: { term: 0, votedFor: null, log: emptyLog },
    roster: { identity: "first", voters: old, term: 0, version: 0 },
    forgotten: old.includes(self) ? 0 : clockOfNewcomers,
  };
}

function loseFile(cluster: Cluster<Rollout>): Rollout["State"] {
  const backup = cluster.parameters.hasBackup ? describeFirstFile(cluster) : undefined;
  return load(cluster, findFirstSetting(cluster), clockOfLostFiles, backup);
}

function operate(
  reducer: Protocol<Voters>,
  cluster: Cluster<Rollout>,
  state: Rollout["State"],
  event: Event<Rollout>,
): Step<Rollout> {
  const { hasLearners, neverRollsBack } = cluster.parameters;
  if (event.type === "request") {
    const mustWait = hasLearners && state.roster === null;
    if (mustWait || (neverRollsBack && state.setting === "new")) return [state];
    const timers = Object.keys(rollout.timers(cluster)) as readonly Voters["Timer"][];
    const restarted = reload(cluster, state.setting === "old" ? "new" : "old", agreedVoters.durable(state));
    const [next, ...effects] = operate(reducer, cluster, restarted, { type: "start" });
    return [next, ...timers.map((timer) => cancelTimer(timer)), ...effects];
  }
  const list = cluster.parameters[state.setting];
  if (!list.includes(cluster.self) && !hasLearners) return [state];
  const configured = configure(cluster, list);
  const effects: Effect<Rollout>[] = [];
  let current: VotersState = state;
  for (const each of listEvents(cluster, state, event)) {
    const [next, ...more] = stepWithCalls(reducer, configured, current, each);
    current = next;
    effects.push(...more);
  }
  // Before the first election, all files are equal. Greetings would only multiply the states.
  const hasNoNews = event.type === "start" && current.core.term === 0 && cluster.parameters.informed === "all";
  const greets = current.roster === null || !(hasNoNews || cluster.parameters.isPlain);
  const kept = effects.filter((effect) => greets || effect.type !== "send" || effect.message.type !== "Hello");
  const next = { ...current, setting: state.setting, clock: state.clock };
  const isRestrained = event.type === "start" && mayHavePledged(configured, next);
  return isRestrained ? [{ ...next, isPledged: true }, ...kept, setTimer("pledge")] : [next, ...kept];
}

/** After a restart, the host holds back requests for votes for longer than a pledge lasts: see `restraint.ts`. */
function mayHavePledged({ self, parameters }: Cluster<Voters>, { core }: VotersState): boolean {
  return parameters.raft.checkQuorum && core.votedFor !== null && core.votedFor !== self;
}

/** An event, with what the host tells the reducer beside it. */
function listEvents(
  cluster: Cluster<Rollout>,
  { clock }: Rollout["State"],
  event: Event<Voters>,
): readonly Event<Voters>[] {
  if (event.type === "start") return listStartEvents(cluster);
  if (event.type !== "timeout" || event.timer !== "election") return [event];
  return [{ type: "request", request: { type: "clock", epoch: clock } }, event];
}

/** What the host tells a process that starts. It connects to all others. */
function listStartEvents({ self, processes, parameters }: Cluster<Rollout>): readonly Event<Voters>[] {
  const others = processes.filter((process) => process !== self);
  return [
    { type: "start" },
    { type: "request", request: { type: "permit", mayLead: !parameters.abstaining.includes(self) } },
    ...others.map((process) => ({ type: "request", request: { type: "connected", process } }) as const),
  ];
}

function reload(cluster: Cluster<Rollout>, setting: Setting, file: VotersDurable): Rollout["State"] {
  if (cluster.parameters.clocks?.[cluster.self] === 0) return load(cluster, setting, 0, file);
  const latest = Math.max(file.core.term, file.forgotten);
  const ahead = latest - (latest % clockStep) + clockStep;
  return load(cluster, setting, Math.max(clockOfRestarts, ahead), file);
}

function load(cluster: Cluster<Rollout>, setting: Setting, clock: number, file?: VotersDurable): Rollout["State"] {
  return { ...agreedVoters.init(configure(cluster, cluster.processes, clock), file), setting, clock };
}

function findFirstSetting({ self, parameters }: Cluster<Rollout>): Setting {
  return parameters.updated.includes(self) ? "new" : "old";
}

/** The options of a process with this list. */
function configure({ self, parameters }: Cluster<Rollout>, list: readonly ProcessId[], clock = 0): Cluster<Voters> {
  const ranked = parameters.hasPriorities ? list : [];
  const priority = Object.fromEntries(ranked.map((process, place) => [process, list.length - place]));
  const learners = list.includes(self) ? [] : [self];
  const raft = { ...(parameters.isPlain ? plainParameters : hostParameters), priority, learners };
  return {
    self,
    processes: unite(list, learners),
    parameters: { raft, identity: `founded by ${self}`, clock, firstEpoch: null, mayOverride: parameters.mayOverride },
  };
}
