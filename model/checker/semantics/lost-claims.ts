/** Refuses the claims that a user has written, but not into the list of the model. A check without them could pass. */
import { isPlainObject } from "../../../spec/values.ts";
import { InputError, shown } from "../util/errors.ts";

/** The part of a claim that tells it from other values. */
interface Written {
  readonly name?: unknown;
  readonly witness?: Written;
}

/**
 * Looks for a claim, or a list or table of claims, among the keys of a model, of its protocol, and of the exports.
 *
 * @param model - as its author has given it. A copy with only some of its claims would be refused
 * @param where - the file or the function, for the message
 * @throws InputError `key-unknown` if one of these claims is not among the `claims` of the model
 */
export function refuseLostClaims(model: object, where: string, exports: object = {}): void {
  const { protocol, claims } = model as { readonly protocol: object; readonly claims: readonly Written[] };
  const names = claims.flatMap(({ name, witness }) => [name, witness?.name]);
  const owners = [
    [protocol, "the protocol's key"],
    [model, "the model's key"],
    [exports, "the export"],
  ] as const;
  for (const [owner, words] of owners) {
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      const lost = listClaims(value).find(({ name }) => !names.includes(name));
      if (lost === undefined) continue;
      throw new InputError(
        "key-unknown",
        `${where}: ${words} ${key} has the claim ${shown(lost.name)}, which would not be checked\nAdd it to the claims of the model, as in { protocol, claims: [...] }, or move it to another file.`,
      );
    }
  }
}

function listClaims(value: unknown): readonly Written[] {
  // A file may export several models, each with its own claims.
  const isCollection = Array.isArray(value) || (isObject(value) && isPlainObject(value) && !("protocol" in value));
  const parts = isCollection && !isClaim(value) ? Object.values(value).flat() : [value];
  return parts.filter(isClaim);
}

function isClaim(value: unknown): value is Written {
  return isObject(value) && "kind" in value && "holds" in value && typeof value.holds === "function";
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
