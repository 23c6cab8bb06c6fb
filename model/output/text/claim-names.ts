/**
 * How a command names a claim, and which claim a typed name means. The short name of `leaders >= 1` is `leaders-1`, and
 * so is that of `leaders <= 1`. So a short name is only a convenience: the full name is what identifies a claim.
 */

import { findTitle } from "../../../spec/titles.ts";
import { claimAliases, findAliased } from "./aliases.ts";
import { claimInWords, type NamedClaim } from "./claims.ts";
import { quoted } from "./shell.ts";
import { plainName, printable } from "./words.ts";

export type { NamedClaim };

/** The name, and the name as a report shows it. */
function listSpellings({ name, kind }: NamedClaim): readonly string[] {
  return [name, claimInWords(name, kind)];
}

/**
 * The claims that a typed name fits best; more than one if it is ambiguous. A full name fits better than a short one.
 * A title or an alias counts only if no name fits, so it never hides a claim of a user.
 *
 * @param added - built-in claims that are added to the model's. A short name means one of them only if it fits no other
 */
export function findClaims<C extends NamedClaim>(typed: string, own: readonly C[], added: readonly C[] = []): C[] {
  const short = plainName(typed);
  const hasShortName = (words: string): boolean => short !== "" && plainName(words) === short;
  const all = [...own, ...added];
  const fits = [
    all.filter(({ name }) => name === typed),
    // A report escapes control characters.
    all.filter(({ name }) => printable(name) === typed),
    all.filter((claim) => listSpellings(claim).map(printable).includes(typed)),
    ...[own, added].flatMap((claims) => [
      claims.filter(({ name }) => hasShortName(name)),
      claims.filter((claim) => listSpellings(claim).some(hasShortName)),
    ]),
    all.filter((claim) => hasShortName(findTitle(claim) ?? "")),
    all.filter(({ name }) => name === findAliased(short, claimAliases)),
  ];
  return fits.find((claims) => claims.length > 0) ?? [];
}

/**
 * The arguments of `check` that select exactly this claim: with its short name, unless that also fits another claim.
 *
 * @param claims - all claims of the model that the command loads, also those that were not checked
 */
export function listClaimArguments(name: string, claims: readonly NamedClaim[]): readonly string[] {
  const short = plainName(name);
  const others = claims.flatMap((claim) => [claim, claim.witness ?? claim]).filter((claim) => claim.name !== name);
  const isClear = short !== "" && findClaims(short, others).length === 0;
  if (isClear) return ["--claim", short];
  // Such a value would be taken for an option.
  return name.startsWith("-") ? [`--claim=${name}`] : ["--claim", name];
}

/** The same, as text for a shell. */
export function writeClaimOption(name: string, claims: readonly NamedClaim[]): string {
  return listClaimArguments(name, claims).map(quoted).join(" ");
}
