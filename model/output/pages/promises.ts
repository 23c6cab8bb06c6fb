/**
 * The opening of a page: a table with a row for each promise, and what happens under the three best-known faults. A
 * reader who stops there knows what the protocol guarantees. It only sums up the results that the page shows later.
 */
import { nameClaim } from "../text/claims.ts";
import { nameFault } from "../text/standard-names.ts";
import { counted, listed } from "../text/words.ts";
import { capitalize, escapeText, writeList, writeTable } from "./markdown.ts";
import { listLuckyFaults, summarizePremises } from "./premises.ts";
import {
  type Answer,
  type Explained,
  type Finding,
  type LinkTo,
  listResults,
  type Result,
  type Subject,
} from "./subject.ts";

/** The faults about which most readers ask first. */
const commonFaults = ["crash and return", "partition", "amnesia"];

/** Whether a claim is made under any faults. The others are probes, which are checked to show where they hold. */
export function isPromise({ claim }: Explained): boolean {
  return claim.under.length > 0;
}

/** What the heading of a claim and its row call it, such as “Election Safety: one leader per term”. */
export function nameInFull({ claim, standardName }: Explained): string {
  return standardName === undefined ? capitalize(nameClaim(claim)) : `${standardName}: ${nameClaim(claim)}`;
}

/** Markdown: the section *Promises*. A protocol without claims and without leaders has none. */
export function writePromises(subject: Subject, linkTo: LinkTo): readonly string[] {
  const { claims, election } = subject;
  if (claims.length === 0 && election === undefined) return [];
  const promises = claims.filter((one) => isPromise(one) && !one.isRecovery);
  const writeRow = (one: Explained): readonly string[] => [
    linkTo(one.claim.name, nameInFull(one)),
    one.claim.words === one.claim.name ? "" : escapeText(one.claim.words),
    summarizePremises(one.claim, subject.explored),
    summarizeEvidence(one, subject),
  ];
  const all = [
    ...promises.filter(({ isAside }) => !isAside).map(writeRow),
    ...writeRecoveryRow(subject, linkTo),
    ...promises.filter(({ isAside }) => isAside).map(writeRow),
  ];
  // A probe that the table of faults has is one that readers would take for granted.
  const faults = subject.explored.filter(({ isFault }) => isFault);
  const probes = claims.filter((one) => !isPromise(one) && listResults(faults, one.claim.name).length > 0);
  const summaries = commonFaults.flatMap((fault) => summarizeFault(fault, promises, subject, linkTo));
  return [
    "## Promises",
    ...(all.length === 0 ? [] : [writeTable(["promise", "statement", "assumes", "evidence"], all)]),
    ...(probes.length === 0 ? [] : [`**Not promised:** ${listed(probes.map(({ claim }) => linkTo(claim.name)))}.`]),
    ...(summaries.length === 0 ? [] : [writeList(summaries)]),
    explainEvidence(subject),
  ];
}

/** Markdown: how well a promise is established under the faults for which it is made. */
function summarizeEvidence({ claim, proof }: Explained, { explored, election }: Subject): string {
  const lucky = listLuckyFaults(claim, explored);
  const promised = listResults(explored, claim.name).filter(
    ({ explored: one, finding }) => finding.claimed && one.isChanged !== true && !lucky.includes(one.name),
  );
  const having = (verdict: string): readonly Result[] => promised.filter(({ finding }) => finding.verdict === verdict);
  const [violated, undecided] = [having("violated"), having("undecided").filter(({ finding }) => !finding.isProved)];
  if (violated.length > 0) return `**Violated** under ${nameFaults(violated.map(({ explored }) => explored.name))}.`;

  const isProved = ({ finding }: Result): boolean => finding.isProved === true;
  const cells = promised.filter((result) => result.explored.isFault && result.finding.verdict !== "not tested");
  const unproved = cells.filter((result) => !isProved(result));
  if (proof !== undefined && cells.length > 0 && unproved.length === 0) return "[Proved](#proof).";

  const holding = (cells.length > 0 ? unproved : promised).filter(({ finding }) => finding.verdict.startsWith("holds"));
  const bounded = holding.filter(({ finding }) => finding.verdict === "holds within bounds").length;
  const place = (count: number): string => `in ${counted(count, cells.length > 0 ? "scenario" : "further scenario")}`;
  const reach = election?.epoch === undefined || cells.length === 0 ? "without bounds" : `for all ${election.epoch}s`;
  const checks = [
    ...(holding.length > bounded ? [`${reach} ${place(holding.length - bounded)}`] : []),
    ...(bounded > 0 ? [`within bounds ${holding.length > bounded ? `in ${bounded}` : place(bounded)}`] : []),
  ];
  const proved = cells.length - unproved.length;
  const sentences = [
    ...(proof !== undefined && proved > 0 ? [`[Proved](#proof) ${place(proved)}.`] : []),
    ...(checks.length === 0 ? [] : [`Checked ${checks.join(", ")}.`]),
    ...(undecided.length === 0
      ? []
      : [`Undecided under ${nameFaults(undecided.map(({ explored }) => explored.name))}.`]),
  ];
  return sentences.length === 0 ? "Not tested." : sentences.join(" ");
}

/** Markdown: the first few of some faults. The table of results has them all. */
function nameFaults(faults: readonly string[]): string {
  const names = faults.map((fault) => escapeText(nameFault(fault)));
  return names.length > 3 ? listed([...names.slice(0, 2), `${names.length - 2} more`]) : listed(names);
}

/** The words of the matrix for a failure of recovery, in the words of the field. */
const recoveryFailures: Readonly<Record<string, string>> = {
  stuck: "**Stuck**",
  refused: "**A stale leader stays**",
  loops: "**Livelock**",
  "may loop": "Suspected livelock",
};

/** The row on recovery. Only some pages of the manual have it as a claim, but the matrix asks it of every election. */
function writeRecoveryRow({ claims, election }: Subject, linkTo: LinkTo): readonly (readonly string[])[] {
  if (election === undefined) return [];
  const { answers, recoveryLink } = election;
  const explained = claims.find(({ isRecovery }) => isRecovery);
  const having = (word: string): typeof answers => answers.filter(({ recovery }) => recovery.word === word);
  const recovered = having("recovers");
  const bounded = recovered.filter(({ recovery }) => recovery.isWithinBounds).length;
  const failures = Object.entries(recoveryFailures).filter(([word]) => having(word).length > 0);
  const open = answers.filter(({ recovery: { word } }) => word !== "recovers" && !(word in recoveryFailures));
  const checked = `Checked in ${counted(recovered.length, "scenario")}${bounded === 0 ? "" : `, ${bounded} of them within bounds`}.`;
  const evidence = [
    ...(recovered.length === 0 ? [] : [checked]),
    ...failures.map(([word, text]) => `${text} under ${nameFaults(having(word).map(({ fault }) => fault))}.`),
    ...(open.length === 0 ? [] : [`Undecided under ${nameFaults(open.map(({ fault }) => fault))}.`]),
  ];
  return [
    [
      explained === undefined
        ? `[Liveness: recovery](${recoveryLink})`
        : linkTo(explained.claim.name, nameInFull(explained)),
      escapeText(explained?.claim.words ?? "After the last fault, one process leads permanently."),
      `A single fault${failures.length + open.length === 0 ? "" : " that the evidence does not name"}, and timely messages after it.`,
      evidence.join(" "),
    ],
  ];
}

/** Markdown: what one fault does to the number of leaders, to the promises and to recovery. Empty if it was not explored. */
function summarizeFault(
  fault: string,
  promises: readonly Explained[],
  { explored, election }: Subject,
  linkTo: LinkTo,
): readonly string[] {
  const row = explored.find(({ name, isFault }) => isFault && name === fault);
  if (row === undefined) return [];
  const results = promises.flatMap(({ claim }) =>
    listResults([row], claim.name).map(({ finding }) => ({
      link: linkTo(claim.name),
      label: labelException(finding, finding.claimed && !listLuckyFaults(claim, explored).includes(fault)),
    })),
  );
  const exceptions = Object.values(exceptionLabels).flatMap((label) => {
    const links = results.filter((one) => one.label === label).map(({ link }) => link);
    return links.length === 0 ? [] : [`${label} ${listed(links)}.`];
  });
  const hasOthers = results.some(({ label }) => label === undefined);
  const others = exceptions.length === 0 ? "Every promise applies." : "Every other promise applies.";
  const answer = election?.answers.find((one) => one.fault === fault);
  const sentences = [
    `**${capitalize(nameFault(fault))}**${nameFault(fault) === fault ? "" : ` (*${fault}*)`}:`,
    ...(answer === undefined ? [] : [describeLeaders(answer.leaders, election!.epoch ?? "epoch")]),
    ...exceptions,
    ...(hasOthers ? [others] : []),
    ...(answer === undefined ? [] : [describeRecovery(answer.recovery)]),
  ];
  return sentences.length === 1 ? [] : [sentences.join(" ")];
}

/** Why a reader cannot rely on a promise under a fault, the worst reason first. */
const exceptionLabels = {
  broken: "**Violated although promised:**",
  failing: "Not promised, and can fail:",
  open: "Undecided:",
  unpromised: "Not promised:",
} as const;

function labelException({ verdict, isProved }: Finding, isPromised: boolean): string | undefined {
  if (verdict === "violated") return isPromised ? exceptionLabels.broken : exceptionLabels.failing;
  if (!isPromised) return exceptionLabels.unpromised;
  return verdict === "undecided" && isProved !== true ? exceptionLabels.open : undefined;
}

function describeLeaders(answer: Answer, epoch: string): string {
  if (answer.word === "one") return `There are never two leaders at once${qualify(answer)}.`;
  if (answer.word === "two") return "There can be two leaders (split brain), and no fencing token protects your data.";
  if (answer.word === "fenced")
    return `Two processes can lead at once, but in different ${epoch}s, so the ${epoch} works as a fencing token${qualify(answer)}.`;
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

/** Markdown: what the words of the table mean. */
function explainEvidence({ claims, explored }: Subject): string {
  const processes = counted(explored[0]!.scenario.nodes, "process", "processes");
  const faults = counted(explored.filter(({ isFault }) => isFault).length, "fault scenario");
  const proved = claims.some(({ proof }) => proof !== undefined)
    ? " *Proved* covers any number of processes, under the premises of the proof."
    : "";
  return `A *promise* is a property (*claim*) that is guaranteed under its assumptions (*premises*). Where a row only rules out some faults, all others may occur in any number. *Checked* means that the model checker tried every order of events of ${processes}, in [${faults}](#results) one at a time. See [what it left out](#what-was-explored).${proved}`;
}
