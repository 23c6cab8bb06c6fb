/** The first lines of a page: what the best-known faults do to the number of leaders, to the promises and to recovery. */
import { type Claim, isClaimed, isLiveness } from "../../../spec/claim.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { circumstances } from "../../checker/index.ts";
import { counted, listed } from "../text/words.ts";
import { writeList } from "./markdown.ts";
import { listLuckyFaults } from "./premises.ts";
import { type Answer, type Explained, type Explored, type LinkTo, listResults, type Subject } from "./subject.ts";

/** The faults about which most readers ask first, by the names of their crises. */
const commonFaults: Readonly<Record<string, string>> = {
  partition: "**A partition:**",
  "crash and return": "**A restart** (*crash and return*):",
  "paused process": "**A pause** (*paused process*):",
  amnesia: "**A lost disk** (*amnesia*):",
};

/** Markdown: a line for each of these faults that was explored, below a sentence on their scenarios. */
export function summarizeCommonFaults(
  promises: readonly Explained[],
  subject: Subject,
  linkTo: LinkTo,
): readonly string[] {
  const rows = Object.keys(commonFaults).flatMap(
    (fault) => subject.explored.find(({ name, isFault }) => isFault && name === fault) ?? [],
  );
  const items = rows.flatMap((row) => {
    const answer = subject.election?.answers.find(({ fault }) => fault === row.name);
    const sentences = [
      ...(answer === undefined ? [] : [describeLeaders(answer.leaders, row, subject), ...(answer.remarks ?? [])]),
      ...describePromises(promises, row, subject.explored, linkTo),
      ...(answer === undefined ? [] : [describeRecovery(answer.recovery)]),
    ];
    return sentences.length === 0 ? [] : [commonFaults[row.name], ...sentences].join(" ");
  });
  if (items.length === 0) return [];
  const processes = counted(rows[0]!.scenario.nodes, "process", "processes");
  const store = subject.election?.hasStore === true ? ", one of which is the store" : "";
  return [`What a single fault does to ${processes}${store}:`, writeList(items)];
}

/** Why a reader cannot rely on a promise under a fault, the worst reason first. */
const exceptionLabels = {
  broken: "**Violated although promised:**",
  failing: "Not promised, and can fail:",
  open: "Undecided:",
  unpromised: "Not promised:",
} as const;

function describePromises(
  promises: readonly Explained[],
  row: Explored,
  all: readonly Explored[],
  linkTo: LinkTo,
): readonly string[] {
  const labelled = promises.map(({ claim }) => ({ claim, label: labelException(claim, row, all) }));
  const exceptions = Object.values(exceptionLabels).flatMap((label) => {
    const links = labelled.filter((one) => one.label === label).map(({ claim }) => linkTo(claim.name));
    return links.length === 0 ? [] : `${label} ${listed(links)}.`;
  });
  const hasOthers = labelled.some(({ claim, label }) => label === undefined && !isLiveness(claim));
  if (!hasOthers) return exceptions;
  return [...exceptions, `Every ${exceptions.length === 0 ? "" : "other "}safety promise applies.`];
}

/** A claim that the row has not decided is judged by its premises. One about liveness counts only if it is promised. */
function labelException(claim: Claim, row: Explored, all: readonly Explored[]): string | undefined {
  const finding = listResults([row], claim.name)[0]?.finding;
  const isMade = finding?.claimed ?? isClaimed(claim, circumstances(row.scenario));
  const isViolated = finding?.verdict === "violated";
  if (isMade && !listLuckyFaults(claim, all).includes(row.name)) {
    if (isViolated) return exceptionLabels.broken;
    return finding?.verdict === "undecided" && finding.isProved !== true ? exceptionLabels.open : undefined;
  }
  if (isLiveness(claim)) return undefined;
  return isViolated ? exceptionLabels.failing : exceptionLabels.unpromised;
}

function describeLeaders(answer: Answer, row: Explored, { claims, election }: Subject): string {
  const epoch = election!.epoch ?? "epoch";
  if (answer.word === "one") {
    const { name } = atMostOneLeads();
    // A search has tried one fault. Only a proof covers any number.
    if (listResults([row], name)[0]?.finding.isProved === true) return "There are never two leaders at once.";
    const repeated = { ...circumstances(row.scenario), times: Number.POSITIVE_INFINITY };
    const isPromisedOften = claims.some(({ claim }) => claim.name === name && isClaimed(claim, repeated));
    return `One such fault never gives two leaders at once${qualify(answer)}${isPromisedOften ? "" : ", but several may"}.`;
  }
  if (answer.word === "fenced")
    return `Two processes can lead at once, but in different ${epoch}s, so the ${epoch} works as a fencing token${qualify(answer)}.`;
  if (answer.word === "two") return "There can be two leaders (split brain), and no fencing token protects your data.";
  if (answer.word === "fenced or two") return "Two processes can lead at once.";
  return `Whether two processes can lead at once is ${answer.word === "not tested" ? "not tested" : "undecided"}.`;
}

function describeRecovery(answer: Answer): string {
  if (answer.word === "recovers") return `Afterwards, one process leads permanently${qualify(answer)}.`;
  if (answer.word === "loops") return "Afterwards, elections can go on forever (livelock).";
  if (answer.word === "stuck") return "Afterwards, there may never be exactly one leader again.";
  if (answer.word === "refused") return "Afterwards, a stale leader can stay, whose writes are refused.";
  return "Recovery is undecided.";
}

/** What limits a good answer, after a space; empty if nothing does. */
function qualify({ isPromised, isWithinBounds }: Answer): string {
  const limits = [...(isWithinBounds ? ["checked within bounds"] : []), ...(isPromised ? [] : ["not promised"])];
  return limits.length === 0 ? "" : ` (${limits.join(", but ")})`;
}
