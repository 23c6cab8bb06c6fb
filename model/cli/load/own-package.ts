/** Lets a protocol import this package even if it is not installed beside the protocol. */
import Module, { createRequire, register } from "node:module";
import { fileURLToPath } from "node:url";

/** An import of this package, of one of its entries, or of ts-pattern, which a copy of a built-in algorithm uses. */
export const offeredImports: RegExp = /^(?:interregnum(?:\/|$)|ts-pattern$)/;

/** This file. Node reports it as the importer of this package, so code that explains errors must know it. */
export const offeringFile: string = fileURLToPath(import.meta.url);

export interface Loader {
  _resolveFilename(request: string, parent: Module | null | undefined, ...rest: readonly unknown[]): string;
}

/** The loader of Node for CommonJS. */
export const loader: Loader = Module as unknown as Loader;

const isOffered = { toImport: false, toRequire: false };

/**
 * After this call, an import of `interregnum` that cannot be resolved leads to this package, and one of
 * `ts-pattern` to the version that this package uses.
 *
 * @remarks
 * `npx interregnum check ./my-protocol.ts` keeps the package in a directory of its own, where the
 * protocol's imports do not find it. A package that is installed beside the protocol has precedence.
 */
export function offerToImport(): void {
  if (isOffered.toImport) return;
  isOffered.toImport = true;
  // Node 26 prints a warning for the older function. Node 20 has only the older one.
  if (registerHooks === undefined) register(`data:text/javascript,${encodeURIComponent(hooks)}`);
  else registerHooks({ resolve: resolveOwn });
}

/** The same as {@link offerToImport} for CommonJS files, for which Node does not call that hook. */
export function offerToRequire(): void {
  if (isOffered.toRequire) return;
  isOffered.toRequire = true;
  const resolve = loader._resolveFilename.bind(loader);
  const { resolve: resolveHere } = createRequire(import.meta.url);
  loader._resolveFilename = (request, parent, ...rest) => {
    try {
      return resolve(request, parent, ...rest);
    } catch (error) {
      // `resolveHere` comes back to this function.
      const isFromHere = parent?.filename === offeringFile;
      if (isFromHere || !offeredImports.test(request) || !isMissing(error)) throw error;
      return resolveHere(request);
    }
  };
}

/**
 * Call this after a CommonJS loader of tsx was registered. Node then loads the offered packages itself, which takes less
 * time than to compile their ES modules to CommonJS. tsx compiles the files whose names have its query.
 */
export function leaveOfferedToNode(): void {
  // Node 22 can require an ES module only since 22.12.
  if (!Reflect.get(process.features, "require_module")) return;
  const resolve = loader._resolveFilename.bind(loader);
  loader._resolveFilename = (request, ...rest) => {
    const name = resolve(request, ...rest);
    return offeredImports.test(request) ? name.replace(/(?<=\.c?js)\?namespace=[\w-]+$/, "") : name;
  };
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "MODULE_NOT_FOUND";
}

/** The part of Node's import hooks that is used here. They exist since Node 22.15. */
interface Hooks {
  resolve(specifier: string, context: object, next: Next): Resolved;
}
type Next = (name: string, context: object) => Resolved;
type Resolved = { readonly url: string };
const { registerHooks } = Module as unknown as { registerHooks?: (hooks: Hooks) => void };

function resolveOwn(specifier: string, context: object, next: Next): Resolved {
  try {
    return next(specifier, context);
  } catch (error) {
    const isMissingHere = error instanceof Error && "code" in error && error.code === "ERR_MODULE_NOT_FOUND";
    if (!offeredImports.test(specifier) || !isMissingHere) throw error;
    return next(specifier, { ...context, parentURL: import.meta.url });
  }
}

/** The same for Node before 22.15. There, hooks run in a separate thread without access to this module. */
const hooks = `export async function resolve(specifier, context, next) {
  try {
    return await next(specifier, context);
  } catch (error) {
    if (!${offeredImports}.test(specifier) || error?.code !== "ERR_MODULE_NOT_FOUND") throw error;
    return next(specifier, { ...context, parentURL: ${JSON.stringify(import.meta.url)} });
  }
}`;
