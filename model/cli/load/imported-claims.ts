/**
 * Guards the claims that a copy imports from a built-in algorithm. They know only the names of the original, and mostly
 * hold if the copy uses other names. `name-changes.ts` finds these changes.
 *
 * The comparison runs at the first call of an imported claim. If no name has changed, the claims then run as usual.
 */

import type { Claim } from "../../../spec/claim.ts";
import { logClaims } from "../../../spec/claims/log/log-claims.ts";
import type { Model } from "../../../spec/model.ts";
import { fillParameters } from "../../../spec/parameters.ts";
import { type BuiltIn, registry } from "../../catalogue/registry.ts";
import type { Caller, Guard } from "../process/calls.ts";
import { NameChanges } from "./name-changes.ts";
import { type Fields, Shapes } from "./shapes.ts";

/** The guard for the claims that a model has from a built-in algorithm; `undefined` if it has none. */
export function guardImportedClaims(model: Model): Guard | undefined {
  const originals = listOriginals(model);
  if (originals.length === 0) return undefined;
  let changes: NameChanges | undefined;
  return (part, reader, noted) => {
    if (!originals.some(({ parts }) => parts.has(identify(part)))) return undefined;
    // The first argument of a history variable is its own value.
    const firstView = "kind" in part ? 0 : 1;
    let caller: Caller | undefined;
    return (call, given) => {
      caller ??= (changes ??= compareWithNearest(noted(), originals)).guard(reader, firstView);
      return caller(call, given);
    };
  };
}

/**
 * A sentence for each switch that is on in the original, and that the copy no longer has. Such a switch can choose the
 * claims while the file loads, before any guard runs.
 */
export function listLostSwitches(model: Model): readonly string[] {
  const originals = listOriginals(model).map((original) => original.model);
  const filled = Object(fillParameters(model.protocol, model.parameters ?? null));
  const own = identifyParts(model.claims);
  const hasAllClaims = originals.some(({ claims }) => [...identifyParts(claims)].every((part) => own.has(part)));
  // A switch that is only left out has its default. That does no harm unless a claim is missing.
  const isMissing = (name: string): boolean => !(name in Object(model.parameters)) && !(name in filled && hasAllClaims);
  const isLost = (name: string): boolean =>
    isMissing(name) && originals.every(({ parameters }) => (parameters as Fields)?.[name] === true);
  return Object.keys(originals[0]?.parameters ?? {})
    .filter(isLost)
    .map(
      (name) =>
        `the switch “${name}” of ${originals[0]!.protocol.name}. An imported claim that depends on it takes it for off, and is then weaker or left out. Keep it among the parameters.`,
    );
}

/** The names of the built-in algorithms that a model may be a copy of. */
export function nameOriginals(model: Model): readonly string[] {
  const originals = listOriginals(model).map((original) => original.model);
  return Object.keys(registry).filter((name) => originals.includes(registry[name]!.model));
}

/** A built-in algorithm, with its claims, witnesses and history variables. */
interface Original extends Pick<BuiltIn, "model" | "family"> {
  readonly parts: ReadonlySet<string>;
}

/** A user's file has its own instance of our modules, so texts must tell which part it has imported. */
function identify(part: Claim | NonNullable<Claim["history"]>): string {
  return JSON.stringify([part.name, part.words, "formula" in part && part.formula]);
}

function identifyParts(claims: readonly Claim[]): ReadonlySet<string> {
  const all = claims.flatMap((claim) => (claim.witness === undefined ? [claim] : [claim, claim.witness]));
  return new Set(
    all.flatMap((claim) => (claim.history === undefined ? [claim] : [claim, claim.history])).map(identify),
  );
}

/** The algorithms that have the most parts of a model, if it has one that is not meant for any protocol. */
function listOriginals({ claims }: Model): readonly Original[] {
  const all = Object.values(registry).map(({ model, family }) => ({
    model,
    family,
    parts: identifyParts(model.claims),
  }));
  const listOwners = (part: string): readonly Original[] => all.filter(({ parts }) => parts.has(part));
  // These read a state through the user's own function.
  const ofAnyLog = identifyParts(logClaims((state) => state as never));
  const isOfOneFamily = (part: string): boolean => new Set(listOwners(part).map(({ family }) => family)).size === 1;
  const given = [...identifyParts(claims)];
  const owners = [...new Set(given.filter((part) => isOfOneFamily(part) && !ofAnyLog.has(part)).flatMap(listOwners))];
  const countShared = ({ parts }: Original): number => given.filter((part) => parts.has(part)).length;
  const most = Math.max(...owners.map(countShared));
  return owners.filter((owner) => countShared(owner) === most);
}

/** Paxos has the claims of the synod, and other states. So the fields decide between such originals. */
function compareWithNearest(model: Model, originals: readonly Original[]): NameChanges {
  const copy = new Shapes(model);
  const comparisons = originals.map((original) => new NameChanges(new Shapes(original.model), copy));
  return comparisons.reduce((nearest, next) => (next.count < nearest.count ? next : nearest));
}
