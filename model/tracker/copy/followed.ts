/**
 * The built-in functions that look at a number without converting it, in a form that follows sealed numbers. With plain
 * values, each does what the original does.
 */
import { compare, compute, round, testTruth } from "../operators.ts";
import { derive, formOf, isSealed, isSealedText, noteObstacle, peek, unseal } from "../sealed.ts";
import { writeText } from "../texts.ts";
import { isConstant, noteIdentity } from "./identity.ts";

export type Native = (this: unknown, ...given: unknown[]) => unknown;

/** Stands in for a built-in function. It gets the original, and the receiver and the arguments of the call. */
export type StandIn = (native: Native, self: unknown, given: unknown[]) => unknown;

/** `Math.max` or `Math.min`. A tie goes to the sealed number, so that `Math.max(0, term)` makes no epoch special. */
function pick(isAtLeastAsGood: ">=" | "<="): StandIn {
  return (native, self, given) => {
    if (!given.some(isSealed) || given.some(isSealedText) || !given.every(isOrdered)) return native.apply(self, given);
    return given.reduce((best, next) => {
      if (isSealed(best)) return compare(isAtLeastAsGood, best, next) ? best : next;
      return compare(isAtLeastAsGood, next, best) ? next : best;
    });
  };
}

function isOrdered(value: unknown): boolean {
  return isSealed(value) || (typeof value === "number" && !Number.isNaN(value));
}

/** Converts a value to a number. A sealed one is a number already. */
export function keepNumber(value: unknown, convert: (plain: unknown) => number): unknown {
  const plain = isSealedText(value) ? unseal(value) : value;
  return isSealed(plain) ? plain : convert(plain);
}

function findSign(number: unknown): number {
  return compare("<", number, 0) ? -1 : compare(">", number, 0) ? 1 : 0;
}

const sign: StandIn = (native, self, [number]) => (isSealed(number) ? findSign(number) : native.call(self, number));

const absolute: StandIn = (native, self, [number]) => {
  if (!isSealed(number)) return native.call(self, number);
  return compare("<", number, 0) ? compute("-", 0, number) : number;
};

/** `Math.floor` or one of its kin. */
function roundBy(way: Parameters<typeof round>[0]): StandIn {
  return (native, self, [number]) => (isSealed(number) ? round(way, number) : native.call(self, number));
}

/** A function that has the same answer for every term and every difference with one offset. */
const askAboutInteger: StandIn = (native, self, [value]) => native.call(self, formOf(value)?.value ?? value);

/** `includes`, `indexOf` or `lastIndexOf`: the original searches a list of the answers to the comparisons. */
const search: StandIn = (native, self, given) => {
  const [wanted, ...rest] = given;
  if (Array.isArray(self)) noteIdentity(wanted, self);
  if (!isOrdered(wanted) && (typeof wanted !== "string" || !Array.isArray(self))) return native.apply(self, given);
  const answers = Array.from(self as ArrayLike<unknown>, (item) => compare("===", item, wanted));
  return native.call(answers, true, ...rest);
};

/** A function whose first argument is a predicate. */
const askPredicate: StandIn = (native, self, [predicate, ...rest]) => {
  function ask(this: unknown, ...given: unknown[]): unknown {
    return testTruth((predicate as Native).apply(this, given));
  }
  return native.call(self, typeof predicate === "function" ? ask : predicate, ...rest);
};

/** Without a function, the original sorts by texts. That converts the numbers. */
const sort: StandIn = (native, self, [order]) => {
  function orderBySign(one: unknown, other: unknown): unknown {
    const answer = (order as Native)(one, other);
    return isSealed(answer) ? findSign(answer) : answer;
  }
  return native.call(self, typeof order === "function" ? orderBySign : order);
};

/** The sets and maps that have had a sealed key. */
const withSealedKeys = new WeakSet<object>();

/** A method of a set or a map whose first argument is a key. It gets the equal key that is already there, if any. */
const useKey: StandIn = (native, self, [given, ...rest]) => {
  const key = isSealedText(given) ? unseal(given) : given;
  const collection = self as Set<unknown>;
  noteIdentity(key, collection.keys());
  if (isSealed(key)) withSealedKeys.add(collection);
  const mayEqualOther = isOrdered(key) && withSealedKeys.has(collection);
  const known = mayEqualOther ? [...collection.keys()].find((other) => compare("===", other, key)) : undefined;
  return native.call(self, known ?? key, ...rest);
};

/** By weak set or map: those of its keys that are constants. It cannot list them itself. */
const constantKeys = new WeakMap<object, Set<unknown>>();

/** A method of a weak set or map. No number is a key of these. */
const useWeakKey: StandIn = (native, self, [key, ...rest]) => {
  if (isConstant(self)) noteObstacle("keeps something in a weak collection, which the checker does not follow");
  const known = constantKeys.get(self as object) ?? new Set();
  noteIdentity(key, known);
  if (isConstant(key)) constantKeys.set(self as object, known.add(key));
  return native.call(self, /^(has|get|delete)$/.test(native.name) ? key : unseal(key), ...rest);
};

const isSame: StandIn = (native, self, [one, other]) => {
  noteIdentity(one, [other]);
  return isSealed(one) || isSealed(other) ? compare("===", one, other) : native.call(self, one, other);
};

const join: StandIn = (native, self, given) => {
  if (!Array.isArray(self) || !self.some(isSealed)) return native.apply(self, given);
  return writeText(self, (plain) => native.apply(plain, given) as string);
};

const stringify: StandIn = (native, self, [value, replacer, indentation]) => {
  // With a list of keys, it does not ask an object for its keys, and so would write a sealed number as `{}`.
  if (Array.isArray(replacer)) noteObstacle("gives JSON.stringify a list of keys, which the checker does not follow");
  let form: ReturnType<typeof peek>;
  const open = (_: string, part: unknown): unknown => {
    form = peek(part) ?? form;
    return peek(part)?.value ?? part;
  };
  // It ignores an object in place of the indentation.
  const text = native.call(self, value, replacer ?? open, unseal(indentation));
  return form === undefined ? text : derive(form, text as string);
};

/** `defineProperty` tests the flags of a descriptor for truth. */
function guardFlags(listDescriptors: (given: unknown[]) => readonly unknown[]): StandIn {
  return (native, self, given) => {
    for (const descriptor of listDescriptors(given)) {
      for (const flag of ["configurable", "enumerable", "writable"])
        if (flag in Object(descriptor)) unseal(Reflect.get(Object(descriptor) as object, flag));
    }
    return native.apply(self, given);
  };
}

const defineProperty: StandIn = guardFlags(([, , descriptor]) => [descriptor]);
const defineProperties: StandIn = guardFlags(([, descriptors]) =>
  Reflect.ownKeys(Object(descriptors) as object).map((key): unknown => Reflect.get(Object(descriptors) as object, key)),
);

/** A sealed number is an obstacle here, as an argument and as the result. */
export const guard: StandIn = (native, self, given) => {
  const plain = given.map((value) => unseal(value));
  return unseal(native.apply(self, plain));
};

/** The stand-ins, by the object that has the original. */
export const followed: Readonly<Record<string, Readonly<Record<string, StandIn>>>> = {
  "Array.prototype": {
    ...forAll(["includes", "indexOf", "lastIndexOf"], search),
    ...forAll(["every", "filter", "find", "findIndex", "findLast", "findLastIndex", "some"], askPredicate),
    ...forAll(["sort", "toSorted"], sort),
    join,
  },
  "Map.prototype": forAll(["delete", "get", "has", "set"], useKey),
  "Set.prototype": forAll(["add", "delete", "has"], useKey),
  "WeakMap.prototype": forAll(["delete", "get", "has", "set"], useWeakKey),
  "WeakSet.prototype": forAll(["add", "delete", "has"], useWeakKey),
  JSON: { stringify },
  Math: {
    max: pick(">="),
    min: pick("<="),
    sign,
    abs: absolute,
    ceil: roundBy("ceil"),
    floor: roundBy("floor"),
    round: roundBy("round"),
    trunc: roundBy("trunc"),
  },
  Reflect: { defineProperty },
  Number: forAll(["isFinite", "isInteger", "isNaN", "isSafeInteger"], askAboutInteger),
  Object: {
    create: (native, self, given) => defineProperties((...all) => guard(native, self, all), self, given),
    defineProperty,
    defineProperties,
    is: isSame,
    isFrozen: askAboutInteger,
    freeze: (native, self, [value]) => (isSealed(value) ? value : native.call(self, value)),
  },
};

function forAll(names: readonly string[], standIn: StandIn): Readonly<Record<string, StandIn>> {
  return Object.fromEntries(names.map((name) => [name, standIn]));
}
