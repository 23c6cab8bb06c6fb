/** Notices a process that calls the shared object without the boundary, by a variable that both can see. */
import { types } from "node:util";
import type { Timeline } from "../run/timeline.ts";
import { isObject, isOpaque, listMethods } from "../run/values.ts";
import { running } from "../runtime/machine.ts";

const unguarded = new WeakMap<object, object>();

/** The method for which a guard stands; any other value as it is. */
export function findUnguarded(value: unknown): unknown {
  return typeof value === "function" ? (unguarded.get(value) ?? value) : value;
}

/** Guards the methods of the shared object and of its members, until you call the returned function. */
export function guardMethods(shared: unknown, timeline: Timeline): () => void {
  const undoing: (() => unknown)[] = [];
  const listOwn = (owner: object): unknown[] =>
    Object.values(Object.getOwnPropertyDescriptors(owner)).flatMap(({ value, enumerable }) =>
      enumerable ? [value] : [],
    );
  for (const owner of new Set(isObject(shared) ? [shared, ...listOwn(shared)] : [])) {
    if (
      !isObject(owner) ||
      typeof owner === "function" ||
      Array.isArray(owner) ||
      isOpaque(owner) ||
      types.isProxy(owner)
    )
      continue;
    for (const key of new Set(listMethods(owner))) {
      const [before, method] = [Reflect.getOwnPropertyDescriptor(owner, key), Reflect.get(owner, key)];
      if (typeof method !== "function" || typeof key !== "string") continue;
      const guard: object = new Proxy(method, {
        apply(_, self, args) {
          const id = running.machine?.id ?? 0;
          if (id > 0 && timeline.isGuarded && !timeline.isAsking) timeline.refuseShortcut(id, key);
          return Reflect.apply(method, self, args);
        },
      });
      unguarded.set(guard, method);
      Reflect.defineProperty(owner, key, { configurable: true, writable: true, ...before, value: guard });
      const restore = (): unknown =>
        before ? Reflect.defineProperty(owner, key, before) : Reflect.deleteProperty(owner, key);
      undoing.push(() => Reflect.getOwnPropertyDescriptor(owner, key)?.value === guard && restore());
    }
  }
  return () => {
    for (const undo of undoing) undo();
  };
}
