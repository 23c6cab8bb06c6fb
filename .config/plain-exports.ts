/**
 * Vitest runs each use of an imported name through a getter. In the inner loops of searches, that costs a twentieth of
 * the time or more. This plugin replaces the getters of a module by their values once the module has run.
 */
import type { Plugin } from "vitest/config";

/** Within a cycle of imports, a name that is passed on may have no value yet. It keeps its getter. */
const replaceGetters = `
for (const [name, value] of Object.entries(__vite_ssr_exports__)) {
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value });
}
// V8 gives an object a fixed layout when it is enumerated as a prototype.
for (const _ in Object.create(__vite_ssr_exports__));
`;

export const plainExports: Plugin = {
  name: "plain-exports",
  enforce: "post",
  transform(code, id) {
    // The value of an exported variable may change later.
    const hasVariable = /^(export )?(let|var) /m.test(code) && /^export (let |var |\{)/m.test(code);
    return id.endsWith(".ts") && !hasVariable ? { code: `${code}\n;${replaceGetters}`, map: null } : null;
  },
};
