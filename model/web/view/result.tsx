/** Explains the end of a prepared run, why two processes lead, and why that has become impossible. */
import type { JSX } from "preact";
import { reasonFor } from "../play/reasons.ts";
import type { Ending } from "../play/run.ts";
import type { Mood } from "../play/words.ts";
import { Prose } from "./prose.tsx";

interface ResultProps {
  /** Set at the last step of a prepared run. */
  readonly ending: Ending | undefined;
  /** `null` if the page is about another claim than the number of leaders. */
  readonly mood: Mood | null;
  readonly algorithm: string;
  /** Tells the steps so far. */
  readonly tell: () => string;
  /** Whether it is certain that at most one process leads from now on. */
  readonly isProved: boolean;
  /** Whether this was checked only up to a bound. */
  readonly isBounded: boolean;
  /** `null` if Raft is not offered. */
  readonly onRaft: (() => void) | null;
}

export function Result({
  ending,
  mood,
  algorithm,
  tell,
  isProved,
  isBounded,
  onRaft,
}: ResultProps): JSX.Element | null {
  if (ending !== undefined) {
    return (
      <section class={`card result ${ending.mood}`} aria-labelledby="result">
        <h2 id="result">Why?</h2>
        <p>
          <Prose text={ending.why} />
        </p>
        {ending.inGeneral !== undefined && <InGeneral text={ending.inGeneral} />}
      </section>
    );
  }
  const what = mood === "two" || mood === "outdated" ? mood : isProved && mood !== null ? "one" : null;
  if (what === null) return null;
  const titles = {
    two: "You did it. Why was it possible?",
    outdated: "Why do two lead?",
    one: isBounded ? "Within the bounds, two cannot lead from here on" : "Two cannot lead from here on",
  };
  return (
    <section class={`card result ${what === "one" ? "" : what}`} aria-labelledby="result">
      <h2 id="result">{titles[what]}</h2>
      {what !== "one" && <p>{tell()}</p>}
      <InGeneral text={reasonFor(algorithm, what)} />
      {what === "two" && onRaft !== null && (
        <button type="button" class="primary" onClick={onRaft}>
          Try the same with Raft
        </button>
      )}
    </section>
  );
}

/** What is true of the algorithm, but need not have happened in this run. */
function InGeneral({ text }: { readonly text: string }): JSX.Element {
  return (
    <p class="in-general">
      <strong>In general.</strong> {text}
    </p>
  );
}
