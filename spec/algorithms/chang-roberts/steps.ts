import { anySteps, becomes, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { ChangRoberts } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const changRobertsSteps: Steps = anySteps<ChangRoberts>({
  "A process is elected only when its own id returns": (call) =>
    when(becomes("elected", call), call.got?.type === "id" && call.got.id === call.self),
  "The highest candidate never sees a higher id, so it never loses and drops all lower ones": ({
    is,
    got,
    sent,
    self,
    processes,
    parameters,
  }) =>
    got?.type === "id"
      ? when(
          self === Math.max(...(parameters.initiators ?? processes)),
          got.id <= self && is.role !== "lost" && sent.every(({ type }) => type !== "id"),
        )
      : null,
  "A candidate forwards an id only in the step in which it loses": (call) =>
    when(call.was.role === "candidate" && call.got !== null && sends(call, "id"), call.is.role === "lost"),
  "Only a restart makes it a candidate again": ({ was, is }) => when(was.role !== "candidate", is.role !== "candidate"),
  "Only an elected process starts an announcement, and the others forward it unchanged": (call) =>
    when(
      sends(call, "elected"),
      call.got?.type === "elected"
        ? isEqual(call.sent, [call.got])
        : call.is.role === "elected" && isEqual(call.sent, [{ type: "elected", leader: call.self }]),
    ),
});
