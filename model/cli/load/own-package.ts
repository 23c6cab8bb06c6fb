/** Lets a protocol import this package even if it is not installed beside the protocol. */
import { readFileSync } from "node:fs";
import Module, { createRequire, register } from "node:module";
import { fileURLToPath } from "node:url";
import { isOfModules } from "./module-kind.ts";

/** An import of this package, of one of its entries, or of ts-pattern, which a copy of a built-in algorithm uses. */
export const offeredImports: RegExp = /^(?:interregnum(?:\/|$)|ts-pattern$)/;

/** This file. Node reports it as the importer of this package, so code that explains errors must know it. */
export const offeringFile: string = fileURLToPath(import.meta.url);

let isOffered = false;

/**
 * After this call, an import of `interregnum` that cannot be resolved leads to this package, and one of
 * `ts-pattern` to the version that this package uses.
 *
 * @remarks
 * `npx interregnum check ./my-protocol.ts` keeps the package in a directory of its own, where the
 * protocol's imports do not find it. A package that is installed beside the protocol has precedence.
 */
export function offerOwnPackage(): void {
  if (isOffered) return;
  isOffered = true;
  // Node 26 prints a warning for the older function. Node 20 has only the older one.
  if (registerHooks === undefined) register(`data:text/javascript,${encodeURIComponent(hooks)}`);
  else registerHooks({ resolve: resolveOwn, load: loadAsModule });
  // A file without a package.json is CommonJS. Node does not call the hook above for its imports.
  const loader = Module as unknown as { _resolveFilename(request: string, ...rest: readonly unknown[]): string };
  const resolve = loader._resolveFilename.bind(loader);
  const { resolve: resolveHere } = createRequire(import.meta.url);
  loader._resolveFilename = (request, ...rest) => {
    try {
      return resolve(request, ...rest);
    } catch (error) {
      if (!offeredImports.test(request) || !isMissing(error)) throw error;
      return resolveHere(request);
    }
  };
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "MODULE_NOT_FOUND";
}

/** The part of Node's import hooks that is used here. They exist since Node 22.15. */
interface Hooks {
  resolve(specifier: string, context: object, next: Next<Resolved>): Resolved;
  load(url: string, context: LoadContext, next: Next<Loaded>): Loaded;
}
interface LoadContext {
  readonly format?: string | null;
  readonly conditions?: readonly string[];
}
type Next<T> = (name: string, context: object) => T;
type Resolved = { readonly url: string };
type Loaded = { readonly format: string; readonly source?: unknown; readonly shortCircuit?: boolean };
const { registerHooks } = Module as unknown as { registerHooks?: (hooks: Hooks) => void };

function resolveOwn(specifier: string, context: object, next: Next<Resolved>): Resolved {
  try {
    return next(specifier, context);
  } catch (error) {
    const isMissingHere = error instanceof Error && "code" in error && error.code === "ERR_MODULE_NOT_FOUND";
    if (!offeredImports.test(specifier) || !isMissingHere) throw error;
    return next(specifier, { ...context, parentURL: import.meta.url });
  }
}

/**
 * Loads a file with ES module syntax as an ES module.
 *
 * @remarks
 * Without `"type": "module"` in the nearest package.json it would be compiled to CommonJS. Then it would not
 * be strict code, and errors would have no line. This still happens if {@link isOfModules} returns false.
 */
function loadAsModule(url: string, context: LoadContext, next: Next<Loaded>): Loaded {
  // A file that a CommonJS file requires stays CommonJS.
  const isRequired = context.conditions?.includes("require") === true && !context.conditions.includes("import");
  const isCommon = String(context.format).startsWith("commonjs") && !isRequired;
  if (!isCommon || !script.test(url) || url.includes("/node_modules/")) return next(url, context);
  const file = url.replace(/[?#].*/, "");
  return isOfModules(file, read)
    ? { format: "module-typescript", source: read(file), shortCircuit: true }
    : next(url, context);
}

function read(url: string): string | null {
  try {
    return readFileSync(fileURLToPath(url), "utf8");
  } catch {
    return null;
  }
}

const script = /^file:[^?#]*\.[jt]s(?:[?#]|$)/;

/** The same for Node before 22.15. There, hooks run in a separate thread without access to this module. */
const hooks = `import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const isOfModules = ${isOfModules};
const read = (url) => {
  try {
    return readFileSync(fileURLToPath(url), "utf8");
  } catch {
    return null;
  }
};

export async function load(url, context, next) {
  if (!String(context.format).startsWith("commonjs") || !${script}.test(url) || url.includes("/node_modules/"))
    return next(url, context);
  const file = url.replace(/[?#].*/, "");
  return isOfModules(file, read) ? { format: "module-typescript", source: read(file), shortCircuit: true } : next(url, context);
}

export async function resolve(specifier, context, next) {
  try {
    return await next(specifier, context);
  } catch (error) {
    if (!${offeredImports}.test(specifier) || error?.code !== "ERR_MODULE_NOT_FOUND") throw error;
    return next(specifier, { ...context, parentURL: ${JSON.stringify(import.meta.url)} });
  }
}`;
