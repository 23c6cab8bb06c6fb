/** Explains the terms that occur in the current picture. */
import type { JSX } from "preact";
import type { Snapshot } from "../../checker/index.ts";
import { epochWordOf } from "./words.ts";

export function Glossary({ snapshot }: { readonly snapshot: Snapshot }): JSX.Element {
  return (
    <details class="glossary">
      <summary>What do the words mean?</summary>
      <dl>
        {wordsIn(snapshot).map(([word, meaning]) => (
          <div key={word}>
            <dt>{word}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

function wordsIn({ processes, cut }: Snapshot): readonly (readonly [word: string, meaning: string])[] {
  const timers = new Set(processes.flatMap((process) => Object.keys(process.timers)));
  const numbered = processes.find(({ leadership }) => leadership.epoch !== undefined);
  const all: readonly (readonly [isThere: boolean, word: string, meaning: string])[] = [
    [true, "process", "A program on a machine of its own. It knows only what the others tell it."],
    [true, "leads", "It gives the orders, and the others follow it, so that all do the same."],
    [true, "tick", "A moment, as clocks count them: perhaps a tenth of a second."],
    [
      timers.size > 0,
      "timer",
      "A process waits so many ticks. If nothing has arrived by then, it does something itself.",
    ],
    [timers.has("heartbeat"), "heartbeat", "A message by which a leader says that it is still there."],
    [
      numbered !== undefined,
      numbered === undefined ? "" : epochWordOf(numbered),
      "The number of an election. It grows with each election, so the higher number is the later one.",
    ],
    [
      processes.some(({ status }) => status === "down"),
      "stopped",
      "It does nothing any more. What it wrote to its disk is still there.",
    ],
    [cut !== null, "partition", "Some processes cannot reach the others, although all are up."],
  ];
  return all.filter(([isThere]) => isThere).map(([, word, meaning]) => [word, meaning]);
}
