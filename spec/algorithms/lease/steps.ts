import { anySteps, becomes, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { Lease } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const leaseSteps: Steps = anySteps<Lease>({
  "The grantor gives each grant the next epoch and sends it to one process": (call) =>
    when(
      call.got?.type === "ask" && sends(call, "granted"),
      call.is.epoch === call.was.epoch + 1 && isEqual(call.to, [call.from]),
    ),
  "A leader counts its four ticks from when it sent a renewal": (call) =>
    when(
      "tenure" in call.set || "extension" in call.set,
      sends(call, "renew") && (call.set["tenure"] ?? call.set["extension"]) === 4,
    ),
  "only when this very renewal is answered": ({ was, is, got }) =>
    was.role === "renewing" && is.role === "holding"
      ? got?.type === "granted" && got.epoch === was.epoch && got.question === was.question
      : null,
  "the grantor refuses every candidate, unless the candidate reports that the holder is gone forever": (call) => {
    const { was, got } = call;
    const isHeld = was.role === "grantor" && was.holder !== null;
    return when(isHeld && got?.type === "ask" && got.gone !== was.holder, sends(call, "refused"));
  },
  "The grantor counts its six ticks from when that renewal arrived": (call) =>
    when(sends(call, "granted"), call.set["lease"] === 6),
  "starts them anew after a restart": ({ event, is, set }) =>
    when(event.type === "start" && is.role === "grantor" && is.holder !== null, set["lease"] === 6),
  "the leader has stopped before the lease is granted again": (call) =>
    when(call.got?.type === "ask" && call.got.gone === null && sends(call, "granted"), isUnled(call)),
  "A process takes the epoch in which it leads from a `granted` message": (call) =>
    when(becomes("holding", call), call.got?.type === "granted" && call.got.epoch === call.is.epoch),
  "which carries the grantor's epoch at that time": ({ is, sent: [one] }) =>
    one?.type === "granted" ? one.epoch === is.epoch : null,
  "A candidate learns a leader only from the grantor's answer, which has the epoch and its holder together": ({
    was,
    is,
    got,
  }) => {
    if (!("leader" in is) || is.leader === null) return null;
    const isKnown = "leader" in was && was.leader === is.leader && was.epoch === is.epoch;
    return isKnown || (got?.type === "refused" && got.holder === is.leader && got.epoch === is.epoch);
  },
  "It forgets that leader when it is granted a later epoch": ({ was, is, got }) =>
    when(got?.type === "granted" && is.epoch > was.epoch, is.role === "asking" && is.leader === null),
  "Only `decide` changes the grantor's epoch, and it adds one": ({ was, is, got }) =>
    when(is.role === "grantor" && is.epoch !== was.epoch, got?.type === "ask" && is.epoch === was.epoch + 1),
  "A lease that ends clears the holder and keeps the epoch": ({ was, is, timer }) =>
    when(timer === "lease", is.role === "grantor" && is.holder === null && is.epoch === was.epoch),
  "Both are on the disk": { onDisk: (state) => state.role === "grantor" && [state.epoch, state.holder] },
});
