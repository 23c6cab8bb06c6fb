/** Section 4.1: the primary replicates its operations to a majority, in order. */

import type {
  Log,
  Normal,
  ViewNumber,
  Viewstamped,
  ViewstampedMessage,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import { broadcast, cancelTimer, type Send, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

export type Cell = Cluster<Viewstamped>;

/** A message of one type. */
export type Message<T extends ViewstampedMessage["type"]> = Extract<ViewstampedMessage, { readonly type: T }>;

/** The primary of a view: the processes take turns. */
export function primaryOf({ processes }: Cell, view: ViewNumber): ProcessId {
  return processes[view % processes.length]!;
}

/** Whether this process is the primary of its view, and the view has begun. */
export function isPrimary(cluster: Cell, state: ViewstampedState): state is Normal {
  return state.status === "normal" && primaryOf(cluster, state.view) === cluster.self;
}

export function toOthers({ processes, self }: Cell, message: ViewstampedMessage): readonly Send<Viewstamped>[] {
  return broadcast(
    processes.filter((process) => process !== self),
    message,
  );
}

/** Begins a view as its primary. If the log is empty, the primary writes the first operation. */
export function lead(
  cluster: Cell,
  { view, nonce }: ViewstampedState,
  { operations, committed }: Log,
): Step<Viewstamped> {
  const log = operations.length === 0 ? [`begun by ${cluster.self}`] : operations;
  const state: Normal = { status: "normal", view, nonce, operations: log, committed, acks: [] };
  return [...tell(cluster, commit(cluster, state)), cancelTimer("progress")];
}

/** Sends the log and the commit-number to all others. This is also the heartbeat. */
export function tell(cluster: Cell, state: Normal): Step<Viewstamped> {
  const { view, operations, committed } = state;
  return [state, ...toOthers(cluster, { type: "StartView", view, operations, committed }), setTimer("heartbeat")];
}

/** The primary appends an operation from a client. */
export function propose(cluster: Cell, state: ViewstampedState, operation: string): Step<Viewstamped> {
  if (!isPrimary(cluster, state)) return [state];
  return tell(cluster, commit(cluster, { ...state, operations: [...state.operations, operation] }));
}

/** Takes the log of the primary. If it belongs to a later view, the process enters that view. */
export function follow(
  cluster: Cell,
  state: ViewstampedState,
  { view, ...told }: Message<"StartView">,
): Step<Viewstamped> {
  if (state.status === "recovering" || view < state.view) return [state];
  const isIn = state.status === "normal" && view === state.view;
  // In one view a log only grows, so a shorter one is older.
  const operations = isIn && state.operations.length >= told.operations.length ? state.operations : told.operations;
  const committed = Math.max(state.committed, told.committed);
  const next: Normal = { status: "normal", view, nonce: state.nonce, operations, committed, acks: [] };
  return [
    next,
    setTimer("progress"),
    ...(isIn ? [] : [cancelTimer("heartbeat")]),
    ...(operations.length === committed
      ? []
      : [send(primaryOf(cluster, view), { type: "PrepareOk", view, count: operations.length } as const)]),
  ];
}

/** The primary counts which backups have its operations. */
export function count(
  cluster: Cell,
  state: ViewstampedState,
  from: ProcessId,
  ack: Message<"PrepareOk">,
): Step<Viewstamped> {
  if (!isPrimary(cluster, state) || ack.view !== state.view || ack.count <= state.committed) return [state];
  if (state.acks.some((known) => known.from === from && known.count >= ack.count)) return [state];
  const others = state.acks.filter((known) => known.from !== from);
  const acks = [...others, { from, count: ack.count }].sort((a, b) => a.from - b.from);
  return [commit(cluster, { ...state, acks })];
}

/** Commits the operations that a majority has, and all before them. */
function commit({ processes, self }: Cell, state: Normal): Normal {
  const isCommitted = (count: number): boolean =>
    isQuorum(processes, [self, ...state.acks.filter((ack) => ack.count >= count).map(({ from }) => from)]);
  const counts = [state.operations.length, ...state.acks.map((ack) => ack.count)].filter(isCommitted);
  const committed = Math.max(state.committed, ...counts);
  return { ...state, committed, acks: state.acks.filter((ack) => ack.count > committed) };
}
