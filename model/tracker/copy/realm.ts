/**
 * A realm of its own for the tracked copy: a new set of JavaScript's globals, in which the built-in functions can be
 * replaced without a change to those of the checker.
 *
 * **Invariant.** Every global and every built-in function is in one of three states:
 *
 * - It is listed in `allowed.ts`, and cannot look at a sealed number unnoticed.
 * - It has a stand-in from `followed.ts`.
 * - Its use notes an obstacle and throws. That is so for `process`, `require`, `Date`, `Math.random` and typed arrays, and for
 *   whatever else the checker's own realm has. So the copy reaches no file and no socket.
 *
 * The copy also has a `console`, which prints nothing. This is no defence against hostile code: the same module has already
 * run in the checker's own realm.
 *
 * **Example.** `Uint8Array.of(20).includes(term)` would compare by identity. But the module cannot use `Uint8Array`
 * without an obstacle, so it is never tracked.
 *
 * V8 makes `slice` and `map` slower in all realms once `Array.prototype.constructor` is changed in one. That cost a search a
 * tenth of its time. So that property stays, and the rewritten script asks {@link Realm.guardClass} when it reads it.
 */
import { type Context, createContext, runInContext } from "node:vm";
import { testTruth } from "../operators.ts";
import { elsewhere } from "../places.ts";
import { isSealed, noteObstacle, unseal } from "../sealed.ts";
import { toText } from "../texts.ts";
import { type Maker, mapNumbers } from "../values.ts";
import { guarded, harmless, harmlessOfIterators, simpleGlobals } from "./allowed.ts";
import { namesOfModules } from "./bundle.ts";
import { followed, guard, keepNumber, type Native, type StandIn } from "./followed.ts";
import { convertObject, followHandler } from "./returned.ts";
import { Variables } from "./variables.ts";

/** The names of the globals that the tracked copy may use. */
export const allowedGlobals: readonly string[] = [
  ...simpleGlobals,
  ...Object.keys(harmless).filter((path) => !path.includes(".")),
  "console",
  "structuredClone",
];

/** This runs in the realm, since its functions take several times as long with the lists of another realm. */
const makerSource = `(({ Set, Map, Object: { defineProperty } }) => ({
  list: (items) => [...items],
  set: (members) => new Set(members),
  map: (entries) => new Map(entries),
  object(fields) {
    const object = {};
    for (let i = 0; i < fields.length; i++) {
      const { 0: key, 1: value } = fields[i];
      if (key !== "__proto__") object[key] = value;
      else defineProperty(object, key, { value, enumerable: true, writable: true, configurable: true });
    }
    return object;
  },
}))(globalThis)`;

export class Realm {
  /** Code from a text would not be rewritten. */
  readonly context: Context = createContext({}, { codeGeneration: { strings: false, wasm: false } });
  readonly globals: typeof globalThis = runInContext("globalThis", this.context) as typeof globalThis;
  /** Makes values of this realm, whose methods are the replaced ones. */
  readonly maker: Maker;
  readonly variables: Variables = new Variables();
  readonly #nativeArray = this.globals.Array;

  constructor() {
    this.maker = runInContext(makerSource, this.context) as Maker;
    const present = Object.entries(harmless).filter(([path]) => path.split(".")[0]! in this.globals);
    for (const [path, names] of present) this.#replaceFunctions(path, names);
    const iterators = runInContext("Object.getPrototypeOf(Object.getPrototypeOf([].keys()))", this.context) as object;
    this.#replaceFunctions("Iterator.prototype", harmlessOfIterators, iterators);
    this.#followReturns();
    this.#guardClasses();
    this.#followConversions();
    this.#replaceGlobals();
  }

  /** From now on, a field that is added to a built-in object counts as a variable. */
  watchBuiltIns(): void {
    for (const path of ["globalThis", ...Object.keys(harmless)]) {
      if (path.split(".")[0]! in this.globals)
        this.variables.addBuiltIn(path, runInContext(path, this.context) as object);
    }
  }

  /** What the copy gets in place of the `constructor` that it has read. */
  readonly guardClass = (found: unknown): unknown => (found === this.#nativeArray ? this.globals.Array : found);

  #replaceFunctions(
    path: string,
    allowed: readonly string[],
    owner = runInContext(path, this.context) as object,
  ): void {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (typeof value !== "function" || name === "constructor" || name === "prototype" || allowed.includes(name))
        continue;
      const standIn = this.#findStandIn(path, name);
      Object.defineProperty(owner, name, { value: wrap(value as Native, standIn) });
    }
  }

  #findStandIn(path: string, name: string): StandIn {
    if (Object.hasOwn(followed[path] ?? {}, name)) return followed[path]![name]!;
    if (guarded[path]?.includes(name)) return guard;
    return () => refuse(`${path}.${name}`);
  }

  /** See `returned.ts`. */
  #followReturns(): void {
    const { Object: objects, Proxy: proxies } = this.globals;
    const conversion = { value: convertObject, writable: true, configurable: true };
    Object.defineProperty(objects.prototype, Symbol.toPrimitive, conversion);
    const revocable: StandIn = (native, self, [target, handler]) => native.call(self, target, followHandler(handler));
    Object.defineProperty(proxies, "revocable", { value: wrap(proxies.revocable as Native, revocable) });
  }

  /** These look at their arguments when they are called. */
  #guardClasses(): void {
    const prepareArguments: Readonly<Record<string, (given: unknown[]) => unknown[]>> = {
      Array: (given) => (given.length === 1 ? [unseal(given[0])] : given),
      Boolean: (given) => given.map(testTruth),
      Object: (given) => given.map((value) => unseal(value)),
      Function: () => refuse("Function"),
      Proxy: ([target, handler]) => [target, followHandler(handler)],
    };
    for (const [name, prepare] of Object.entries(prepareArguments)) {
      const native = Reflect.get(this.globals, name) as Native;
      const value: Native = new Proxy(native, {
        apply: (_, self, given) => Reflect.apply(native, self, prepare(given)),
        construct: (_, given, target) => Reflect.construct(native, prepare(given), target === value ? native : target),
      });
      Object.defineProperty(this.globals, name, { value });
      if (name !== "Array" && name !== "Proxy") Object.defineProperty(native.prototype, "constructor", { value });
    }
  }

  /** With `new`, they convert a sealed number, which is an obstacle. */
  #followConversions(): void {
    const conversions: Readonly<Record<string, (value: unknown) => unknown>> = {
      Number: (value) => keepNumber(value, Number),
      String: toText,
    };
    for (const [name, convert] of Object.entries(conversions)) {
      const native = Reflect.get(this.globals, name) as Native;
      const apply = (_: Native, self: unknown, given: unknown[]): unknown =>
        isSealed(given[0]) ? convert(given[0]) : Reflect.apply(native, self, given);
      const value = new Proxy(native, { apply });
      Object.defineProperty(this.globals, name, { value });
      Object.defineProperty(native.prototype, "constructor", { value });
    }
  }

  #replaceGlobals(): void {
    const { globals, maker } = this;
    const present = [globalThis, globals].flatMap((realm) => Object.getOwnPropertyNames(realm));
    for (const name of new Set([...present, ...namesOfModules])) {
      const refuseIt = (): never => refuse(name === "importMeta" ? "import.meta" : name);
      const get = namesOfModules.includes(name) ? refuseIt : () => findDummy(name);
      if (!allowedGlobals.includes(name)) Object.defineProperty(globals, name, { get, set: refuseIt });
    }
    const silent = Object.keys(console).map((method) => [method, () => undefined] as const);
    globals.console = maker.object(silent, elsewhere) as Console;
    globals.structuredClone = <T>(value: T): T => mapNumbers(value, elsewhere, (number) => number, maker) as T;
  }
}

const dummies = new Map<string, object>();

/**
 * What the copy gets for a global that it may not use. Libraries ask whether `WeakRef` exists, or whether a value is an
 * `instanceof Date`, and get the true answers. Any other use is refused.
 */
function findDummy(name: string): object {
  const real: unknown = Reflect.get(globalThis, name);
  if (Object(real) !== real) refuse(name);
  const get = (_: object, key: unknown): unknown => (key === Symbol.hasInstance ? () => false : refuse(name));
  const traps = new Proxy({}, { get: (_, trap) => (trap === "get" ? get : () => refuse(name)) });
  // Only a function that is no arrow can be called with `new`.
  if (!dummies.has(name)) dummies.set(name, new Proxy(typeof real === "function" ? class {} : {}, traps));
  return dummies.get(name)!;
}

/** A function of the realm that calls a stand-in. */
function wrap(native: Native, standIn: StandIn): Native {
  function replaced(this: unknown, ...given: unknown[]): unknown {
    return standIn(native, this, given);
  }
  return Object.setPrototypeOf(replaced, Object.getPrototypeOf(native) as object) as Native;
}

function refuse(name: string): never {
  const problem = name === "require" ? "imports a module of Node" : `uses ${name}`;
  noteObstacle(`${problem}, which the checker does not follow`);
  throw new ReferenceError(`${name} is not available in the tracked copy`);
}
