/** Notices when a simulated process uses the real event loop, a real clock or real random numbers. */
import hooks from "node:async_hooks";
import { loadInspector } from "./inspector.ts";
import { type Machine, mainGlobal, running } from "./machine.ts";
import { captureStack } from "./places.ts";
import { adoptTimer, clearRealTimer } from "./timers.ts";

const { nextTick } = process;

/** The resources that Node itself implements. Others belong to libraries, and are only bookkeeping. */
const native = new Set(Object.keys((hooks as { asyncWrapProviders?: object }).asyncWrapProviders ?? {}));

/** A job of `node:crypto` uses the event loop only if it gets a callback, which happens after it is created. */
function watchJob(machine: Machine, type: string, job: object): void {
  const stack = captureStack();
  nextTick(() => "ondone" in job && machine.escape(`real I/O (${type})`, stack));
}

/** A handle of `node:zlib` uses the event loop only in `write`. Functions such as `gzipSync` call `writeSync`. */
function watchCompression(machine: Machine, handle: object): void {
  const write = Reflect.get(handle, "write") as (...values: readonly unknown[]) => unknown;
  Reflect.set(handle, "write", (...values: readonly unknown[]): unknown => {
    machine.escape("real I/O (ZLIB)");
    return write.apply(handle, [...values]);
  });
}

/**
 * Reports each real I/O to the process that starts it, and moves each real timer to its clock, until you call the
 * returned function.
 */
export function watchEventLoop(): () => void {
  const adopted: object[] = [];
  const hook = hooks.createHook({
    init(_id, type, _trigger, resource) {
      const { machine } = running;
      if (type === "PROMISE" || machine === null) return;
      if (type === "Timeout" || type === "Immediate") adopted.push(adoptTimer(machine, resource));
      else if (!native.has(type)) return;
      else if (type.endsWith("REQUEST") && "run" in resource) watchJob(machine, type, resource);
      else if (type === "ZLIB" && "write" in resource) watchCompression(machine, resource);
      else machine.escape(`real I/O (${type})`);
    },
  });
  hook.enable();
  return () => {
    hook.disable();
    for (const timer of adopted) clearRealTimer(timer);
  };
}

/** The functions that code may have kept in a variable before they were replaced. */
const originals: readonly (readonly [what: string, original: unknown])[] = [
  ["a real clock (Date.now)", Date.now],
  ["a real clock (performance.now)", performance.now],
  ["a real clock (process.hrtime)", process.hrtime],
  ["a real clock (process.hrtime.bigint)", process.hrtime.bigint],
  ["real random numbers (Math.random)", Math.random],
];

/**
 * Reports each call of an original function to the process that makes it, until you call the returned function.
 *
 * @remarks
 * Such a call leaves no other sign: a lease by a real clock just never ends in simulated time, which would look like a
 * bug of the lease. So each original gets a breakpoint whose condition reports the call and never stops. This is slow,
 * so a search uses it only for the calm run and for its counterexample.
 */
export function watchOriginals(): () => void {
  // A plain name, since `globalThis` and `Symbol` mean something else within the functions of Node.
  const exposed = "interregnumOriginals";
  const report = (index: number): boolean => {
    running.machine?.escape(originals[index]![0]);
    return false;
  };
  for (const owner of [globalThis, mainGlobal]) Reflect.set(owner, exposed, { originals, report });
  const debugging = new (loadInspector().Session)();
  debugging.connect();
  debugging.post("Debugger.enable");
  for (const index of originals.keys()) {
    // In the same thread, answers are synchronous.
    debugging.post("Runtime.evaluate", { expression: `${exposed}.originals[${index}][1]` }, (error, answer) => {
      if (error !== null) return;
      const breakpoint = { objectId: answer.result.objectId, condition: `${exposed}.report(${index})` };
      debugging.post("Debugger.setBreakpointOnFunctionCall", breakpoint);
    });
  }
  return () => {
    debugging.disconnect();
    for (const owner of [globalThis, mainGlobal]) Reflect.deleteProperty(owner, exposed);
  };
}
