/** What the section of a claim adds to the table of results: further evidence, and a counterexample. */
import type { Trace } from "../../checker/index.ts";
import { reasonInWords } from "../text/not-tested.ts";
import { counted } from "../text/words.ts";
import { escapeText, writeBlock } from "./markdown.ts";
import { type Explained, type Explored, listFailures, listResults } from "./subject.ts";

/** Markdown: the reasons to believe a claim that the table does not show, and why it was not tested somewhere. */
export function writeEvidence({ claim, proof, propertyTest }: Explained, all: readonly Explored[]): readonly string[] {
  const results = listResults(all, claim.name);
  const held = results.filter(({ finding }) => finding.verdict.startsWith("holds"));
  const further = held.filter(({ explored }) => !explored.isFault).length;
  const reasons = new Set(results.flatMap(({ finding: { reason } }) => (reason ? reasonInWords(reason) : [])));
  const isWitnessMissed = results.some(({ finding: { reason } }) => reason !== undefined && "witness" in reason);
  const sentences = [
    ...(proof === undefined ? [] : [proof]),
    ...(further === 0 ? [] : [`It holds in ${counted(further, "further scenario")}.`]),
    ...(propertyTest === undefined ? [] : [propertyTest]),
    ...(held.length === 0 || isWitnessMissed || claim.witness === undefined
      ? []
      : [`Wherever it holds, its [witness](#what-must-happen) “${escapeText(claim.witness.name)}” was reached.`]),
    ...(reasons.size === 0 ? [] : [`Where it is not tested, ${escapeText([...reasons].join(", or "))}.`]),
  ];
  return sentences.length === 0 ? [] : [`**Evidence.** ${sentences.join(" ")}`];
}

/** The picture of a counterexample: its path, or the place of the section that has shown it. */
export type Picture = { readonly path: string } | { readonly shownAt: string };

/**
 * Markdown: one counterexample, if the claim is violated anywhere.
 *
 * @param picture - missing if the counterexample is too long for one
 */
export function writeFailures(explained: Explained, all: readonly Explored[], picture?: Picture): readonly string[] {
  const { claim, counterexample } = explained;
  const failures = listFailures(all, claim.name);
  const shown = failures.find(({ explored }) => explored === counterexample?.explored) ?? failures[0];
  if (shown === undefined) return [];
  const { explored, finding } = shown;
  const command = explored.writeCommand(claim.name);
  const commands = command === null ? [] : [writeBlock("sh", command)];
  const scenario = explored.name === "calm" ? "Without faults" : `In the scenario *${escapeText(explored.name)}*`;
  const where = `**Where it breaks.** ${scenario}, ${finding.claimed ? "**within its premises**" : "outside its premises"},`;
  if (counterexample === undefined) return [`${where} it is violated.`, ...commands];
  const { trace, story, address, mayBeLonger } = counterexample;
  const steps = counted(trace.steps.length, "step");
  if (picture === undefined) return [`${where} a counterexample has ${steps}: too many to draw.`, ...commands];
  const shortest = trace.repeatsFrom === undefined && mayBeLonger !== true ? "shortest " : "";
  const text = `${where} a ${shortest}counterexample has ${steps}.${describeEnd(trace)}${story === undefined ? "" : ` ${escapeText(story)}`}`;
  if ("shownAt" in picture) return [`${text} It is drawn [above](#${picture.shownAt}).`, ...commands];
  return [
    text,
    `![Sequence diagram of the counterexample](${picture.path})`,
    ...(address === undefined ? [] : [writePlayComment(address)]),
    ...commands,
  ];
}

/** A comment with an address in the explorer. A site that contains the explorer turns it into a link. */
export function writePlayComment(address: string): string {
  return `<!-- play: ${encodeURI(address).replaceAll("--", "-%2D")} -->`;
}

function describeEnd({ steps, repeatsFrom }: Trace): string {
  if (repeatsFrom === undefined) return steps.length === 0 ? " The claim is false from the start." : "";
  if (repeatsFrom === steps.length) return " Then nothing happens any more.";
  return ` From step ${repeatsFrom + 1} on, they repeat forever.`;
}
