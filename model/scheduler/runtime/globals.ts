/** Replaces clocks, timers, random numbers and output. Outside of a run, each replacement calls the real function. */
import childProcess from "node:child_process";
import dgram from "node:dgram";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";
import os from "node:os";
import promises from "node:timers/promises";
import { format, promisify, types } from "node:util";
import { BroadcastChannel, MessagePort } from "node:worker_threads";
import { isExiting } from "./exit-guard.ts";
import { fileReplacements } from "./files.ts";
import { type Machine, mainGlobal, type Replacement, running } from "./machine.ts";
import { ownNames } from "./own-globals.ts";
import { randomReplacements } from "./random.ts";
import { timerReplacements } from "./timers.ts";

type AnyFunction = (...args: unknown[]) => unknown;

const { nextTick } = process;
const { queueMicrotask } = globalThis;
const emit = mainGlobal.process.emit as AnyFunction;
const { openSync } = fs;

/** `process.exit` throws this, since it must not return. */
export const exited: Error = new Error("the process has exited");

/** Without this, an error in the callback would end the real process. */
function guardCallback(machine: Machine, callback: AnyFunction, args: readonly unknown[]): () => void {
  return () => {
    // An endless chain of callbacks that was interrupted leaves its next link in Node's queue.
    if (running.machine === null) return;
    try {
      callback(...args);
    } catch (error) {
      machine.raise(error);
    }
  };
}

function emitEvent(machine: Machine, name: string, ...args: unknown[]): unknown {
  if (name === "unhandledRejection") machine.raise(args[0], args[1]);
  if (name === "unhandledRejection" || name === "rejectionHandled") return true;
  // Node emits many warnings only once, so a replay would differ if a process saw them.
  const isReal = name === "warning" || isExiting();
  return (!isReal && emitOwn(machine, name, args)) || emit.call(mainGlobal.process, name, ...args);
}

function emitOwn(machine: Machine, name: string, args: readonly unknown[]): boolean {
  if (machine.events.listenerCount(name) === 0) return false;
  try {
    machine.events.emit(name, ...args);
  } catch (error) {
    if (error === exited || !Object.hasOwn(os.constants.signals, name)) throw error;
    // A real signal has no caller that could catch the error of its handler.
    machine.raise(error);
  }
  return true;
}

/** Jest gives a test a copy of `process`. */
function emitInCopy(machine: Machine, name: string, ...args: unknown[]): unknown {
  return emitOwn(machine, name, args) || emit.call(process, name, ...args);
}

/** Each simulated process has its own listeners. They get its uncaught errors and what it emits, and no real signals. */
function redirectListeners(name: string): Replacement {
  function redirect({ events }: Machine, ...args: unknown[]): unknown {
    const result: unknown = Reflect.apply(Reflect.get(events, name), events, args);
    return result === events ? process : result;
  }
  return [process, name, redirect];
}

function readHighResolutionTime(machine: Machine, [seconds, nanoseconds] = [0, 0]): [number, number] {
  const since = Math.round(machine.steadyMs() * 1e6) - seconds * 1e9 - nanoseconds;
  return [Math.floor(since / 1e9), since % 1e9];
}

function exitProcess(machine: Machine, status: typeof process.exitCode): never {
  // The assignment throws for a status that Node refuses.
  if (status !== undefined) process.exitCode = status;
  machine.exit(Number(process.exitCode ?? 0));
  throw exited;
}

function writeOutput(machine: Machine, chunk: unknown, ...rest: unknown[]): boolean {
  machine.note(() => String(chunk).trimEnd());
  const done = rest.at(-1);
  if (typeof done === "function") machine.setTimer(0, () => done());
  return true;
}

/** Loggers such as pino write to the descriptors of the standard output themselves. */
function catchOutput(name: "write" | "writeSync"): Replacement {
  const real = fs[name] as AnyFunction;
  function write(machine: Machine, descriptor: number, chunk: string | Buffer, ...rest: unknown[]): unknown {
    if (descriptor !== 1 && descriptor !== 2) return real(descriptor, chunk, ...rest);
    writeOutput(machine, chunk);
    const done = rest.at(-1);
    // All processes may share the logger, so it must be ready again before the next step.
    if (typeof done === "function")
      nextTick(guardCallback(machine, done as AnyFunction, [null, Buffer.byteLength(chunk), chunk]));
    return Buffer.byteLength(chunk);
  }
  return [fs, name, write];
}

/** A line of the trace has its own place, so an error is shown without its stack. */
function formatOutput(args: readonly unknown[]): string {
  return format(...args.map((arg) => (types.isNativeError(arg) ? String(arg) : arg))).replace(/\n +at .*[^\n {]/g, "");
}

function refuse(machine: Machine, name: string): never {
  machine.escape(`real I/O (${name})`);
  throw new Error(`${name} is not available in a simulated process`);
}

/**
 * Node's hooks show neither synchronous functions nor the use of a connection that is already open. Reading files stays
 * possible, since `require` does it.
 */
function forbid(owner: object, ...names: readonly string[]): Replacement[] {
  return names.filter((name) => name in owner).map((name) => [owner, name, (machine) => refuse(machine, name)]);
}

const replacements: readonly Replacement[] = [
  ...timerReplacements,
  ...randomReplacements,
  ...fileReplacements,
  [Date, "now", (machine) => machine.wallMs()],
  [performance, "now", (machine) => machine.steadyMs()],
  [process.hrtime, "bigint", (machine) => BigInt(Math.round(machine.steadyMs() * 1e6))],
  [process, "hrtime", readHighResolutionTime],
  [process, "uptime", (machine) => machine.steadyMs() / 1000],
  [os, "uptime", (machine) => machine.uptimeMs() / 1000],
  [process, "nextTick", (machine, callback, ...args) => nextTick(guardCallback(machine, callback, args))],
  [globalThis, "queueMicrotask", (machine, callback) => queueMicrotask(guardCallback(machine, callback, []))],
  [mainGlobal.process, "emit", emitEvent],
  ...(process === mainGlobal.process ? [] : [[process, "emit", emitInCopy] as const]),
  ...["on", "once", "addListener", "prependListener", "prependOnceListener"].map(redirectListeners),
  ...["off", "removeListener", "removeAllListeners", "listeners", "rawListeners", "listenerCount"].map(
    redirectListeners,
  ),
  [os, "hostname", (machine) => `host-${machine.id}`],
  [process, "exit", exitProcess],
  [process, "reallyExit", exitProcess],
  [process.stdout, "write", writeOutput],
  [process.stderr, "write", writeOutput],
  catchOutput("write"),
  catchOutput("writeSync"),
  ...["debug", "error", "info", "log", "warn"].map(
    (name): Replacement => [console, name, (machine, ...args) => machine.note(() => formatOutput(args))],
  ),
  ...forbid(fs, "appendFileSync", "linkSync", "mkdirSync", "renameSync", "rmSync", "unlinkSync", "writeFileSync"),
  [
    fs,
    "openSync",
    (machine, path, flags) => ((flags ?? "r") === "r" ? openSync(path, "r") : refuse(machine, "openSync")),
  ],
  // A simulated `process.pid` may be that of a real process. A `kill` that a module has kept calls `_kill`.
  ...forbid(process, "kill"),
  [mainGlobal.process, "_kill", (machine) => refuse(machine, "kill")],
  ...forbid(globalThis, "fetch"),
  ...forbid(net.Socket.prototype, "connect", "write"),
  ...forbid(dgram.Socket.prototype, "send"),
  ...forbid(MessagePort.prototype, "postMessage"),
  ...forbid(BroadcastChannel.prototype, "postMessage"),
  ...forbid(childProcess, "execFileSync", "execSync", "spawnSync"),
];

/** What is used of `Temporal`, which Node has since version 26. */
interface TemporalApi {
  readonly Now: { timeZoneId(): string };
  readonly Instant: {
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): Record<string, AnyFunction> };
  };
}

/** A polyfill may be installed after this module was loaded. */
function listTemporalReplacements(): readonly Replacement[] {
  const { Temporal } = globalThis as { readonly Temporal?: TemporalApi };
  if (Temporal === undefined) return [];
  const { Now, Instant } = Temporal;
  const zoned = (machine: Machine, zone: unknown = Now.timeZoneId()) =>
    Instant.fromEpochMilliseconds(machine.wallMs()).toZonedDateTimeISO(zone);
  return [
    [Now, "instant", (machine) => Instant.fromEpochMilliseconds(machine.wallMs())],
    [Now, "zonedDateTimeISO", zoned],
    ...["DateTime", "Date", "Time"].map(
      (part): Replacement => [Now, `plain${part}ISO`, (machine, zone) => zoned(machine, zone)[`toPlain${part}`]!()],
    ),
  ];
}

/** The functions for which the replacements stand. */
export const replaced: WeakMap<object, unknown> = new WeakMap();

function createDispatcher([owner, name, simulated]: Replacement): AnyFunction {
  const real = Reflect.get(owner, name) as AnyFunction;
  function dispatch(this: unknown, ...args: unknown[]): unknown {
    const { machine } = running;
    return machine === null ? real.apply(this ?? owner, args) : simulated(machine, ...(args as never[]));
  }
  Object.assign(dispatch, real);
  // `promisify` reads the names of the results of `fs.write` from a hidden symbol.
  for (const key of name === "write" ? Object.getOwnPropertySymbols(real) : [])
    Reflect.set(dispatch, key, Reflect.get(real, key));
  replaced.set(dispatch, real);
  if (name === "setTimeout" || name === "setImmediate") {
    const promised = (...args: unknown[]): unknown => (promises[name] as AnyFunction)(...args);
    Object.defineProperty(dispatch, promisify.custom, { value: promised });
  }
  return dispatch;
}

function createDate(): DateConstructor {
  return new Proxy(Date, {
    construct: (real, args, target) =>
      Reflect.construct(real, args.length > 0 || running.machine === null ? args : [running.machine.wallMs()], target),
    apply: (real) => (running.machine === null ? real() : new real(running.machine.wallMs()).toString()),
  });
}

let users = 0;
const undoing: (() => void)[] = [];

function replaceProperty(owner: object, name: string, by: PropertyDescriptor): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, { ...by, configurable: true, enumerable: !!before?.enumerable });
  undoing.push(() => (before ? Object.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name)));
}

/** Replaces the globals. Each call needs a call of `restoreGlobals`, even if it throws. */
export function replaceGlobals(): void {
  if (users++ > 0) return;
  // Each process may set these.
  for (const name of ownNames)
    replaceProperty(globalThis, name, { value: Reflect.get(globalThis, name), writable: true });
  for (const each of [...replacements, ...listTemporalReplacements()]) {
    replaceProperty(each[0], each[1], { value: createDispatcher(each), writable: true });
  }
  replaceProperty(globalThis, "Date", { value: createDate(), writable: true });
  replaceProperty(Date.prototype, "constructor", { value: Date, writable: true });
  const { timeOrigin } = performance;
  replaceProperty(performance, "timeOrigin", {
    get: () => (running.machine ? running.machine.originMs : timeOrigin),
  });
  // Many locks take it for the name of their owner.
  const { pid } = process;
  replaceProperty(process, "pid", {
    get: () => (running.machine ? 1000 * running.machine.id + running.machine.life : pid),
  });
  syncBuiltinESMExports();
}

export function restoreGlobals(): void {
  if (--users > 0) return;
  for (const undo of undoing.splice(0).reverse()) undo();
  syncBuiltinESMExports();
}

/**
 * Loads code that keeps functions such as `Date.now` or `setTimeout` in variables of its modules. It then keeps
 * functions that the scheduler controls during a run, and that are real at all other times.
 *
 * @remarks
 * All runs share the modules. So a library with its own task queue can get stuck, and `a leader returns` then fails
 * without any deviation. For Bluebird, which `redlock` 4 uses, call `Bluebird.setScheduler((task) =>
 * queueMicrotask(task))` before the check.
 *
 * @param load - a function that imports the module, which must not be loaded yet
 */
export async function loadUnderControl<T>(load: () => T | Promise<T>): Promise<T> {
  try {
    replaceGlobals();
    return await load();
  } finally {
    restoreGlobals();
  }
}
