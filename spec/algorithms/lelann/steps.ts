import { anySteps, type Steps, when } from "../../claims/steps.ts";
import type { LeLann } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const leLannSteps: Steps = anySteps<LeLann>({
  "A process is elected if the highest id that it has seen is its own when it decides": ({ was, is, self }) =>
    was.role === "collecting"
      ? when(is.role !== "collecting", (is.role === "elected") === (was.highest === self))
      : null,
  "Each process sends its own id before it forwards any other": ({ event, sent, self }) =>
    when(event.type === "start", sent.length === 1 && sent[0]!.id === self),
  "When it returns, its process has seen them all": ({ was, got, self, processes }) =>
    was.role === "collecting" ? when(got?.id === self, was.highest === Math.max(...processes)) : null,
  "Each process decides for the highest id that it has seen": ({ was, is }) =>
    was.role === "collecting" && is.role === "following" ? is.leader === was.highest : null,
});
