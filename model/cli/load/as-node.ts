/** Lets a CommonJS file in JavaScript get the file that Node would give it. */
import { existsSync } from "node:fs";
import { loader } from "./own-package.ts";

/**
 * Call this after a CommonJS loader of tsx was registered. For `require("./rule.js")`, tsx takes `rule.ts` if both exist.
 * That is right in TypeScript. In JavaScript, such as a build beside its sources, it is other code than the user runs.
 */
export function preferJavaScript(): void {
  const resolve = loader._resolveFilename.bind(loader);
  loader._resolveFilename = (request, parent, ...rest) => {
    const name = resolve(request, parent, ...rest);
    const [, stem, kind, query = ""] = /^(.*\.)([cm]?)tsx?(\?.*)?$/.exec(name) ?? [];
    const isFromJavaScript = /\.[cm]?js(\?.*)?$/.test(parent?.filename ?? "");
    if (stem === undefined || !isFromJavaScript || /\.[cm]?tsx?$/.test(request)) return name;
    const script = `${stem}${kind}js`;
    return existsSync(script) ? script + query : name;
  };
}
