import { anySteps, type Call, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isEqual } from "../../values.ts";
import type { TokenRing } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const tokenRingSteps: Steps = anySteps<TokenRing>({
  "A process leads only with a token that was sent to it, or with a new generation of its own that it sends to nobody":
    (call) => {
      const { was, is, got } = call;
      return when(
        is.role === "leading" && !isEqual(was, is),
        got === null
          ? isOwnAndNew(call) && !sends(call, "token")
          : got.type === "token" && got.generation === is.generation,
      );
    },
  "a maker always takes its next one above all that it has seen": (call) =>
    when(sends(call, "token"), isOwnAndNew(call) && call.sent[0]!.generation === call.is.generation),
  "no token is forwarded": (call) => when(call.got !== null, !sends(call, "token")),
  "A process ignores tokens and heartbeats of older generations": ({ was, is, got }) =>
    when(got !== null && got.generation < was.generation, isEqual(was, is)),
  "Its generation is on the disk": { onDisk: ({ generation }) => generation },
  "A process follows the sender of a heartbeat, in the generation of that heartbeat": ({ was, is, got, from }) =>
    is.role === "following"
      ? when(!isEqual(was, is), got?.type === "heartbeat" && is.leader === from && is.generation === got.generation)
      : null,
  "Only a leader sends heartbeats": (call) => when(sends(call, "heartbeat"), call.is.role === "leading"),
  "The leader sends a heartbeat every tick": beats,
  "Each process farther along waits two ticks more": ({ is, got, from, self, processes, set }) => {
    const distance = (processes.indexOf(self) - processes.indexOf(from) + processes.length) % processes.length;
    return when(
      got?.type === "heartbeat" && is.role === "following" && Object.keys(set).length > 0,
      isEqual(Object.values(set), [1 + 2 * distance]),
    );
  },
  "The maker of a token waits two ticks": (call) =>
    when(call.parameters.skip && sends(call, "token"), call.set["acknowledgement"] === 2),
  "a working leader is never replaced": ({ was, is }) => when(was.role === "leading", is.role === "leading"),
});

/** The checked steps of the reasons for the ring without generations. */
export const bareTokenRingSteps: Steps = anySteps<TokenRing>({
  "The leader sends a heartbeat every tick": beats,
  "a token is replaced only if it is really gone": (call) =>
    when(
      makesToken(call),
      isUnled(call) &&
        call.others.flatMap(({ inbox }) => inbox).filter(({ message }) => message.type === "token").length <=
          call.sent.filter(({ type }) => type === "token").length,
    ),
  "A process follows the sender of the last heartbeat": ({ is, got, from }) =>
    when(got?.type === "heartbeat", is.role === "following" && is.leader === from),
});

function beats({ timer, set, sent, processes }: Call<TokenRing>): boolean | null {
  return when(timer === "heartbeat", set["heartbeat"] === 1 && sent.length === processes.length - 1);
}

function makesToken({ timer }: Call<TokenRing>): boolean {
  return timer !== null && timer !== "heartbeat";
}

function isOwnAndNew({ was, is, processes, self }: Call<TokenRing>): boolean {
  return is.generation > was.generation && processes[(is.generation - 1) % processes.length] === self;
}
