/** Finds the claims that a file has written, but not into the list of its model. A check without them could pass. */
import type { Model } from "../../../spec/model.ts";
import { InputError, withWitnesses } from "../../checker/index.ts";
import type { Exports } from "./compile.ts";

/**
 * A file may export further claims for its tests. Anywhere else, a claim that the model lacks is a slip.
 *
 * @returns a sentence for each export with such claims
 * @throws InputError `key-unknown` for a slip, and if the exports have all claims of the file
 */
export function listLostClaims(exports: Exports, model: Model, path: string): readonly string[] {
  const names = withWitnesses(model.claims).map(({ name }) => name);
  const isLost = (value: unknown): boolean => isClaim(value) && !names.includes(value.name);
  const listKeys = (owner: object): readonly string[] =>
    Object.entries(Object.getOwnPropertyDescriptors(owner))
      .filter(([, { value }]) => [value].flat().some(isLost))
      .map(([key]) => key);
  const exported = listKeys(exports);
  const [misplaced] = [
    ...listKeys(model.protocol).map((key) => `the key ${key} of the protocol`),
    ...listKeys(model).map((key) => `the key ${key} of the model`),
    ...(model.claims.length === 0 ? exported.map((name) => `the export ${name}`) : []),
  ];
  if (misplaced !== undefined) {
    throw new InputError(
      "key-unknown",
      `${path}: ${misplaced} has a claim that would not be checked\nPut it into the list beside the protocol: export default { protocol, claims: [...] }.`,
    );
  }
  return exported.map((name) =>
    Array.isArray(exports[name])
      ? `The exported list ${name} has claims that are not among those of the model.`
      : `The exported claim ${name} is not among the claims of the model.`,
  );
}

function isClaim(value: unknown): value is { readonly name: string } {
  return typeof value === "object" && value !== null && "holds" in value && typeof value.holds === "function";
}
