/** The overview of all invariants. */
import { claimInWords } from "../../model/output/text/claims.ts";
import {
  anchorOfClaim,
  anchorOfVariant,
  claimsOf,
  failuresOf,
  faultsOf,
  isMain,
  nameOf,
  variantOf,
} from "./chapters.ts";
import { long, matrixOf, table } from "./markdown.ts";
import { legend, readingAVerdict } from "./reading.ts";
import { type Chapter, type EvidenceRecord, findingOf, type Run, type Said } from "./record.ts";
import { count, sign } from "./words.ts";

/** The page *Invariants*: the main claim of every algorithm, and how to read a verdict. */
export function invariantsPage({ chapters, knownAnswers }: EvidenceRecord): string {
  return [
    "# Invariants",
    opening(chapters, knownAnswers),
    matrix(chapters),
    legend,
    readingAVerdict,
    nonClaims(chapters),
    answers(knownAnswers),
    "",
  ].join("\n\n");
}

function opening(chapters: readonly Chapter[], knownAnswers: readonly Run[]): string {
  const runs = [...chapters.flatMap((chapter) => [...chapter.runs, ...chapter.others]), ...knownAnswers];
  const states = runs.reduce((sum, run) => sum + run.states, 0);
  const claims = chapters.flatMap(claimsOf).length;
  return `An *invariant* is a statement about an algorithm that is true at every moment of every run, in whatever order
messages arrive, timers run out and processes crash.

The table has the main claim of each algorithm, under each fault. **Click an algorithm for all its claims, or its main claim for
the exact premise.** There are ${claims} claims. The explorer decided them on ${count(states)} states, and the tests do it again.`;
}

/** The main claims against the faults. */
function matrix(chapters: readonly Chapter[]): string {
  const faults = faultsOf(chapters.flatMap(({ runs }) => runs));
  const rows = chapters.map((chapter) => {
    const claim = claimsOf(chapter).find(({ name }) => name === chapter.promise)!;
    const cells = faults.map((fault) => {
      const run = chapter.runs.find(({ crisis }) => crisis === fault);
      const finding = run && findingOf(run, claim.name);
      return finding === undefined ? "" : sign(finding, claim.kind);
    });
    return [`${linkTo(chapter)}<br>${linkToClaim(chapter, claim)}`, ...cells];
  });
  return matrixOf(faults, rows);
}

function linkTo(chapter: Chapter): string {
  const { algorithm, page } = chapter;
  return isMain(chapter)
    ? `[**${page}**](invariants/${algorithm}.md)`
    : `[**${page}**, ${variantOf(chapter)}](invariants/${algorithm}.md#${anchorOfVariant(chapter)})`;
}

function linkToClaim(chapter: Chapter, claim: Said): string {
  const place = anchorOfClaim(chapter, claim);
  return `[${claimInWords(claim.name, claim.kind)}](invariants/${chapter.algorithm}.md#${place})`;
}

/** What is not claimed where it fails: each statement with its shortest counterexample. */
function nonClaims(chapters: readonly Chapter[]): string {
  const rows = chapters.flatMap((chapter) => {
    const failing = claimsOf(chapter).flatMap((claim) => {
      const [shortest] = failuresOf(chapter, claim).filter(({ finding }) => !finding.claimed);
      if (shortest === undefined) return [];
      const { run, finding } = shortest;
      const steps = finding.steps === null ? "" : `, ${count(finding.steps)}`;
      return [`${linkToClaim(chapter, claim)} (${nameOf(run)}${steps})`];
    });
    return failing.length === 0 ? [] : [[linkTo(chapter), long(failing.join("; "))]];
  });
  return `## Non-claims

These statements fail under some faults, and are not claimed there. In brackets are the fault with the shortest counterexample and
its number of steps. The linked page has all of them, with commands and a link to play each. A test fails if one of them becomes true.

${table(["algorithm", "fails"], rows)}`;
}

function answers(runs: readonly Run[]): string {
  const rows = runs.map((run) => [
    long(run.title.replace("Known answer: ", "")),
    count(run.states),
    count(run.transitions),
    count(run.depth),
    long(run.why ?? ""),
  ]);
  return `## Known answers

The state counts of these models were published for other checkers. The explorer finds the same numbers.

${table(["model", "states", "transitions", "depth", "source"], rows, ["---", "--:", "--:", "--:", "---"])}`;
}
