/**
 * Which fields and texts the states, disks, messages and requests of a protocol have, as walks through its elections show them.
 *
 * An object is known by its *path*, such as `state.log`. Each type of message has its own path, such as `message(Vote)`.
 * The items of a list share one, and so do the values under the numbers of processes.
 */
import type { Model } from "../../../spec/model.ts";
import { calmScenario, InputError } from "../../checker/index.ts";
import { checkModel, configurationsOf } from "../../checker/semantics/check-model.ts";
import { walkThroughElections } from "../../tracker/walk.ts";

/** An object of plain data. */
export type Fields = Readonly<Record<string, unknown>>;

/** A text in a field, such as `"leader"` in `state.role`, and an object that has it. */
export interface FoundText {
  readonly place: string;
  readonly text: string;
  readonly example: Fields;
}

export class Shapes {
  /** That of the protocol. */
  readonly name: string;
  /** By path: one object for each combination of keys and texts. */
  readonly #examples = new Map<string, Map<string, Fields>>();
  /** By place and text. */
  readonly #texts = new Map<string, FoundText>();

  constructor(model: Model) {
    this.name = model.protocol.name;
    for (const parameters of listParameters(model)) {
      try {
        this.#walk(checkModel(model, this.name), parameters);
      } catch (error) {
        // The model may refuse these parameters, or three processes.
        if (!(error instanceof InputError)) throw error;
      }
    }
  }

  /** Each example with its path. */
  *[Symbol.iterator](): Generator<readonly [object: Fields, path: string], void> {
    for (const [path, examples] of this.#examples) for (const object of examples.values()) yield [object, path];
  }

  /** Whether any object at a path has a field. */
  has(path: string, field: string): boolean {
    return this.#listAt(path).some((example) => field in example);
  }

  /**
   * The fields that all objects of the same variant have. Texts, such as a role, tell variants apart. An unknown variant
   * gets the fields that all variants have.
   */
  listRequired(object: Fields, path: string): readonly string[] {
    const all = this.#listAt(path);
    const alike = all.filter((example) => listTexts(object).every(([key, text]) => (example[key] ?? text) === text));
    const [first = {}, ...others] = alike.length > 0 ? alike : all;
    return Object.keys(first).filter((key) => !isNumber(key) && others.every((other) => key in other));
  }

  /** The texts that another protocol never has in the same place. */
  listTextsNotIn(other: Shapes): readonly FoundText[] {
    return [...this.#texts].flatMap(([key, found]) => (other.#texts.has(key) ? [] : [found]));
  }

  #listAt(path: string): readonly Fields[] {
    return [...(this.#examples.get(path)?.values() ?? [])];
  }

  #walk(model: Model, parameters: unknown): void {
    const scenario = { ...calmScenario, restarts: 1 };
    const configurations = configurationsOf(model, scenario.nodes, parameters);
    const { locals, durables, messages } = walkThroughElections({
      model,
      scenario,
      parameters,
      configurations,
    }).protocol;
    for (const [path, values] of Object.entries({ state: locals, durable: durables, message: messages }))
      for (let i = 0; i < values.size; i++) this.#add(values.value(i), path);
    for (const configuration of configurations)
      for (const process of configuration.processes)
        for (const request of model.requests?.(process, configuration) ?? []) this.#add(request, "request");
  }

  #add(value: unknown, at: string): void {
    copyObjects(value, at, (object, path) => {
      this.#keep(object, path);
      for (const [field, text] of listTexts(object)) {
        const place = nameField(path, field);
        this.#texts.set(JSON.stringify([place, text]), { place, text, example: object });
      }
      // A message of a copy that has renamed `type` has no type in its path.
      if (path.endsWith(")")) this.#keep({ type: object["type"] }, at);
    });
  }

  #keep(object: Fields, path: string): void {
    if (!this.#examples.has(path)) this.#examples.set(path, new Map());
    this.#examples.get(path)!.set(JSON.stringify([Object.keys(object), listTexts(object)]), object);
  }
}

/** The parameters of a model, and the same with every switch on, since some roles and messages need a switch. */
function listParameters({ parameters = null }: Model): readonly unknown[] {
  const off = Object.keys(parameters ?? {}).filter((name) => (parameters as Fields)[name] === false);
  const on = Object.fromEntries(off.map((name) => [name, true]));
  return off.length === 0 ? [parameters] : [parameters, { ...(parameters as Fields), ...on }];
}

/** A copy of plain data. Each object of the copy is given to `visit`. Sets and maps are shared with the original. */
export function copyObjects(value: unknown, at: string, visit: (object: Fields, path: string) => void): unknown {
  if (Array.isArray(value)) return value.map((item) => copyObjects(item, `${at}[]`, visit));
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const { type } = value as Fields;
  const path = (at === "message" || at === "request") && typeof type === "string" ? `${at}(${type})` : at;
  const copyField = ([key, part]: readonly [string, unknown]) =>
    [key, copyObjects(part, isNumber(key) ? `${path}[]` : `${path}.${key}`, visit)] as const;
  const copy = Object.fromEntries(Object.entries(value).map(copyField));
  visit(copy, path);
  return copy;
}

/** The place of a field. The types of all messages share one, and so do those of all requests. */
export function nameField(path: string, field: string): string {
  return `${field === "type" ? path.replace(/\(.*\)$/, "") : path}.${field}`;
}

function listTexts(object: Fields): readonly (readonly [key: string, text: string])[] {
  return Object.entries(object).filter((entry): entry is [string, string] => typeof entry[1] === "string");
}

function isNumber(key: string): boolean {
  return /^\d+$/.test(key);
}
