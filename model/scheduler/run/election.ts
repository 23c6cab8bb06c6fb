/** The async code that is checked, and its surroundings. */
import type { Deviation, Fault } from "./schedule.ts";

/** What the scheduler needs from a running process. */
export interface Contender {
  /** Whether the process considers itself the leader now. A number says that it does, in this epoch. */
  leads(): boolean | number | null | undefined;
  /** Leaves the election. The scheduler may call it before any step, and after the process has begun to lead. If it returns a promise, that must be settled. After that, the process must not lead, and its timers must neither call nor stay. */
  stop?(): unknown;
  /** Other things that the program may do at the same moments, such as `resign`. */
  readonly actions?: Readonly<Record<string, () => unknown>>;
  /** Whether something is under way that claims wait for. The run then goes on, at most for `recoveryMs`. */
  isBusy?(): boolean;
  /** Is called at the end of a run if the process is up, to check claims. */
  atEnd?(): void;
}

/** What the scheduler offers to a process. */
export interface Self<Shared> {
  /** The number of this process, from 1. */
  readonly id: number;
  /** The shared object without delays and faults. Use it only in claims. */
  readonly direct: Shared;
  /** Values that survive a restart, as on a disk. */
  readonly kept: Map<string, unknown>;
  /** Sends a message to a process. It is lost if that process is down, or does not listen. */
  send(to: number, message: unknown): void;
  /** Sets the function that gets the messages to this process. */
  listen(listener: (message: unknown, from: number) => void): void;
  /** A choice point of your own. It returns `undefined` in the calm run, and each of `kinds` as a deviation. */
  choose<Kind extends string>(at: string, kinds: readonly Kind[]): Kind | undefined;
  /** Checks a claim of your own, now. A function or a promise as `holds` is refused. */
  claim(name: string, holds: boolean, why?: string): void;
  /** Adds a line to the trace. */
  note(text: string): void;
  /** Says that this process has left the election without a call of `stop`, so that it is not expected to lead. */
  retire(): void;
  /** The number of timers of this process that are set. */
  countTimers(): number;
}

/** An election in async code. All durations are simulated, in whole milliseconds. */
export interface Election<Shared> {
  /** About how long the others wait for a silent leader. Other durations are derived from it. */
  readonly leaseMs: number;
  /**
   * Creates the object that the processes share, anew for each run. It has a clock of its own.
   *
   * @remarks
   * Functions and objects with methods are not copied: a cursor or a callback stays where it was made, and calls of it
   * have faults, too. Errors, dates, buffers, the classes of `fetch`, and synchronous classes that read private fields
   * of other instances reach a process without a wrapper. Their methods have no faults, and neither has a method that
   * you take from a prototype. So put each call that can fail into an async method of the fake.
   *
   * A real `MessagePort` needs the event loop. Share an `EventTarget` with a method `postMessage` instead.
   * @defaultValue none
   */
  shared?(): Shared | Promise<Shared>;
  /**
   * Starts a process, also after a restart.
   *
   * @remarks
   * A promise within a result of `shared` can be late. Fields that the process sets in a result arrive with its next
   * call, as with `save()`. If a method waits for a function among its arguments, that function runs in its process, and
   * its own calls have faults. Constructors, `duplicate`, `defineCommand`, and synchronous methods that add or remove a
   * listener run at once.
   *
   * A process can set its own `fetch`, `navigator` and `BroadcastChannel`. What it prints goes to the trace.
   *
   * A call of `process.exit` ends only this process, calls no listener for `exit`, and does not start it again. Exits
   * may leave the election without a leader only after a fault, after `stop` or `retire`, or if a process that has led
   * exits with the status 0. An exit after `stop` may have any status. Once a listener has got an uncaught error, a
   * later exit or a failing `process.exitCode` violates `no error is left uncaught`. After `stop`, earlier errors do
   * not count, and neither do the statuses 0, 130 and 143, unless the listener exits at once.
   *
   * @param shared - each call of a method is a request and a reply. A function among the arguments is called back
   * by a message. The same holds for every object and function that comes from it
   */
  process(shared: Shared, self: Self<Shared>): Contender | Promise<Contender>;
  /**
   * The names of methods of the shared object that run at once and without faults, such as `isReady` of a client. An
   * object that they return is shared, too.
   * @defaultValue none
   */
  readonly immediate?: readonly string[];
  /**
   * The kind of each named method, if its behaviour does not show it: `"request"`, `"callback"` if its last argument is
   * a callback in the style of Node, or `"listener"` if it takes listeners.
   * @defaultValue inferred
   */
  readonly calls?: Readonly<Record<string, "request" | "callback" | "listener">>;
  /**
   * Makes the shared object lose what the real store would. It is called at a `store restart` with 0, and at a
   * `store failover` with the number of milliseconds whose writes are lost.
   * @defaultValue none
   */
  recover?(shared: Shared, lostMs: number): void;
  /** The number of processes. Some bugs need three: one stops, and the other two both lead. @defaultValue 3 */
  readonly processes?: number;
  /**
   * How many processes must take part for a leader to be expected. Set it if your leader needs a majority.
   * @defaultValue 1
   */
  readonly quorum?: number;
  /**
   * `"one"` allows one leader at a time. `"fenced"` allows two if each new leader gets a higher epoch, and `"two"`
   * allows any split brain.
   *
   * @remarks
   * With `"fenced"`, a process may lead in a lower epoch than another has had, since it can learn late of its election.
   * That violates `epochs rise` only if no fault has delayed it, or if it leads alone for two leases after the last
   * fault.
   * @defaultValue `"one"`
   */
  readonly safety?: "one" | "fenced" | "two";
  /**
   * The kinds of fault to try.
   *
   * @remarks
   * With `[]`, all processes start together. Processes that receive messages start apart only if the list has `pause`
   * or a fault that makes something late.
   * @defaultValue `usualFaults`; with `table`, also `clock ahead`
   */
  readonly faults?: readonly Fault[];
  /**
   * Whether something late holds up what follows it, as on one TCP connection.
   * @defaultValue it does, but the calls of `stop` may overtake a request, and calls of `fetch` each other
   */
  readonly ordered?: boolean;
  /** The speed of a slow clock. @defaultValue 0.99 */
  readonly slowClockRate?: number;
  /**
   * The time after which a call is rejected if its request or its reply was lost. It may be `Infinity`.
   * @defaultValue two leases
   */
  readonly connectionTimeoutMs?: number;
  /**
   * How long a run goes on at least after its start and after each deviation. It also waits for a leader, and for the
   * timers of the shared object.
   *
   * @remarks
   * A run does not wait for the timers of processes. One last run without faults does, for ten times `recoveryMs`. To
   * combine a late action with faults, such as a pool that closes an idle connection, raise this option.
   * @defaultValue two leases
   */
  readonly windowMs?: number;
  /**
   * How long a leader may be missing after the last deviation has ended.
   * @defaultValue ten leases, or `windowMs` if that is longer
   */
  readonly recoveryMs?: number;
}

/** An election with its defaults. */
export type Setting = Required<Election<unknown>> & {
  /** Whether `ordered: true` was given, which has no exceptions. */
  readonly isAlwaysOrdered: boolean;
  /** How long two may lead in a run with these deviations; `null` if that time is not measured. */
  readonly limitOverlap: ((deviations: readonly Deviation[]) => number) | null;
};

/** The claims that every run checks. */
export const builtInClaims = {
  one: "at most one leads",
  fenced: "epochs tell leaders apart",
  rises: "epochs rise",
  brief: "two lead no longer than the table says",
  returns: "a leader returns",
  remains: "only one leader remains",
  stops: "stop returns",
  quiet: "a stopped process is quiet",
  throws: "no error is left uncaught",
} as const;
