/** Section 4.2: if the primary is silent, a majority begins the next view, and keeps all committed operations. */

import type {
  Change,
  Log,
  Normal,
  ViewChange,
  ViewNumber,
  Viewstamped,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import { cancelTimer, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { type Cell, lead, type Message, primaryOf, toOthers } from "./normal.ts";

/** Leaves the current view, and asks for a later one. */
export function changeView(
  cluster: Cell,
  state: Normal | ViewChange,
  view: ViewNumber,
): readonly [ViewChange, ...Tail<Step<Viewstamped>>] {
  const { nonce, operations, committed } = state;
  const lastNormal = state.status === "normal" ? state.view : state.lastNormal;
  const next = { view, nonce, lastNormal, operations, committed, joined: [], changes: [] };
  return [
    { status: "view-change", ...next },
    ...toOthers(cluster, { type: "StartViewChange", view }),
    setTimer("progress"),
    cancelTimer("heartbeat"),
  ];
}

type Tail<T extends readonly unknown[]> = T extends readonly [unknown, ...infer Rest] ? Rest : never;

/**
 * Nothing has happened for too long: asks for the next view, or repeats the last request.
 *
 * @remarks
 * As long as no majority wants the new view, the process asks for the same one again. So views do
 * not increase if no other process hears it.
 */
export function loseHope(cluster: Cell, state: Normal | ViewChange): Step<Viewstamped> {
  if (state.status === "normal" || hasMajority(cluster, state.joined))
    return changeView(cluster, state, state.view + 1);
  return [state, ...toOthers(cluster, { type: "StartViewChange", view: state.view }), setTimer("progress")];
}

/**
 * Asks for a later view if another process does. Once a majority wants it, sends its log to the new
 * primary, or begins the view.
 */
export function join(
  cluster: Cell,
  state: ViewstampedState,
  from: ProcessId,
  message: Message<"StartViewChange" | "DoViewChange">,
): Step<Viewstamped> {
  const { view } = message;
  if (state.status === "recovering" || view < state.view) return [state];
  if (state.status === "normal" && view === state.view) return [state];
  const [changing, ...effects] = view > state.view ? changeView(cluster, state, view) : [state as ViewChange];
  const next = withMessage(cluster, changing, from, message);
  if (next === changing) return [changing, ...effects];
  if (primaryOf(cluster, view) !== cluster.self) {
    const { lastNormal, operations, committed } = next;
    const change = { type: "DoViewChange", view, lastNormal, operations, committed } as const;
    const isWanted = hasMajority(cluster, next.joined);
    return [next, ...effects, ...(isWanted ? [send(primaryOf(cluster, view), change)] : [])];
  }
  const senders = next.changes.map((change) => change.from);
  if (!hasMajority(cluster, senders)) return [next, ...effects];
  return lead(cluster, next, bestLog([...next.changes, { ...next, from: cluster.self }]));
}

/** Notes a message. A process that sends its log also wants the view. Once a majority does, no more names are noted. */
function withMessage(
  cluster: Cell,
  state: ViewChange,
  from: ProcessId,
  message: Message<"StartViewChange" | "DoViewChange">,
): ViewChange {
  const isKnown = state.joined.includes(from) || hasMajority(cluster, state.joined);
  const joined = isKnown ? state.joined : [...state.joined, from].sort((a, b) => a - b);
  if (message.type === "StartViewChange" || state.changes.some((change) => change.from === from))
    return isKnown ? state : { ...state, joined };
  const { lastNormal, operations, committed } = message;
  const changes = [...state.changes, { from, lastNormal, operations, committed }].sort((a, b) => a.from - b.from);
  return { ...state, joined, changes };
}

/** The log from the latest view. If there are several, the longest one. */
function bestLog(changes: readonly Change[]): Log {
  const { operations } = changes.reduce((best, change) =>
    change.lastNormal > best.lastNormal ||
    (change.lastNormal === best.lastNormal && change.operations.length > best.operations.length)
      ? change
      : best,
  );
  return { operations, committed: Math.max(...changes.map((change) => change.committed)) };
}

function hasMajority({ processes, self }: Cell, others: readonly ProcessId[]): boolean {
  return isQuorum(processes, [self, ...others]);
}
