/** The names of claims in reports. */
import type { Verdict } from "../../checker/index.ts";
import { counted } from "./words.ts";

/**
 * The name of a claim as it is shown beside its verdict.
 *
 * @remarks
 * The name of a `never` claim says what must not happen. Without this prefix, *holds* would mean the opposite.
 */
export function claimInWords(name: string, kind: string | undefined): string {
  return kind === "never" ? `never: ${name}` : name;
}

/** What a long run shows. It is a walk, or a loop that only lacks a declaration. */
export function describeLongRun({ trace, steps }: NonNullable<Verdict["longWalk"]>): string {
  return trace.repeatsFrom === undefined
    ? `A fair run of ${counted(steps, "step")} did not meet the claim. Its first ${trace.steps.length} have all its faults. It could still do so later, so this is no verdict.`
    : "A loop that does not meet the claim was replayed many times. It could still end at a wider gap between epochs.";
}
