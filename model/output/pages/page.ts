/** Writes the page of invariants of one protocol: ours for the manual, and a user's for `interregnum docs`. */
import type { Claim } from "../../../spec/claim.ts";
import { claimInWords } from "../text/claims.ts";
import { counted, grouped, listed } from "../text/words.ts";
import { writeEvidence, writeFailures } from "./evidence.ts";
import {
  capitalize,
  escapeText,
  type Heading,
  makeHeading,
  writeBlock,
  writeCode,
  writeFolded,
  writeList,
  writeTable,
} from "./markdown.ts";
import { explainFormulas, explainMarks, markFinding } from "./notation.ts";
import { describeConditions, writePremises } from "./premises.ts";
import { type Explained, type Explored, listFailures, listResults, type Subject } from "./subject.ts";

/** The places of the sections that are not about a claim. */
const ownPlaces =
  "claims results roles what-must-happen what-was-explored further-scenarios notation proof checked-steps";

/** The headings of the claims of a page, by their names. */
export function makeHeadings(claims: readonly Claim[]): ReadonlyMap<string, Heading> {
  const taken = new Set(ownPlaces.split(" "));
  return new Map(claims.map(({ name, kind }) => [name, makeHeading(capitalize(claimInWords(name, kind)), taken)]));
}

/** The page and its pictures, by their paths from the folder of the page. */
export function writePage(subject: Subject): ReadonlyMap<string, string> {
  const claims = subject.claims.map(({ claim }) => claim);
  const headings = makeHeadings(claims);
  const linkTo: LinkTo = (name, text = name) => `[${escapeText(text)}](#${headings.get(name)!.place})`;
  // Claims with the same counterexample share its picture.
  const pictures = new Map<string, string>();
  const addPicture = ({ claim, counterexample }: Explained): string | undefined => {
    if (counterexample === undefined || counterexample.trace.steps.length > mostSteps) return undefined;
    const svg = subject.draw(counterexample.trace, `A counterexample: ${counterexample.explored.name}`);
    if (!pictures.has(svg)) pictures.set(svg, `${subject.file}/${headings.get(claim.name)!.place}.svg`);
    return pictures.get(svg);
  };
  const list = claims.map(({ name, kind, words, under }) => {
    const note = under.length === 0 ? " (checked, and never promised)" : "";
    return `${linkTo(name, capitalize(claimInWords(name, kind)))}${note}${words === name ? "" : `: ${escapeText(words)}`}`;
  });
  const formulas = [...claims, ...subject.examples].filter(hasFormula).map(({ formula }) => formula);
  const notation = explainFormulas(formulas, subject.terms);
  const signs = notation === "" ? [] : ["[Notation](#notation) explains the signs in the formulas."];
  const parts = [
    subject.origin,
    `# Invariants of ${escapeText(subject.title)}`,
    ...subject.opening,
    ...(subject.roles === undefined ? [] : ["## Roles", subject.roles]),
    ...(claims.length === 0 ? [] : ["## Claims", writeList(list), ...signs, ...writeResults(subject, linkTo)]),
    ...subject.claims.flatMap((one) => [
      headings.get(one.claim.name)!.markdown,
      ...writeClaim(one, subject, linkTo, addPicture(one)),
    ]),
    ...(claims.some(({ steps = [] }) => steps.length > 0) ? ["## Checked steps", stepWords] : []),
    ...writeExamples(subject),
    ...writeScenarios(subject, linkTo),
    ...(subject.appendix ?? []),
    ...(notation === "" ? [] : ["## Notation", notation]),
  ];
  const files = [...pictures].map(([svg, file]) => [file, svg] as const);
  return new Map([[`${subject.file}.md`, `${parts.join("\n\n")}\n`], ...files]);
}

/** Nobody follows a longer counterexample in a picture. */
const mostSteps = 300;

/** Makes a link to the section of a claim. */
type LinkTo = (claim: string, text?: string) => string;

/** A table with more claims is too wide for a page. */
const mostColumns = 7;

/** The matrix of faults and claims. */
function writeResults({ claims, explored }: Subject, linkTo: LinkTo): readonly string[] {
  const faults = explored.filter(({ isFault }) => isFault);
  const decided = claims.map(({ claim }) => claim).filter(({ name }) => listResults(faults, name).length > 0);
  const count = Math.ceil(decided.length / mostColumns);
  const width = Math.ceil(decided.length / count);
  const tables = Array.from({ length: count }, (_, i) => {
    const some = decided.slice(i * width, (i + 1) * width);
    const rows = faults.map((fault) => [
      fault.name,
      ...some.map(({ name }) => listResults([fault], name).map(({ finding }) => markFinding(finding))[0] ?? ""),
    ]);
    const head = some.map(({ name, kind }) => linkTo(name, claimInWords(name, kind)));
    return writeTable(["fault", ...head], rows, ["---", ...some.map(() => ":-:")]);
  });
  const findings = decided.flatMap(({ name }) => listResults(faults, name)).map(({ finding }) => finding);
  const processes = counted(faults[0]!.scenario.nodes, "process", "processes");
  return [
    "## Results",
    `The checker tries every order of events of ${processes}, under one fault at a time, as far as bounds and limits allow. A result is about exactly [these conditions](#what-was-explored).`,
    ...tables,
    explainMarks(findings),
  ];
}

const demands: Readonly<Record<Claim["kind"], string>> = {
  always: "is true in every reachable state",
  never: "is true in no reachable state",
  sometimes: "is true in some reachable state",
  everyStep: "is true for every step of a process, given its views before and after the step",
  monotone: "never decreases in a step of a process, including a crash",
  eventually: "is true at some moment of every fair run",
  alwaysEventually: "is true again and again in every fair run",
  eventuallyAlways: "is true from some moment on in every fair run",
  leadsTo: "has two parts: in every fair run, the second is true at or after each moment at which the first is",
  recoverable: "can still become true from every reachable state",
};

function writeClaim(explained: Explained, subject: Subject, linkTo: LinkTo, picture?: string): readonly string[] {
  const { claim, predicate, bugs = [] } = explained;
  const { name, kind, words, reason, history, source } = claim;
  const names = subject.claims.map((one) => one.claim.name);
  const users = subject.claims.filter(
    (one) => one !== explained && splitReason(one.claim.reason).includes(`“${name}”`),
  );
  const origin = predicate.file === null ? ", shown as it was compiled," : ` from ${writeCode(predicate.file)}`;
  const isFalse = listFailures(subject.explored, name).some(({ finding }) => finding.claimed);
  const why = claim.under.length === 0 ? "Why it is not promised" : isFalse ? "Why it should hold" : "Why it holds";
  const remembered =
    history === undefined ? "" : ` Its \`history\` records ${escapeText(history.words ?? history.name)}.`;
  return [
    ...(words === name || words.trim() === ""
      ? []
      : [`${claim.under.length === 0 ? "Not promised: " : ""}**${escapeText(words.trim())}**`]),
    ...(hasFormula(claim) ? [writeCode(claim.formula)] : []),
    ...(reason === undefined
      ? []
      : [`**${why}.** ${linkSteps(reason, claim.steps ?? [], (text) => writeReason(text, names, linkTo))}`]),
    ...(users.length === 0
      ? []
      : [
          `**What depends on it.** The ${users.length === 1 ? "reason" : "reasons"} for ${listed(users.map((one) => linkTo(one.claim.name)))}.`,
        ]),
    `**What is checked.** This code${origin} ${demands[kind]}.${remembered}`,
    writeBlock("ts", predicate.code),
    ...(predicate.helpers.length === 0
      ? []
      : [writeFolded("The definitions that it uses", writeBlock("ts", predicate.helpers.join("\n\n")))]),
    `**Premises.** ${writePremises(claim)}`,
    "**Evidence.**",
    writeEvidence(explained, subject.explored),
    ...writeFailures(explained, subject.explored, picture),
    ...(bugs.length === 0 ? [] : ["**Bugs that it catches.**", writeList(bugs)]),
    ...(source === undefined ? [] : [`**Source.** ${escapeText(source.replace(/\.$/, ""))}.`]),
  ];
}

/** Whether a claim has a formula of its own. The default one only repeats the name. */
function hasFormula({ name, formula }: Claim): boolean {
  return formula !== name && !formula.endsWith(` (${name})`) && formula.trim() !== "";
}

const stepWords =
  "Each part of a reason that links here is a claim of its own, in the algorithm's `steps.ts`. A test has the checker check it in the first states of every scenario in which the reason's claim is made, and in random runs. The rest of a reason is an argument that no program checks.";

/** Markdown: a reason in which each checked step is a link. */
function linkSteps(reason: string, steps: readonly string[], write: (text: string) => string): string {
  const step = steps.find((words) => reason.includes(words));
  if (step === undefined) return write(reason);
  const parts = reason.split(step).map((part) => linkSteps(part, steps, write));
  return parts.join(`[${write(step)}](#checked-steps)`);
}

/** The parts of a reason: text, code in backticks, and names in quotation marks. */
function splitReason(reason = ""): readonly string[] {
  return reason.split(/(`[^`]+`|“[^“”]+”)/);
}

/** Markdown: a reason, in which the name of a claim in quotation marks is a link. */
export function writeReason(reason: string, claims: readonly string[], linkTo: LinkTo): string {
  const parts = splitReason(reason).map((part, i) => {
    const inner = part.slice(1, -1);
    if (i % 2 === 1 && part.startsWith("`")) return writeCode(inner);
    if (i % 2 === 1 && claims.includes(inner)) return linkTo(inner);
    // Only the start of a line needs more escaping.
    return escapeText(`x${part}`).slice(1);
  });
  return parts.join("");
}

function writeExamples({ examples, explored }: Subject): readonly string[] {
  if (examples.length === 0) return [];
  const items = examples.map((claim) => {
    const results = listResults(explored, claim.name);
    const steps = results.flatMap(({ finding }) => (finding.verdict === "holds" ? (finding.steps ?? []) : []));
    const isMissed = ({ finding }: (typeof results)[number]): boolean => finding.verdict === "violated";
    const missed = results.filter((result) => result.explored.isFault && isMissed(result));
    const name = (some: typeof missed): string => some.map(({ explored }) => `*${explored.name}*`).join(", ");
    const defects = missed.filter(({ finding }) => finding.claimed);
    const others = missed.filter(({ finding }) => !finding.claimed);
    return [
      `**${escapeText(capitalize(claim.name.trim()))}**${claim.words === claim.name ? "." : `: ${escapeText(claim.words)}`}`,
      ...(hasFormula(claim) ? [`${writeCode(claim.formula)}.`] : []),
      ...(claim.reason === undefined ? [] : [writeReason(claim.reason, [], String)]),
      steps.length === 0
        ? "It was not seen."
        : `It happens after ${counted(Math.min(...steps), "step")} at the earliest.`,
      ...(defects.length === 0 ? [] : [`**Violated within its premises:** it never happens under ${name(defects)}.`]),
      ...(others.length === 0 || steps.length === 0 ? [] : [`It does not happen under ${name(others)}.`]),
      ...(claim.source === undefined ? [] : [`Source: ${escapeText(claim.source)}.`]),
    ].join(" ");
  });
  return [
    "## What must happen",
    "A protocol that does nothing keeps most promises. So the checker also looks for these states. A *witness* is one that a claim needs in order to count as tested.",
    writeList(items),
  ];
}

function writeScenarios({ explored, claims }: Subject, linkTo: LinkTo): readonly string[] {
  const faults = explored.filter(({ isFault }) => isFault);
  const further = explored.filter(({ isFault }) => !isFault);
  const rows = faults.map((one) => [
    `**${one.name}**: ${one.words}`,
    escapeText(describeConditions(one)),
    grouped(one.states),
  ]);
  const describe = (one: Explored): string => {
    const having = (...verdicts: readonly string[]): readonly string[] =>
      claims.flatMap(({ claim: { name, kind } }) =>
        listResults([one], name).flatMap(({ finding }) =>
          verdicts.includes(finding.verdict) ? linkTo(name, claimInWords(name, kind)) : [],
        ),
      );
    const [failing, untested, open] = [having("violated"), having("not tested"), having("undecided")];
    const holding = having("holds", "holds within bounds").length;
    return [
      `**${escapeText(capitalize(one.name))}**${one.words === "" ? "" : `: ${escapeText(one.words)}`}.`,
      `${escapeText(describeConditions(one))}; ${counted(one.states, "state")}.`,
      ...(holding === 0 ? [] : [`${counted(holding, "claim holds", "claims hold")}.`]),
      ...(failing.length === 0 ? [] : [`Violated: ${failing.join(", ")}.`]),
      ...(open.length === 0 ? [] : [`Undecided: ${open.join(", ")}.`]),
      ...(untested.length === 0 ? [] : [`Not tested: ${untested.join(", ")}.`]),
    ].join(" ");
  };
  const list = writeList(further.map(describe));
  const isRelative = explored.some(({ relativeEpochs }) => relativeEpochs);
  return [
    "## What was explored",
    `With *timely* timers, time passes in ticks, and a message arrives before the next tick unless the fault delays it. *Asynchronous* timers run out at any moment. A bound such as “term ≤ 2” leaves out the states beyond it.${isRelative ? " With *relative epochs* only the differences between epochs count, which covers any number of elections." : ""}`,
    writeTable(["fault", "conditions", "states"], rows, ["---", "---", "--:"]),
    ...(further.length === 0
      ? []
      : ["## Further scenarios", further.length > 9 ? writeFolded(counted(further.length, "scenario"), list) : list]),
  ];
}
