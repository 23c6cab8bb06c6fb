import { anySteps, becomes, type Call, type Steps, sends, when } from "../../claims/steps.ts";
import type { ItaiRodeh } from "./vocabulary.ts";

const common: Steps<ItaiRodeh> = {
  "Only an active process can be elected": (call) =>
    when(becomes("elected", call), call.was.role === "active" || call.timer !== null),
  "a passive process never becomes active again": ({ was, is }) =>
    when(was.role === "passive", is.role === "passive" || is.role === "following"),
  "when its identity returns, still marked as unique, after as many hops as the ring has processes": ({
    was,
    is,
    got,
    processes,
    parameters,
  }) =>
    was.role === "active" && is.role === "elected"
      ? got?.type === "identity" &&
        got.unique &&
        got.identity === was.identity &&
        got.hops === processes.length - parameters.uncounted
      : null,
  "an active one drops a lower identity, and marks an equal one": ({ was, got, sent }) =>
    was.role === "active" && got?.type === "identity" && got.round === was.round
      ? when(
          got.identity <= was.identity,
          sent.every((one) => one.type === "elected" || (got.identity === was.identity && !one.unique)),
        )
      : null,
  "A process that is still drawing holds the message back until it can compare": ({ was, is, got, sent }) =>
    when(
      was.role === "drawing" && got?.type === "identity" && got.round === was.round,
      sent.length === 0 && is.role === "drawing" && is.kept.length > 0,
    ),
  "Only an elected process starts an announcement": (call) =>
    when(sends(call, "elected") && call.got?.type !== "elected", call.is.role === "elected"),
};

/** The checked steps of the reasons in `reasons.ts`. */
export const itaiRodehSteps: Steps = anySteps<ItaiRodeh>({
  ...common,
  "A process becomes passive only on a message with a later round, or the same round and a higher identity": givesWay,
});

/** The same for the variant without rounds. */
export const itaiRodehWithoutRoundsSteps: Steps = anySteps<ItaiRodeh>({
  ...common,
  "A process becomes passive only on a higher identity": givesWay,
});

function givesWay({ was, is, got }: Call<ItaiRodeh>): boolean | null {
  if (is.role !== "passive" || !("round" in was) || got === null) return null;
  return (
    got.type === "identity" && (got.round - was.round || (was.role === "active" ? got.identity - was.identity : 0)) > 0
  );
}
