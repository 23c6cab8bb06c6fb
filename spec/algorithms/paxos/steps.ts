import type { Step } from "../../claims/steps.ts";
import { anySteps, isUnled, type Steps, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { Vocabulary } from "../../vocabulary.ts";
import { synodSteps } from "../synod/steps.ts";
import type { Paxos } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const paxosSteps: Steps = anySteps<Paxos>({
  ...Object.fromEntries(Object.entries(synodSteps).map(([words, step]) => [words, inOneEpoch(step)])),
  "Every message carries the epoch of its sender": ({ is, sent }) =>
    when(
      sent.length > 0,
      sent.every(({ epoch }) => epoch === is.epoch),
    ),
  "A process that can still vote drops its promises only when it enters a later epoch": ({ was, is }) =>
    was.synod.role === "learner" || is.synod.role === "learner"
      ? null
      : when(is.synod.promised < was.synod.promised, is.epoch > was.epoch),
  "The epoch rises by one when the leader falls silent, or to the later epoch of a message": ({
    was,
    is,
    got,
    timer,
  }) =>
    when(
      is.epoch !== was.epoch,
      timer === "silence" ? is.epoch === was.epoch + 1 : is.epoch === got?.epoch && is.epoch > was.epoch,
    ),
  "A message of an earlier epoch changes no state": ({ was, is, got }) =>
    when(got !== null && got.epoch < was.epoch, isEqual(was, is)),
  "The epoch is on the disk": { onDisk: ({ epoch }) => epoch },
  "The leader announces itself at every tick": (call) =>
    when(call.timer === "heartbeat", call.set["heartbeat"] === 1 && call.sent.length === call.processes.length - 1),
  "at least three ticks of silence": ({ set }) => when("silence" in set, set["silence"]! >= 3),
  "the next epoch begins only after the leader has crashed": (call) =>
    when(call.timer === "silence" && call.is.epoch > call.was.epoch, isUnled(call)),
  "A learner changes what it has learned only by entering a later epoch": ({ was, is }) =>
    when(was.synod.role === "learner" && was.epoch === is.epoch, isEqual(was.synod, is.synod)),
});

/** A step of the synod, for the calls that stay in one epoch. */
function inOneEpoch(step: Step<Vocabulary>): Step<Paxos> {
  if ("onDisk" in step) return { onDisk: ({ synod }) => step.onDisk(synod) };
  return (call) => {
    const { was, is, got } = call;
    const isIn = was.epoch === is.epoch && (got?.epoch ?? is.epoch) === is.epoch;
    return isIn ? step({ ...call, was: was.synod, is: is.synod }) : null;
  };
}
