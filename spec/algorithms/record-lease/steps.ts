import { anySteps, becomes, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { RecordLease } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const recordLeaseSteps: Steps = anySteps<RecordLease>({
  "A candidate replaces a record that is not its own only with a higher epoch": ({ is, sent: [one], self }) =>
    one?.type === "write" && "seen" in is ? when(is.seen.holder !== self, one.epoch > one.over.epoch) : null,
  "The first such write changes the record": (call) => when(sends(call, "written"), !isEqual(call.was, call.is)),
  "A candidate leads only when the store has confirmed its own write": (call) =>
    when(becomes("holding", call), call.got?.type === "written" && call.got.record.holder === call.self),
  "A leader counts its tenure from when it sent its last successful write": (call) =>
    when("tenure" in call.set || "extension" in call.set, sends(call, "write")),
  "Another candidate takes the record only after it has seen that write unchanged for a lease": (call) => {
    const { was, is } = call;
    if (is.role !== "taking") return null;
    return when(
      becomes("taking", call) && is.seen.holder !== null,
      was.role === "watching" && was.isOver === true && isEqual(was.seen, is.seen),
    );
  },
  "the leader has stopped by then": (call) =>
    when(call.was.role === "store" && call.is.role === "store" && call.is.epoch > call.was.epoch, isUnled(call)),
  "A process leads only after the store has answered that it wrote the record with this epoch": ({ was, is, got }) =>
    was.role === "taking" && is.role === "holding"
      ? got?.type === "written" && got.record.epoch === is.seen.epoch
      : null,
  "Within an epoch the holder only renews or clears the record": ({ was, is, from }) =>
    was.role === "store" && is.role === "store"
      ? when(was.epoch === is.epoch && !isEqual(was, is), from === was.holder && (is.holder ?? from) === from)
      : null,
  "A write succeeds only over the record that its writer has seen": (call) => {
    const { was, got } = call;
    return was.role === "store" && got?.type === "write"
      ? when(sends(call, "written"), got.over.epoch === was.epoch && got.over.version === was.version)
      : null;
  },
  "A renewal or a release keeps the epoch of that record": ({ is, sent: [one] }) =>
    one?.type === "write" ? when(is.role !== "taking", one.epoch === one.over.epoch) : null,
  "The store keeps the record on its disk": {
    onDisk: (state) => state.role === "store" && [state.epoch, state.version, state.holder],
  },
});
