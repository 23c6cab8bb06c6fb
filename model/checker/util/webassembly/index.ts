/**
 * Functions on integers in memory, compiled to WebAssembly from a text that looks like JavaScript. The code depends
 * on the layout of states, so it is compiled during a search. A general compiler, such as AssemblyScript, takes
 * seconds for that.
 */
import { type CompiledFunction, compileFunction } from "./compiler.ts";
import { type Bytes, list, named, opcodes, sized, unsigned } from "./encoding.ts";
import { type AccessCheck, type ArrayInMemory, accessCheckName } from "./expressions.ts";
import { isShared, type Memory, mostPages, runtime } from "./runtime.ts";

export type { ArrayInMemory } from "./expressions.ts";

/** A function that a compiled function may call. */
export type Callable = (...integers: number[]) => unknown;

/** What a compiled function uses. */
export interface Setting {
  readonly memory: Memory;
  readonly arrays: Readonly<Record<string, ArrayInMemory>>;
  readonly calls?: Readonly<Record<string, Callable>>;
}

/** Sees each function before it is compiled, and may return a check for its accesses to arrays. */
export type Inspector = (source: string, setting: Setting) => AccessCheck | null;

let inspector: Inspector | null = null;

/** Sets the inspector of all functions that are compiled from now on, or removes it. Only tests use this. */
export function setInspector(next: Inspector | null): void {
  inspector = next;
}

/** Compiles the text of a function: see {@link compileFunction}. The same text is compiled once for many explorations. */
export function compiled<F>(source: string, setting: Setting): F {
  const { memory, arrays } = setting;
  const check = inspector?.(source, setting) ?? null;
  const calls = { ...setting.calls, ...(check === null ? {} : { [accessCheckName]: check }) };
  const { Module, Instance } = runtime!;
  const names = Object.keys(calls);
  const key = JSON.stringify([source, arrays, names, isShared(memory)]);
  let module = known.get(key);
  if (module === undefined) {
    const body = compileFunction(source, { arrays, calls: names });
    if (known.size >= mostKept) known.clear();
    module = new Module(moduleOf(body, Object.entries(calls), isShared(memory)));
    known.set(key, module);
  }
  const { run } = new Instance(module, { "": { ...calls, memory } }).exports;
  return run as F;
}

/** Whether this runtime compiles WebAssembly; a strict content security policy forbids it. */
export const canCompile: boolean = isAllowed();

const known = new Map<string, object>();

/** How many modules are kept: far more than one exploration needs. */
const mostKept = 256;

function isAllowed(): boolean {
  try {
    if (runtime === undefined) return false;
    new runtime.Module(moduleOf({ parameters: 0, locals: 0, code: [opcodes.constant, 0] }, [], false));
    return true;
  } catch {
    return false;
  }
}

/** A module with one function, `run`, which gives an integer. It imports its memory and the functions that it calls. */
function moduleOf(
  { parameters, locals, code }: CompiledFunction,
  calls: readonly (readonly [name: string, Callable])[],
  hasSharedMemory: boolean,
): Uint8Array<ArrayBuffer> {
  const typeOf = (count: number): Bytes => [0x60, ...list(Array(count).fill([opcodes.integer])), 1, opcodes.integer];
  const section = (number: number, content: Bytes): Bytes => [number].concat(sized(content));
  const limits = hasSharedMemory ? [0x03, 0x00, ...unsigned(mostPages)] : [0x00, 0x00];
  const memory = [...named(""), ...named("memory"), 0x02, ...limits];
  const functions = calls.map(([name], i) => [...named(""), ...named(name), 0x00, i]);
  const body = list([[...unsigned(locals), opcodes.integer]]).concat(code, opcodes.end);
  const bytes = [0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00].concat(
    section(1, list([...calls.map(([, call]) => typeOf(call.length)), typeOf(parameters)])),
    section(2, list([...functions, memory])),
    section(3, list([[calls.length]])),
    section(7, list([[...named("run"), 0x00, calls.length]])),
    section(10, list([sized(body)])),
  );
  return new Uint8Array(bytes);
}
