/** The result of a check in which only claims outside their premises are violated. */
import { type Decision, judge, type Scenario } from "../../checker/index.ts";
import { hazards } from "../../checker/semantics/scenario.ts";
import { listed, printable } from "../../output/text/words.ts";
import { describeLeaders, describeRecovery } from "./alarms.ts";
import { isUntested } from "./own-claims.ts";
import type { Advice } from "./summary.ts";

/** What a reader wants to know first: whether the promises are kept, whether two can lead, and whether one stays. */
export function describeUnpromised(result: Decision, advice: Advice): string {
  const findings = [describeLeaders(result, advice), describeRecovery(result, advice)].flatMap((one) => one ?? []);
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

/** Names a few faults in the words of the verdicts. The first line of the report has all of them. */
function nameFaults(scenario: Scenario): string {
  const all = hazards(scenario);
  if (all.length === 0) return "even without faults";
  return all.length <= 2 ? `under ${listed(all)}` : "under these faults";
}
