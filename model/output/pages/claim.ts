/** The section about one claim. Code or a picture that an earlier section has becomes a link to that section. */
import type { Claim } from "../../../spec/claim.ts";
import { findTitle } from "../../../spec/titles.ts";
import type { Trace } from "../../checker/index.ts";
import { counted, listed } from "../text/words.ts";
import { writeEvidence } from "./evidence.ts";
import { escapeText, writeBlock, writeCode, writeFolded, writeList } from "./markdown.ts";
import { explainColumn, writePremises } from "./premises.ts";
import { restsOn, writeReason, writeWithLines } from "./reason.ts";
import { type ShowRun, writeBreak, writeFailure, writeOutlooks } from "./runs.ts";
import { type Explained, type LinkTo, listFailures, type Subject } from "./subject.ts";

/** What the sections of a page share. */
export interface Book extends Pick<Subject, "file" | "draw"> {
  /** The pictures so far, each with the place of its section, the name of its file, and the story above it. */
  readonly pictures: Map<string, { readonly place: string; readonly file: string; readonly story?: string }>;
  /** The trace files so far, by their paths from the folder of the page. */
  readonly runs: Map<string, string>;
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
  always: "must be true in every reachable state",
  never: "must be false in every reachable state",
  sometimes: "must be true in some reachable state",
  everyStep: "must be true for every step of a process, given its views before and after the step",
  monotone: "must never decrease in a step of a process, including a crash",
  eventually: "must be true at some moment of every fair run",
  alwaysEventually: "must be true infinitely often in every fair run",
  eventuallyAlways: "must be true from some moment on in every fair run",
  leadsTo: "has two parts: in every fair run, the second must be true at or after each moment at which the first is",
  recoverable: "must be able to become true from every reachable state",
};

/** Markdown: all that is said about a claim, without its heading. */
export function writeClaim(
  explained: Explained,
  { claims, explored }: Pick<Subject, "claims" | "explored">,
  section: Section,
): readonly string[] {
  const { claim, teaching, lines = teaching?.lines ?? [], bugs = [] } = explained;
  const { name, reason } = claim;
  const { linkTo } = section;
  const names = claims.map((one) => one.claim.name);
  const users = claims.filter((one) => restsOn(one, explained));
  const isFalse = listFailures(explored, name).some(({ finding }) => finding.claimed);
  const why = nameReason(explained, isFalse);
  const premises = explained.premises ?? writePremises(claim, explored) + explainColumn(claim, explored);
  const write = (text: string): string => writeReason(text, names, linkTo);
  // A section that quotes the reducer and tells its runs folds the rest. Only the main claim keeps its pictures open.
  const isFolded = teaching !== undefined && explained !== claims[0];
  const showAs =
    (file: string): ShowRun =>
    (trace, title, more, story = []) =>
      showRun(trace, { title, more, story, file, isFolded }, section);
  const save = (text: string): string => {
    const file = `${section.book.file}/${section.place}.json`;
    section.book.runs.set(file, text);
    return file;
  };
  // A user's own predicate is what that page is about.
  const foldsChecked = teaching !== undefined || explained.isImported === true;
  const checked = [
    ...(hasFormula(claim) ? [writeCode(claim.formula)] : []),
    ...writePredicate(explained, section),
    ...writeEvidence(explained, explored),
  ];
  return [
    ...writePromise(explained),
    ...(reason === undefined ? [] : [`**${why}.** ${writeWithLines(reason, lines, write)}`]),
    ...(foldsChecked ? [] : checked),
    ...(teaching?.broken === undefined ? [] : writeBreak(teaching.broken, showAs(`${section.place}-changed`))),
    ...(bugs.length === 0 ? [] : ["**Bugs that it catches.**", writeList(bugs)]),
    `**Premises.** ${premises}`,
    ...writeFailure(explained, explored, showAs(section.place), save),
    ...writeOutlooks(explained, showAs(`${section.place}-long-run`)),
    ...(users.length === 0
      ? []
      : [
          `**What depends on it.** The ${users.length === 1 ? "reason" : "reasons"} for ${listed(users.map((one) => linkTo(one.claim.name)))}.`,
        ]),
    ...(foldsChecked ? [writeFolded("The formula, the checked code and the evidence", checked.join("\n\n"))] : []),
  ];
}

function nameReason({ claim, premises, reasonFrom }: Explained, isFalse: boolean): string {
  if (reasonFrom !== undefined)
    return `Why it ${claim.under.length > 0 ? "holds" : "is not promised"} in the original ${writeCode(reasonFrom)}`;
  if (claim.under.length > 0) return isFalse ? "Why it should hold" : "Why it holds";
  return premises === undefined ? "Why it is not promised" : "Why it is checked";
}

/** What a claim says, and what others call it. */
function writePromise({ claim, teaching, premises }: Explained): readonly string[] {
  const { name, words, under } = claim;
  if (words === name || words.trim() === "") return [];
  const sentences = [
    ...(under.length === 0 && premises === undefined ? ["Not promised:"] : []),
    `**${escapeText(words.trim())}**`,
    ...(teaching?.paper === undefined ? [] : [writeReason(teaching.paper)]),
    ...(findTitle(claim) === undefined ? [] : [`Its name in code and in files is “${escapeText(name)}”.`]),
  ];
  return [sentences.join(" ")];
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

/** How a run is shown. */
interface Showing {
  readonly title: string;
  /** Markdown: what follows the picture. */
  readonly more: readonly string[];
  /** Markdown: what stands above the picture, unless an earlier section has both. */
  readonly story: readonly string[];
  /** The name of the picture's file. */
  readonly file: string;
  readonly isFolded: boolean;
}

function showRun(
  trace: Trace,
  { title, more, story, file, isFolded }: Showing,
  { place, book }: Section,
): readonly string[] {
  const svg = book.draw(trace, title);
  const earlier = book.pictures.get(svg);
  if (earlier === undefined) book.pictures.set(svg, { place, file, story: story.join() });
  const picture = `![Sequence diagram of the counterexample](${book.file}/${earlier?.file ?? file}.svg)`;
  if (isFolded)
    return [
      ...story,
      writeFolded(`This run in ${counted(trace.steps.length, "step")}`, [picture, ...more].join("\n\n")),
    ];
  if (earlier === undefined) return [...story, picture, ...more];
  return [
    ...(earlier.story === story.join() ? [] : story),
    `It is the same as [this run](#${earlier.place}).`,
    ...more,
  ];
}

/** Whether a claim has a formula of its own. The default one only repeats the name. */
export function hasFormula({ name, formula }: Claim): boolean {
  return formula !== name && !formula.endsWith(` (${name})`) && formula.trim() !== "";
}
