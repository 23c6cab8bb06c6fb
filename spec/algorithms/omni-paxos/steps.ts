import { anySteps, becomes, type Call, type Steps, when } from "../../claims/steps.ts";
import { isQuorum } from "../../quorum.ts";
import { isEqual } from "../../values.ts";
import type { OmniPaxos } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const omniPaxosSteps: Steps = anySteps<OmniPaxos>({
  "`judge` takes the highest of its own ballot and those of the candidates that it hears, or a still higher one of its own":
    (call) => when(call.timer === "round", stands(call) || call.is.ballot === findHighest(call)),
  "No other step changes the ballot": ({ was, is, timer }) => when(timer !== "round", is.ballot === was.ballot),
  "it is on the disk": { onDisk: ({ ballot }) => ballot },
  "A candidate leads only if it and the processes whose heartbeats carry its ballot are a majority": (call) =>
    when(
      becomes("leader", call),
      hasMajority(
        call,
        call.was.heard.filter(({ ballot }) => ballot === call.is.ballot),
      ),
    ),
  "only if the heartbeats of the last two rounds come from a majority, and none of them is happy": (call) =>
    when(stands(call), hasMajority(call, call.was.heard) && !call.was.heard.some(({ happy }) => happy)),
  "A leader stops if it no longer hears a majority in its ballot, or hears a higher candidate": (call) => {
    const { was, is, got, timer } = call;
    const hasLost =
      timer === "round"
        ? !hasMajority(
            call,
            was.heard.filter(({ ballot }) => ballot === was.ballot),
          )
        : got?.stands === true && got.ballot > was.ballot;
    return when(was.role === "leader" && hasLost, is.role !== "leader");
  },
  "each counts for two rounds": ({ was, is, timer }) =>
    when(
      timer === "round",
      isEqual(
        is.heard.map(({ from, isNew }) => [from, isNew]),
        was.heard.filter(({ isNew }) => isNew).map(({ from }) => [from, false]),
      ),
    ),
  "Processes adopt a ballot only from its own candidate": (call) =>
    when(
      call.is.ballot !== call.was.ballot && !stands(call),
      call.was.heard.some(({ ballot, stands }) => stands && ballot === call.is.ballot),
    ),
});

function findHighest({ was }: Call<OmniPaxos>): number {
  return Math.max(was.ballot, ...was.heard.filter((one) => one.stands).map(({ ballot }) => ballot));
}

function stands(call: Call<OmniPaxos>): boolean {
  return call.is.role === "candidate" && call.is.ballot > findHighest(call);
}

function hasMajority({ processes, self }: Call<OmniPaxos>, heard: readonly { readonly from: number }[]): boolean {
  return isQuorum(processes, [self, ...heard.map(({ from }) => from)]);
}
