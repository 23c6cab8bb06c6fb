/** The shared object, and everything that comes from it, as one process sees it. */
import { types } from "node:util";
import type { Network } from "../run/network.ts";
import type { SimulatedProcess } from "../run/process.ts";
import type { Timeline } from "../run/timeline.ts";
import { runAs } from "../runtime/machine.ts";
import { Calls, type Origin } from "./calls.ts";
import { findUnguarded } from "./guard.ts";
import { type Incoming, Outgoing } from "./outgoing.ts";
import { type AnyFunction, copyWith, isObject, isOpaque } from "./values.ts";

export class Views implements Incoming {
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  readonly #outgoing: Outgoing;
  readonly #calls: Calls;
  readonly #views = new Map<object, unknown>();
  readonly #targets = new Map<object, object>();

  constructor(timeline: Timeline, network: Network, process: SimulatedProcess) {
    this.#network = network;
    this.#process = process;
    this.#outgoing = new Outgoing(timeline, network, process, this);
    this.#calls = new Calls(timeline, network, process, this, this.#outgoing);
  }

  /** The shared object itself. */
  open(shared: unknown): unknown {
    const origin = { path: "", isResult: false };
    // A map of ports only says where they are, but a map of data is the store.
    const isStore = types.isMap(shared) && (shared.size === 0 || ![...shared.values()].every(isObject));
    return isStore ? this.#remember(shared, this.#createView(shared, origin)) : this.view(shared, origin);
  }

  findTarget(value: object): object | undefined {
    return this.#targets.get(value) ?? this.#calls.noteUse(value);
  }

  /** A result, or an argument of a callback. Data is copied. */
  cross(given: unknown, origin: Origin = { path: "", isResult: true }): unknown {
    return copyWith(given, (value, isData) => {
      const known = this.#outgoing.findOriginal(value) ?? this.#views.get(value);
      if (known !== undefined && (!isData() || this.#outgoing.findOriginal(value) !== undefined)) return known;
      return isData() && !isOpaque(value) ? undefined : this.view(value, origin);
    });
  }

  /** An object in the shared object. It is not copied: its data is read when the process reads it. */
  view(target: unknown, origin: Origin): unknown {
    if (!isObject(target)) return target;
    const known = this.#outgoing.findOriginal(target) ?? this.#views.get(target);
    if (known !== undefined) return known;
    if (typeof target === "object" && isOpaque(target)) return target;
    const inner = (key: unknown, each: unknown): unknown =>
      this.view(each, { ...origin, path: `${origin.path}${String(key)}.` });
    let view: object;
    if (types.isPromise(target))
      view = this.#network.carryPromise(this.#process, "to process", target, (value) => this.cross(value));
    else if (target instanceof AbortSignal) view = this.#mirror(target);
    else if (Array.isArray(target)) view = target.map((each, i) => inner(i, each));
    else if (types.isMap(target) && target.size > 0)
      view = new Map([...target].map(([key, each]) => [key, inner(key, each)]));
    else view = this.#createView(target, origin);
    return this.#remember(target, view);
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
    return new Proxy(members, {
      apply: (_, __, args) => this.#calls.invoke(self, origin, key, target as AnyFunction, args),
      construct: (_, args) => this.#calls.construct(origin, key, target as AnyFunction, args),
      has: (_, name) => name in members || name in target,
      ownKeys: () => [...new Set([...Object.keys(target), ...Reflect.ownKeys(members)])],
      getOwnPropertyDescriptor: (_, name) =>
        Reflect.getOwnPropertyDescriptor(members, name) ??
        (Object.hasOwn(target, name) ? { configurable: true, enumerable: true, writable: true } : undefined),
      // A handler such as `onmessage` belongs to the other end. Everything else stays in the process.
      set: (_, name, value) =>
        typeof name === "string" && /^on[a-z]/i.test(name)
          ? runAs(this.#network.server, () =>
              Reflect.set(target, name, this.#outgoing.cross(value, { call: null, at: name })),
            )
          : Reflect.defineProperty(members, name, { value, configurable: true, enumerable: true, writable: true }),
      get: (_, name) => {
        if (isFunction && (name === "prototype" || name === "name" || name === "length"))
          return Reflect.get(target, name);
        if (Object.hasOwn(members, name)) return members[name];
        if (isFunction && name in Function.prototype && !Object.hasOwn(target, name))
          return Reflect.get(Function.prototype, name);
        const value = findUnguarded(runAs(this.#network.server, () => Reflect.get(target, name)));
        if (name === "constructor") return value;
        if (typeof value !== "function") return this.view(value, { ...inner, path: `${inner.path}${String(name)}.` });
        const original = this.#outgoing.findOriginal(value);
        if (original !== undefined) return original;
        if (methods.get(name)?.method !== value)
          methods.set(name, { method: value, view: this.#viewMethod(target, inner, name, value as AnyFunction) });
        return methods.get(name)!.view;
      },
    });
  }

  #viewMethod(target: object, origin: Origin, key: string | symbol, method: AnyFunction): unknown {
    // A class, or a function with members of its own, such as `sql.begin`.
    const hasMembers = Object.keys(method).length > 0 || (method.prototype !== undefined && /^[A-Z]/.test(String(key)));
    if (typeof key === "string" && hasMembers) return this.#createView(method, origin, { target, key });
    return (...args: unknown[]) => this.#calls.invoke(target, origin, key, method, args);
  }
}
