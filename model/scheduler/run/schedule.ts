/** A schedule says where a run differs from the calm one, in which every call and message takes 1 ms each way. */

/** How long a request, a reply or a message takes in the calm run. */
export const latencyMs = 1;

/** The faults that can strike at each kind of choice point. */
export const faultsAt = {
  call: ["late request", "late reply", "lost request", "lost reply", "refusal", "error after effect", "outage"],
  message: ["late message", "lost message", "duplicate", "outage"],
  step: [
    "pause",
    "crash",
    "restart",
    "sleep",
    "clock set back",
    "replacement",
    "lost connection",
    "store restart",
    "store failover",
  ],
  start: ["pause", "slow clock", "clock ahead"],
} as const;

/**
 * What can go wrong.
 *
 * @remarks
 * - A `refusal` rejects a call that had no effect, and `error after effect` one that had.
 * - During an `outage`, all calls of a process are refused, and all messages from and to it are lost. It can also
 *   strike all processes at once.
 * - A `crash` is final. A `restart` is a crash after which the process starts again.
 * - In a `replacement`, a new program starts with the same `id` and `kept`, and both get its messages. After the
 *   duration, the old one is stopped.
 * - A `lost connection` ends the connection of a process, which goes on. It is only tried if the shared object uses
 *   `currentCaller`. A `store restart` ends all connections, and refuses calls for its duration. A `store failover` ends all
 *   connections, and loses the writes of its duration: see `recover`.
 * - The clocks of a process continue during a `pause`. During `sleep` only the time of day does.
 */
export type Fault =
  | "late request"
  | "late reply"
  | "lost request"
  | "lost reply"
  | "refusal"
  | "error after effect"
  | "outage"
  | "late message"
  | "lost message"
  | "duplicate"
  | "pause"
  | "crash"
  | "restart"
  | "sleep"
  | "clock set back"
  | "slow clock"
  | "clock ahead"
  | "replacement"
  | "lost connection"
  | "store restart"
  | "store failover";

export const knownFaults: readonly Fault[] = [...new Set(Object.values(faultsAt).flat())];

/** The faults that break a premise of most locks. They are tried only if you name them. */
const rareFaults: readonly Fault[] = ["clock ahead", "replacement", "store restart", "store failover"];

/** Every fault but `clock ahead`, `replacement`, `store restart` and `store failover`. */
export const allFaults: readonly Fault[] = knownFaults.filter((fault) => !rareFaults.includes(fault));

/** The deviation in which `stop` is called while a request is on its way. */
export const racingStop = "racing stop";

/** The deviation in which every process has an outage. */
export const outageOfAll = "outage of all";

/** For a delay, the deviation in which it does not hold up later calls. */
export const overtaken: ReadonlyMap<string, string> = new Map([
  ["late request", "overtaken request"],
  ["late reply", "overtaken reply"],
]);

const generalKinds: ReadonlyMap<string, string> = new Map([
  [racingStop, "stop"],
  [outageOfAll, "outage"],
  ...[...overtaken].map(([fault, kind]) => [kind, fault] as const),
]);

/** The name that options and rows use for a kind of deviation, such as `outage` for `outage of all`. */
export function generalize(kind: string): string {
  return generalKinds.get(kind) ?? kind;
}

export function isDelay(fault: string): boolean {
  return fault.startsWith("late ");
}

/** The choice point at which the shared object sends a message to a process. */
export const callbackPoint = "sending of a callback";

/** The choice point just after a process was seen to begin to lead. */
export const newLeaderPoint = "taking the lead";

/** The choice point of a leader that takes no more steps, just before the run would end. */
export const silentLeaderPoint = "silence as the leader";

/** Whether a process sends something at this choice point. */
export function isSending({ at }: PointName): boolean {
  return /^(call of|message to) /.test(at);
}

/** The faults that most code is meant to survive. */
export const usualFaults: readonly Fault[] = allFaults.filter(
  (fault) => fault !== "duplicate" && fault !== "sleep" && fault !== "clock set back",
);

/** The faults that have a duration. */
export const timedFaults: ReadonlySet<string> = new Set([
  outageOfAll,
  ...overtaken.values(),
  "late request",
  "late reply",
  "late message",
  "outage",
  "pause",
  "restart",
  "sleep",
  "clock set back",
  "clock ahead",
  "replacement",
  "store restart",
  "store failover",
]);

/**
 * The name of a choice point, such as the third call of `set` by process 1. Other calls and other processes do not
 * count, so the name usually keeps its meaning when an earlier deviation is removed.
 */
export interface PointName {
  readonly process: number;
  readonly at: string;
  /** Counts from 1, and continues after a restart. */
  readonly count: number;
}

/** One difference from the calm run. */
export interface Deviation extends PointName {
  /** A fault, or the name of an action of the process. */
  readonly kind: string;
  /** The duration, if the fault has one. */
  readonly ms?: number;
}

/** Everything that decides a run. */
export interface Schedule {
  /** The seed of all random numbers. */
  readonly seed: number;
  readonly deviations: readonly Deviation[];
  /** When each process starts, in milliseconds. By default all start at 0. */
  readonly startsMs?: readonly number[];
  /** For how long the run goes on at least, in milliseconds. */
  readonly lastsMs?: number;
}

/** A choice point that a run has passed. */
export interface Point extends PointName {
  readonly timeMs: number;
  /** The kinds of deviation that are possible here. */
  readonly kinds: readonly string[];
  /** A hash of the run up to here. */
  readonly history: number;
}

export function describeDeviation({ process, at, count, kind, ms }: Deviation): string {
  return `${kind}${ms === undefined ? "" : ` (${ms} ms)`}: process ${process}, ${at} #${count}`;
}
