import { anySteps, becomes, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { Bully } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const bullySteps: Steps = anySteps<Bully>({
  "A process takes the lead only if there is no higher process, or if none has answered its `Election` within a tick": (
    call,
  ) =>
    when(
      becomes("leader", call),
      call.self === Math.max(...call.processes) || (call.was.role === "candidate" && call.timer === "answer"),
    ),
  "Every higher process that is up answers at once": ({ got, from, to }) =>
    when(got?.type === "Election", to.includes(from)),
  "An `Answer` or a `Coordinator` ends the candidate's wait": ({ was, is, got }) =>
    when(
      was.role === "candidate" && got !== null && got.type !== "Election",
      is.role === "deferring" || is.role === "follower",
    ),
  "silence means that all of them are down": ({ timer, others, self }) =>
    when(
      timer === "answer",
      others.every(({ process }) => process < self),
    ),
  "only a leader sends one": (call) => when(sends(call, "Coordinator"), call.is.role === "leader"),
  "A leader that stays up stops leading only for a `Coordinator` from a higher process": ({
    was,
    is,
    got,
    from,
    self,
  }) => when(was.role === "leader", is.role === "leader" || (got?.type === "Coordinator" && from > self)),
  "The only step that makes a follower is the arrival of `Coordinator` from a higher process": ({
    was,
    is,
    got,
    from,
    self,
  }) =>
    is.role === "follower"
      ? when(!isEqual(was, is), got?.type === "Coordinator" && from > self && is.leader === from)
      : null,
  "a process always starts as a candidate": ({ event, was }) => when(event.type === "start", was.role === "candidate"),
  "otherwise it asks and waits": (call) =>
    when(
      call.event.type === "start" && call.self < Math.max(...call.processes),
      call.is.role === "candidate" && sends(call, "Election"),
    ),
});
