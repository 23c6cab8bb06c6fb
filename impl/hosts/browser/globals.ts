/** The globals that an election among tabs uses. A page and a worker have them all; a server may have some. */
import { HostError } from "../error.ts";

/** Each is read by its bare name, since a bundler may replace that name with a polyfill. */
const required: Readonly<Record<string, () => unknown>> = {
  addEventListener: () => addEventListener,
  indexedDB: () => indexedDB,
  BroadcastChannel: () => BroadcastChannel,
};

/** @throws HostError `no-browser` if a global is missing without which no tab could lead */
export function demandBrowser(): void {
  const missing = Object.keys(required).filter((name) => isMissing(required[name]!));
  if (missing.length === 0) return;
  const what = `createTabElector needs a browser, and this runtime has no ${missing.join(" and no ")}`;
  const remedy = "If the page is rendered on a server, call it only in the browser, such as in useEffect or onMount.";
  throw new HostError("no-browser", `${what}\n${remedy}`);
}

function isMissing(read: () => unknown): boolean {
  try {
    return read() === undefined;
  } catch (error) {
    // A browser that denies storage may throw a SecurityError. The elector reports that later, and tries again.
    return error instanceof ReferenceError;
  }
}

/** Web Locks; `null` if the page is not secure, or if the runtime has none. */
export function findLocks(): LockManager | null {
  return typeof navigator !== "undefined" && "locks" in navigator ? navigator.locks : null;
}

/** Reports an error that nothing handles. Node and jsdom have no `reportError`. */
export function reportUnhandled(error: unknown): void {
  if (typeof reportError === "function") reportError(error);
  else console.error(error);
}
