/**
 * Follows a sealed number that a function returns to JavaScript itself.
 *
 * A sealed number is an object. JavaScript decides some things by that fact alone, and so fires no trap:
 *
 * | JavaScript calls | with a number | with an object | remedy |
 * |---|---|---|---|
 * | `valueOf` or `toString` | takes it | drops it, and calls the other method | {@link convertObject} |
 * | a constructor | drops it | takes it for the new object | the result of `new` is unsealed |
 * | `Symbol.hasInstance`, or a trap such as `has` | tests it for 0 | takes it as true | {@link isInstance}, {@link followHandler} |
 * | `Symbol.toPrimitive` | takes it | throws | every exception is an obstacle |
 *
 * The callbacks of built-in functions, such as those of `filter` and `sort`, are in `followed.ts`.
 *
 * **Example.** In `new Term(term) >= 255`, `valueOf` returns the sealed number. JavaScript would go on to compare the text
 * "[object Object]" with 255. That is false, just as it is for each term that a search meets.
 */
import { testTruth } from "../operators.ts";
import { problems, unseal } from "../sealed.ts";
import type { Native } from "./followed.ts";

/**
 * The usual conversion of an object, which the specification calls OrdinaryToPrimitive. The realm makes this the
 * `Symbol.toPrimitive` of `Object.prototype`. So it sees the conversions of all operators and built-in functions, however
 * the object has got its methods.
 */
export function convertObject(this: object, hint: string): unknown {
  for (const name of hint === "string" ? ["toString", "valueOf"] : ["valueOf", "toString"]) {
    const method: unknown = Reflect.get(this, name);
    if (typeof method !== "function") continue;
    const result = unseal(Reflect.apply(method, this, []), problems.wrapped);
    if (Object(result) !== result) return result;
  }
  // JavaScript then throws its own error.
  return this;
}

/** The operator `instanceof`. */
export function isInstance(value: unknown, type: Native): boolean {
  const ask: unknown = type?.[Symbol.hasInstance];
  return typeof ask === "function" ? Boolean(testTruth(Reflect.apply(ask, type, [value]))) : value instanceof type;
}

/** The same handler of a proxy, for sealed numbers. Only the traps `get` and `apply` pass a number on. */
export function followHandler(handler: unknown): unknown {
  if (Object(handler) !== handler) return handler;
  const get = (_: object, name: string): unknown => {
    const trap: unknown = Reflect.get(handler as object, name);
    if (typeof trap !== "function") return trap;
    const isPassedOn = name === "get" || name === "apply";
    return (...given: unknown[]): unknown => {
      const result: unknown = Reflect.apply(trap, handler, given);
      return isPassedOn ? result : testTruth(result);
    };
  };
  return new Proxy({}, { get });
}
