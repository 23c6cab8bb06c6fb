/**
 * Lets a CommonJS file in JavaScript get the files that Node would give it.
 *
 * tsx resolves every import as TypeScript does: it follows `paths`, and takes `rule.ts` for `./rule.js`. In JavaScript, such
 * as a build beside its sources, that is other code than the user runs. So Node is asked first, and tsx only for what
 * Node cannot find.
 */
import { isAbsolute } from "node:path";
import { type Loader, loader } from "./own-package.ts";

type Resolve = Loader["_resolveFilename"];

/** Node's own function. This module is loaded before any loader of tsx is registered. */
const resolveInNode: Resolve = loader._resolveFilename.bind(loader);

/** Call this after a CommonJS loader of tsx was registered. */
export function askNodeFirst(): void {
  const resolve = loader._resolveFilename.bind(loader);
  loader._resolveFilename = (request, parent, ...rest) => {
    const isFromJavaScript = /\.[cm]?js(\?.*)?$/.test(parent?.filename ?? "");
    const file = isFromJavaScript ? findInNode(request, parent, ...rest) : undefined;
    if (file === undefined) return resolve(request, parent, ...rest);
    // tsx compiles the files whose names have its query.
    const [query = ""] = /\?.*$/.exec(resolve(file, parent, ...rest)) ?? [];
    return file + query;
  };
}

function findInNode(...given: Parameters<Resolve>): string | undefined {
  try {
    const name = resolveInNode(...given);
    return isAbsolute(name) ? name : undefined;
  } catch {
    return undefined;
  }
}
