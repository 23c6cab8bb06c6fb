import type { Scenario } from "../../model/checker/index.ts";
import { linksInWords } from "../../model/output/text/links.ts";
import { plainName } from "../../model/output/text/words.ts";
import { addressOfClaim } from "../../model/web/play/address.ts";
import type { Crisis } from "../../spec/crisis.ts";
import type { Finding, Run } from "./record.ts";

/** A count with separators: 16,946,124. */
export function count(value: number): string {
  return value.toLocaleString("en-US");
}

/** A count with its noun: "1 step", "7 steps". */
export function counted(value: number, noun: string): string {
  return `${count(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/** A text with a capital first letter. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The command that checks a claim under the conditions of a run; `null` if there is none. */
export function commandFor({ command }: Run, claim: string): string | null {
  return command === null ? null : `${command} --claim ${plainName(claim)}`;
}

/** A link that plays the shortest counterexample to a claim in the explorer; `null` if it cannot. */
export function linkToPlay({ setting }: Run, claim: string, text: string): string | null {
  if (setting === null) return null;
  // Brackets and quotation marks would end a link.
  const address = addressOfClaim(setting, claim).replaceAll(/[^\w/?+.,:-]/g, encodeURIComponent);
  return `[${text}](explore:${address})`;
}

const symbols: Readonly<Record<Finding["verdict"], string>> = {
  holds: "✓",
  "holds within bounds": "✓≤",
  violated: "✗",
  undecided: "?",
  "not tested": "–",
};

/** The sign of a verdict alone. */
export function symbolOf(verdict: Finding["verdict"]): string {
  return symbols[verdict];
}

/** The CSS class of a finding. */
export function tone(finding: Finding): string {
  if (finding.verdict === "violated") return finding.claimed ? "refuted" : "fails";
  if (finding.verdict === "undecided" || finding.verdict === "not tested") return "open";
  return finding.claimed ? "holds" : "unclaimed";
}

/** The sign of a verdict on a claim that can be refuted; for a violated one with the length of the shortest counterexample. */
export function sign(finding: Finding, kind: string): string {
  return `<span class="verdict ${tone(finding)}" title="${inWords(finding, kind)}">${bareSign(finding)}</span>`;
}

/** A verdict in full words, with its sign. */
export function verdictInWords(finding: Finding, kind: string): string {
  return `<span class="verdict ${tone(finding)}">${symbols[finding.verdict]}</span> ${inWords(finding, kind)}`;
}

function bareSign({ verdict, steps, isProved }: Finding): string {
  if (isProved === true) return "proved";
  return verdict !== "violated" || steps === null ? symbols[verdict] : `${symbols[verdict]} ${steps}`;
}

function inWords({ verdict, claimed, isProved }: Finding, kind: string): string {
  if (isProved === true) return "holds within bounds, and is proved beyond them; the link to the code is tested";
  if (verdict === "not tested") return verdict;
  if (verdict === "violated" && kind === "sometimes") return claimed ? "never seen" : "never seen, not claimed";
  if (verdict === "violated") return claimed ? "violated" : "violated, not claimed here";
  return claimed ? verdict : `${verdict}, but not claimed`;
}

/** The premise of a claim, as a sentence. */
export function premiseInWords(under: readonly Crisis[]): string {
  if (under.length === 0) return "Not claimed under any conditions: it is listed to show how it fails.";
  const crises = under.map(({ name, words }) => (name === words ? `*${name}*` : `*${name}* (${words})`));
  return `Claimed under ${crises.join(", ")}.`;
}

/** The conditions of a run, in words. */
export function circumstances({ scenario, cut }: Run): string {
  const faults = Object.entries(faultNames)
    .map(([fault, names]) => [scenario[fault as keyof typeof faultNames] ?? 0, names] as const)
    .filter(([times]) => times > 0)
    .map(([times, [one, many]]) => `${times} ${times === 1 ? one : many}`);
  const bounds = Object.entries(scenario.bounds).map(([name, most]) => `${name} ≤ ${most}`);
  const cutting = bounds.length > 0 && cut === 0 ? " (never reached)" : "";
  return [
    scenario.nodes === 1 ? "1 process" : `${scenario.nodes} processes`,
    `${scenario.network} network`,
    `${scenario.timing} timers`,
    ...(scenario.links === null ? [] : [linksInWords(scenario.links)]),
    ...(scenario.start === "staggered" ? ["staggered start"] : []),
    ...faults,
    ...(scenario.crashing === undefined ? [] : [`only ${scenario.crashing.join(", ")} may crash`]),
    ...(scenario.cutMessages === "wait" ? ["messages on cut links may wait"] : []),
    ...(bounds.length === 0 ? [] : [`${bounds.join(", ")}${cutting}`]),
  ].join(", ");
}

const faultNames: Readonly<
  Record<
    Exclude<keyof Scenario, "nodes" | "network" | "links" | "timing" | "start" | "cutMessages" | "crashing" | "bounds">,
    readonly [one: string, many: string]
  >
> = {
  crashes: ["crash", "crashes"],
  restarts: ["restart", "restarts"],
  amnesia: ["restart with an empty disk", "restarts with an empty disk"],
  losses: ["lost message", "lost messages"],
  duplicates: ["duplicate", "duplicates"],
  partitions: ["partition", "partitions"],
  missedTicks: ["missed tick", "missed ticks"],
  extraTicks: ["extra tick", "extra ticks"],
  lateTicks: ["late tick", "late ticks"],
  tornSteps: ["crash in the middle of a step", "crashes in the middle of a step"],
  lostWrites: ["crash that loses a write", "crashes that lose a write"],
  requests: ["request", "requests"],
};
