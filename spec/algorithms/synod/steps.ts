import { anySteps, becomes, type Call, type Steps, sends, when } from "../../claims/steps.ts";
import { includesQuorum } from "../../quorum-system.ts";
import { isEqual } from "../../values.ts";
import type { Synod } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const synodSteps: Steps = anySteps<Synod>({
  "`countPromise` proposes either the proposer itself, or a value that an acceptor has reported": (call) =>
    call.is.role === "proposing"
      ? when(
          becomes("proposing", call),
          [call.self, ...listReports(call).map(({ value }) => value)].includes(call.is.accepted.value),
        )
      : null,
  "Each ballot belongs to one process": ({ sent, processes, self }) =>
    when(
      sent.some(({ type }) => type === "prepare" || type === "accept"),
      sent.every(
        ({ type, ballot }) =>
          (type !== "prepare" && type !== "accept") || processes[(ballot - 1) % processes.length] === self,
      ),
    ),
  "makes one proposal in it, on leaving the first phase": (call) =>
    when(sends(call, "accept"), becomes("proposing", call) || call.timer !== null),
  "It promises its own ballot on the disk before it asks the others": ({ is, sent }) =>
    when(
      sent.some(({ type }) => type === "prepare"),
      is.role === "preparing" && sent.at(-1)?.ballot === is.promised,
    ),
  "counts only those for its current ballot": ({ was, is, got }) =>
    when(got?.type === "promise" && was.role === "preparing" && got.ballot !== was.promised, isEqual(was, is)),
  "takes the value of the highest proposal that they report": (call) => {
    const [highest] = listReports(call).toSorted((a, b) => b.ballot - a.ballot);
    return call.is.role === "proposing"
      ? when(becomes("proposing", call) && highest !== undefined, call.is.accepted.value === highest?.value)
      : null;
  },
  "A proposer learns its proposal only when a quorum has answered `accepted` for this very ballot": (call) => {
    const { was, got, from, processes, parameters } = call;
    if (!becomes("learner", call) || got?.type !== "accepted") return null;
    return (
      was.role === "proposing" &&
      got.ballot === was.promised &&
      includesQuorum(processes, parameters.quorums.phase2, [...was.votes, from])
    );
  },
  "which only a process that has learned sends": (call) => when(sends(call, "chosen"), call.is.role === "learner"),
  "`accept` ignores a proposal whose ballot is lower than `promised`": ({ was, is, got, sent }) =>
    when(
      got?.type === "accept" && was.role !== "learner" && got.ballot < was.promised,
      isEqual(was, is) && sent.length === 0,
    ),
  "A proposer that promises a higher ballot abandons its own": ({ was, is, got }) =>
    when(got?.type === "prepare" && was.role === "proposing" && got.ballot > was.promised, is.role !== "proposing"),
  "`promise` takes only a higher ballot": (call) =>
    call.was.role === "learner" ? null : when(sends(call, "promise"), (call.got?.ballot ?? 0) > call.was.promised),
  "`promised` is on the disk": { onDisk: (state) => "promised" in state && state.promised },
  "The chosen proposal is on its disk": { onDisk: (state) => "chosen" in state && state.chosen },
});

/** The highest proposal that a proposer knew of, and the one that has just been reported. */
function listReports({ was, got }: Call<Synod>): readonly { readonly ballot: number; readonly value: number }[] {
  const known = was.role === "preparing" && got !== null ? was.highest : "accepted" in was ? was.accepted : null;
  return [known ?? [], (got?.type === "promise" && got.accepted) || []].flat();
}
