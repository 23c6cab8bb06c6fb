/**
 * Sealed texts: those that contain a sealed number.
 *
 * Most of them go to a log or into the message of an assertion, and change nothing. So it is no obstacle to write one, to
 * make it longer, or to pass it on. To read it or to return it is one, which names the line where it was written.
 *
 * **Invariant.** A sealed text is never empty, whatever its epochs are. So a test for truth does not read it.
 *
 * **Example.** `` log(`term ${term}`) `` is followed. `` seen[`term ${term}`] `` is an obstacle.
 */
import { derive, isSealed, peek } from "./sealed.ts";

/** The text that a function writes with the plain values of some parts. It is sealed if one of them is. */
export function writeText(parts: readonly unknown[], write: (plain: readonly unknown[]) => string): unknown {
  const forms = Array.from(parts, peek);
  const text = write(forms.map((form, i) => form?.value ?? parts[i]));
  const source = forms.find((form) => form !== undefined);
  return source === undefined ? text : derive(source, text);
}

/** A value as a part of a template. */
export function toText(value: unknown): unknown {
  return isSealed(value) ? writeText([value], ([plain]) => `${plain}`) : `${value}`;
}

/** The tag of a template whose parts are texts already. */
export function joinTexts(between: readonly string[], ...parts: readonly unknown[]): unknown {
  return writeText(parts, (plain) => String.raw({ raw: between }, ...plain));
}
