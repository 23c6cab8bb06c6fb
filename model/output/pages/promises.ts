/**
 * The opening of a page: what the best-known faults do, and a table with a row for each promise. A reader who stops there
 * knows what the protocol guarantees. It only sums up the results that the page shows later.
 */
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { calm, crises } from "../../../spec/crisis.ts";
import { nameClaim } from "../text/claims.ts";
import { capitalize, counted, listed } from "../text/words.ts";
import { summarizeCommonFaults } from "./common-faults.ts";
import { escapeText, writeTable } from "./markdown.ts";
import { listLuckyFaults, ruleOut, summarizePremises } from "./premises.ts";
import {
  type Answer,
  type Election,
  type Explained,
  type Finding,
  isPromise,
  type LinkTo,
  listResults,
  type Result,
  type Subject,
} from "./subject.ts";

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
    one.claim.words === one.claim.name ? "The claim has no `words`." : escapeText(one.claim.words),
    summarizePremises(one.claim, subject.explored),
    summarizeEvidence(one, subject),
  ];
  const rows = [
    ...promises.filter(({ isAside }) => !isAside).map(writeRow),
    ...(election === undefined ? [] : [writeRecoveryRow(election, claims, linkTo)]),
    ...promises.filter(({ isAside }) => isAside).map(writeRow),
  ];
  return [
    "## Promises",
    ...summarizeCommonFaults(promises, subject, linkTo),
    ...(rows.length === 0 ? [] : [writeTable(["promise", "statement", "assumes", "evidence"], rows)]),
    ...listUnpromised(subject, linkTo),
    explainEvidence(subject),
  ];
}

/** Markdown: what readers would take for granted. That is each probe in the table of faults, and a single leader. */
function listUnpromised({ claims, explored, election }: Subject, linkTo: LinkTo): readonly string[] {
  const faults = explored.filter(({ isFault }) => isFault);
  const probes = claims.filter((one) => !isPromise(one) && listResults(faults, one.claim.name).length > 0);
  const names = [
    ...(election?.lacksMutualExclusion === true ? [atMostOneLeads().name] : []),
    ...probes.map(({ claim }) => linkTo(claim.name)),
  ];
  return names.length === 0 ? [] : [`**Never promised:** ${listed(names)}.`];
}

/** Markdown: how well a promise is established under the faults for which it is made. */
function summarizeEvidence({ claim, proof }: Explained, { explored, election }: Subject): string {
  const lucky = listLuckyFaults(claim, explored);
  const promised = listResults(explored, claim.name).filter(
    ({ explored: one, finding }) => finding.claimed && one.isChanged !== true && !lucky.includes(one.name),
  );
  const isProved = ({ finding }: Result): boolean => finding.isProved === true;
  const listFaults = (verdict: string): readonly string[] =>
    promised.filter((one) => one.finding.verdict === verdict && !isProved(one)).map((one) => one.explored.name);
  const [violated, undecided] = [listFaults("violated"), listFaults("undecided")];
  if (violated.length > 0) return `**Violated** ${locate(violated)}.`;

  const cells = promised.filter((result) => result.explored.isFault && result.finding.verdict !== "not tested");
  const unproved = cells.filter((result) => !isProved(result));
  if (proof !== undefined && cells.length > 0 && unproved.length === 0) return "[Proved](#proof).";

  const holding = (cells.length > 0 ? unproved : promised).filter(({ finding }) => finding.verdict.startsWith("holds"));
  const bounded = holding.filter(({ finding }) => finding.verdict === "holds within bounds").length;
  const whole = holding.length - bounded;
  const place = (count: number): string => `in ${counted(count, cells.length > 0 ? "scenario" : "further scenario")}`;
  const reach = election?.epoch === undefined || cells.length === 0 ? "without bounds" : `for all ${election.epoch}s`;
  const checks = [
    ...(whole > 0 ? [`${reach} ${place(whole)}`] : []),
    ...(bounded > 0 ? [`within bounds ${whole > 0 ? `in ${bounded}` : place(bounded)}`] : []),
  ];
  const looping = promised.filter(({ finding }) => finding.outlook === "may loop").map((one) => one.explored.name);
  const isPartlyProved = proof !== undefined && unproved.length < cells.length;
  const sentences = [
    ...(isPartlyProved ? [`[Proved](#proof), except ${locate(unproved.map((one) => one.explored.name))}.`] : []),
    ...(checks.length === 0
      ? []
      : describeChecks(
          checks.join(", "),
          holding.map(({ finding }) => finding),
        )),
    ...describeRequestsElsewhere(holding, promised),
    ...(undecided.length === 0 ? [] : [`Undecided ${locate(undecided)}.`]),
    ...(looping.length === 0 ? [] : [`${recoveryFailures["may loop"]} ${locate(looping)}.`]),
  ];
  return sentences.length === 0 ? "Not tested within its assumptions." : sentences.join(" ");
}

/** Sentences on where something was checked, and how many of these results are for runs without requests. */
function describeChecks(where: string, results: readonly (Finding | Answer)[]): readonly string[] {
  const lacking = results.filter(({ lacksRequests }) => lacksRequests).length;
  if (lacking === results.length) return [`Checked ${where}, ${lacking === 1 ? "" : "each "}without requests.`];
  return [`Checked ${where}.`, ...(lacking === 0 ? [] : [`Requests are left out in ${lacking} of them.`])];
}

/**
 * Sentences on what else is known about requests.
 *
 * @param checked - the results that the evidence has counted
 */
function describeRequestsElsewhere(checked: readonly Result[], promised: readonly Result[]): readonly string[] {
  const further = promised.filter(
    (one) => !checked.includes(one) && !one.explored.isFault && one.explored.scenario.requests > 0,
  );
  const held = further.filter(({ finding }) => finding.verdict.startsWith("holds")).length;
  const isLacking = checked.some(({ finding }) => finding.lacksRequests);
  const whole = checked.filter(({ finding }) => finding.isWholeWithoutRequests).length;
  const where = whole === checked.length ? "" : ` in ${whole} of them`;
  return [
    ...(isLacking && held > 0 ? [`With requests in ${counted(held, "further scenario")}.`] : []),
    ...(whole === 0 ? [] : [`Without requests, it holds for all terms${where}.`]),
  ];
}

/** Markdown: where something was found, such as “under disk loss”. Of many faults, it names only the first two. */
function locate(faults: readonly string[]): string {
  const names = faults.filter((fault) => fault !== calm.name).map((fault) => escapeText(fault));
  if (names.length < faults.length)
    return `even without a fault${names.length === 0 ? "" : `, and in ${counted(names.length, "other scenario")}`}`;
  return `under ${listed(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names)}`;
}

/** The words of the matrix for a failure of recovery, in the words of the field. */
const recoveryFailures: Readonly<Record<string, string>> = {
  stuck: "**Stuck**",
  refused: "**A stale leader stays**",
  loops: "**Livelock**",
  "may loop": "Suspected livelock",
};

/** The row on recovery. Only some pages of the manual have it as a claim, but the matrix asks it of every election. */
function writeRecoveryRow(
  { answers, implied = [], recoveryLink }: Election,
  claims: Subject["claims"],
  linkTo: LinkTo,
): readonly string[] {
  const listFaults = (isWanted: (word: string) => boolean): readonly string[] =>
    answers.filter(({ recovery }) => isWanted(recovery.word)).map(({ fault }) => fault);
  const recovered = listFaults((word) => word === "recovers");
  const others = listFaults((word) => word !== "recovers");
  const open = listFaults((word) => word !== "recovers" && !(word in recoveryFailures));
  const good = answers.map(({ recovery }) => recovery).filter(({ word }) => word === "recovers");
  const bounded = good.filter(({ isWithinBounds }) => isWithinBounds).length;
  const where = `in ${counted(recovered.length, "scenario")}${bounded === 0 ? "" : `, ${bounded} of them within bounds`}`;
  const promise = implied.find(({ claim }) => claim.name === oneLeadsForGood().name);
  const isWritten = claims.some(({ claim }) => claim.name === oneLeadsForGood().name && claim.under.length > 0);
  const standing = promise ? "an implied promise" : isWritten ? "under each fault" : "checked, not promised";
  const evidence = [
    ...(promise?.brokenUnder.length ? [`**This promise is broken** ${locate(promise.brokenUnder)}.`] : []),
    ...(recovered.length === 0 ? [] : describeChecks(where, good)),
    ...Object.entries(recoveryFailures).flatMap(([failure, text]) => {
      const faults = listFaults((word) => word === failure);
      return faults.length === 0 ? [] : `${text} ${locate(faults)}.`;
    }),
    ...(open.length === 0 ? [] : [`Undecided ${locate(open)}.`]),
  ];
  const explained = claims.find(({ isRecovery }) => isRecovery);
  return [
    explained === undefined
      ? `[Recovery (${standing})](${recoveryLink})`
      : linkTo(explained.claim.name, nameInFull(explained)),
    escapeText(explained?.claim.words ?? "After the last fault, one process leads permanently."),
    `${summarizeRecovered(recovered, others)}${explained === undefined ? "" : ` ${linkTo(explained.claim.name, "Further assumptions")}.`}`,
    evidence.join(" "),
  ];
}

/** Markdown: the faults from which an election recovers. It names the exceptions only if all usual faults were checked. */
function summarizeRecovered(recovered: readonly string[], others: readonly string[]): string {
  if (recovered.length === 0) return "No scenario was seen to recover.";
  const isComplete = crises.every(({ name }) => recovered.includes(name) || others.includes(name));
  if (isComplete && others.length < recovered.length && recovered.includes(calm.name)) {
    const exceptions = others.length === 0 ? "" : ` ${capitalize(ruleOut(others))}.`;
    return `A single fault, then timely messages.${exceptions}`;
  }
  const names = recovered.map((fault) => escapeText(fault));
  return `Only ${names.length === 1 ? names[0] : `one of: ${names.join(", ")}`}. Then timely messages.`;
}

/** Markdown: what the words of the table mean. */
function explainEvidence({ claims, explored }: Subject): string {
  const faults = explored.filter(({ isFault }) => isFault);
  const counts = [...new Set(faults.map(({ scenario }) => scenario.nodes))].sort((a, b) => a - b);
  const processes = `${listed(counts.map(String), "or")} ${counts.join() === "1" ? "process" : "processes"}`;
  const hasProof = claims.some(({ proof }) => proof !== undefined);
  return [
    "A *promise* is a property (*claim*) that is guaranteed under its assumptions (*premises*). Where a safety promise only rules out some faults, all others may occur in any number.",
    `*Checked* means that the model checker tried every order of events in [${counted(faults.length, "small scenario")}](#results) with ${processes}.`,
    "*Within bounds* means that it left out some runs, such as long ones: see [what was explored](#what-was-explored).",
    ...(hasProof
      ? [
          "*Proved* is for a model of the algorithm with any fixed set of processes. [The proof](#proof) has assumptions of its own, and its link to the code is tested.",
        ]
      : []),
  ].join(" ");
}
