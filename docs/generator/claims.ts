import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Claim } from "../../spec/claim.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** A claim that a module exports. */
export interface ExportedClaim {
  /** File and name of the export, as in `spec/claims/election.ts#somebodyLeads`. */
  readonly as: string;
  readonly claim: Claim;
  /** Whether the export is a function that returned the claim: then each use has a claim of its own. */
  readonly isMade: boolean;
}

/** The file and name of an export, with the path relative to the repository. */
export function exportedAs(file: string, name: string): string {
  return `${relative(root, file).replaceAll("\\", "/")}#${name}`;
}

/** The claims that the modules of spec and impl export. */
export async function exportedClaims(): Promise<readonly ExportedClaim[]> {
  const found: ExportedClaim[] = [];
  for (const file of ["spec", "impl/algorithms"].flatMap(modulesIn)) {
    const exports = (await import(pathToFileURL(file).href)) as Readonly<Record<string, unknown>>;
    for (const [name, value] of Object.entries(exports)) {
      const claim = claimIn(value);
      if (claim !== undefined) found.push({ as: exportedAs(file, name), claim, isMade: typeof value === "function" });
    }
  }
  return found;
}

function modulesIn(room: string): readonly string[] {
  return (
    readdirSync(join(root, room), { recursive: true, encoding: "utf8" })
      // The language of proofs exports no claims, and its functions must not be called.
      .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts") && !/^proof[/\\]/.test(file))
      .map((file) => join(root, room, file))
  );
}

/**
 * The claim that an export is, or that it returns when called without
 * arguments, which gives a claim with its default premises.
 */
function claimIn(value: unknown): Claim | undefined {
  if (isClaim(value)) return value;
  if (typeof value !== "function") return undefined;
  try {
    const made: unknown = value();
    return isClaim(made) ? made : undefined;
  } catch {
    return undefined; // It needs arguments, so it has no default claim.
  }
}

function isClaim(value: unknown): value is Claim {
  if (typeof value !== "object" || value === null) return false;
  const { name, words, formula, holds } = value as Partial<Record<keyof Claim, unknown>>;
  return [name, words, formula].every((part) => typeof part === "string") && typeof holds === "function";
}
