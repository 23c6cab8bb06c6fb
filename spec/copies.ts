/**
 * Claims share witnesses and history variables, and the checker compares these by identity. A model may have claims
 * from `interregnum` and from `interregnum-elect`, and so two copies of those that apply to every protocol.
 */

const mark: symbol = /* @__PURE__ */ Symbol.for("interregnum.copyOf");
const firstCopies: Map<unknown, object> = /* @__PURE__ */ new Map();

/** Names a predicate or a history variable in all packages. A changed copy, made by a spread, has no such name. */
export function markAsCopy(value: object, name: string): void {
  Object.defineProperty(value, mark, { value: name });
}

/** The same object for all copies with one name. Anything else stands for itself. */
export function identify(value: object): object {
  const name: unknown = Object.getOwnPropertyDescriptor(value, mark)?.value;
  if (name === undefined) return value;
  if (!firstCopies.has(name)) firstCopies.set(name, value);
  return firstCopies.get(name)!;
}

/** Lets a wrapper stand for the same predicate as its original, if that has a name in all packages. */
export function keepMark<T extends object>(wrapper: T, original: object): T {
  const found = Object.getOwnPropertyDescriptor(original, mark);
  return found === undefined ? wrapper : Object.defineProperty(wrapper, mark, found);
}
