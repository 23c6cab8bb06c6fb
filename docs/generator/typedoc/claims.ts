/** Adds to every documented claim its words, its premises, and links to the pages that explain it. */
import {
  Comment,
  CommentTag,
  type DeclarationReflection,
  type ProjectReflection,
  ReflectionKind,
  type SignatureReflection,
} from "typedoc";
import { rows } from "../../../model/catalogue/index.ts";
import { escapeText, writeCode } from "../../../model/output/pages/markdown.ts";
import { placeClaims } from "../../../model/output/pages/page.ts";
import { findNeeds, writePremises } from "../../../model/output/pages/premises.ts";
import { plainName } from "../../../model/output/text/words.ts";
import type { Claim } from "../../../spec/claim.ts";
import { type ExportedClaim, exportedAs } from "../claims.ts";
import { listScenarios } from "../invariants/scenarios.ts";
import { documentAt } from "./files.ts";
import { linkToPlace, type Piece, parts } from "./parts.ts";

/** The claims of each row, with those of its further scenarios. */
const claimsOfRows = rows.map((row) => {
  const further = listScenarios(row).flatMap(({ isFault, entry }) => (isFault ? [] : entry.model.claims));
  return { row, claims: [...row.model.claims, ...further.filter(({ under }) => under.length > 0)] };
});

/**
 * Adds the tags `@invariant`, `@premise` and `@evidence`.
 *
 * @param claims - what the modules of the package export
 * @returns how many claims have a page
 */
export function describeClaims(project: ProjectReflection, claims: readonly ExportedClaim[]): number {
  const found = new Set<ExportedClaim>();
  for (const reflection of Object.values(project.reflections)) {
    if (!reflection.kindOf(ReflectionKind.Variable | ReflectionKind.Function)) continue;
    const declaration = reflection as DeclarationReflection;
    const file = declaration.sources?.[0]?.fullFileName;
    const claim = claims.find(({ as }) => file !== undefined && as === exportedAs(file, reflection.name));
    if (claim === undefined) continue;
    found.add(claim);
    for (const documented of declaration.signatures ?? [declaration]) attach(documented, claim, project);
  }
  return found.size;
}

function attach(
  reflection: DeclarationReflection | SignatureReflection,
  exported: ExportedClaim,
  project: ProjectReflection,
): void {
  const { claim, isMade } = exported;
  reflection.comment ??= new Comment();
  const { blockTags } = reflection.comment;
  blockTags.push(new CommentTag("@invariant", parts(`${escapeText(claim.words)}\n\n${writeCode(claim.formula)}`)));
  if (claim.kind !== "sometimes")
    blockTags.push(new CommentTag("@premise", parts(writeAssumptions(claim, { isOfAlgorithm: !isMade }))));
  const links = listLinks(exported, project);
  if (links.length > 0) blockTags.push(new CommentTag("@evidence", parts(links)));
}

/**
 * Markdown: when a claim is promised, and its precondition. An algorithm that makes a claim about its epochs has them,
 * so that precondition concerns only a user's protocol.
 */
export function writeAssumptions(claim: Claim, { isOfAlgorithm }: { readonly isOfAlgorithm: boolean }): string {
  const premises = writePremises(claim);
  const need = isOfAlgorithm ? findNeeds(claim) : claim.needs?.words;
  if (need === undefined) return premises;
  return `${premises} A check says *not tested* unless this precondition is met: ${escapeText(need)}.`;
}

/** The sections about a claim. A function makes a new claim each time, which is known by its name and formula. */
function listLinks({ claim, isMade }: ExportedClaim, project: ProjectReflection): readonly Piece[] {
  const place = claim.kind === "sometimes" ? "what-must-happen" : placeClaims([claim]).get(claim.name)!;
  return claimsOfRows.flatMap(({ row, claims }) => {
    const isThere = claims
      .flatMap((one) => [one, one.witness ?? one])
      .some((one) => (isMade ? one.name === claim.name && one.formula === claim.formula : one === claim));
    const page = documentAt(`invariants/${row.algorithm}.md`, project)!;
    // A variant is a section of its algorithm's page.
    const variant = row.id.slice(row.algorithm.length);
    const link = linkToPlace(page, variant === "" ? place : plainName(row.id), page.name + variant, project);
    return isThere ? [["- ", link, "\n"]] : [];
  });
}
