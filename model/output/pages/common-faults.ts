/**
 * The first lines of a page: what the best-known faults do to the number of leaders, to the promises and to recovery.
 *
 * @remarks
 * A line only reports what was found in one scenario, and names the faults of that scenario. It concludes nothing about
 * a claim that the scenario has not decided, nor about more faults. The table of promises says what is guaranteed.
 */
import { isLiveness } from "../../../spec/claim.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import type { Model } from "../../../spec/model.ts";
import { counted, listed } from "../text/words.ts";
import { writeList } from "./markdown.ts";
import { listBudgets, listLuckyFaults } from "./premises.ts";
import {
  type Answer,
  type Election,
  type Explained,
  type Explored,
  type FaultAnswers,
  type Finding,
  type LinkTo,
  listResults,
  type Subject,
} from "./subject.ts";

/** The faults about which most readers ask first, by the names of their scenarios. */
const commonFaults: Readonly<Record<string, string>> = {
  partition: "Network partition",
  "lost message": "Lost message",
  "crash and return": "Crash-recovery",
  "paused process": "Pause",
  pause: "Pause",
  amnesia: "Disk loss",
  "lost file": "Disk loss",
};

const mutualExclusion = atMostOneLeads().name;

/** What the opening says about the processes of a model; `undefined` if they are all candidates. */
export function describeCast({ store }: Pick<Model, "store">): string | undefined {
  return store === undefined ? undefined : "one of which is the store";
}

/** Markdown: a line for each of these faults that was explored, below a sentence on their scenarios. */
export function summarizeCommonFaults(
  promises: readonly Explained[],
  subject: Subject,
  linkTo: LinkTo,
): readonly string[] {
  const { explored, election, cast } = subject;
  const rows = Object.keys(commonFaults).flatMap(
    (fault) => explored.find(({ name, isFault }) => isFault && name === fault) ?? [],
  );
  const findAnswer = (row: Explored): FaultAnswers | undefined =>
    election?.answers.find(({ fault }) => fault === row.name);
  const listLacks = (row: Explored): readonly boolean[] =>
    listGoodResults(listPromiseResults(promises, row, explored, linkTo), findAnswer(row)).map(
      ({ lacksRequests }) => lacksRequests === true,
    );
  const lacks = rows.flatMap(listLacks);
  // The introduction says it if it is true of all lines. Otherwise each line says it for itself.
  const lacksAll = lacks.length > 0 && lacks.every(Boolean);
  const items = rows.flatMap((row) => {
    const answer = findAnswer(row);
    const results = listPromiseResults(promises, row, explored, linkTo).filter(
      // The sentence on the leaders has said this already.
      ({ finding, isPromised }) => !answer || finding.claim !== mutualExclusion || (isPromised && !holds(finding)),
    );
    const sentences = [
      ...(answer === undefined ? [] : [describeLeaders(answer.leaders, row, election!), ...(answer.remarks ?? [])]),
      ...describeHolding(results),
      ...describeExceptions(results),
      ...(answer === undefined ? [] : [describeRecovery(answer.recovery, row, election!)]),
      ...(lacksAll ? [] : describeRequestsOfLine(listLacks(row))),
    ];
    return sentences.length === 0 ? [] : [labelRow(row), ...sentences].join(" ");
  });
  if (items.length === 0) return [];
  const processes = counted(rows[0]!.scenario.nodes, "process", "processes");
  const cluster = cast === undefined ? processes : `${processes}, ${cast}`;
  const list = writeList(items);
  const introduction = [
    `The model checker found this for a new cluster of ${cluster}. More or longer faults can do more harm.`,
    ...(lacksAll ? [describeMissingRequests(subject)] : describeFewRequests(subject)),
    ...explainTerms(list, subject),
  ];
  return [introduction.join(" "), list];
}

/** The results of a line on which a reader may rely. A violation is real with any further requests. */
function listGoodResults(
  results: readonly PromiseResult[],
  answers: FaultAnswers | undefined,
): readonly (Finding | Answer)[] {
  const findings = results.filter(({ finding, isPromised }) => isPromised && holds(finding)).map((one) => one.finding);
  const both = answers === undefined ? [] : [answers.leaders, answers.recovery];
  return [...findings, ...both.filter(({ word }) => ["one", "fenced", "recovers"].includes(word))];
}

/** Markdown: that the lines are about runs without requests, and whether other scenarios have some. */
function describeMissingRequests({ explored, glossary }: Subject): string {
  const requests = glossary === undefined ? "*requests*" : `[requests](${glossary}#request)`;
  const sentence = `What holds here was checked without ${requests} from clients or operators.`;
  const others = explored.filter(({ scenario }) => scenario.requests > 0);
  if (others.length === 0) return sentence;
  const place = others.some(({ isFault }) => isFault) ? "results" : "further-scenarios";
  return `${sentence} [Other scenarios](#${place}) have some.`;
}

/** Markdown: that the lines stand for a limited number of requests, if the model has any. */
function describeFewRequests({ hasRequests }: Subject): readonly string[] {
  return hasRequests ? ["So can more *requests* from clients or operators than [were tried](#what-was-explored)."] : [];
}

/** @param lacks - for each good result of a line, whether it lacks requests */
function describeRequestsOfLine(lacks: readonly boolean[]): readonly string[] {
  if (!lacks.includes(true)) return [];
  return [`${lacks.every(Boolean) ? "This" : "Some of this"} was checked only without requests.`];
}

/** Markdown: a sentence for each technical term in these lines that a new reader may not know. */
function explainTerms(lines: string, { election, glossary }: Subject): readonly string[] {
  if (election === undefined) return [];
  const { epoch = "epoch" } = election;
  const isUsed = (word: string): boolean => new RegExp(`\\b${word}s?\\b`).test(lines.replaceAll(/\]\(.*?\)/g, ""));
  const mark = (word: string, place: string): string =>
    glossary === undefined ? `*${word}*` : `[${word}](${glossary}#${place})`;
  const term = mark(epoch, "epoch-term-ballot-view");
  const named = { epoch: `An ${term} (term)`, term: `A ${term} (epoch)` }[epoch] ?? `A ${term}`;
  const token = mark("fencing token", "fencing-token");
  return [
    ...(isUsed(epoch) ? [`${named} is the number of an election.`] : []),
    ...(isUsed("fencing token") ? [`A ${token} is a number that lets your data refuse an old leader's writes.`] : []),
  ];
}

/** Markdown: the field's name for the fault, our name, and all faults of the scenario with their amounts. */
function labelRow({ name, scenario }: Explored): string {
  const label = commonFaults[name]!;
  const ours = label.toLowerCase().includes(name) ? [] : [`*${name}*`];
  const details = [...ours, listBudgets(scenario).join(", ")].filter((part) => part !== "");
  return `**${label}**${details.length === 0 ? "" : ` (${details.join(": ")})`}:`;
}

/** The result of a promise in one scenario. */
interface PromiseResult {
  readonly link: string;
  readonly finding: Finding;
  /** Whether the scenario is within its premises. */
  readonly isPromised: boolean;
}

/** A claim about liveness counts only where it is promised, since the last sentence of a line is on recovery. */
function listPromiseResults(
  promises: readonly Explained[],
  row: Explored,
  all: readonly Explored[],
  linkTo: LinkTo,
): readonly PromiseResult[] {
  return promises.flatMap(({ claim }) =>
    listResults([row], claim.name).flatMap(({ finding }) => {
      const isPromised = finding.claimed && !listLuckyFaults(claim, all).includes(row.name);
      return isPromised || !isLiveness(claim) ? { link: linkTo(claim.name), finding, isPromised } : [];
    }),
  );
}

function holds({ verdict, isProved }: Finding): boolean {
  return verdict.startsWith("holds") || isProved === true;
}

/** The first promise that holds, which on our pages is the main one, and the number of the others. */
function describeHolding(results: readonly PromiseResult[]): readonly string[] {
  const [first, ...others] = results.filter(({ finding, isPromised }) => isPromised && holds(finding));
  if (first === undefined) return [];
  const isBounded = ({ finding }: PromiseResult): boolean =>
    finding.verdict === "holds within bounds" && finding.isProved !== true;
  const evidence = first.finding.isProved === true ? " (proved)" : isBounded(first) ? " (within bounds)" : "";
  const bounded = others.filter(isBounded).length;
  const limit = bounded === others.length ? " (within bounds)" : ` (${bounded} within bounds)`;
  const more = ` and ${counted(others.length, "more promise")}${bounded === 0 ? "" : limit}`;
  return [`Holds: ${first.link}${evidence}${others.length === 0 ? "" : more}.`];
}

/** The promises on which a reader cannot rely, the worst first. */
function describeExceptions(results: readonly PromiseResult[]): readonly string[] {
  const groups: Readonly<Record<string, (result: PromiseResult) => boolean>> = {
    "**Violated although promised:**": ({ finding, isPromised }) => isPromised && finding.verdict === "violated",
    "Violated, and not promised here:": ({ finding, isPromised }) => !isPromised && finding.verdict === "violated",
    "Undecided:": ({ finding, isPromised }) => isPromised && finding.verdict === "undecided" && !holds(finding),
    "Not promised here:": ({ finding, isPromised }) =>
      !isPromised && finding.verdict !== "violated" && finding.verdict !== "not tested",
  };
  return Object.entries(groups).flatMap(([label, isMember]) => {
    const links = results
      .filter(isMember)
      .map(({ link, finding }) => (finding.needsRequest === true ? `${link} (with a request)` : link));
    return links.length === 0 ? [] : `${label} ${listed(links)}.`;
  });
}

function describeLeaders(answer: Answer, row: Explored, { epoch = "epoch", lacksMutualExclusion }: Election): string {
  if (answer.word === "one") {
    const isProved = listResults([row], mutualExclusion)[0]?.finding.isProved === true;
    const isPromised = answer.isPromised && lacksMutualExclusion !== true;
    return `No run has two leaders at once${isProved ? " (proved)" : qualify({ ...answer, isPromised })}.`;
  }
  if (answer.word === "fenced")
    return `Two processes can lead at once, but in different ${epoch}s, so a fencing token can tell them apart${qualify(answer)}.`;
  if (answer.word === "two") return "There can be two leaders (split brain), and no fencing token protects your data.";
  if (answer.word === "fenced or two") return "Two processes can lead at once.";
  return `Whether two processes can lead at once is ${answer.word === "not tested" ? "not tested" : "undecided"}.`;
}

function describeRecovery(answer: Answer, { name, scenario }: Explored, { epoch }: Election): string {
  const later = name === "partition" ? "After the partition heals" : "Afterwards";
  if (answer.word === "loops") return `${later}, elections can go on forever (livelock).`;
  if (answer.word === "stuck") return `${later}, there may never be exactly one leader again.`;
  if (answer.word === "refused")
    return `${later}, the only leader may have an old ${epoch ?? "epoch"}, so your data refuses all its writes.`;
  if (answer.word === "may loop") return "Recovery is undecided, but a long run suggests a livelock.";
  if (answer.word !== "recovers") return "Recovery is undecided.";
  // A new cluster has no high epoch to lose.
  const mayForget = epoch !== undefined && scenario.amnesia > 0;
  const warning = mayForget
    ? ` In an older cluster, your data may refuse that leader if the latest ${epoch} was lost.`
    : "";
  return `${later}, one process leads permanently${qualify(answer)}.${warning}`;
}

/** What limits a good answer, after a space; empty if nothing does. */
function qualify({ isPromised, isWithinBounds }: Answer): string {
  const limits = [...(isWithinBounds ? ["within bounds"] : []), ...(isPromised ? [] : ["not promised"])];
  return limits.length === 0 ? "" : ` (${limits.join(", and ")})`;
}
