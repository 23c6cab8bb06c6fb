/** A first state as a text that an address can hold. */
import type { GivenProcess } from "../../checker/simulate/given-state.ts";
import { canonical, frozen } from "../../checker/util/canonical-json.ts";

/** The state in Base64, without the signs that have a meaning in an address. */
export function encodeStart(start: readonly GivenProcess[]): string {
  const bytes = new TextEncoder().encode(canonical(start));
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** The inverse of {@link encodeStart}. */
export function decodeStart(text: string): readonly GivenProcess[] {
  try {
    const letters = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
    return frozen(new TextDecoder().decode(Uint8Array.from(letters, (letter) => letter.charCodeAt(0))));
  } catch {
    throw new Error("Its first state is damaged. Copy the whole address.");
  }
}
