/** The result of an exploration: counts, verdicts and the profile. */
import type { Claim } from "../../../spec/claim.ts";
import type { Crisis } from "../../../spec/crisis.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { LivenessResult } from "../liveness/result.ts";
import type { Declaration } from "../reduction/epochs/allowed.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { VerdictName } from "../state-space/claims.ts";
import type { Growth } from "../state-space/growth.ts";
import type { Stopped } from "../state-space/limits.ts";
import type { StrategyName } from "./options.ts";

/**
 * Why a claim was not tested: what it needs is missing, or its witness was not reached. With `isCondition`, only the
 * situation that the claim speaks of has not occurred. {@link judge} counts such a claim by its verdict.
 */
export type NotTested = { readonly needs: string; readonly isCondition?: true } | { readonly witness: string };

/**
 * A kind of search: breadth first with all states, or with symmetry or relative epochs; random runs; decision diagrams
 * by levels, or in rounds; a search within bounds that `decide` has chosen; the replay of a run that was found for
 * another purpose. The traces of walks, rounds and these last two need not be shortest. The search for `one term` only says
 * yes, and does so for any delays and any number of faults that keep the disk.
 */
export type DecidedBy =
  | "breadth"
  | "representatives"
  | "walks"
  | "diagrams"
  | "rounds"
  | "bounded"
  | "replay"
  | "one term";

/** The result for one claim. */
export interface Verdict {
  readonly claim: string;
  /** Set if reports show a title instead of the name. Only built-in claims have one, and it may change in any release. */
  readonly title?: string;
  readonly kind: Claim["kind"];
  readonly verdict: VerdictName;
  /**
   * Set if the claim holds only trivially, and so says nothing. Reports show *not tested* instead of the verdict. On
   * a `sometimes` that was not seen: what it needs.
   */
  readonly notTested?: NotTested;
  /** Set if the claim was not decided for all epochs, and this declaration would let the checker try. */
  readonly undeclared?: Declaration;
  /** Set by the commands on a verdict for all terms that rests on no declaration: the fields that they have followed. */
  readonly trackedFields?: readonly string[];
  /** Set by the commands on an open claim: why they could not decide it for all terms. */
  readonly obstacle?: string;
  /**
   * Set by {@link decide} on a claim that holds, if it has tried requests that the scenario lacks. The verdict is the
   * same with up to `same` requests, and the claim holds at least within bounds with up to `withinBounds`. With more
   * requests it is undecided, unless it holds within `narrower` bounds that the checker has chosen.
   */
  readonly withRequests?: {
    readonly same: number;
    readonly withinBounds: number;
    readonly narrower?: { readonly requests: number; readonly bounds: Scenario["bounds"] };
    /** Set by the commands: what the code does with more than `same` requests that they cannot decide for all terms. */
    readonly obstacle?: string;
  };
  /** Set by {@link decide} in place of `withRequests`, if there are requests and the claim is made only without them. */
  readonly withoutRequests?: true;
  /** Set by `matrix` and `docs` if a claim holds without requests, and “within bounds” only because of the runs with them. */
  readonly isWholeWithoutRequests?: true;
  /** Whether the model claims it in this scenario: whether the crises of `under` cover the hazards of the scenario. */
  readonly claimed: boolean;
  readonly under: readonly Crisis[];
  /** The `always` claims of which this one is the witness. */
  readonly witnessOf?: readonly string[];
  /**
   * The length of the trace. Breadth first and without reduction, it is the length of
   * a shortest counterexample, or of a shortest example for a `sometimes` that holds.
   */
  readonly steps?: number;
  readonly trace?: Trace;
  /**
   * Of a claim about infinite runs that is undecided, at least with requests: a run whose loop has repeated as often as
   * it was tried. It is a counterexample if the declaration in `undeclared` is true. Only {@link decide} sets it.
   */
  readonly longRun?: Trace;
  /**
   * Of a claim about infinite runs that is undecided, at least in a longer fault: a fair run that has not met it in all
   * its `steps`. The trace is its beginning, with all faults. That is no verdict. Only {@link decide} sets it.
   */
  readonly longWalk?: { readonly trace: Trace; readonly steps: number; readonly scenario: Scenario };
  /** Of a `recoverable` claim that is undecided: a scenario with bounds in which it holds. Only {@link decide} sets it. */
  readonly wayBack?: Scenario;
  /** The search that has decided it. Only {@link decide} sets it, if it has combined several searches. */
  readonly decidedBy?: DecidedBy;
  /** Set if it was decided within bounds that {@link decide} has chosen: these, beside those of the scenario. */
  readonly bounds?: Scenario["bounds"];
  /** Set on a violation beside `decidedBy`: what it takes to run that search again. */
  readonly foundWith?: Pick<Exploration, "symmetry" | "relativeEpochs" | "states" | "walks">;
  /** Of a claim of several parts: the names of those that the end of the trace violates. */
  readonly failed?: readonly string[];
  /** Only for liveness claims that were evaluated. */
  readonly liveness?: LivenessResult;
}

/** The result of an exploration. */
export interface Exploration {
  readonly algorithm: string;
  readonly scenario: Scenario;
  readonly parameters: unknown;
  /** Whether states that differ only by the names of processes were merged. All counts are then of orbits. */
  readonly symmetry: boolean;
  /**
   * Whether states that differ only by a shift of all epochs were merged. All counts
   * are then of states whose lowest epoch is 0, and verdicts cover all epochs, except
   * those that a bound excludes.
   */
  readonly relativeEpochs: boolean;
  /**
   * The width from which on gaps between epochs were merged, if that was chosen. One
   * successor may then be stored as several states, each of which counts as a
   * transition, and a claim about states that does not hold is undecided.
   */
  readonly saturation?: number;
  /**
   * Set if this is the graph for all epochs, which `decide` builds by itself. Its timers draw no durations, so it has
   * fewer states than a search with `saturation`. It has a verdict only on the claims that no run breaks.
   */
  readonly isOneGraph?: true;
  /** Set if it is the search for one term. Its states are those of single processes. */
  readonly isOneTerm?: true;
  /**
   * Set on that graph if the commands have found the epochs by themselves: whether states that differ only by names of
   * processes were counted once, and from which width on gaps between epochs were.
   */
  readonly tracked?: { readonly symmetry: boolean; readonly saturation: number };
  /**
   * Whether partial-order reduction was used. Then `states`, `transitions`, `cut`,
   * `depth` and `levels` count the representatives only; `terminal` is the same as
   * without reduction; traces are real, but not shortest. `localStates`, `messages` and
   * `reducerCalls` include those that were only needed to check what commutes.
   */
  readonly reduction: boolean;
  /** The strategy that was used. */
  readonly strategy: StrategyName;
  /** Set if diagrams explored in rounds. Then `depth` and `levels` count rounds, and traces are not shortest. */
  readonly rounds?: boolean;
  /**
   * The number of threads at the end. The counts do not depend on it, unless a limit
   * ended the exploration.
   */
  readonly workers: number;
  /** The number of distinct states that were stored, or in walks visited. Exact. */
  readonly states: number;
  readonly initial: number;
  /** The number of generated successors, without initial states and cut successors; in walks, the number of steps. If a limit ends diagrams, they may count only some. */
  readonly transitions: number;
  /** `transitions` + `initial`. */
  readonly generated: number;
  /**
   * The greatest distance from an initial state, which itself has distance 0. Depth
   * first and in walks: the length of the longest path that was followed.
   */
  readonly depth: number;
  /** `depth` + 1. */
  readonly levels: number;
  /** The number of successors beyond a bound, which are neither stored nor counted elsewhere. In walks: of those that were chosen and then rejected. */
  readonly cut: number;
  /** The number of states without a successor; in walks, of those in which a walk ended. */
  readonly terminal: number;
  /**
   * The number of distinct cells that the search has computed: a cell is all that belongs to one process. A few may be in
   * no reachable state, so the number can vary with the workers. With diagrams, it counts distinct parts of cells, since
   * the messages on each link are a part of their own.
   */
  readonly cells: number;
  /** The number of distinct local states. */
  readonly localStates: number;
  /** The number of distinct pairs of message and sender. */
  readonly messages: number;
  /** The number of distinct pairs of local state and event. The reducer is called twice for each, to check that it is deterministic. */
  readonly reducerCalls: number;
  /** Whether every reachable state was stored: no successor was cut, and nothing stopped the exploration. */
  readonly exhaustive: boolean;
  /**
   * Why the exploration ended before all states were explored, or `null`: every claim
   * was decided, a limit was reached (`depth` is that of a depth-first search), it was
   * interrupted, or all walks were taken, which never prove that no state is left.
   */
  readonly stopped: Stopped;
  /** In walks: how many were taken, the maximum number of steps of each, and the seed. */
  readonly walks?: { readonly taken: number; readonly steps: number; readonly seed: number };
  /** What seems to grow without end: only if a limit or an interruption ended the exploration, and something does. */
  readonly growth?: Growth;
  /** Set if diagrams were given up because messages pile up without end. `stopped` is then `states`, and no limit helps. */
  readonly piledUp?: true;
  /** Set if there are traces, and no process seems ever to take anybody for the leader: they need not speak of leaders. */
  readonly leaderless?: true;
  readonly verdicts: readonly Verdict[];
  /** What was given and has no effect, such as an unknown option or a false declaration: a sentence for each. */
  readonly unused?: readonly string[];
  /** How often what happened, if a profile was chosen. */
  readonly profile?: Profile;
}

/** The kinds of events that a reducer is called with. */
export type EventKind = "start" | "receive" | "timeout" | "request";

/** How often a reducer was called with one event in one role. */
export interface ProfileRow {
  /**
   * The first of the fields `role`, `status`, `type`, `kind`, `phase` and `mode` of the
   * state before the event that is a string. A state that is a string is its own role;
   * otherwise the role is `any`. A process that has not started is `waiting`, and one
   * that restarts was `down`.
   */
  readonly role: string;
  readonly kind: EventKind;
  /**
   * For a message or a request its `type` or `kind`, or else its JSON, shortened; for a
   * timer its name; otherwise `start`, `restart` or `amnesia`.
   */
  readonly event: string;
  /** The number of transitions with this event. If this and `cut` are 0, the event never occurred in that role. */
  readonly taken: number;
  /** How many of them left the state unchanged and had no effects. */
  readonly ignored: number;
  /** The number of steps that were not taken, since they led beyond a bound. */
  readonly cut: number;
}

/** The process and role in which a count was highest. */
export interface LargestCell {
  readonly process: ProcessId;
  readonly role: string;
  readonly count: number;
}

/**
 * How often each event occurred in each role, and what the bounds cut.
 *
 * @remarks
 * It counts the transitions of all states that were completely expanded: these are
 * all transitions if the exploration was not stopped. In walks it counts the steps
 * that were taken.
 */
export interface Profile {
  /** The number of states that were expanded, or in walks visited. */
  readonly states: number;
  /**
   * A row for every combination of a role and an event that occurred. A row of zeros
   * shows an event that never occurred in that role. Starts have rows only in roles in
   * which they occurred.
   */
  readonly rows: readonly ProfileRow[];
  /** The number of transitions that call no reducer, by their name. */
  readonly others: Readonly<Record<string, number>>;
  /** The number of successors beyond each bound, by its name. A successor beyond several bounds counts for the first of them. */
  readonly cut: Readonly<Record<string, number>>;
  /** The highest number of messages in flight to one process. */
  readonly longestInbox: LargestCell | null;
  /** The highest number of actions that one process could take next, faults excluded. */
  readonly mostChoices: LargestCell | null;
}
