/** Explains the result when two processes lead, and when that has become impossible. */
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { reasonFor } from "./reasons.ts";
import type { Mood } from "./words.ts";

interface ResultProps {
  readonly mood: Mood;
  readonly algorithm: string;
  /** Whether it is certain that at most one process leads from now on. */
  readonly isProved: boolean;
  /** Whether this was checked only up to a bound. */
  readonly isBounded: boolean;
  readonly onRaft: () => void;
}

export function Result({ mood, algorithm, isProved, isBounded, onRaft }: ResultProps): JSX.Element | null {
  const what = mood === "two" || mood === "outdated" ? mood : isProved ? "one" : null;
  const box = useRef<HTMLDivElement>(null);
  // The explanation is below the picture, and may not be visible.
  useEffect(() => {
    if (what === "two" || what === "outdated") box.current?.scrollIntoView({ block: "nearest" });
  }, [what]);
  if (what === null) return null;
  const titles = {
    two: "You did it. Why was it possible?",
    outdated: "Two lead, but only one counts. Why?",
    one: isBounded ? "One leads at most, as far as was looked. Why?" : "It cannot happen any more in this run. Why?",
  };
  const reason = reasonFor(algorithm, what);
  return (
    <div class={`result ${what}`} ref={box}>
      <h3>{titles[what]}</h3>
      {reason !== null && <p>{reason}</p>}
      {what === "two" && algorithm !== "raft" && (
        <button type="button" class="primary" onClick={onRaft}>
          Try the same with Raft
        </button>
      )}
    </div>
  );
}
