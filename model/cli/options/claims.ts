/** Selects the claims to decide from the options. */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { findMeant } from "../../../spec/spelling.ts";
import { findTitle } from "../../../spec/titles.ts";
import { changed } from "../../catalogue/entry.ts";
import { leadersClaims, steppingDownClaims, withClaims } from "../../catalogue/leaders.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { isPartlyPromised } from "../../checker/decide/index.ts";
import { circumstances, InputError, type Scenario, withWitnesses } from "../../checker/index.ts";
import { mostNodes } from "../../checker/semantics/check-scenario.ts";
import { isSameClaim } from "../../checker/semantics/same-claim.ts";
import { claimAliases, findAliased } from "../../output/text/aliases.ts";
import { findClaims, writeClaimOption } from "../../output/text/claim-names.ts";
import { insteadOf, listed } from "../../output/text/words.ts";
import type { Subject } from "../load/subject.ts";

/**
 * The names of the claims that were selected.
 *
 * @param own - those among `all` that the model itself has
 * @throws InputError if there is no such claim, or a name fits several
 */
export function claimsFrom(
  given: { readonly claim: readonly string[]; readonly claimed: boolean },
  algorithm: string,
  model: Pick<Model, "claims" | "store">,
  scenario: Scenario,
  own: readonly Claim[] = model.claims,
): readonly string[] {
  const known = withWitnesses(model.claims);
  const named = given.claim.map((typed) => {
    const found = findAmong(typed, own, model.claims);
    if (found.length === 1) return found[0]!;
    if (found.length > 1) {
      const options = found.map(({ name }) => writeClaimOption(name, known));
      throw new InputError(
        "claim-ambiguous",
        `check: “${typed}” fits ${found.length} claims of ${algorithm}\nGive the full name: ${listed(options, "or")}`,
      );
    }
    const names = known.map((claim) => findTitle(claim) ?? claim.name);
    // A slip in a name that has a title.
    const near =
      findMeant(typed, names) === undefined
        ? findMeant(
            typed,
            known.map(({ name }) => name),
          )
        : undefined;
    const remedy = near === undefined ? insteadOf(typed, names, `claims of ${algorithm}`) : `Did you mean "${near}"?`;
    const meant = findAliased(typed, claimAliases);
    const cause = `${algorithm} has no claim “${typed}”${meant === undefined ? "" : `, which means “${meant}”`}`;
    const recovery = /recover|live/i.test(typed)
      ? "\nTo check that a leader returns after a fault, use --recovers."
      : "";
    throw new InputError("claim-unknown", `check: ${cause}\n${remedy}${recovery}`);
  });
  const wanted = named.length > 0 ? named : model.claims;
  const isPromised = (claim: Claim): boolean =>
    isClaimed(claim, circumstances(scenario, model)) || isPartlyPromised(claim, scenario, model);
  return wanted.filter((claim) => !given.claimed || isPromised(claim)).map(({ name }) => name);
}

/** The claims and witnesses that a typed name fits, after built-in claims were added to the model's own. */
function findAmong(typed: string, own: readonly Claim[], all: readonly Claim[]): readonly Claim[] {
  const ofModel = withWitnesses(own);
  const added = withWitnesses(all).filter(({ name }) => !ofModel.some((claim) => claim.name === name));
  return findClaims(typed, ofModel, added);
}

/** The option `--recovers`. */
export const recoveryOptions = {
  recovers: {
    takes: "flag",
    words:
      "Decide whether one process leads again after the last fault, in an epoch that your data accepts, and of the other claims only those that --claim names",
  },
} as const;

/**
 * The claims of `--recovers`. One that the model has is taken from there, with its premises and its fairness. If the
 * model has a different claim of that name, the built-in one gets another name.
 */
export function listRecoveryClaims({ claims }: Pick<Model, "claims">, nodes: number): readonly Claim[] {
  const own = withWitnesses(claims);
  return [...recoveryClaims(), ...steppingDownClaims(nodes)].map((claim) => {
    const namesake = own.find(({ name }) => name === claim.name);
    if (namesake === undefined) return claim;
    return isSameClaim(namesake, claim) ? namesake : { ...claim, name: `${claim.name} (built in)` };
  });
}

/** An algorithm with the claims of the crisis matrix added to its own. */
export function withRecoveryClaims(subject: Subject): Subject {
  const { model } = subject;
  const claims = withClaims(model, [...listRecoveryClaims(model, mostNodes), ...leadersClaims()]);
  return { ...subject, model: changed(model, { claims }) };
}

/**
 * A built-in algorithm with those of the named claims that only its further scenarios have. Its page shows them, too.
 * If there are none, the result is `subject` itself.
 */
export async function withFurtherClaims(subject: Subject, names: readonly string[]): Promise<Subject> {
  const { model } = subject;
  if (!subject.isBuiltIn) return subject;
  const known = withWitnesses(model.claims);
  const missing = names.filter((typed) => findClaims(typed, known).length === 0);
  if (missing.length === 0) return subject;
  // Most calls do not need the catalogue, and need not wait for it.
  const { catalogue } = await import("../../catalogue/index.ts");
  const all = catalogue.flatMap((entry) => (entry.algorithm === subject.name ? withWitnesses(entry.model.claims) : []));
  const further = new Set(missing.flatMap((typed) => findClaims(typed, all)[0] ?? []));
  return further.size === 0
    ? subject
    : { ...subject, model: changed(model, { claims: [...model.claims, ...further] }) };
}

/** The first option that selects one of these added claims, if the model itself does not have it. */
export function commonClaimAsked(
  { claim, recovers }: { readonly claim: readonly string[]; readonly recovers: boolean },
  subject: Subject,
): string | undefined {
  if (recovers) return "--recovers";
  if (claim.length === 0) return undefined;
  const own = withWitnesses(subject.model.claims);
  const all = withRecoveryClaims(subject).model.claims;
  const asked = claim
    .flatMap((typed) => findAmong(typed, own, all))
    .find((found) => all.includes(found) && !own.some(({ name }) => name === found.name));
  return asked && writeClaimOption(asked.name, all);
}

/**
 * The names of the selected claims: the named ones and, with `--recovers`, those about recovery.
 *
 * @param asked - the model without the added claims
 * @throws InputError if there is no such claim
 */
export function claimsAndRecoveries(
  given: { readonly claim: readonly string[]; readonly claimed: boolean; readonly recovers: boolean },
  { name, model }: Subject,
  scenario: Scenario,
  asked: Model,
): readonly string[] {
  const skipsOwn = given.recovers && given.claim.length === 0;
  const own = skipsOwn ? [] : claimsFrom(given, name, model, scenario, asked.claims);
  const added = given.recovers ? listRecoveryClaims(asked, scenario.nodes) : [];
  return [...new Set([...own, ...added.map((claim) => claim.name)])];
}

/** The names of a user's claims that `--claimed` has left out. */
export function listLeftOut(
  given: { readonly claim: readonly string[]; readonly recovers: boolean },
  { name, model, isBuiltIn }: Subject,
  scenario: Scenario,
  selected: readonly string[],
  asked: Model,
): readonly string[] {
  if (isBuiltIn || (given.recovers && given.claim.length === 0)) return [];
  const wanted = claimsFrom({ ...given, claimed: false }, name, model, scenario, asked.claims);
  return wanted.filter((claim) => !selected.includes(claim));
}
