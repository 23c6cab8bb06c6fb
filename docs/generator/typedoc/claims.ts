/**
 * Adds to every documented claim its words, its premises and its results, as `@invariant`, `@premise` and `@evidence`.
 *
 * @remarks
 * Words, formula and premises come from the value of the exported claim, and results from `generated/evidence.json`.
 */
import { existsSync, readFileSync } from "node:fs";
import {
  Comment,
  type CommentDisplayPart,
  CommentTag,
  type DeclarationReflection,
  type ProjectReflection,
  ReflectionKind,
  type SignatureReflection,
} from "typedoc";
import { type ExportedClaim, exportedAs } from "../claims.ts";
import { proofOf } from "../proofs.ts";
import { type Chapter, type EvidenceRecord, findingOf } from "../record.ts";
import { circumstances, count, premiseInWords, verdictInWords } from "../words.ts";

/**
 * Adds these tags.
 *
 * @param claims - what the modules of the package export
 * @returns how many claims have a page
 */
export function describeClaims(project: ProjectReflection, claims: readonly ExportedClaim[]): number {
  const record = recorded();
  const found = new Set<ExportedClaim>();
  for (const reflection of Object.values(project.reflections)) {
    if (!reflection.kindOf(ReflectionKind.Variable | ReflectionKind.Function)) continue;
    const declaration = reflection as DeclarationReflection;
    const file = declaration.sources?.[0]?.fullFileName;
    const claim = claims.find(({ as }) => file !== undefined && as === exportedAs(file, reflection.name));
    if (claim === undefined) continue;
    found.add(claim);
    for (const documented of declaration.signatures ?? [declaration]) attach(documented, claim, record);
  }
  return found.size;
}

function recorded(): EvidenceRecord {
  const file = new URL("../../generated/evidence.json", import.meta.url);
  if (!existsSync(file)) throw new Error("docs/generated/evidence.json is missing: `npm run docs` writes it first");
  return JSON.parse(readFileSync(file, "utf8")) as EvidenceRecord;
}

function attach(
  reflection: DeclarationReflection | SignatureReflection,
  exported: ExportedClaim,
  record: EvidenceRecord,
): void {
  const { claim } = exported;
  reflection.comment ??= new Comment();
  const { blockTags } = reflection.comment;
  blockTags.push(new CommentTag("@invariant", text(`${claim.words}\n\n<code class="formula">${claim.formula}</code>`)));
  if (claim.kind !== "sometimes") {
    blockTags.push(new CommentTag("@premise", text(premiseInWords(claim.under))));
  }
  const table = evidenceTable(exported, record);
  const evidence = [...proofsOf(exported, record), ...(table === null ? [] : [table])];
  if (evidence.length > 0) blockTags.push(new CommentTag("@evidence", text(evidence.join("\n\n"))));
}

/** The algorithms for which the claim is proved, whatever the number of processes. */
function proofsOf(exported: ExportedClaim, { chapters }: EvidenceRecord): readonly string[] {
  const proved = chapters.flatMap((chapter) =>
    isIn(chapter, exported) ? (proofOf(chapter, exported.claim.name)?.title ?? []) : [],
  );
  return proved.length === 0
    ? []
    : [`Proved *for any number of processes*, with the premises of each proof: ${[...new Set(proved)].join("; ")}.`];
}

/** Whether an algorithm has the claim. A function makes a new claim each time, which is known by its name and formula. */
function isIn({ claims }: Chapter, { as, claim, isMade }: ExportedClaim): boolean {
  return claims.some((said) =>
    isMade ? said.name === claim.name && said.formula === claim.formula : said.exportedAs.includes(as),
  );
}

function text(markdown: string): CommentDisplayPart[] {
  return [{ kind: "text", text: markdown }];
}

/** Every run that checked the claim, with its size and verdict. */
function evidenceTable(exported: ExportedClaim, { chapters }: EvidenceRecord): string | null {
  const { claim } = exported;
  const rows = chapters.flatMap((chapter) =>
    isIn(chapter, exported)
      ? chapter.runs.flatMap((run) => {
          const finding = findingOf(run, claim.name);
          if (finding === undefined) return [];
          const where = run.crisis ?? run.title;
          const scenario = `<span title="${circumstances(run)}">${where}</span>`;
          return `| ${chapter.algorithm} | ${scenario} | ${count(run.states)} | ${verdictInWords(finding, claim.kind)} | ${finding.steps ?? ""} |`;
        })
      : [],
  );
  if (rows.length === 0) return null;
  return ["| algorithm | conditions | states | verdict | steps |", "|---|---|--:|---|--:|", ...rows].join("\n");
}
