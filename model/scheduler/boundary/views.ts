/** The shared object, and everything that comes from it, as one process sees it. */
import { types } from "node:util";
import type { Network } from "../run/network.ts";
import type { SimulatedProcess } from "../run/process.ts";
import type { Timeline } from "../run/timeline.ts";
import { type AnyFunction, copyWith, hasOwnMethods, isObject, isOpaque, isRecord } from "../run/values.ts";
import { runAs } from "../runtime/machine.ts";
import { Calls, type Origin, type Seen } from "./calls.ts";
import { Changes } from "./changes.ts";
import { findUnguarded } from "./guard.ts";
import { Outgoing } from "./outgoing.ts";

export class Views implements Seen {
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  readonly #outgoing: Outgoing;
  readonly #calls: Calls;
  readonly #views = new Map<object, unknown>();
  readonly #targets = new Map<object, object>();
  readonly #changes: Changes;

  constructor(timeline: Timeline, network: Network, process: SimulatedProcess) {
    this.#network = network;
    this.#process = process;
    this.#outgoing = new Outgoing(timeline, network, process, this);
    this.#changes = new Changes((value) => this.#outgoing.cross(value, { call: null, at: "field" }));
    this.#calls = new Calls(timeline, network, process, this, this.#outgoing);
  }

  /** The shared object itself. */
  open(shared: unknown): unknown {
    const origin = { path: "", isResult: false };
    // A map of ports only says where they are, but a map of data is the store.
    const isStore = types.isMap(shared) && (shared.size === 0 || ![...shared].every(([, each]) => isObject(each)));
    return isStore ? this.#remember(shared, this.#createView(shared, origin)) : this.view(shared, origin);
  }

  findView(target: object): unknown {
    return this.#views.get(target);
  }

  findTarget(value: object): object | undefined {
    return this.#targets.get(value) ?? this.#calls.noteUse(value);
  }

  takeWrites(): () => void {
    return this.#changes.take();
  }

  /** A result, or an argument of a callback. Data is copied. */
  cross(given: unknown, origin: Origin = { path: "", isResult: true }): unknown {
    return copyWith(given, (value, isData) => {
      const known = this.#outgoing.findOriginal(value) ?? this.#views.get(value);
      if (known !== undefined && (!isData() || this.#outgoing.findOriginal(value) !== undefined)) return known;
      // A proxy may make its methods when they are asked for.
      return isData() && !isOpaque(value) && !types.isProxy(value) ? undefined : this.view(value, origin);
    });
  }

  /** An object in the shared object. It is not copied: its data is read when the process reads it. */
  view(target: unknown, origin: Origin): unknown {
    if (!isObject(target)) return target;
    const known = this.#outgoing.findOriginal(target) ?? this.#views.get(target);
    if (known !== undefined) return known;
    if (types.isNativeError(target)) return this.#crossError(target, origin);
    if (typeof target === "object" && isOpaque(target)) return target;
    const inner = (key: unknown, each: unknown): unknown =>
      this.view(each, { ...origin, path: `${origin.path}${String(key)}.` });
    let view: object;
    if (types.isPromise(target) && !hasOwnMethods(target))
      view = this.#network.carryPromise(this.#process, "to process", target, (value) => this.cross(value));
    else if (target instanceof AbortSignal) view = this.#mirror(target);
    else if (Array.isArray(target)) view = target.map((each, i) => inner(i, each));
    else if (types.isMap(target) && target.size > 0)
      view = new Map([...target].map(([key, each]) => [key, inner(key, each)]));
    else view = this.#createView(target, origin);
    return this.#remember(target, view);
  }

  /** An error crosses as it is, unless it holds something that can be called. */
  #crossError(error: Error, origin: Origin): Error {
    let isData = true;
    copyWith({ ...error }, (part, isPlain) => {
      if (typeof part === "object" && (isOpaque(part) || isPlain())) return isPlain() ? undefined : part;
      isData = false;
      return part;
    });
    if (isData) return error;
    const copy = Object.defineProperties(new Error(), Object.getOwnPropertyDescriptors(error));
    this.#remember(error, Object.setPrototypeOf(copy, Object.getPrototypeOf(error)));
    for (const [key, value] of Object.entries(error)) {
      const method = typeof value === "function" && this.#viewMethod(error, origin, key, value as AnyFunction);
      Reflect.set(copy, key, method || this.cross(value, origin));
    }
    // The copy has no private fields, so what its class adds runs in the original.
    for (
      let owner = Object.getPrototypeOf(error);
      !Object.hasOwn(owner, "isPrototypeOf");
      owner = Object.getPrototypeOf(owner)
    ) {
      for (const [key, { get, value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
        if (Object.hasOwn(copy, key) || key === "constructor") continue;
        if (get !== undefined)
          Object.defineProperty(copy, key, { get: () => this.cross(Reflect.get(error, key), origin) });
        else if (typeof value === "function")
          Object.defineProperty(copy, key, { value: this.#viewMethod(error, origin, key, value) });
      }
    }
    return copy;
  }

  #remember(target: object, view: object): object {
    this.#views.set(target, view);
    this.#targets.set(view, target);
    return view;
  }

  #mirror(signal: AbortSignal): AbortSignal {
    if (signal.aborted) return AbortSignal.abort(signal.reason);
    const [mirror, { life }] = [new AbortController(), this.#process];
    const tell = (): void => this.#network.callBack(this.#process, life, ["abort"], () => mirror.abort(signal.reason));
    signal.addEventListener("abort", tell, { once: true });
    return mirror.signal;
  }

  #createView(target: object, origin: Origin, owner?: { readonly target: object; readonly key: string }): object {
    const isFunction = typeof target === "function";
    // What the process sets. A bound function can be called and constructed, and has no property that must be shown.
    const members: Record<string | symbol, unknown> = isFunction
      ? Object.setPrototypeOf(Object.bind(null), Function.prototype)
      : Object.create(Object.getPrototypeOf(target));
    const methods = new Map<string | symbol, { readonly method: unknown; readonly view: unknown }>();
    const [key, self] = [owner?.key ?? ((isFunction && target.name) || "function"), owner?.target];
    const inner = owner === undefined ? origin : { ...origin, path: `${origin.path}${key}.` };
    const view: object = new Proxy(members, {
      apply: (_, __, args) => this.#calls.invoke(self, origin, key, target as AnyFunction, args),
      construct: (_, args, made) => {
        if (made !== view)
          this.#process.refuse(
            "scheduler-boundary",
            `extends the class ${key} of the shared object`,
            "Its methods would run in the process. Extend it in shared().",
          );
        return this.#calls.construct(origin, key, target as AnyFunction, args);
      },
      has: (_, name) => name in members || name in target,
      ownKeys: () => [
        ...new Set([...(Object.isExtensible(members) ? Object.keys(target) : []), ...Reflect.ownKeys(members)]),
      ],
      preventExtensions() {
        if (Object.isExtensible(members)) Object.assign(members, { ...view });
        return Reflect.preventExtensions(members);
      },
      deleteProperty: (_, name) => {
        if (!origin.isResult) return Reflect.deleteProperty(members, name);
        this.#changes.delete(target, members, name);
        return Reflect.set(members, name, undefined);
      },
      getOwnPropertyDescriptor: (_, name) =>
        Reflect.getOwnPropertyDescriptor(members, name) ??
        (Object.hasOwn(target, name) && Object.isExtensible(members)
          ? { configurable: true, enumerable: true, writable: true }
          : undefined),
      // A handler such as `onmessage` belongs to the other end. Everything else stays in the process.
      set: (_, name, value) => {
        if (typeof name === "string" && /^on[a-z]/i.test(name)) {
          const sent = this.#outgoing.cross(value, { call: null, at: name });
          return runAs(this.#network.server, () => Reflect.set(target, name, sent));
        }
        if (origin.isResult && typeof value !== "function") this.#changes.set(target, members, name, value);
        return Reflect.defineProperty(members, name, { value, configurable: true, enumerable: true, writable: true });
      },
      get: (_, name) => {
        if (isFunction && (name === "prototype" || name === "name" || name === "length"))
          return Reflect.get(target, name);
        if (Object.hasOwn(members, name)) return members[name];
        if (isFunction && name in Function.prototype && !Object.hasOwn(target, name))
          return Reflect.get(Function.prototype, name);
        const value = findUnguarded(this.#network.serveAtOnce(this.#process, () => Reflect.get(target, name)));
        if (name === "constructor") return value;
        if (origin.isResult && isRecord(value) && this.#outgoing.findOriginal(value) === undefined)
          return this.#changes.lend(value, () => this.cross(value, origin) as object);
        if (typeof value !== "function") return this.view(value, { ...inner, path: `${inner.path}${String(name)}.` });
        const original = this.#outgoing.findOriginal(value);
        if (original !== undefined) return original;
        if (methods.get(name)?.method !== value)
          methods.set(name, { method: value, view: this.#viewMethod(target, inner, name, value as AnyFunction) });
        return methods.get(name)!.view;
      },
    });
    return view;
  }

  #viewMethod(target: object, origin: Origin, key: string | symbol, method: AnyFunction): unknown {
    // A class, or a function with members of its own, such as `sql.begin`.
    const hasMembers = Object.keys(method).length > 0 || (method.prototype !== undefined && /^[A-Z]/.test(String(key)));
    if (typeof key === "string" && hasMembers) return this.#createView(method, origin, { target, key });
    return (...args: unknown[]) => this.#calls.invoke(target, origin, key, method, args);
  }
}
