/**
 * Refuses a claim of a built-in algorithm if its answer depends on a name that a copy of that algorithm has changed.
 *
 * A field is *missing* from an object if the original has it in every object of that variant, and a walk of the copy has
 * not seen it in any variant. So a copy may make a field optional, or drop it from some roles. A claim gets copies of its
 * arguments, in which a missing field throws when it is read.
 *
 * A text, such as a role or the type of a message, is *replaced* if only the original has it, and only the copy has
 * another text in the same place, in an object with those fields. A claim is asked again with the original text, and must
 * give the same answer.
 *
 * **Example.** A copy of Raft calls its vote `voted`. The history variable `votes` reads `votedFor`, so “one vote per term”
 * is refused. “One leader per epoch” reads only `leadership`, and is checked as usual.
 */
import { canonical } from "../../checker/index.ts";
import { ProtocolError } from "../../checker/util/errors.ts";
import type { Caller } from "../process/calls.ts";
import { copyObjects, type Fields, nameField, type Shapes } from "./shapes.ts";

/** A text of the original, and the one that a copy seems to have in its place. */
interface Replacement {
  /** Such as `state.role`. */
  readonly place: string;
  readonly original: string;
  readonly copy: string;
}

/** A claim or a history variable, and the values that it has got. It may compare these by identity. */
interface Reading {
  readonly reader: string;
  readonly trapped: WeakMap<object, unknown>;
  /** If it is set, these values have the original text. */
  readonly undone?: Replacement;
}

/** The keys under which a world, a view or a step has values of the protocol. Each also begins their path. */
const ofProtocol: readonly unknown[] = ["state", "durable", "message", "request"];

/** The keys that lead to those. */
const containers: readonly unknown[] = ["processes", "inbox", "event", "effects"];

export class NameChanges {
  /** How often a field is missing from the examples of the copy. */
  readonly count: number;
  readonly #original: Shapes;
  readonly #copy: Shapes;
  readonly #replacements: readonly Replacement[];

  constructor(original: Shapes, copy: Shapes) {
    this.#original = original;
    this.#copy = copy;
    this.count = [...copy].flatMap(([object, path]) => this.#list(object, path)).length;
    this.#replacements = listReplacements(original, copy);
  }

  /**
   * Guards the calls of one claim or history variable.
   *
   * @param firstView - the position of the first argument that has values of the protocol
   */
  guard(reader: string, firstView: number): Caller {
    if (this.count === 0 && this.#replacements.length === 0) return (call, given) => call(given);
    const asItIs: Reading = { reader, trapped: new WeakMap() };
    const others = this.#replacements.map((undone) => ({ reader, trapped: new WeakMap(), undone }));
    return (call, given) => {
      const ask = (reading: Reading): unknown =>
        call(given.map((value, i) => (i < firstView ? value : this.#trap(value, reading))));
      const answer = ask(asItIs);
      const differing = others.find((reading) => canonical([ask(reading)]) !== canonical([answer]));
      if (differing === undefined) return answer;
      const { place, original, copy } = differing.undone;
      return this.#refuse(reader, `looks for “${original}” in ${place}`, `“${copy}” in its place`, "Restore that text");
    };
  }

  /** An argument of a predicate, or a part of one. The checker records what is read, so a part is read only on demand. */
  #trap(value: unknown, reading: Reading): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#trap(item, reading));
    return remember(value, reading, (object) => {
      const read = (key: string): unknown => {
        const part: unknown = Reflect.get(object, key);
        if (ofProtocol.includes(key)) return this.#trapData(part, key, reading);
        return containers.includes(key) ? this.#trap(part, reading) : part;
      };
      const getters = Object.keys(object).map((key) => [key, { get: () => read(key), enumerable: true }]);
      return Object.defineProperties({}, Object.fromEntries(getters));
    });
  }

  #trapData(value: unknown, root: string, reading: Reading): unknown {
    const { reader, undone } = reading;
    const addTraps = (object: Fields, path: string): void => {
      for (const [field, text] of Object.entries(object))
        if (text === undone?.copy && nameField(path, field) === undone?.place)
          Reflect.set(object, field, undone.original);
      for (const field of this.#list(object, path)) {
        const get = (): never =>
          this.#refuse(reader, `reads ${path}.${field}`, "no such field", "Give the field its original name");
        Object.defineProperty(object, field, { get });
      }
    };
    return remember(value, reading, (object) => copyObjects(object, root, addTraps));
  }

  #list(object: Fields, path: string): readonly string[] {
    const required = this.#original.listRequired(object, path);
    return required.filter((field) => !(field in object) && !this.#copy.has(path, field));
  }

  #refuse(reader: string, use: string, difference: string, remedy: string): never {
    throw new ProtocolError(
      "claim-field",
      `${reader} of ${this.#original.name} ${use}, and ${this.#copy.name} has ${difference}\n  ${remedy}, or replace the claims that read it with your own.`,
    );
  }
}

function listReplacements(original: Shapes, copy: Shapes): readonly Replacement[] {
  const lost = original.listTextsNotIn(copy);
  return copy
    .listTextsNotIn(original)
    .flatMap(({ place, text, example }) =>
      lost
        .filter((one) => one.place === place && Object.keys(one.example).every((field) => field in example))
        .map((one) => ({ place, original: one.text, copy: text })),
    );
}

function remember(value: unknown, { trapped }: Reading, make: (object: object) => unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (!trapped.has(value)) trapped.set(value, make(value));
  return trapped.get(value);
}
