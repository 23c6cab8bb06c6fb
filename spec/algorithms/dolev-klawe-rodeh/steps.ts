import { anySteps, type Steps, sends, when } from "../../claims/steps.ts";
import type { DolevKlaweRodeh } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const dolevKlaweRodehSteps: Steps = anySteps<DolevKlaweRodeh>({
  "starts when an active process receives its own value": (call) => {
    const { was, got } = call;
    return when(
      sends(call, "elected") && got?.type !== "elected",
      was.role === "active" && got?.type === "M1" && got.value === was.maximum,
    );
  },
  "it is the last one in play": (call) =>
    when(
      sends(call, "elected") && call.got?.type === "M1" && call.isCalm,
      call.others.every(({ state }) => state?.role !== "active"),
    ),
  "That one takes it over if it is higher than both its own value and the one before": ({ was, is, got }) =>
    was.role === "active" && was.left !== null && got?.type === "M2"
      ? when(was.left > Math.max(was.maximum, got.value), is.role === "active" && is.maximum === was.left)
      : null,
  "It takes the neighbour's value only if that is not lower": ({ was, is, got }) =>
    was.role === "active" && is.role === "active"
      ? when(is.maximum !== was.maximum, got?.type === "M2" && is.maximum === was.left && is.maximum > was.maximum)
      : null,
  "every announcement names the highest id": ({ sent: [one], processes }) =>
    one?.type === "elected" ? one.leader === Math.max(...processes) : null,
});
