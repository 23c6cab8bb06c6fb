/**
 * Refuses a claim of a built-in algorithm when it reads a field that a copy of that algorithm no longer has.
 *
 * Such a claim reads `undefined` in every state, and so mostly holds. A field is *missing* from an object if both are true:
 *
 * - The original has it in every object of that variant, for example in every candidate.
 * - A walk of the copy has not seen it in any variant. So a copy may make a field optional, or drop it from some roles.
 *
 * The walks run at the first call of an imported claim. If no field is missing, the claims then get their usual arguments.
 * Otherwise the imported claims and history variables get copies, in which a missing field throws when it is read.
 *
 * **Example.** A copy of Raft calls its vote `voted`. The history variable `votes` reads `votedFor`, so “one vote per term”
 * is refused. “One leader per epoch” reads only `leadership`, and is checked as usual.
 */
import type { Claim } from "../../../spec/claim.ts";
import { logClaims } from "../../../spec/claims/log/log-claims.ts";
import type { Model } from "../../../spec/model.ts";
import { type BuiltIn, registry } from "../../catalogue/registry.ts";
import { ProtocolError } from "../../checker/util/errors.ts";
import type { Guard } from "../process/calls.ts";
import { copyObjects, type Fields, Shapes } from "./shapes.ts";

/** The guard for the claims that a model has from a built-in algorithm; `undefined` if it has none. */
export function guardImportedClaims(model: Model): Guard | undefined {
  const originals = listOriginals(model);
  if (originals.length === 0) return undefined;
  let missing: MissingFields | undefined;
  return (part, reader, noted) => {
    if (!originals.some(({ parts }) => parts.has(identify(part)))) return undefined;
    const reading = { reader, trapped: new WeakMap<object, unknown>() };
    // The first argument of a history variable is its own value.
    const firstView = "kind" in part ? 0 : 1;
    return (given) => {
      const known = (missing ??= compareWithNearest(noted(), originals));
      if (known.count === 0) return given;
      return given.map((value, i) => (i < firstView ? value : known.trap(value, reading)));
    };
  };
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
function compareWithNearest(model: Model, originals: readonly Original[]): MissingFields {
  const copy = new Shapes(model);
  const comparisons = originals.map((original) => new MissingFields(new Shapes(original.model), copy));
  return comparisons.reduce((nearest, next) => (next.count < nearest.count ? next : nearest));
}

/** A claim or a history variable, and the values that it has got. It may compare these by identity. */
interface Reading {
  readonly reader: string;
  readonly trapped: WeakMap<object, unknown>;
}

/** The keys under which a world, a view or a step has values of the protocol. Each also begins their path. */
const ofProtocol: readonly unknown[] = ["state", "durable", "message", "request"];

/** The keys that lead to those. */
const containers: readonly unknown[] = ["processes", "inbox", "event", "effects"];

class MissingFields {
  /** How often a field is missing from the examples of the copy. */
  readonly count: number;
  readonly #original: Shapes;
  readonly #copy: Shapes;

  constructor(original: Shapes, copy: Shapes) {
    this.#original = original;
    this.#copy = copy;
    this.count = [...copy].flatMap(([object, path]) => this.#list(object, path)).length;
  }

  /** An argument of a predicate, or a part of one. The checker records what is read, so a part is read only on demand. */
  trap(value: unknown, reading: Reading): unknown {
    if (Array.isArray(value)) return value.map((item) => this.trap(item, reading));
    return remember(value, reading, (object) => {
      const read = (key: string): unknown => {
        const part: unknown = Reflect.get(object, key);
        if (ofProtocol.includes(key)) return this.#trapData(part, key, reading);
        return containers.includes(key) ? this.trap(part, reading) : part;
      };
      const getters = Object.keys(object).map((key) => [key, { get: () => read(key), enumerable: true }]);
      return Object.defineProperties({}, Object.fromEntries(getters));
    });
  }

  #trapData(value: unknown, root: string, reading: Reading): unknown {
    const addTraps = (object: Fields, path: string): void => {
      for (const field of this.#list(object, path))
        Object.defineProperty(object, field, { get: () => this.#refuse(reading.reader, `${path}.${field}`) });
    };
    return remember(value, reading, (object) => copyObjects(object, root, addTraps));
  }

  #list(object: Fields, path: string): readonly string[] {
    const required = this.#original.listRequired(object, path);
    return required.filter((field) => !(field in object) && !this.#copy.has(path, field));
  }

  #refuse(reader: string, field: string): never {
    throw new ProtocolError(
      "claim-field",
      `${reader} of ${this.#original.name} reads ${field}, and ${this.#copy.name} has no such field\n  Give the field its original name, or replace the claims that read it with your own.`,
    );
  }
}

function remember(value: unknown, { trapped }: Reading, make: (object: object) => unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (!trapped.has(value)) trapped.set(value, make(value));
  return trapped.get(value);
}
