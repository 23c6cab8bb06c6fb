import { useLayoutEffect } from "preact/hooks";

/** Calls the function for a key, except while the user types, or if the focused element uses the key. */
export function useKeys(keys: Readonly<Record<string, () => void>>): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const focused = event.target instanceof Element ? event.target : null;
      if (focused?.closest("select, input, textarea, [role=dialog]") != null) return;
      if (event.key === " " && focused?.closest("button, summary, a") != null) return;
      const act = Object.hasOwn(keys, event.key) ? keys[event.key] : undefined;
      if (act === undefined) return;
      event.preventDefault();
      act();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
}
