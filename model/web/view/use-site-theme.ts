import { useLayoutEffect } from "preact/hooks";

/** Where TypeDoc keeps the reader's choice: `light`, `dark` or `os`. */
const key = "tsd-theme";

/** A browser may refuse all access to the storage. */
function readTheme(): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Gives a frame the theme that the reader has chosen for the manual around it. */
export function useSiteTheme(): void {
  useLayoutEffect(() => {
    const apply = (): void => {
      const theme = readTheme();
      document.documentElement.style.colorScheme = theme === "light" || theme === "dark" ? theme : "";
    };
    apply();
    addEventListener("storage", apply);
    return () => removeEventListener("storage", apply);
  }, []);
}
