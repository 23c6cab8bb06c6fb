import { anySteps, becomes, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { GarciaMolina } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const garciaMolinaSteps: Steps = anySteps<GarciaMolina>({
  "only after each lower process has answered `Halt` or proved to be down": ({ was, is, got, from, timer }) =>
    was.role === "halting" && !isEqual(was, is) && is.role !== "halted"
      ? timer === "answer" || (got?.type === "Answer" && got.call === "Halt" && from === was.pending)
      : null,
  "It halts them from the highest down": (call) => {
    const last = call.was.role === "halting" ? call.was.pending : call.self;
    return when(sends(call, "Halt"), isEqual(call.to, [Math.max(...call.processes.filter((one) => one < last))]));
  },
  "A process begins to halt the others only if no higher process has answered `AreYouThere` within a tick": (call) =>
    when(
      becomes("halting", call),
      call.self === Math.max(...call.processes) || (call.was.role === "candidate" && call.timer === "answer"),
    ),
  "Every process that is up answers at once": ({ got, from, to }) =>
    when(got?.type === "AreYouThere", to.includes(from)),
  "the higher ones are still down when it leads": (call) =>
    when(
      becomes("coordinator", call),
      call.others.every(({ process }) => process < call.self),
    ),
  "`Halt` is sent only to lower processes": (call) =>
    when(
      sends(call, "Halt"),
      call.to.every((one) => one < call.self),
    ),
  "A process accepts `NewCoordinator` only while it is halted, and only from the process that halted it last": (call) =>
    when(becomes("reorganized", call), call.was.role === "halted" && call.was.by === call.from),
  "`Ready` confirms that coordinator and cannot name another": (call) =>
    when(
      becomes("member", call),
      call.was.role === "reorganized" && isEqual(call.is, { role: "member", coordinator: call.was.coordinator }),
    ),
  "a process always starts as a candidate": ({ event, was }) => when(event.type === "start", was.role === "candidate"),
  "Its first step asks the higher processes or halts the next lower one": (call) =>
    when(
      call.event.type === "start" && call.processes.length > 1,
      sends(call, "AreYouThere", "Halt") && "answer" in call.set,
    ),
});
