import { anySteps, type Call, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isQuorum } from "../../quorum.ts";
import { isEqual } from "../../values.ts";
import type { Viewstamped } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const viewstampedSteps: Steps = anySteps<Viewstamped>({
  "one primary, which only appends": (call) => {
    const { was, is } = call;
    if (was.status !== "normal" || is.status !== "normal") return null;
    return when(
      isPrimary(call) && was.view === is.view,
      was.operations.every((one, i) => one === is.operations[i]),
    );
  },
  "A process changes its view only to the next one, or to a later one from a message": ({ was, is, got }) =>
    when(
      is.view !== was.view,
      is.view > was.view &&
        (got === null ? is.view === was.view + 1 : was.status === "recovering" || is.view === got.view),
    ),
  "The view is on the disk": { onDisk: ({ view }) => view },
  "The primary of a later view leads only after it and the senders of `DoViewChange` for that view are a majority": (
    call,
  ) => {
    const { was, is, got, from, self, processes } = call;
    const known = was.status === "view-change" && was.view === is.view ? was.changes.map((one) => one.from) : [];
    const senders = new Set([self, ...known, ...(got?.type === "DoViewChange" && got.view === is.view ? [from] : [])]);
    return when(isPrimary(call) && (was.status !== "normal" || was.view < is.view), isQuorum(processes, [...senders]));
  },
  "A process asks for the next view only from a view that has begun, or that a majority has asked for": ({
    was,
    is,
    got,
    self,
    processes,
  }) =>
    when(
      got === null && is.view > was.view,
      was.status === "normal" || (was.status === "view-change" && isQuorum(processes, [self, ...was.joined])),
    ),
  "A process that lost its log in between sends none before it has recovered": (call) =>
    when(
      call.was.status === "recovering",
      call.sent.every(({ type }) => type === "Recovery"),
    ),
  "A recovering process ignores view changes and counts only answers with the number of this recovery": ({
    was,
    is,
    got,
  }) =>
    when(
      was.status === "recovering" && got !== null && (got.type !== "RecoveryResponse" || got.nonce !== was.nonce),
      isEqual(was, is),
    ),
  "no earlier than the view on its disk": ({ was, is }) =>
    when(was.status === "recovering" && is.status === "normal", is.view >= was.view),
  "The primary sends its log every tick": (call) =>
    when(call.timer === "heartbeat" && isPrimary(call), call.set["heartbeat"] === 1 && sends(call, "StartView")),
  "only after three ticks of silence": ({ was, got, set }) =>
    when(got?.type === "StartView" && was.status === "normal" && got.view >= was.view, set["progress"] === 3),
  "no view change begins while the primary is up": (call) =>
    when(call.timer === "progress" && call.is.view > call.was.view, isUnled(call)),
  "A primary that restarts is recovering": ({ event, is }) =>
    when(event.type === "start" && is.nonce > 0, is.status === "recovering"),
});

function isPrimary({ is, processes, self }: Call<Viewstamped>): boolean {
  return is.status === "normal" && processes[is.view % processes.length] === self;
}
