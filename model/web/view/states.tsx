/** The states of all processes, field by field. */

import type { JSX } from "preact";
import type { Snapshot } from "../../checker/index.ts";
import type { Names } from "../../output/text/names.ts";
import { remaining } from "../../output/text/states.ts";
import { inWords } from "../../output/text/values.ts";
import { capitalize } from "../../output/text/words.ts";
import { roleOf } from "../play/words.ts";

interface StatesProps {
  readonly snapshot: Snapshot;
  /** The state one step earlier. What differs from it is marked. */
  readonly before: Snapshot;
  readonly names: Names;
}

export function States({ snapshot, before, names }: StatesProps): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached with the keyboard
    <section class="scroll states" aria-label="States" tabIndex={0}>
      {snapshot.processes.map((is, i) => {
        const earlier = listFields(before.processes[i]?.state);
        const boots = is.status === "down" && is.state !== undefined ? ", would restart as" : "";
        return (
          <div key={is.process}>
            <h3>{`${capitalize([...new Set([names.whole(is.process), roleOf(is, names)])].join(": "))}${boots}`}</h3>
            <p>
              {listFields(is.state).map((field) =>
                earlier.includes(field) ? <span key={field}>{field}</span> : <mark key={field}>{field}</mark>,
              )}
              {Object.entries(is.timers).map(([timer, ticks]) => (
                <em key={timer}>{ticks === null ? `${timer} is set` : remaining(timer, ticks)}</em>
              ))}
            </p>
          </div>
        );
      })}
    </section>
  );
}

function listFields(state: unknown): readonly string[] {
  if (state === undefined) return [];
  const isRecord = typeof state === "object" && state !== null && !(Symbol.iterator in state);
  return isRecord ? Object.entries(state).map(([name, value]) => `${name} ${inWords(value)}`) : [inWords(state)];
}
