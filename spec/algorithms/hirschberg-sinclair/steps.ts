import { anySteps, becomes, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { HirschbergSinclair } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const hirschbergSinclairSteps: Steps = anySteps<HirschbergSinclair>({
  "A process is elected only when its own id arrives": (call) =>
    when(becomes("won", call), call.got?.type === "from" && call.got.value === call.self),
  "Every process refuses an id that is lower than its own, in any role": ({ got, sent, self }) =>
    when(
      got?.type === "from" && got.value < self,
      isEqual(
        sent.map(({ type }) => type),
        ["no"],
      ),
    ),
  "A candidate begins the next phase only with an `ok` of its current phase from each side": ({ was, is, got }) =>
    was.role === "candidate" && is.role === "candidate"
      ? when(
          is.maxnum !== was.maxnum,
          got?.type === "ok" && got.maxnum === was.maxnum && was.replied !== null && was.replied !== got.direction,
        )
      : null,
  "An `ok` is sent only if its id has passed every process within the distance of that phase": (call) =>
    call.got?.type === "from"
      ? when(sends(call, "ok"), call.got.num + 1 === call.got.maxnum && call.got.value > call.self)
      : null,
  "Only an elected process starts an announcement, and the others forward it unchanged": (call) =>
    when(
      sends(call, "elected"),
      call.got?.type === "elected"
        ? isEqual(call.sent, [call.got])
        : call.is.role === "won" && isEqual(call.sent, [{ type: "elected", leader: call.self }]),
    ),
});
