/**
 * The interface of all electors: between processes, among browser tabs, over a store,
 * and in memory. So code that uses a `Participant` can be tested in memory.
 */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";

/** The events of an election. `Signal` is the runtime's AbortSignal, and `Own` the host's kind of reign. */
export interface ElectionEvents<Signal, Own extends Reign<Signal> = Reign<Signal>> {
  /** This process leads now. */
  readonly leader: Own;
  /** Another process leads now. */
  readonly follower: { readonly leader: ProcessId; readonly epoch?: number };
  /** This process no longer leads. The event follows the abort of its signal, and precedes all other events. */
  readonly lost: { readonly epoch?: number; readonly reason: LossReason };
}

/**
 * Why a reign has ended.
 *
 * @remarks
 * - `resigned`, `closed`: the program has called `resign` or set `mayLead` to `false`, or has called `close`
 * - `work-failed`, `work-stuck`: the work has thrown, or an earlier run has not ended
 * - `replaced`: there is a later epoch, or another leader
 * - `not-confirmed`: the store or the other processes have not confirmed the lead in time, or have begun an election
 * - `stopped`: this process takes no part for now, for example since its storage fails or its tab is frozen
 */
export type LossReason =
  | "resigned"
  | "closed"
  | "work-failed"
  | "work-stuck"
  | "replaced"
  | "not-confirmed"
  | "stopped";

/** The time during which a process leads. */
export interface Reign<Signal> {
  /**
   * The fencing token. Write it to your data before the leader's first read, and let your data refuse
   * each write with a lower epoch: see "Protect your data". Absent if the algorithm has no epochs. With
   * some algorithms, two reigns of the same process can have the same epoch.
   */
  readonly epoch?: number;
  /** Aborts when this process no longer leads. Its `reason` is an `AbortError` whose message says why. */
  readonly signal: Signal;
}

/** A reign in a host that always has an epoch: over a store, among tabs, and between processes by default. */
export interface ReignWithEpoch<Signal> extends Reign<Signal> {
  /** The fencing token. Write it to your data before the leader's first read: see "Protect your data". */
  readonly epoch: number;
}

/** The work of the leader: see `Participant.lead`. */
export type Work<Signal, Own extends Reign<Signal> = Reign<Signal>> = (reign: Own) => unknown;

/** The elector or the observer of any host. `Signal` is the runtime's AbortSignal. */
export interface Participant<Signal> {
  /** The leader as this process knows it, and its epoch. */
  readonly leadership: Leadership;
  /** The name of the leader as this process knows it; `null` if it knows none. A process names itself only in its reign. */
  readonly leaderName: string | null;
  /** The epoch and the signal of this process while it leads; otherwise `null`. */
  readonly reign: Reign<Signal> | null;
  /**
   * Calls `listener` on every event of this name, until you call the returned function.
   *
   * @remarks
   * If this process already leads, a new listener of `leader` is called at once, before `on`
   * returns. So is a new listener of `follower` if another process already leads.
   *
   * @throws HostError `option` if there is no such event
   */
  on<Name extends keyof ElectionEvents<Signal>>(
    name: Name,
    listener: (event: ElectionEvents<Signal>[Name]) => void,
  ): () => void;
  /**
   * Runs `work` each time this process becomes the leader, and at once if it already leads.
   *
   * @remarks
   * - `work` must stop when its signal aborts. The next run waits until the previous one has ended.
   *   If that takes longer than the option `graceMs`, `onError` gets `work-stuck`, and until the run has ended
   *   this process only leads if no other one does.
   * - If `work` throws, `onError` gets the error, and this process gives up the lead. It does not
   *   lead for 1 second, and for twice as long after each further failure, up to 30 seconds. An
   *   `AbortError` after the signal has aborted does not count as an error.
   * - If `work` returns, this process continues to lead.
   * - Each run has the context of `AsyncLocalStorage` in which `lead` was called.
   *
   * A process with stuck work that leads offers the lead again every 30 seconds, with a warning. The work is not
   * started a second time. So a loop that never ends and reads `reign` before each job goes on, with a gap at each
   * offer: 3 seconds with the default Raft, and up to 10 with other algorithms.
   *
   * A reign of 30 seconds resets the delay after failures. A process that has failed asks a store one tick later than
   * the others, and a tab asks 0.1 to 0.2 seconds later. Between processes, the lead goes to each of the others in turn,
   * if the algorithm can transfer the lead. There and in memory, a process whose work has failed still votes, and can
   * be elected. It then has no `reign`, and passes the lead on after 1 to 4 seconds. Until then the others see it as the
   * leader.
   *
   * @returns a promise that is fulfilled when this process is closed and the last run has ended. It is never rejected
   */
  lead(work: Work<Signal>): Promise<void>;
  /** Waits until this process leads. The result is `null` if it is closed before that. */
  whenLeader(): Promise<Reign<Signal> | null>;
  /**
   * Gives up the lead if this process leads. It stays in the election.
   *
   * @remarks
   * The signal aborts at once. Another process may lead when the work has ended, or after `graceMs`.
   */
  resign(): void;
  /**
   * Leaves the election for good. A leader gives up the lead as in `resign`, and no work starts any more.
   *
   * @remarks
   * The host recognises a call from the work by the asynchronous stack trace, which V8 provides. Without one, or if
   * the work awaits a `close()` that was called elsewhere, the wait ends after `graceMs`.
   *
   * @returns a promise that is fulfilled when the work has ended or `graceMs` is over, and the process has left. If
   * the work itself calls `close`, it is fulfilled at once, and the process leaves when the work has ended
   */
  close(): Promise<void> | void;
  /**
   * Whether this process competes for the lead. While it is `false`, the process follows and votes, but has no reign.
   *
   * @remarks
   * If you set it to `false` in the leader, the leader acts as in `resign`. If you set it to `true`, no leader is deposed.
   * One process that may lead is enough, as long as a majority runs and Raft's own rules let it win.
   *
   * @throws HostError `option` if you assign `undefined`, a function or an object. Between processes and in memory,
   * `false` is refused unless the algorithm is `raft` or `raft-production`, which is the default
   */
  mayLead: boolean;
  /**
   * Waits until a leader is known, and then calls `call` once, in this process.
   *
   * @remarks
   * While a call with `isSelf` runs, the process keeps the lead as it does for the work of `lead`, for at most `graceMs`
   * after the reign has ended. An error of the call goes to the caller, and does not cost the lead. Such a call waits
   * until each work of `lead` was called in this reign.
   *
   * Calls go only to a leader that this process has seen alive, so the first call over a store waits about a tick. That
   * leader may have crashed since. A process that gives up the lead holds its new calls back for the next leader; if it
   * is alone, that takes 3 ticks. A process that finds its own label in the store after a crash waits until that lease
   * has expired, or until two writes show that another live process has the same label.
   *
   * The signal of a call no longer aborts once the call has returned, so read a response inside it. `withLeader` waits
   * for the call even after `options.signal` has aborted.
   *
   * After `void close()` inside a call, the process leaves only when all calls have ended. So do not end your database
   * client there.
   *
   * @returns the result of `call`. If `call` was not called, the promise is rejected with the reason of `signal`, or with
   * a HostError `closed`, `work-stuck` or `option`
   */
  withLeader<Result>(call: (leader: Leader<Signal>) => Result, options?: CallOptions<Signal>): Promise<Awaited<Result>>;
}

/** Another name for {@link Participant}. */
export type FullParticipant<Signal> = Participant<Signal>;

/** The leader, as a call of `withLeader` gets it. */
export interface Leader<Signal> {
  /** Its label over a store, its name between processes, and its number as text among tabs and in memory. */
  readonly name: string;
  /** The epoch of its reign. Absent if the algorithm has no epochs. */
  readonly epoch?: number;
  /** Whether this process is the leader, and has the reign. */
  readonly isSelf: boolean;
  /** Aborts during the call if this process learns that the reign has ended, is closed, or the caller's signal aborts. */
  readonly signal: Signal;
}

/** The options of `withLeader`. */
export interface CallOptions<Signal> {
  /** Ends the wait for a leader, and aborts the signal of the call. Without it, the wait has no limit. */
  readonly signal?: Signal | undefined;
}
