/** What a process hands to the shared object: data is copied, and everything else stays in the process. */
import { AsyncResource } from "node:async_hooks";
import { types } from "node:util";
import type { Network } from "../run/network.ts";
import type { SimulatedProcess } from "../run/process.ts";
import type { Shape } from "../run/shapes.ts";
import type { Timeline } from "../run/timeline.ts";
import { type AnyFunction, copyWith, isObject, isOpaque, isThenable } from "../run/values.ts";
import { runAs, running } from "../runtime/machine.ts";

/** One call of a method of the shared object. */
export interface Call {
  readonly name: string;
  readonly method: AnyFunction;
  /**
   * What the functions among its arguments are. Those of a `subscription` are listeners unless they get an error and a
   * result. Those that are `inline` run at once while the method does.
   */
  readonly functions: "unknown" | "listeners" | "subscription" | "inline";
  /** Whether its method is on the stack, and whether its answer is still to come. */
  isRunning: boolean;
  isPending: boolean;
}

/** Where something was passed: to which call, and as which argument. `last` is the place of a callback. */
export interface Place {
  readonly call: Call | null;
  readonly at: string;
}

/** What is needed of the other direction. */
export interface Incoming {
  cross(value: unknown): unknown;
  /** The object of the shared side for which this one stands. */
  findTarget(value: object): object | undefined;
  /** The other way round, if the process has met the object. */
  findView(target: object): unknown;
}

/** Methods that only show a value, which no other side takes part in. */
export const showing: ReadonlySet<string | symbol> = new Set([
  "toString",
  "toJSON",
  "valueOf",
  "toLocaleString",
  "hasOwnProperty",
  "inspect",
  Symbol.toPrimitive,
  Symbol.iterator,
  Symbol.asyncIterator,
  Symbol.for("nodejs.util.inspect.custom"),
]);

/** Is returned for a function of a process, to notice whether the shared object waits for it. */
export class Probe {
  readonly #notice: () => unknown;

  constructor(notice: () => unknown) {
    this.#notice = notice;
  }

  // biome-ignore lint/suspicious/noThenProperty: waiting calls it
  then(): void {
    this.#notice();
  }
}

export class Outgoing {
  readonly #timeline: Timeline;
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  readonly #life: number;
  readonly #incoming: Incoming;
  /** The same thing must arrive as the same one, so that a listener can be removed. Its place is that of its last use. */
  readonly #sent = new Map<object, { readonly stand: object; place: Place }>();
  readonly #originals = new Map<object, object>();
  /** The events for which each listener is still wanted. A client does not call one that was removed. */
  readonly #events = new Map<unknown, readonly unknown[]>();
  /** What the body of a transaction sees of `AsyncLocalStorage`. */
  readonly #contexts = new Map<Call, AsyncResource>();

  constructor(timeline: Timeline, network: Network, process: SimulatedProcess, incoming: Incoming) {
    this.#timeline = timeline;
    this.#network = network;
    this.#process = process;
    this.#life = process.life;
    this.#incoming = incoming;
  }

  /** What stands for the functions of this process in the shared object. */
  get listeners(): readonly AnyFunction[] {
    return [...this.#originals.keys()].filter((stand): stand is AnyFunction => typeof stand === "function");
  }

  /** The object of the process for which this one stands. */
  findOriginal(value: object): object | undefined {
    return this.#originals.get(value);
  }

  /** The functions among these arguments are in use. */
  noteUse(given: readonly unknown[], areListeners: boolean): void {
    for (const each of given.filter((arg) => typeof arg === "function")) {
      if (areListeners) this.#events.set(each, [...(this.#events.get(each) ?? []), findEvent(given)]);
      else this.#events.delete(each);
    }
  }

  /** The process removes the listeners among these arguments; if there is none, all of the event. */
  noteRemoval(given: readonly unknown[]): void {
    const [event, named] = [findEvent(given), given.filter((arg) => typeof arg === "function")];
    if (named.length === 0 && event === null) return;
    for (const [each, events] of this.#events) {
      if (named.length === 0)
        this.#events.set(
          each,
          events.filter((other) => other !== event),
        );
      else if (named.includes(each as never) && events.includes(event))
        this.#events.set(each, events.toSpliced(events.indexOf(event), 1));
    }
  }

  cross(given: unknown, place: Place): unknown {
    return copyWith(given, (value, isData) => {
      const target = this.#incoming.findTarget(value);
      if (target !== undefined) return target;
      const { call } = place;
      if (
        typeof value === "function" &&
        call !== null &&
        running.machine === this.#process &&
        !this.#contexts.has(call)
      )
        this.#contexts.set(call, new AsyncResource("SimulatedCall"));
      const known = this.#sent.get(value);
      if (known !== undefined) return Object.assign(known, { place }).stand;
      if (typeof value === "object" && isOpaque(value)) return value;
      // An object of options with a function among them is copied, too.
      if (isData() || (typeof value === "object" && isBag(value))) return undefined;
      const sent = { place, stand: value };
      sent.stand = this.#createStand(value, () => sent.place);
      this.#sent.set(value, sent);
      this.#originals.set(sent.stand, value);
      return sent.stand;
    });
  }

  #createStand(value: object, place: () => Place): object {
    const callBack = (self: unknown, values: unknown[]): unknown =>
      this.#callBack(value as AnyFunction, values, place(), false, self);
    if (typeof value === "function") {
      return function (this: unknown, ...values: unknown[]) {
        return callBack(this, values);
      };
    }
    if (types.isPromise(value))
      return this.#network.carryPromise(this.#process, "to shared", value, (each) => this.cross(each, place()));
    if (value instanceof AbortSignal) return this.#mirror(value);
    const methods = new Map<string | symbol, AnyFunction>();
    return new Proxy(Object.create(Object.getPrototypeOf(value)), {
      has: (_, key) => key in value,
      ownKeys: () => Object.keys(value),
      getOwnPropertyDescriptor: (_, key) =>
        Object.hasOwn(value, key)
          ? { configurable: true, enumerable: true, writable: true, value: Reflect.get(value, key) }
          : undefined,
      get: (_, key) => {
        const member: unknown = Reflect.get(value, key);
        if (key === "constructor") return member;
        if (typeof member !== "function") return this.cross(member, place());
        const bound = (...args: unknown[]): unknown => member.apply(value, args);
        const call: AnyFunction = (...values) =>
          showing.has(key)
            ? this.#runInline(bound, values, place())
            : this.#callBack(bound, values, { call: place().call, at: `${place().at} ${String(key)}` }, true);
        return methods.get(key) ?? methods.set(key, call).get(key);
      },
    });
  }

  /** The shared object learns of an abort by a message. */
  #mirror(signal: AbortSignal): AbortSignal {
    if (signal.aborted) return AbortSignal.abort(signal.reason);
    const mirror = new AbortController();
    const tell = (): void => this.#network.tellShared(this.#process, "abort", () => mirror.abort(signal.reason));
    signal.addEventListener("abort", tell, { once: true });
    return mirror.signal;
  }

  #runInline(callback: AnyFunction, values: readonly unknown[], place: Place): unknown {
    const args = values.map((value) => this.#incoming.cross(value));
    return runAs(this.#process, () => this.cross(callback(...args), place));
  }

  /** The shared object calls a function of the process. */
  #callBack(
    callback: AnyFunction,
    values: readonly unknown[],
    place: Place,
    isMethod: boolean,
    self?: unknown,
  ): unknown {
    const { call, at } = place;
    const shape =
      call === null || call.functions === "listeners" ? null : this.#timeline.shapes.find(call.name, call.method, at);
    const isAtOnce = call?.isRunning === true;
    if (isAtOnce && (shape?.kind === "inline" || call.functions === "inline"))
      return this.#runInline(callback, values, place);
    const args = values.map((value) => this.#incoming.cross(value));
    const owner = isObject(self) ? this.#incoming.findView(self) : undefined;
    const context = shape?.kind === "body" ? this.#contexts.get(call!) : undefined;
    const run = (): unknown =>
      context ? context.runInAsyncScope(callback, owner, ...args) : callback.apply(owner, args);
    const [network, process, life] = [this.#network, this.#process, this.#life];
    if (shape?.kind === "body") return network.runBody(process, life, args, run, (result) => this.cross(result, place));
    let isAwaited = false;
    network.callBack(process, life, args, () => {
      if (this.#events.get(callback)?.length === 0) return;
      const result = run();
      if (shape?.kind !== "unknown") return;
      const isNeeded = isAtOnce && result !== undefined && !isThenable(result);
      this.#study(shape, place, callback, values, { isAwaited, isNeeded, isMethod, isAsync: isThenable(result) });
    });
    return shape?.kind === "unknown" && call!.isPending ? new Probe(() => (isAwaited = true)) : undefined;
  }

  /** Learns from the first calls of a function what it is for. */
  #study(
    shape: Shape,
    { call, at }: Place,
    callback: AnyFunction,
    values: readonly unknown[],
    seen: Readonly<Record<"isAwaited" | "isNeeded" | "isMethod" | "isAsync", boolean>>,
  ): void {
    const { shapes, setting } = this.#timeline;
    const [{ name, functions }, [first]] = [call!, values];
    const isSettled = findMeaning(setting.calls, name) !== undefined;
    const mayBeCallback =
      at === "last" && !isSettled && (first === null || first === undefined || first instanceof Error);
    const ofMethod = shapes.find(name, call!.method);
    const hasPromise = returnsPromise(ofMethod, call!) || ofMethod.isAwaited;
    // A method such as `(done) => done()` only happens to return what its callback does.
    const isAwaited = seen.isAwaited && (!mayBeCallback || seen.isAsync || hasPromise);
    if (mayBeCallback && values.length > 1) shapes.learn(shape, "callback");
    else if (isAwaited && call!.isPending) shapes.learn(shape, "body");
    else if (functions === "subscription" || isSettled) shapes.learn(shape, "listener");
    else if (mayBeCallback && (callback.length > 0 || first !== undefined)) shapes.learn(shape, "callback");
    else if (seen.isNeeded && seen.isMethod) shapes.learn(shape, "inline");
    else if (seen.isNeeded && !isAwaited) {
      const remedy = `If the method needs that value, let it await the function. If not, give calls: { "${name}": "listener" }.`;
      shape.doubt = { why: "calls a function at once, and does not await the value that it returns", remedy };
    } else if (mayBeCallback && !isAwaited && !returnsPromise(ofMethod, call!)) {
      const remedy = `If a real client passes errors to it, give calls: { "${name}": "callback" }; otherwise "listener".`;
      shape.doubt = { why: "calls a function without arguments, which may be a callback or a listener", remedy };
    } else shapes.learn(shape, "listener");
  }
}

/** What the option `calls` says of a method, by its whole name or its last part. */
export function findMeaning(calls: Readonly<Record<string, string>>, name: string): string | undefined {
  const key = name.slice(name.lastIndexOf(".") + 1);
  return Object.hasOwn(calls, name) ? calls[name] : Object.hasOwn(calls, key) ? calls[key] : undefined;
}

/** Such a method reports errors by its promise. */
function returnsPromise({ kind }: Shape, { method }: Call): boolean {
  return kind === "request" || types.isAsyncFunction(method);
}

function isBag(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  return isPlain && Object.getOwnPropertySymbols(value).length === 0;
}

function findEvent([first]: readonly unknown[]): unknown {
  return typeof first === "string" || typeof first === "symbol" ? first : null;
}
