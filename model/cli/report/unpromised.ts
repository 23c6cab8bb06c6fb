/** The result of a check in which only claims outside their premises are violated. */
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { type Decision, judge, type Scenario, type Verdict } from "../../checker/index.ts";
import { hazards } from "../../checker/semantics/scenario.ts";
import { listed, printable } from "../../output/text/words.ts";
import { isUntested } from "./own-claims.ts";
import type { Advice } from "./summary.ts";

/**
 * What a reader wants to know first: whether the promises are kept, and whether two can lead.
 *
 * @param stuck - the words for a deadlock, if there is one
 */
export function describeUnpromised(result: Decision, advice: Advice, stuck: string | undefined): string {
  const findings = [describeLeaders(result.verdicts, advice), stuck].flatMap((finding) => finding ?? []);
  const promises = describePromises(result, advice);
  if (findings.length === 0) return `${promises}.`;
  return `${promises}, but ${nameFaults(result.scenario)} ${findings.join(", and ")}.`;
}

function describePromises(result: Decision, { title = "", isOwn }: Advice): string {
  if (judge(result).outcome === "open") return "No broken promise was found";
  // A title ends with its source.
  const name = isOwn === true ? "Your protocol" : printable(title.replace(/ \(.*\)$|, \d{4}$/, ""));
  const isTested = result.verdicts.some((one) => one.claimed && one.kind !== "sometimes" && !isUntested(one));
  return isTested ? `${name} keeps its promises` : "No promise was tested";
}

function describeLeaders(verdicts: readonly Verdict[], { model }: Advice): string | undefined {
  const find = (...claims: readonly { readonly name: string }[]): readonly Verdict[] =>
    verdicts.filter(({ claim }) => claims.some(({ name }) => name === claim));
  const epoch = model?.bounds?.["term"] === undefined ? "epoch" : "term";
  const aboutEpochs = find(oneLeaderPerEpoch(), epochsTellLeadersApart());
  if (find(oneLeaderPerEpoch()).some(isViolated)) return `two processes can lead in the same ${epoch}`;
  if (!find(atMostOneLeads()).some(isViolated)) return undefined;
  const areApart =
    aboutEpochs.length > 0 && aboutEpochs.every((one) => one.verdict.startsWith("holds") && !isUntested(one));
  return `two processes can lead at once${areApart ? `, in different ${epoch}s` : ""}`;
}

function isViolated({ verdict }: Verdict): boolean {
  return verdict === "violated";
}

/** Names a few faults in the words of the verdicts. The first line of the report has all of them. */
function nameFaults(scenario: Scenario): string {
  const all = hazards(scenario);
  if (all.length === 0) return "even without faults";
  return all.length <= 2 ? `under ${listed(all)}` : "under these faults";
}
