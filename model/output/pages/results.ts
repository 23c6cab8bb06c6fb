/** The parts of a page about all claims together: their results, their witnesses, and what was explored. */

import type { Claim } from "../../../spec/claim.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import { nameClaim } from "../text/claims.ts";
import { reasonInWords } from "../text/not-tested.ts";
import { capitalize, counted, grouped, listed } from "../text/words.ts";
import { hasFormula } from "./claim.ts";
import { escapeText, writeCode, writeFolded, writeList, writeTable } from "./markdown.ts";
import { explainMarks, markFinding } from "./notation.ts";
import { listConditions } from "./premises.ts";
import { writeReason } from "./reason.ts";
import { type Explored, type LinkTo, listResults, type Result, type Subject } from "./subject.ts";

type Results = Pick<Subject, "claims" | "explored">;

/** Markdown: how far the results reach. */
export function describeResults({ claims, explored }: Results): string {
  const processes = counted(explored[0]!.scenario.nodes, "process", "processes");
  const reach = claims.some(({ proof }) => proof !== undefined) ? "Unless it is proved, a" : "Nothing is proved, so a";
  return `The checker tries every order of events of ${processes}, under one fault at a time. ${reach} result covers only [what was explored](#what-was-explored).${describeTicks(explored)}`;
}

/** Markdown: sentences on which marks of the table are for runs without requests, and which need one. */
function describeRequests(faults: readonly Explored[], claims: readonly Claim[], linkTo: LinkTo): readonly string[] {
  const results = claims.flatMap(({ name }) => listResults(faults, name));
  const ticks = results.filter(({ finding }) => finding.verdict.startsWith("holds") && finding.isProved !== true);
  const lacking = ticks.filter(({ finding }) => finding.lacksRequests);
  const rows = faults.filter((fault) => lacking.some(({ explored }) => explored === fault));
  const which =
    lacking.length === ticks.length
      ? "The check marks"
      : `Under ${listed(rows.map(({ name }) => `*${name}*`))}, check marks`;
  const needing = results
    .filter(({ finding }) => finding.needsRequest)
    .map(({ explored, finding }) => `${linkTo(finding.claim)} under *${explored.name}*`);
  const sentences = [
    ...(lacking.length === 0 ? [] : [`${which} are for runs without requests.`]),
    ...(needing.length === 0 ? [] : [`The counterexample has a request for ${listed(needing)}.`]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(" ")];
}

/** Sentences on how long the faults last that are measured in ticks, after a space; empty if there are none. */
function describeTicks(explored: readonly Explored[]): string {
  const amounts = explored.flatMap(({ name, isFault, scenario: { missedTicks, extraTicks, lateTicks = 0 } }) =>
    Object.entries({ "missed tick": missedTicks, "extra tick": extraTicks, "late tick": lateTicks })
      .filter(([, ticks]) => isFault && ticks > 0)
      .map(([unit, ticks]) => `${counted(ticks, unit)} under *${name}*`),
  );
  return amounts.length === 0
    ? ""
    : ` That is at most ${listed(amounts)}. A longer fault may break a claim that holds here.`;
}

/** A page of the manual teaches, and folds what few readers need. The author of a protocol needs all of its page. */
function isManual({ claims }: Pick<Results, "claims">): boolean {
  return claims.some(({ teaching }) => teaching !== undefined);
}

/** A table with more claims is too wide for a page. */
const mostColumns = 7;

/** The matrix of faults and claims, with its legend. In the manual, a claim that no row tests has a sentence instead of a column. */
export function writeResults({ claims, explored }: Results, linkTo: LinkTo): readonly string[] {
  const faults = explored.filter(({ isFault }) => isFault);
  const untested = listUntestedByFaults({ claims, explored });
  const columns = listColumns({ claims, explored });
  const decided = columns.map(({ claim }) => claim).filter(({ name }) => listResults(faults, name).length > 0);
  const count = Math.ceil(decided.length / mostColumns);
  const width = Math.ceil(decided.length / count);
  const tables = Array.from({ length: count }, (_, i) => {
    const some = decided.slice(i * width, (i + 1) * width);
    const rows = faults.map((fault) => [
      fault.name,
      ...some.map(({ name }) => listResults([fault], name).map(({ finding }) => markFinding(finding))[0] ?? ""),
    ]);
    const head = some.map(({ name }) => linkTo(name));
    return writeTable(["fault", ...head], rows, ["---", ...some.map(() => ":-:")]);
  });
  const notes = untested.flatMap((one) => {
    const { name } = one.claim;
    const results = listResults(explored, name);
    const held = results.filter(({ finding }) => finding.verdict.startsWith("holds")).length;
    if (held === 0 && columns.includes(one)) return [];
    const why = escapeText(reasonInWords(results[0]!.finding.reason!, [identifyClaim(one.claim.witness ?? one.claim)]));
    const note = `No row tests ${linkTo(name)}, because ${why}.`;
    return held === 0
      ? note
      : `${note} It is tested and holds in [${counted(held, "further scenario")}](#further-scenarios).`;
  });
  const findings = decided.flatMap(({ name }) => listResults(faults, name)).map(({ finding }) => finding);
  return [
    ...tables,
    ...(findings.length === 0 ? [] : [explainMarks(findings)]),
    ...describeRequests(faults, decided, linkTo),
    ...notes,
  ];
}

/** The claims that the table of results may show. */
function listColumns(results: Results): Results["claims"] {
  const dropped = isManual(results) ? listUntestedByFaults(results) : [];
  return results.claims.filter((one) => !dropped.includes(one));
}

/** The claims that are *not tested* in every row. */
function listUntestedByFaults({ claims, explored }: Results): Results["claims"] {
  const faults = explored.filter(({ isFault }) => isFault);
  return claims.filter(({ claim }) => {
    const results = listResults(faults, claim.name);
    return results.length > 0 && results.every(({ finding }) => finding.verdict === "not tested");
  });
}

/** Markdown: the section on the states that must be reached. */
export function writeExamples({ claims, examples, explored }: Subject): readonly string[] {
  if (examples.length === 0) return [];
  const name = (some: readonly Result[]): string => listed(some.map(({ explored }) => `*${explored.name}*`));
  const items = examples.map((claim) => {
    const results = listResults(explored, claim.name);
    const steps = results.flatMap(({ finding }) => (finding.verdict === "holds" ? (finding.steps ?? []) : []));
    const faults = results.filter((result) => result.explored.isFault);
    const seen = faults.filter(({ finding }) => finding.verdict === "holds");
    const missed = faults.filter(({ finding }) => finding.verdict === "violated");
    const defects = missed.filter(({ finding }) => finding.claimed);
    const others = missed.filter(({ finding }) => !finding.claimed);
    const where =
      seen.length > 0 && seen.length < others.length
        ? `It was seen under ${name(seen)}.`
        : `It does not happen under ${name(others)}.`;
    return [
      `**${escapeText(capitalize(nameClaim(claim).trim()))}**${claim.words === claim.name ? "." : `: ${escapeText(claim.words)}`}`,
      ...(hasFormula(claim) ? [`${writeCode(claim.formula)}.`] : []),
      ...(claim.reason === undefined ? [] : [writeReason(claim.reason, [], String)]),
      steps.length === 0
        ? "It was not seen."
        : `It happens after ${counted(Math.min(...steps), "step")} at the earliest.`,
      ...(defects.length === 0 ? [] : [`**Violated within its premises:** it never happens under ${name(defects)}.`]),
      ...(others.length === 0 || steps.length === 0 ? [] : [where]),
      ...(claim.source === undefined ? [] : [`Source: ${escapeText(claim.source)}.`]),
    ].join(" ");
  });
  return [
    "## What must happen",
    "A protocol that does nothing keeps most promises. So the checker also looks for these states. A *witness* is one that a claim needs in order to count as tested.",
    isManual({ claims }) ? writeFolded(counted(items.length, "state"), writeList(items)) : writeList(items),
  ];
}

/** What the bounds of the checker itself limit. Any other bound limits the field of its name. */
const boundWords: Readonly<Record<string, string>> = {
  spread: "the gap between the lowest and the highest epoch",
  depth: "the number of steps of a run",
  inflight: "the number of messages in flight",
};

/** Markdown: the words in the conditions of these explorations. It explains only those that occur. */
export function scenarioWords(explored: readonly Explored[]): string {
  const bounds = new Map(explored.flatMap(({ scenario }) => Object.entries(scenario.bounds)));
  const [example] = bounds;
  return [
    "With *timely* timers (a synchronous system), time passes in ticks, and a message arrives before the next tick unless the fault delays it. *Asynchronous* timers fire at any moment.",
    example && `A bound such as “${escapeText(example.join(" ≤ "))}” leaves out the states beyond it.`,
    ...Object.entries(boundWords).map(([name, words]) => bounds.has(name) && `The bound *${name}* limits ${words}.`),
    explored.some(({ relativeEpochs }) => relativeEpochs) &&
      "With *relative epochs* only the differences between epochs count, which covers any number of elections.",
    explored.some(({ hasAllTerms }) => hasAllTerms) &&
      "*All terms* means any number of elections: the checker has seen that in these runs the code only compares, copies and raises its terms.",
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * Markdown: the conditions and the size of each exploration.
 *
 * @param heading - what stands above the scenarios that are no faults of the matrix
 */
export function writeScenarios(
  { explored, claims }: Results,
  linkTo: LinkTo,
  heading: string = "## Further scenarios",
): readonly string[] {
  const faults = explored.filter(({ isFault }) => isFault);
  const further = explored.filter(({ isFault }) => !isFault);
  // The number of processes, the network and the timing.
  const usual = listConditions(explored[0]!).slice(0, 3);
  const listOwn = (one: Explored): readonly string[] => listConditions(one).filter((part) => !usual.includes(part));
  const rows = faults.map((one) => [
    `**${one.name}**: ${one.words}`,
    escapeText(listOwn(one).join(", ")),
    `${grouped(one.states)}${one.isLocal === true ? " of single processes" : ""}`,
  ]);
  // The table of results has no tick for these, so their ticks stand here.
  const untestedByFaults = listUntestedByFaults({ claims, explored });
  const describe = (one: Explored): string => {
    const having = (...verdicts: readonly string[]): readonly string[] =>
      claims.flatMap(({ claim: { name } }) =>
        listResults([one], name).flatMap(({ finding }) => (verdicts.includes(finding.verdict) ? linkTo(name) : [])),
      );
    const [failing, untested, open] = [having("violated"), having("not tested"), having("undecided")];
    const holding = having("holds", "holds within bounds").length;
    const ticks = untestedByFaults.flatMap(({ claim: { name } }) =>
      listResults([one], name)
        .filter(({ finding }) => finding.verdict.startsWith("holds"))
        .map(({ finding }) => `${linkTo(name)} ${markFinding(finding)}`),
    );
    return [
      `**${escapeText(capitalize(one.name))}**${one.words === "" ? "" : `: ${escapeText(one.words)}`}.`,
      `${escapeText(capitalize([...listOwn(one), counted(one.states, "state")].join(", ")))}.`,
      ...(holding === 0 ? [] : [`${counted(holding, "claim holds", "claims hold")}.`]),
      ...(ticks.length === 0 ? [] : [`Tested here, unlike in the table: ${ticks.join(", ")}.`]),
      ...(failing.length === 0 ? [] : [`Violated: ${failing.join(", ")}.`]),
      ...(open.length === 0 ? [] : [`Undecided: ${open.join(", ")}.`]),
      ...(untested.length === 0 ? [] : [`Not tested: ${untested.join(", ")}.`]),
    ].join(" ");
  };
  const table = writeTable(["fault", "conditions", "states"], rows, ["---", "---", "--:"]);
  const list = writeList(further.map(describe));
  return [
    `Unless its conditions say otherwise, a scenario has ${usual[0]}, the ${usual[1]} and ${usual[2]}.`,
    isManual({ claims }) && heading.startsWith("#")
      ? writeFolded(`The conditions and sizes of ${counted(rows.length, "scenario")}`, table)
      : table,
    ...(further.length === 0
      ? []
      : [heading, further.length > 2 ? writeFolded(counted(further.length, "scenario"), list) : list]),
  ];
}
