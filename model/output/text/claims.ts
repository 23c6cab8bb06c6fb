/** The names of claims in reports. */
import { findTitle } from "../../../spec/titles.ts";
import type { Verdict } from "../../checker/index.ts";
import { counted } from "./words.ts";

/**
 * The name of a claim where no title may replace it, as in JUnit.
 *
 * @remarks
 * The name of a `never` claim says what must not happen. Without this prefix, *holds* would mean the opposite.
 */
export function claimInWords(name: string, kind: string | undefined): string {
  return kind === "never" ? `never: ${name}` : name;
}

/** What is needed of a claim. Its witness can be named, too. */
export interface NamedClaim {
  readonly name: string;
  readonly kind?: string;
  readonly witness?: NamedClaim | undefined;
}

/** What reports and pages call a claim: its title, or else its name. */
export function nameClaim(claim: NamedClaim): string {
  return findTitle(claim) ?? claimInWords(claim.name, claim.kind);
}

/** The same for the claim of a result. */
export function nameVerdict({ claim, kind, title }: Pick<Verdict, "claim" | "kind" | "title">): string {
  return title ?? claimInWords(claim, kind);
}

/** The same for the claim or the witness of this name. If there is none, the result is the name. */
export function nameAmong(name: string, claims: readonly NamedClaim[]): string {
  const witnesses = claims.flatMap(({ witness }) => witness ?? []);
  return nameClaim([...claims, ...witnesses].find((claim) => claim.name === name) ?? { name });
}

/** What a long run shows. It is a walk, or a loop that only lacks a declaration. */
export function describeLongRun({ trace, steps }: NonNullable<Verdict["longWalk"]>): string {
  return trace.repeatsFrom === undefined
    ? `A fair run of ${counted(steps, "step")} did not meet the claim. Its first ${trace.steps.length} have all its faults. It could still do so later, so this is no verdict.`
    : "A loop that does not meet the claim was replayed many times. It could still end at a wider gap between epochs.";
}
