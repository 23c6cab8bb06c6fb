/** The code on a page of `interregnum docs`: the predicate of each claim, and the user's lines beside its reason. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import type { Claim } from "../../../spec/claim.ts";
import { findReasons } from "../../catalogue/reasons.ts";
import { registry } from "../../catalogue/registry.ts";
import { escapeText } from "../../output/pages/markdown.ts";
import { indexPredicates } from "../../output/pages/predicates.ts";
import { type FindQuote, indexQuotes, quoteReason } from "../../output/pages/quotes.ts";
import type { Explained } from "../../output/pages/subject.ts";
import { packageRoot } from "../../package-root.ts";
import { nameOriginals } from "../load/imported-claims.ts";
import { importedFiles } from "../load/imported-files.ts";
import type { Subject as Protocol } from "../load/subject.ts";

/** What the source files add to a page. */
export interface Sources {
  /** A claim that is imported from a built-in algorithm gets the reason of that algorithm, unless it has its own. */
  explain(claim: Claim): Pick<Explained, "claim" | "predicate" | "lines" | "reasonFrom" | "isImported">;
  readonly findQuote: FindQuote;
}

/** The folder of our own claims, as a page names it. */
const ourFolder = "interregnum/spec/";

/**
 * Reads the files of a protocol.
 *
 * @param folder - that of the page, from which links lead to the files
 */
export function readSources({ name, isBuiltIn, model, loaded }: Protocol, directory: string, folder: string): Sources {
  const original = isBuiltIn ? name : findOriginal(model);
  const own = readFiles(Object.keys(importedFiles(directory)).map((file) => [file, resolve(directory, file)]));
  const findOwn = indexPredicates(new Map([...own, ...readOurFiles("claims")]));
  const hasOurClaims = original !== undefined || findReasons(name) !== undefined;
  const findOurs = hasOurClaims
    ? indexPredicates(new Map([...own, ...readOurFiles("claims"), ...readOurFiles("algorithms")]))
    : findOwn;
  const isOwn = (path: string): boolean =>
    isBuiltIn ? path.startsWith(`${ourFolder}algorithms/${name}/`) : !path.startsWith(ourFolder);
  const main = loaded === undefined ? "" : relative(directory, loaded.file).replaceAll("\\", "/");
  const findQuote = indexQuotes(isBuiltIn ? new Map() : own, main, (file, line) =>
    linkToLine(file, line, relative(folder, resolve(directory, file))),
  );
  return {
    findQuote,
    explain(given) {
      const found = findOwn(given, isOwn);
      const isOfOriginal = original !== undefined && isClaimOf(original, given);
      // A file may also export a built-in model, with claims that its parameters have chosen.
      const mayBeOurs = isOfOriginal || findReasons(name) !== undefined;
      const predicate = isBuiltIn || (found.file === null && mayBeOurs) ? findOurs(given, isOwn) : found;
      const isImported = !isBuiltIn && predicate.file?.startsWith(ourFolder) === true;
      const borrowed =
        isOfOriginal && given.reason === undefined ? findReasons(original)?.claims[given.name] : undefined;
      const claim = borrowed === undefined ? given : { ...given, reason: borrowed };
      const lines = quoteReason(claim.reason ?? "", findQuote);
      return { claim, predicate, lines, isImported, reasonFrom: borrowed === undefined ? undefined : original };
    },
  };
}

/** Paxos has all claims of the synod. So of two candidates, the one with fewer claims is the original. */
function findOriginal(model: Protocol["model"]): string | undefined {
  const countClaims = (name: string): number => registry[name]!.model.claims.length;
  const [first, second] = nameOriginals(model).toSorted((a, b) => countClaims(a) - countClaims(b));
  return second !== undefined && countClaims(second) === countClaims(first!) ? undefined : first;
}

/** A reason is about the premises, too. So a claim with other premises is another claim. */
function isClaimOf(algorithm: string, claim: Claim): boolean {
  const identify = ({ name, words, formula, under }: Claim): string => JSON.stringify([name, words, formula, under]);
  return registry[algorithm]!.model.claims.some((ours) => identify(ours) === identify(claim));
}

function linkToLine(file: string, line: number, path: string): string {
  const parts = path
    .split(/[\\/]/)
    .map((part) => encodeURIComponent(part).replaceAll("(", "%28").replaceAll(")", "%29"));
  return `[${escapeText(file)}, line ${line}](${parts.join("/")}#L${line})`;
}

/** The sources of this package's claims: the compiler would put a predicate on one line. */
function readOurFiles(part: "claims" | "algorithms"): ReadonlyMap<string, string> {
  const folder = join(packageRoot(), "spec", part);
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true }).map(String) : [];
  const sources = files.filter((file) => !file.endsWith(".test.ts")).sort();
  return readFiles(sources.map((file) => [`${ourFolder}${part}/${file.replaceAll("\\", "/")}`, join(folder, file)]));
}

/** A larger file is generated or bundled, and parsing it would take long. */
const mostBytes = 1_000_000;

function readFiles(files: readonly (readonly [name: string, path: string])[]): ReadonlyMap<string, string> {
  return new Map(
    files
      .filter(([, path]) => /\.[cm]?[jt]sx?$/.test(path) && !path.endsWith(".d.ts") && existsSync(path))
      .filter(([, path]) => statSync(path).size <= mostBytes)
      .map(([name, path]) => [name, readFileSync(path, "utf8")]),
  );
}
