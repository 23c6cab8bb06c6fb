import { runInContext } from "node:vm";
import { expect, test } from "vitest";
import { tolerance } from "../needs.ts";
import { noteUses, Uses } from "../sealed.ts";
import { guarded, harmless, harmlessOfIterators, simpleGlobals } from "./allowed.ts";
import { followed } from "./followed.ts";
import { allowedGlobals, Realm } from "./realm.ts";

const realm = new Realm();
realm.variables.endLoading();
const evaluate = (code: string): unknown => runInContext(code, realm.context);

/** The obstacle that a call notes, whether or not it throws. */
function findProblem(call: () => unknown): string | undefined {
  const uses = new Uses(tolerance);
  try {
    noteUses(uses, call);
  } catch {
    // Only the obstacle counts.
  }
  return uses.obstacle?.problem;
}

/** The objects that only syntax or a call leads to. */
const hidden: Readonly<Record<string, string>> = {
  "Iterator.prototype": "Object.getPrototypeOf(Object.getPrototypeOf([].keys()))",
  ArrayIterator: "Object.getPrototypeOf([].keys())",
  MapIterator: "Object.getPrototypeOf(new Map().keys())",
  SetIterator: "Object.getPrototypeOf(new Set().keys())",
  StringIterator: "Object.getPrototypeOf(''[Symbol.iterator]())",
  RegExpIterator: "Object.getPrototypeOf(''.matchAll(/a/g))",
  Generator: "Object.getPrototypeOf(function* () {}).prototype",
};

/** Each function that the copy can reach by properties with names, under its shortest path. */
function listFunctions(): ReadonlyMap<string, () => unknown> {
  const present = allowedGlobals.filter((name) => name in realm.globals);
  const globals = present.filter((name) => name !== "globalThis" && name !== "console");
  const paths = new Map<unknown, string>(globals.map((name) => [evaluate(name), name]));
  for (const [path, code] of Object.entries(hidden)) paths.set(evaluate(code), path);
  const functions = new Map<string, () => unknown>();
  // The map grows while it is read.
  for (const [owner, path] of paths) {
    if (Object(owner) !== owner) continue;
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (name === "constructor") continue;
      if (typeof value === "function" && name !== "prototype") functions.set(`${path}.${name}`, value);
      else if (!paths.has(value)) paths.set(value, `${path}.${name}`);
    }
  }
  return functions;
}

const join = (lists: Readonly<Record<string, readonly string[]>>): readonly string[] =>
  Object.entries(lists).flatMap(([path, names]) => names.map((name) => `${path}.${name}`));

const replaced = join(Object.fromEntries(Object.entries(followed).map(([path, all]) => [path, Object.keys(all)])));
const listed = [...join(harmless), ...join(guarded), ...replaced];

/** The realm leaves these as they are. They only pass values on, or convert them. */
const untouched = [
  ...Object.keys(hidden).map((path) => `${path}.next`),
  ...["Generator.return", "Generator.throw", "Proxy.revocable", "Error.prototype.toString", "Error.captureStackTrace"],
  // Since Node 24. It says no to a number and to a proxy.
  "Error.isError",
];

test("every built-in function is listed, replaced or refused, so a newer version of Node adds none", () => {
  const known = new Set([...listed, ...untouched, ...join({ "Iterator.prototype": harmlessOfIterators })]);
  const others = [...listFunctions()].filter(([path]) => !known.has(path));
  expect(others.map(([path]) => path)).toContain("Math.random");
  const open = others.filter(([path, call]) => findProblem(call) !== `uses ${path}, which the checker does not follow`);
  expect(open.map(([path]) => path)).toEqual([]);
});

test("each function with a stand-in is replaced", () => {
  const functions = listFunctions();
  const isNative = (path: string): boolean => Function.prototype.toString.call(functions.get(path)).includes("[native");
  expect([...replaced, ...join(guarded)].filter(isNative)).toEqual([]);
});

test("no function is in two lists", () => {
  expect(listed).toEqual([...new Set(listed)]);
});

test("every global is allowed or refused, also those that only Node has", () => {
  const names = [globalThis, realm.globals].flatMap((globals) => Object.getOwnPropertyNames(globals));
  const others = [...names, "require"].filter((name) => !allowedGlobals.includes(name));
  expect(others).toEqual(expect.arrayContaining(["process", "fetch", "setTimeout", "eval", "Date", "Promise"]));
  expect(
    others.filter((name) => findProblem(() => evaluate(`globalThis[${JSON.stringify(name)}].part`)) === undefined),
  ).toEqual([]);
  expect(simpleGlobals.filter((name) => findProblem(() => evaluate(name)) !== undefined)).toEqual([]);
});

test.each(["Function('return 1')", "(() => {}).constructor('return 1')"])("%s is refused", (code) => {
  expect(findProblem(() => evaluate(code))).toMatch(/^uses Function/);
});

test.each(["new Date(0)", "Date()", "Object.keys(process)", "'env' in process", "process = 1"])(
  "%s is refused",
  (code) => {
    expect(findProblem(() => evaluate(code))).toMatch(/^uses (Date|process)/);
  },
);

test("a library may ask whether a refused global exists, and whether a value is its instance", () => {
  expect(findProblem(() => evaluate("typeof WeakRef + ({} instanceof Date)"))).toBeUndefined();
  expect(evaluate("[typeof WeakRef, {} instanceof Date].join(' ')")).toBe("function false");
});

test("the checker's own built-in functions stay as they are", () => {
  expect(String(Array.prototype.includes)).toContain("[native code]");
  expect(String(evaluate("[].includes"))).not.toContain("[native code]");
});
