import { anySteps, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { Invitation } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const invitationSteps: Steps = anySteps<Invitation>({
  "the founder's own count, times the size of the cluster, plus its position": ({
    is,
    sent: [one],
    processes,
    self,
  }) =>
    is.role === "inviter" && one?.type === "Invitation"
      ? one.group === is.counter * processes.length + processes.indexOf(self)
      : null,
  "A member takes coordinator and group from one invitation": ({ was, is, got }) => {
    if (!("group" in is)) return null;
    const source = got?.type === "Invitation" && !isEqual(was, is) ? got : was;
    return "coordinator" in source && source.coordinator === is.coordinator && source.group === is.group;
  },
  "which others forward unchanged": (call) =>
    when(
      call.got !== null && sends(call, "Invitation"),
      call.sent.every((one) => one.type !== "Invitation" || isEqual(one, call.got)),
    ),
  "Forming a group adds one, and nothing else changes it": ({ was, is }) =>
    when(is.counter !== was.counter, is.counter === was.counter + 1 && "members" in is && is.members.length === 0),
  "It is on the disk": { onDisk: ({ counter }) => counter },
  "A process becomes a member only on a `Ready` with the number of the group": ({ was, is, got }) =>
    is.role === "member" && was.role !== "member" ? got?.type === "Ready" && got.group === is.group : null,
  "The coordinator sends it to exactly the processes on its list": (call) =>
    when(sends(call, "Ready"), call.is.role === "coordinator" && isEqual(call.to, call.is.members)),
  "from then on does not change the list while it keeps this number": ({ was, is }) =>
    was.role === "coordinator" && "members" in is
      ? when(was.counter === is.counter, isEqual(was.members, is.members))
      : null,
});
