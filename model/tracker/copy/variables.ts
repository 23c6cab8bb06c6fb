/**
 * Notices if the tracked copy keeps anything from one call to the next.
 *
 * A variable of the module that counts elections is no part of a state. So no graph covers what the protocol does once that
 * count is high. A call can leave something behind only in a variable or an object that was there before it. The rewritten
 * script names both as it creates them, so it does not matter how a later call reaches them:
 *
 * - the variables of each scope that runs while the module is loaded: its top level, or a factory such as `createModel()`;
 * - the objects of each literal, class and `new` that runs then, even if only `this` or a bound function leads to them.
 *
 * This file describes these, the built-in objects, and all that their fields and entries lead to.
 *
 * **Invariant.** If the description is the same after some calls, they have left no number, text or entry behind in any of
 * that. It lacks the variables of libraries, and an object that a library or a built-in function has created, unless a
 * described variable, field or entry has it.
 *
 * **Example.** Immer sets its variable `currentScope` in a call, and clears it again, so nothing has changed. But after
 * `stats.elections++`, the variable `stats` has another description.
 */
import { types } from "node:util";
import { addConstant } from "./identity.ts";

/** Reads the variables of one scope, by their names. */
export type Readers = Readonly<Record<string, () => unknown>>;

/** An object after loading. */
interface Description {
  readonly object: object;
  /** The first variable that leads to it, or else its own source; as the subject of a sentence. */
  readonly name: string;
  /** All its keys and values. */
  readonly parts: readonly unknown[];
  /** The values of its enumerable fields, which are ten times as quick to read; `null` if it has getters or entries. */
  readonly values: readonly unknown[] | null;
}

export class Variables {
  /** The rewritten script names variables only while this is true. */
  isLoading = true;
  readonly #readers: (readonly [name: string, read: () => unknown])[] = [];
  readonly #created: (readonly [name: string, object: unknown])[] = [];
  readonly #builtIns: { readonly name: string; readonly object: object; keys: readonly PropertyKey[] }[] = [];
  /** By variable: its value after loading. */
  #values: readonly unknown[] = [];
  /** All objects that were there then. */
  readonly #objects = new Map<unknown, Description>();
  /** A variable that leads to a running iterator. Nothing shows how far that has come, so it always counts as changed. */
  #iterator: string | undefined;
  /** Those that can change. */
  #open: readonly Description[] = [];
  /** The same without the functions that have no fields. */
  #likely: readonly Description[] = [];

  add(readers: Readers): void {
    for (const [name, read] of Object.entries(readers)) this.#readers.push([`the variable \`${name}\``, read]);
  }

  /** Returns the object. */
  addObject(source: string, object: unknown): unknown {
    if (this.isLoading) this.#created.push([`the object \`${source}\``, object]);
    return object;
  }

  /** Names what the module adds to a built-in object, as in `Math.count = 0`. Call it before the module is loaded. */
  addBuiltIn(name: string, object: object): void {
    this.#builtIns.push({ name, object, keys: Reflect.ownKeys(object) });
  }

  /** Takes the present values as those that must stay. */
  endLoading(): void {
    this.isLoading = false;
    for (const builtIn of this.#builtIns) {
      const { name, object, keys } = builtIn;
      builtIn.keys = Reflect.ownKeys(object);
      for (const key of builtIn.keys.filter((one) => !keys.includes(one)))
        this.add({ [`${name}.${String(key)}`]: (): unknown => Reflect.get(object, key) });
    }
    this.#values = this.#readers.map(([, read]) => readIfSet(read));
    for (const [i, [name]] of this.#readers.entries()) this.#describe(name, this.#values[i]);
    for (const [name, object] of this.#created) this.#describe(name, object);
    this.#open = [...this.#objects.values()].filter(({ object }) => !Object.isFrozen(object) || hasEntries(object));
    this.#likely = this.#open.filter(({ object, values }) => typeof object !== "function" || values?.length !== 0);
  }

  /**
   * Says in a clause which variable or object has changed since the module was loaded; `undefined` if none has.
   *
   * @param isQuick - for a check after each call, which leaves out hidden fields, the names of fields, and new fields of
   * functions and built-in objects
   */
  findChanged(isQuick = false): string | undefined {
    if (this.#iterator !== undefined) return `${this.#iterator} has an iterator that calls could advance`;
    const name = this.#findName(isQuick);
    return name && `${name} is no part of a state, but calls change it`;
  }

  #findName(isQuick: boolean): string | undefined {
    const assigned = this.#readers.find(([, read], i) => !Object.is(readIfSet(read), this.#values[i]));
    const hasChanged = ({ object, parts, values }: Description): boolean =>
      isQuick && values !== null ? hasOtherValues(object, values) : differ(listParts(object), parts);
    const extended = isQuick
      ? undefined
      : this.#builtIns.find(({ object, keys }) => differ(Reflect.ownKeys(object), keys));
    if (extended !== undefined) return `the object \`${extended.name}\``;
    return assigned?.[0] ?? (isQuick ? this.#likely : this.#open).find(hasChanged)?.name;
  }

  /** Describes a value and all that it leads to. */
  #describe(name: string, value: unknown): void {
    const reached = [value];
    // The list grows while it is read.
    for (const part of reached) {
      if (Object(part) !== part || this.#objects.has(part) || types.isProxy(part)) continue;
      addConstant(part as object);
      if (isRunningIterator(part as object)) this.#iterator ??= name;
      const parts = listParts(part as object);
      this.#objects.set(part, { object: part as object, name, parts, values: listPlainValues(part as object) });
      for (const inner of parts) reached.push(inner);
    }
  }
}

/** Whether it is a built-in iterator with a further value, which this takes from it. Any other has its position in variables. */
function isRunningIterator(object: object): boolean {
  const isBuiltIn = types.isGeneratorObject(object) || / Iterator\b/.test(Object.prototype.toString.call(object));
  return isBuiltIn && (object as Iterator<unknown>).next().done !== true;
}

function differ(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length !== other.length || one.some((part, i) => !Object.is(part, other[i]));
}

/** It runs for each object after each call, so it makes no list. */
function hasOtherValues(object: object, values: readonly unknown[]): boolean {
  let count = 0;
  for (const key in object) if (!Object.is((object as Record<string, unknown>)[key], values[count++])) return true;
  return count !== values.length;
}

function hasEntries(object: object): boolean {
  return types.isMap(object) || types.isSet(object);
}

function listPlainValues(object: object): readonly unknown[] | null {
  const hasGetter = Object.values(Object.getOwnPropertyDescriptors(object)).some(({ get }) => get !== undefined);
  if (hasGetter || hasEntries(object) || types.isRegExp(object)) return null;
  // An object may inherit enumerable fields.
  const values = Object.values(object);
  return hasOtherValues(object, values) ? null : values;
}

/** A function may have returned before it has set a variable. */
function readIfSet(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** It calls no getter, and so no code of the copy. */
function listParts(object: object): readonly unknown[] {
  const fields = Reflect.ownKeys(object).flatMap((key) => [key, Object.getOwnPropertyDescriptor(object, key)!.value]);
  if (types.isMap(object)) return [...fields, ...[...Map.prototype.entries.call(object)].flat()];
  return types.isSet(object) ? [...fields, ...Set.prototype.values.call(object)] : fields;
}
