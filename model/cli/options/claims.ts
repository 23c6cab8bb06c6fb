/** Selects the claims to decide from the options. */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import { changed } from "../../catalogue/entry.ts";
import { leadersClaims, steppingDownClaims, withClaims } from "../../catalogue/leaders.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { circumstances, InputError, type Scenario, withWitnesses } from "../../checker/index.ts";
import { mostNodes } from "../../checker/semantics/check-scenario.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { insteadOf, plainName } from "../../output/text/words.ts";
import type { Subject } from "../load/subject.ts";

/**
 * The names of the claims that were selected.
 *
 * @throws InputError if there is no such claim
 */
export function claimsFrom(
  given: { readonly claim: readonly string[]; readonly claimed: boolean },
  algorithm: string,
  all: readonly Claim[],
  scenario: Scenario,
): readonly string[] {
  const known = withWitnesses(all);
  const named = given.claim.map((typed) => {
    const claim =
      known.find(({ name }) => name === typed) ??
      known.find(({ name }) => plainName(name) === plainName(typed)) ??
      // The name as the report shows it.
      known.find(({ name, kind }) => plainName(claimInWords(name, kind)) === plainName(typed));
    if (claim !== undefined) return claim;
    const names = known.map(({ name }) => name);
    throw new InputError(
      "claim-unknown",
      `check: ${algorithm} has no claim “${typed}”\n${insteadOf(typed, names, `claims of ${algorithm}`)}`,
    );
  });
  const wanted = named.length > 0 ? named : all;
  return wanted.filter((claim) => !given.claimed || isClaimed(claim, circumstances(scenario))).map(({ name }) => name);
}

/** The option `--recovers`. */
export const recoveryOptions = {
  recovers: {
    takes: "flag",
    words:
      "Decide whether one process leads again after the last fault, and of the other claims only those that --claim names",
  },
} as const;

/** The claims that can be decided for every protocol. The crisis matrix uses them. */
const commonClaims: readonly Claim[] = [...recoveryClaims(), ...leadersClaims(), ...steppingDownClaims(mostNodes)];

/** An algorithm with the claims of the crisis matrix added to its own. */
export function withRecoveryClaims(subject: Subject): Subject {
  return { ...subject, model: changed(subject.model, { claims: withClaims(subject.model, commonClaims) }) };
}

/** The first option that selects one of these added claims, if the model itself does not have it. */
export function commonClaimAsked(
  { claim, recovers }: { readonly claim: readonly string[]; readonly recovers: boolean },
  { model }: Subject,
): string | undefined {
  if (recovers) return "--recovers";
  const own = new Set(withWitnesses(model.claims).map(({ name }) => plainName(name)));
  const common = new Set(commonClaims.map(({ name }) => plainName(name)));
  const asked = claim.map(plainName).find((name) => !own.has(name) && common.has(name));
  return asked === undefined ? undefined : `--claim ${asked}`;
}

/**
 * The names of the selected claims: the named ones and, with `--recovers`, those about recovery.
 *
 * @throws InputError if there is no such claim
 */
export function claimsAndRecoveries(
  given: { readonly claim: readonly string[]; readonly claimed: boolean; readonly recovers: boolean },
  { name, model }: Subject,
  scenario: Scenario,
): readonly string[] {
  const own = given.recovers && given.claim.length === 0 ? [] : claimsFrom(given, name, model.claims, scenario);
  return given.recovers ? [...new Set([...own, ...recoveryClaims().map((claim) => claim.name)])] : own;
}
