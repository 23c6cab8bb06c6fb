/** What the section of a claim adds to the table of results: further evidence, and its source. */

import { identifyClaim } from "../../../spec/titles.ts";
import { nameClaim } from "../text/claims.ts";
import { reasonInWords } from "../text/not-tested.ts";
import { counted } from "../text/words.ts";
import { escapeText } from "./markdown.ts";
import { writeReason } from "./reason.ts";
import { type Explained, type Explored, listResults } from "./subject.ts";

/** Markdown: the reasons to believe a claim that the table does not show, and why it was not tested somewhere. */
export function writeEvidence(
  { claim, evidence, proof, propertyTest }: Explained,
  all: readonly Explored[],
): readonly string[] {
  const results = listResults(all, claim.name);
  const held = results.filter(({ finding }) => finding.verdict.startsWith("holds"));
  const further = held.filter(({ explored }) => !explored.isFault).length;
  const cells = results.filter(({ explored }) => explored.isFault);
  const reasons = new Set(
    cells.flatMap(({ finding: { reason } }) =>
      reason ? reasonInWords(reason, [identifyClaim(claim.witness ?? claim)]) : [],
    ),
  );
  const isWitnessMissed = results.some(({ finding: { reason } }) => reason !== undefined && "witness" in reason);
  const sentences = [
    ...(evidence === undefined ? [] : [evidence]),
    ...(proof === undefined ? [] : [proof]),
    ...(further === 0 ? [] : [`It holds in ${counted(further, "further scenario")}.`]),
    ...(propertyTest === undefined ? [] : [propertyTest]),
    ...(held.length === 0 || isWitnessMissed || claim.witness === undefined
      ? []
      : [`Wherever it holds, its [witness](#what-must-happen) “${escapeText(nameClaim(claim.witness))}” was reached.`]),
    ...(reasons.size === 0 ? [] : [`Where it is *not tested*, ${escapeText([...reasons].join(", or "))}.`]),
  ];
  const { steps = [], source } = claim;
  return [
    ...(sentences.length === 0 ? [] : [`**Evidence.** ${sentences.join(" ")}`]),
    ...(steps.length === 0
      ? []
      : [
          `Tests also check the ${steps.length === 1 ? "step" : "steps"} of the reason with these words: ${steps.map((step) => `“${writeReason(step)}”`).join("; ")}.`,
        ]),
    ...(source === undefined ? [] : [`**Source.** ${escapeText(source.replace(/\.$/, ""))}.`]),
  ];
}
