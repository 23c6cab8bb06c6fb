/** Finds, for each function of a model, the same function in the tracked copy: its twin. */
import type { Claim } from "../../../spec/claim.ts";
import { findLemma } from "../../../spec/lemmas.ts";
import type { Model } from "../../../spec/model.ts";
import { encodeProtocol } from "../../../spec/plain-state.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Functions } from "../calls.ts";

type Twin = (...given: unknown[]) => unknown;

/**
 * @param exports - those of the tracked copy, in one of the forms that `modelIn` of the command line accepts
 * @param model - what the command line has made of the same exports
 * @throws Error if the two do not have the same parts
 */
export function findTwins(exports: unknown, model: Model): Functions {
  const { default: main, ...named } = exports as Exports;
  const isWhole = main !== undefined && "protocol" in main;
  const parts = isWhole ? main : named;
  const { plainState, claims = named.claims ?? [] } = parts;
  const protocol = (isWhole || typeof main?.step !== "function" ? (parts.protocol ?? exports) : main) as Protocol;
  if (protocol.name !== model.protocol.name) throw new Error("it then exports another protocol");
  const twins = new Map<object, Twin>();
  const pair = (original: object | undefined, owner: object | undefined, key: string): void => {
    const known = Reflect.get(original ?? {}, key) as object | undefined;
    const twin: Twin = (...given) => Reflect.apply(Reflect.get(owner!, key) as Twin, owner, given);
    if (known !== undefined) twins.set(known, twin);
  };
  const pairClaims = (original: Claim, twin: Claim | undefined): void => {
    if (twin?.name !== original.name) throw new Error("it then exports other claims");
    pair(original, twin, "holds");
    pair(original, twin, "calls");
    pair(findLemma(original), findLemma(twin), "holds");
    pair(original.history, twin.history, "next");
    if (original.witness !== undefined) pairClaims(original.witness, twin.witness);
  };
  for (const [i, claim] of model.claims.entries()) pairClaims(claim, claims[i]);
  return {
    protocol: plainState === undefined ? protocol : encodeProtocol(protocol, plainState),
    model: parts,
    decode: (data) => (plainState === undefined ? data : plainState.decode(data)),
    findTwin: (original) => twins.get(original),
  };
}

type Exports = Partial<Model> & { readonly default?: Partial<Model & Protocol> };
