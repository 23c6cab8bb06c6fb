/** The page with the invariants of one algorithm and its variants. */
import { claimInWords } from "../../model/output/text/claims.ts";
import { crises } from "../../spec/crisis.ts";
import {
  anchorOf,
  anchorOfClaim,
  anchorOfVariant,
  claimsOf,
  examplesOf,
  faultsOf,
  headingIn,
  isMain,
  nameOf,
  resultsOf,
  variantOf,
} from "./chapters.ts";
import { claimSection } from "./claim-section.ts";
import { long, matrixOf, place, table } from "./markdown.ts";
import { proofSection } from "./proofs.ts";
import { type Chapter, findingOf, type Run, type Said } from "./record.ts";
import { circumstances, count, counted, sign } from "./words.ts";

/**
 * Writes the page of an algorithm.
 *
 * @param chapters - the algorithm and its variants
 */
export function algorithmPage(chapters: readonly Chapter[]): string {
  const main = chapters.find(isMain)!;
  const variants = chapters.filter((chapter) => !isMain(chapter));
  return [
    `# Invariants of ${main.page}`,
    opening(main, variants),
    ...chapterOf(main),
    ...proofSection(main),
    ...variants.flatMap((chapter) => [
      `## Variant: ${variantOf(chapter)}`,
      `Parameters: \`${JSON.stringify(chapter.runs[0]!.parameters)}\`.`,
      ...chapterOf(chapter),
    ]),
    ...otherRuns(main),
    "",
  ].join("\n\n");
}

function opening({ algorithm, page }: Chapter, variants: readonly Chapter[]): string {
  const more = variants.map((chapter) => `[${variantOf(chapter)}](#${anchorOfVariant(chapter)})`).join(", ");
  return `What [${page}](../../algorithms/${algorithm}.md) claims, and under which faults. Click a claim for its exact premise.
[How to read a verdict](../invariants.md#reading-a-verdict)${
    more === ""
      ? ""
      : `

Variants, further down: ${more}.`
  }`;
}

function chapterOf(chapter: Chapter): readonly string[] {
  return [
    matrix(chapter),
    ...claimsOf(chapter).map((claim) => claimSection(chapter, claim)),
    examples(chapter),
    conditions(chapter),
  ];
}

/** The claims against the faults. */
function matrix(chapter: Chapter): string {
  const faults = faultsOf(chapter.runs);
  const rows = claimsOf(chapter).map((claim) => [
    `[${claimInWords(claim.name, claim.kind)}](#${anchorOfClaim(chapter, claim)})`,
    ...faults.map((fault) => {
      const run = chapter.runs.find(({ crisis }) => crisis === fault)!;
      const finding = findingOf(run, claim.name);
      return finding === undefined ? "" : sign(finding, claim.kind);
    }),
  ]);
  return matrixOf(faults, rows);
}

/** What must be seen: without it, claims would hold of an algorithm that does nothing. */
function examples(chapter: Chapter): string {
  const witnessOf = (example: Said): string =>
    chapter.claims
      .filter(({ witness }) => witness === example.name)
      .map(({ name, kind }) => claimInWords(name, kind))
      .join("; ");
  const rows = examplesOf(chapter).map((example) => {
    const missing = resultsOf(chapter, example).flatMap(({ run, finding }) =>
      finding.verdict === "holds" ? [] : [nameOf(run)],
    );
    const steps = resultsOf(chapter, example).flatMap(({ finding }) =>
      finding.verdict === "holds" && finding.steps !== null ? [finding.steps] : [],
    );
    return [
      `${place(anchorOf(chapter, example.name))}${long(`**${example.name}**: ${example.words}`)}`,
      steps.length === 0 ? "never" : `after ${counted(Math.min(...steps), "step")}`,
      long(missing.join(", ")),
      long(witnessOf(example)),
    ];
  });
  return [
    `### ${headingIn(chapter, "What must happen at least once")}`,
    "An algorithm that does nothing breaks no promise. These events show that the claims say something.",
    table(["event", "first seen", "not seen under", "witness of"], rows),
  ].join("\n\n");
}

/** What each run looked at. */
function conditions(chapter: Chapter): string {
  const rows = chapter.runs.map((run) => [
    `${place(anchorOf(chapter, `under ${nameOf(run)}`))}${long(`**${nameOf(run)}**: ${wordsOf(run)}`)}`,
    long(circumstances(run)),
    count(run.states),
    count(run.transitions),
    count(run.depth),
  ]);
  return [
    `### ${headingIn(chapter, "The conditions of each fault")}`,
    "A verdict is about exactly these conditions.",
    table(["fault", "conditions", "states", "transitions", "depth"], rows, ["---", "---", "--:", "--:", "--:"]),
  ].join("\n\n");
}

function wordsOf({ crisis, why }: Run): string {
  return crises.find(({ name }) => name === crisis)?.words ?? why ?? "";
}

/** Runs with other parameters, and what fails in them. */
function otherRuns({ others }: Chapter): readonly string[] {
  if (others.length === 0) return [];
  const rows = others.map((run) => {
    const failing = run.findings.flatMap(({ claim, kind, verdict, steps }) => {
      if (verdict.startsWith("holds") || verdict === "not tested" || kind === "sometimes") return [];
      return [`${claimInWords(claim, kind)}${steps === null ? ` (${verdict})` : ` (${counted(steps, "step")})`}`];
    });
    const untested = run.findings.filter(({ verdict }) => verdict === "not tested");
    return [
      long(run.title),
      long(run.why ?? ""),
      long(circumstances(run)),
      count(run.states),
      long(failing.join("; ")),
      long(untested.map(({ claim, kind }) => claimInWords(claim, kind)).join("; ")),
    ];
  });
  return [
    "## Other parameters",
    "These runs show what a parameter is good for. The claims of a run that are not listed hold within its conditions.",
    table(["run", "shows", "conditions", "states", "fails", "not tested"], rows, [
      "---",
      "---",
      "---",
      "--:",
      "---",
      "---",
    ]),
  ];
}
