/**
 * Notices if the tracked copy keeps anything from one call to the next.
 *
 * A variable of the module that counts elections is no part of a state. So no graph covers what the protocol does once that
 * count is high. The rewritten script therefore names the variables of each function that runs while the module is loaded:
 * those of its top level, and those of a factory such as `createModel()`. This file describes all that they lead to.
 *
 * **Invariant.** If the description is the same after some calls, they have left no number, text or entry behind. Only a
 * `WeakMap`, a private field, and a variable of a library or of an inner block are hidden from it.
 *
 * **Example.** Immer sets its variable `currentScope` in a call, and clears it again, so nothing has changed. But after
 * `stats.elections++`, the variable `stats` has another description.
 */
import { types } from "node:util";

/** Reads the variables of one function, by their names. */
export type Readers = Readonly<Record<string, () => unknown>>;

export class Variables {
  /** The rewritten script names variables only while this is true. */
  isLoading = true;
  readonly #readers: (readonly [name: string, read: () => unknown])[] = [];
  #loaded: readonly (readonly unknown[])[] = [];

  add(readers: Readers): void {
    this.#readers.push(...Object.entries(readers));
  }

  /** Takes the present values as those that must stay. */
  endLoading(): void {
    this.isLoading = false;
    this.#loaded = this.#describe();
  }

  /** The name of a variable that has changed since the module was loaded; `undefined` if none has. */
  findChanged(): string | undefined {
    const differs = (parts: readonly unknown[], i: number): boolean =>
      parts.length !== this.#loaded[i]!.length || parts.some((part, j) => !Object.is(part, this.#loaded[i]![j]));
    return this.#readers[this.#describe().findIndex(differs)]?.[0];
  }

  /** By variable: its value, and all keys and values in it. An object is opened only for the first variable that has it. */
  #describe(): readonly (readonly unknown[])[] {
    const opened = new Set<unknown>();
    return this.#readers.map(([, read]) => {
      const parts = [readIfSet(read)];
      // The list grows while it is read.
      for (const part of parts) {
        if (Object(part) !== part || opened.has(part) || types.isProxy(part)) continue;
        opened.add(part);
        for (const inner of listParts(part as object)) parts.push(inner);
      }
      return parts;
    });
  }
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
