/** Section 4.3: a process that has lost its log asks the others, and does nothing else until it has one. */

import type {
  Answer,
  Recovering,
  Viewstamped,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import { majority } from "../../../spec/quorum.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { type Cell, isPrimary, type Message, toOthers } from "./normal.ts";
import { changeView } from "./view-change.ts";

/** Asks all others for their logs, again and again. */
export function ask(cluster: Cell, state: Recovering): Step<Viewstamped> {
  const { view, nonce } = state;
  return [state, ...toOthers(cluster, { type: "Recovery", view, nonce }), setTimer("progress")];
}

/**
 * Answers a process that asks for the log, if this process takes part in a view.
 *
 * @remarks
 * The asker may have wanted a later view before it crashed. It must not take part in an earlier
 * one, so this process changes to that view.
 */
export function answer(
  cluster: Cell,
  state: ViewstampedState,
  from: ProcessId,
  { view, nonce }: Message<"Recovery">,
): Step<Viewstamped> {
  if (state.status === "recovering") return [state];
  if (view > state.view) return changeView(cluster, state, view);
  if (state.status === "view-change") return [state];
  const { operations, committed } = state;
  const log = isPrimary(cluster, state) ? { operations, committed } : null;
  return [state, send(from, { type: "RecoveryResponse", view: state.view, nonce, log })];
}

/** Takes part again once enough others have answered, including the primary of the latest view. */
export function recover(
  cluster: Cell,
  state: ViewstampedState,
  from: ProcessId,
  { view, nonce, log }: Message<"RecoveryResponse">,
): Step<Viewstamped> {
  if (state.status !== "recovering" || nonce !== state.nonce) return [state];
  const known = state.answers.find((answer) => answer.from === from);
  if (known !== undefined && isSameAnswer(known, { view, log })) return [state];
  const others = state.answers.filter((answer) => answer !== known);
  const answers = [...others, { from, view, log }].sort((a, b) => a.from - b.from);
  const latest = Math.max(state.view, ...answers.map((one) => one.view));
  const found = answers.find((one) => one.view === latest && one.log !== null)?.log;
  if (!found || !areEnough(cluster, answers.length)) return [{ ...state, answers }];
  return [{ status: "normal", view: latest, nonce, ...found, acks: [] }, setTimer("progress")];
}

/** Whether a process repeats its answer. Logs of the same view with the same number of operations are equal. */
function isSameAnswer(known: Omit<Answer, "from">, { view, log }: Omit<Answer, "from">): boolean {
  const [before, now] = [known.log, log].map((one) => `${one?.operations.length}/${one?.committed}`);
  return known.view === view && before === now;
}

/** Whether the processes that answered overlap with every majority that this process belonged to. */
function areEnough({ processes: { length } }: Cell, others: number): boolean {
  return others > length - majority(length);
}
