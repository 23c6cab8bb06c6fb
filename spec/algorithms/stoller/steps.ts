import { anySteps, becomes, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { Stoller } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const stollerSteps: Steps = anySteps<Stoller>({
  "The number of an election is the process's own count, times the size of the cluster, plus its position": ({
    is,
    sent,
    processes,
    self,
  }) => {
    const one = sent.find(({ type }) => ["Halt", "Leader", "NormQ"].includes(type));
    return one !== undefined && "election" in one
      ? one.election === is.held * processes.length + processes.indexOf(self)
      : null;
  },
  "A follower takes leader and epoch from one `Leader` message": ({ was, is, got, from }) =>
    is.role === "follower"
      ? when(!isEqual(was, is), got?.type === "Leader" && is.leader === from && is.election === got.election)
      : null,
  "a lower leader that is halted stops at once": ({ was, is, got }) =>
    when(was.role === "leader" && got?.type === "Halt", is.role === "wait"),
  "no other leader is left": (call) => when(becomes("leader", call), isUnled(call)),
  "only if no higher process has answered `AreYouUp` within a tick, or if it leads already": (call) =>
    when(
      becomes("elec2", call),
      call.self === Math.max(...call.processes) ||
        call.was.role === "leader" ||
        (call.was.role === "elec1" && call.timer === "answer"),
    ),
  "Every higher process that is up answers at once": ({ got, from, to }) =>
    when(got?.type === "AreYouUp", to.includes(from)),
  "The only step that makes a follower is the arrival of `Leader` from a higher process": (call) =>
    when(becomes("follower", call), call.got?.type === "Leader" && call.from > call.self),
  "Only `startStage2` changes it and adds one": ({ was, is }) =>
    when(is.held !== was.held, is.held === was.held + 1 && (is.role === "elec2" || is.role === "leader")),
  "It is on the disk": { onDisk: ({ held }) => held },
  "for the election in which it was halted": ({ was, is }) =>
    is.role === "follower" && was.role !== "follower" ? was.role === "wait" && was.election === is.election : null,
  "The winner sends this message in the step that ends the election": (call) =>
    when(sends(call, "Leader"), becomes("leader", call)),
});
