/**
 * The globals and the built-in functions that the tracked copy may use. All others are obstacles, so a newer version of
 * Node adds nothing to them.
 *
 * A function belongs into `harmless` if it can do only three things with an argument or with the result of a callback: store
 * it, pass it on, or convert it. A sealed number notices a conversion by itself, and `returned.ts` notices that of an object
 * whose `valueOf` returns one. So `push` and `slice` are harmless.
 * `includes` is not, since it compares by identity, and nor is `filter`, which tests for truth. `followed.ts` replaces those.
 *
 * A function is `guarded` if it treats an object otherwise than a number, without asking that object. A sealed number is an
 * obstacle there.
 */

/** The globals without functions of their own that need a list. */
export const simpleGlobals: readonly string[] = words(`
  globalThis undefined NaN Infinity isNaN isFinite parseInt parseFloat Proxy
  Error TypeError RangeError SyntaxError ReferenceError
`);

/** By the object that has them. Each global that is named here is allowed, too. */
export const harmless: Readonly<Record<string, readonly string[]>> = {
  Array: words("from isArray of"),
  "Array.prototype": words(`
    at concat copyWithin entries fill flat flatMap forEach keys map pop push reduce reduceRight reverse shift slice
    splice toReversed toSpliced toString unshift values with
  `),
  BigInt: [],
  "BigInt.prototype": words("toString valueOf"),
  Boolean: [],
  "Boolean.prototype": words("toString valueOf"),
  Function: [],
  "Function.prototype": words("apply bind call toString"),
  // It exists since Node 22.
  Iterator: words("from"),
  JSON: words("parse"),
  Map: [],
  "Map.prototype": words("clear entries forEach keys values"),
  Math: words("exp imul log log10 log2 pow sqrt"),
  Number: words("parseFloat parseInt"),
  "Number.prototype": words("toFixed toString valueOf"),
  Object: words(`
    assign entries fromEntries getOwnPropertyDescriptor getOwnPropertyDescriptors
    getOwnPropertyNames getOwnPropertySymbols groupBy hasOwn isExtensible isSealed keys preventExtensions seal values
  `),
  "Object.prototype": words("hasOwnProperty isPrototypeOf propertyIsEnumerable toString valueOf"),
  Reflect: words("apply deleteProperty get getOwnPropertyDescriptor has ownKeys set"),
  RegExp: [],
  "RegExp.prototype": words("exec test toString"),
  Set: [],
  "Set.prototype": words("clear entries forEach keys values"),
  String: words("fromCharCode raw"),
  "String.prototype": words(`
    at charAt charCodeAt codePointAt concat endsWith includes indexOf lastIndexOf localeCompare match matchAll padEnd
    padStart repeat replace replaceAll search slice split startsWith substr substring toLowerCase toString toUpperCase trim
    trimEnd trimStart valueOf
  `),
  Symbol: words("for keyFor"),
  "Symbol.prototype": words("toString valueOf"),
  WeakMap: [],
  "WeakMap.prototype": [],
  WeakSet: [],
  "WeakSet.prototype": [],
};

export const guarded: Readonly<Record<string, readonly string[]>> = {
  Object: words("getPrototypeOf setPrototypeOf"),
  Reflect: words("construct getPrototypeOf setPrototypeOf"),
};

/** The methods that iterators have since Node 22. */
export const harmlessOfIterators: readonly string[] = words("drop flatMap forEach map reduce take toArray");

function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}
