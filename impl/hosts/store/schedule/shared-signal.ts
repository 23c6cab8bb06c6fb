/** All jobs of a program may share a signal. Node warns if that has more than ten listeners, so they share one. */

const listenersOf = new WeakMap<object, Set<() => void>>();

function callAll(this: AbortSignal): void {
  for (const listener of listenersOf.get(this) ?? []) listener();
}

/** @returns a function that removes the listener */
export function listenForAbort(signal: AbortSignal, listener: () => void): () => void {
  const listeners = listenersOf.get(signal) ?? new Set();
  listenersOf.set(signal, listeners.add(listener));
  signal.addEventListener("abort", callAll);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) signal.removeEventListener("abort", callAll);
  };
}
