import type { JSX } from "preact";
import { rateMark } from "../../matrix/words.ts";

/** A line of a cell, in the colour of its answer. */
export function Word({ text }: { readonly text: string }): JSX.Element {
  const mood = text === "loops" || /^fenced( proved| ≤)?$/.test(text) ? "warn" : rateMark(text);
  return <span class={`word ${mood}`}>{text}</span>;
}
