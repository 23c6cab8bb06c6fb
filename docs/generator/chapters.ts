/** What the pages of invariants ask about a chapter. */

import { claimInWords } from "../../model/output/text/claims.ts";
import { plainName } from "../../model/output/text/words.ts";
import { crises } from "../../spec/crisis.ts";
import { type Chapter, type Finding, findingOf, type Run, type Said } from "./record.ts";

/** Whether a chapter is about the algorithm as `check` runs it, and not about a variant. */
export function isMain({ id, algorithm }: Chapter): boolean {
  return id === algorithm;
}

/** The variant of an algorithm that a chapter is about: `bare` of `token-ring (bare)`; empty for the usual one. */
export function variantOf({ id }: Chapter): string {
  return /\((.*)\)$/.exec(id)?.[1] ?? "";
}

/** A heading that no other variant has. */
export function headingIn(chapter: Chapter, text: string): string {
  return isMain(chapter) ? text : `${text} (${variantOf(chapter)})`;
}

/** The place of a claim, a fault or a run on the page of its algorithm: for a heading, as TypeDoc makes it. */
export function anchorOf(chapter: Chapter, name: string): string {
  return plainName(headingIn(chapter, name));
}

/** The place of the section about a claim. */
export function anchorOfClaim(chapter: Chapter, { name, kind }: Pick<Said, "name" | "kind">): string {
  return anchorOf(chapter, claimInWords(name, kind));
}

/** The place of all that is about a variant. */
export function anchorOfVariant(chapter: Chapter): string {
  return plainName(`variant ${variantOf(chapter)}`);
}

/** The claims that a trace can refute, the main one first. */
export function claimsOf({ claims, promise }: Chapter): readonly Said[] {
  const refutable = claims.filter(({ kind }) => kind !== "sometimes");
  return [...refutable.filter(({ name }) => name === promise), ...refutable.filter(({ name }) => name !== promise)];
}

/** What must be seen at least once. */
export function examplesOf({ claims }: Chapter): readonly Said[] {
  return claims.filter(({ kind }) => kind === "sometimes");
}

/** The faults of these runs, in the order of the matrix. */
export function faultsOf(runs: readonly Run[]): readonly string[] {
  return crises.map(({ name }) => name).filter((name) => runs.some(({ crisis }) => crisis === name));
}

/** A run by its fault, or by its title. */
export function nameOf({ crisis, title }: Run): string {
  return crisis ?? title.charAt(0).toLowerCase() + title.slice(1);
}

/** The result of a claim in a run. */
export interface Result {
  readonly run: Run;
  readonly finding: Finding;
}

/** The results of a claim in all runs that asked for it. */
export function resultsOf({ runs }: Chapter, { name }: Pick<Said, "name">): readonly Result[] {
  return runs.flatMap((run) => {
    const finding = findingOf(run, name);
    return finding === undefined ? [] : [{ run, finding }];
  });
}

/** Where a claim is violated, the shortest counterexample first. */
export function failuresOf(chapter: Chapter, claim: Pick<Said, "name">): readonly Result[] {
  return resultsOf(chapter, claim)
    .filter(({ finding }) => finding.verdict === "violated")
    .sort((a, b) => (a.finding.steps ?? 0) - (b.finding.steps ?? 0));
}
