/** The section about one claim. Code or a picture that an earlier section has becomes a link to that section. */
import type { Claim } from "../../../spec/claim.ts";
import { listed } from "../text/words.ts";
import { type Picture, writeEvidence, writeFailures } from "./evidence.ts";
import { escapeText, writeBlock, writeCode, writeFolded, writeList } from "./markdown.ts";
import { writePremises } from "./premises.ts";
import { type Explained, type LinkTo, listFailures, type Subject } from "./subject.ts";

/** What the sections of a page share. */
export interface Book extends Pick<Subject, "file" | "draw"> {
  /** The pictures so far, each with the place of its section. */
  readonly pictures: Map<string, string>;
  /** The predicates and definitions so far, each with a link to its section. */
  readonly code: Map<string, string>;
}

/** Where a section stands. */
interface Section {
  readonly place: string;
  readonly linkTo: LinkTo;
  readonly book: Book;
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

/** Markdown: all that is said about a claim, without its heading. */
export function writeClaim(
  explained: Explained,
  { claims, explored }: Pick<Subject, "claims" | "explored">,
  section: Section,
): readonly string[] {
  const { claim, bugs = [] } = explained;
  const { name, words, reason, source } = claim;
  const { linkTo } = section;
  const names = claims.map((one) => one.claim.name);
  const users = claims.filter((one) => one !== explained && splitReason(one.claim.reason).includes(`“${name}”`));
  const isFalse = listFailures(explored, name).some(({ finding }) => finding.claimed);
  const why = claim.under.length === 0 ? "Why it is not promised" : isFalse ? "Why it should hold" : "Why it holds";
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
    ...writePredicate(explained, section),
    `**Premises.** ${writePremises(claim)}`,
    ...writeEvidence(explained, explored),
    ...writeFailures(explained, explored, addPicture(explained, section)),
    ...(bugs.length === 0 ? [] : ["**Bugs that it catches.**", writeList(bugs)]),
    ...(source === undefined ? [] : [`**Source.** ${escapeText(source.replace(/\.$/, ""))}.`]),
  ];
}

function writePredicate({ claim, predicate }: Explained, { linkTo, book }: Section): readonly string[] {
  const { name, kind, history } = claim;
  const same = book.code.get(predicate.code);
  const helpers = predicate.helpers.filter((helper) => !book.code.has(helper));
  const earlier = [...new Set(predicate.helpers.flatMap((helper) => book.code.get(helper) ?? []))];
  if (same !== undefined && helpers.length === 0) {
    return [`**What is checked.** The code of ${same} ${demands[kind]}.`];
  }
  for (const code of [predicate.code, ...helpers]) book.code.set(code, linkTo(name));
  const origin = predicate.file === null ? ", shown as it was compiled," : ` from ${writeCode(predicate.file)}`;
  const sentences = [
    `**What is checked.** This code${origin} ${demands[kind]}.`,
    ...(history === undefined ? [] : [`Its \`history\` records ${escapeText(history.words ?? history.name)}.`]),
    ...(earlier.length === 0 ? [] : [`It shares definitions with ${listed(earlier)}.`]),
  ];
  return [
    sentences.join(" "),
    writeBlock("ts", predicate.code),
    ...(helpers.length === 0
      ? []
      : [writeFolded("The definitions that it uses", writeBlock("ts", helpers.join("\n\n")))]),
  ];
}

/** Nobody follows a longer counterexample in a picture. */
const mostSteps = 300;

function addPicture({ counterexample }: Explained, { place, book }: Section): Picture | undefined {
  if (counterexample === undefined || counterexample.trace.steps.length > mostSteps) return undefined;
  const svg = book.draw(counterexample.trace, `A counterexample: ${counterexample.explored.name}`);
  const shownAt = book.pictures.get(svg);
  if (shownAt !== undefined) return { shownAt };
  book.pictures.set(svg, place);
  return { path: `${book.file}/${place}.svg` };
}

/** Whether a claim has a formula of its own. The default one only repeats the name. */
export function hasFormula({ name, formula }: Claim): boolean {
  return formula !== name && !formula.endsWith(` (${name})`) && formula.trim() !== "";
}

/** Markdown: what a checked step is. */
export const stepWords =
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
