/** Globals that each simulated process can set for itself, so that a library finds its own connection there. */

/** Libraries reach a server or other tabs through these. */
export const ownNames: readonly ["fetch", "navigator", "BroadcastChannel"] = ["fetch", "navigator", "BroadcastChannel"];

export type OwnGlobals = Partial<Record<(typeof ownNames)[number], unknown>>;

const globals = globalThis as OwnGlobals;

function define(name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
}

/** Runs a step with the globals of its process, and notes those that it sets. */
export function withGlobals(own: OwnGlobals, common: Required<OwnGlobals>, step: () => void): void {
  for (const name in own) define(name, own[name as keyof OwnGlobals]);
  step();
  // This runs at every step, and a global is slow to read by a computed name.
  const { fetch, navigator, BroadcastChannel } = globals;
  if (fetch === common.fetch && navigator === common.navigator && BroadcastChannel === common.BroadcastChannel) return;
  for (const name of ownNames) {
    if (globals[name] === common[name]) continue;
    own[name] = globals[name];
    define(name, common[name]);
  }
}

/** The globals outside of any step. */
export function readGlobals(): Required<OwnGlobals> {
  return { fetch: globals.fetch, navigator: globals.navigator, BroadcastChannel: globals.BroadcastChannel };
}
