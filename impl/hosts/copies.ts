/**
 * A program may load this code twice: from `interregnum` and from `interregnum-elect`. These functions let the copies
 * act as one. Other versions use the same names, so the meaning of a name must never change.
 */

/** The value that all copies have under this name. The first one offers it. */
export function shareWithCopies<Value>(name: string, offered: Value): Value {
  const key = Symbol.for(`interregnum.${name}`);
  // This fails without an error if the global object is frozen.
  if (!(key in globalThis)) Reflect.defineProperty(globalThis, key, { value: offered });
  return (Reflect.get(globalThis, key) as Value | undefined) ?? offered;
}

/** Lets `instanceof` also accept the instances of this class in other copies. A subclass keeps the usual test. */
export function recogniseCopies(Class: { readonly prototype: object }, name: string): void {
  const mark = Symbol.for(`interregnum.${name}`);
  Object.defineProperty(Class.prototype, mark, { value: true });
  Object.defineProperty(Class, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== Class) return Function.prototype[Symbol.hasInstance].call(this, value);
      return Object(value) === value && mark in Object(Object.getPrototypeOf(value));
    },
  });
}
