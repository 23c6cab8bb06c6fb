/** What the first sentence of a result says in plain words, before it counts claims: two leaders, or none that stays. */
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { isUntested } from "../../checker/decide/index.ts";
import type { Decision, Verdict } from "../../checker/index.ts";
import type { Advice } from "./summary.ts";

/** Whether a user's protocol has a deadlock. Several built-in algorithms elect only once, and promise no more. */
export function isStuck({ deadEnd }: Decision, { isOwn }: Advice): boolean {
  return isOwn === true && deadEnd !== undefined;
}

/** That two can lead, if a search has shown it. */
export function describeLeaders({ verdicts }: Decision, { model, hasSplitBrain }: Advice): string | undefined {
  const epoch = model?.bounds?.["term"] === undefined ? "epoch" : "term";
  if (isViolated(verdicts, oneLeaderPerEpoch())) return `two processes can lead in the same ${epoch}`;
  if (hasSplitBrain === true) return `two processes can lead at once, and no ${epoch} tells them apart`;
  if (!isViolated(verdicts, atMostOneLeads())) return undefined;
  const names = [oneLeaderPerEpoch().name, epochsTellLeadersApart().name];
  const aboutEpochs = verdicts.filter(({ claim }) => names.includes(claim));
  const areApart =
    aboutEpochs.length > 0 && aboutEpochs.every((one) => one.verdict.startsWith("holds") && !isUntested(one));
  return `two processes can lead at once${areApart ? `, in different ${epoch}s` : ""}`;
}

/** The worst way in which it fails to recover, if a search has shown one. The order is that of the matrix. */
export function describeRecovery(result: Decision, advice: Advice): string | undefined {
  const { verdicts } = result;
  if (isStuck(result, advice)) return "the protocol can get stuck without a leader (a deadlock)";
  if (isViolated(verdicts, oneCanLeadAgain())) return "it can get stuck, and never have exactly one leader again";
  if (verdicts.some(({ claim, verdict }) => isSteppingDown(claim) && verdict === "violated"))
    return "a leader can stay although its epoch is outdated";
  const names = [oneLeadsForGood().name, oneLeadsAgainAndAgain().name];
  const endless = verdicts.filter(({ claim, verdict }) => names.includes(claim) && verdict === "violated");
  if (endless.some(endsInDeadlock)) return "a run can stop without exactly one leader (a deadlock)";
  return endless.length > 0 ? "a run can go on forever without one lasting leader (a livelock)" : undefined;
}

function endsInDeadlock({ trace }: Verdict): boolean {
  return trace !== undefined && trace.repeatsFrom === trace.steps.length;
}

/** Both findings, before the count of the claims. If that count names the only violated claim, it says enough of two leaders. */
export function describeAlarms(result: Decision, advice: Advice): string | undefined {
  const violated = result.verdicts.filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated");
  const isNamed = violated.length === 1 && advice.hasSplitBrain !== true;
  const findings = [isNamed ? undefined : describeLeaders(result, advice), describeRecovery(result, advice)];
  return findings.filter((finding) => finding !== undefined).join(", and ") || undefined;
}

function isViolated(verdicts: readonly Verdict[], { name }: { readonly name: string }): boolean {
  return verdicts.some(({ claim, verdict }) => claim === name && verdict === "violated");
}
