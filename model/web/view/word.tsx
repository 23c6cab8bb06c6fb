import type { JSX } from "preact";
import { formatWithProof, isWord, type Mark, markOf, toneOf } from "../../matrix/marks.ts";

/** A line of a cell, in the colour of its answer. */
export function Answer({ mark }: { readonly mark: Mark }): JSX.Element {
  const isWarning = mark.isPromised && (mark.word === "loops" || mark.word === "fenced");
  return <span class={`word ${isWarning ? "warn" : toneOf(mark)}`}>{formatWithProof(mark)}</span>;
}

/** A word or a sign by itself, as in a legend. */
export function Word({ text }: { readonly text: string }): JSX.Element {
  return isWord(text) ? <Answer mark={markOf(text)} /> : <span class="word open">{text}</span>;
}
