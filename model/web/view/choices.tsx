/** Buttons for the possible next steps. */

import type { JSX } from "preact";
import { actionInWords } from "../../output/text/actions.ts";
import type { Names } from "../../output/text/names.ts";
import { capitalize } from "../../output/text/words.ts";
import type { Choice, ChoiceKind, Move } from "../play/moves.ts";
import { briefly } from "../play/words.ts";

interface ChoicesProps {
  readonly choices: readonly Choice[];
  readonly names: Names;
  readonly onTake: (move: Move) => void;
  /** The code of the recommended step, if the user asked for a hint. */
  readonly hint?: string | null;
  /** The number of the first choice, if number keys select them. */
  readonly firstKey?: number;
}

export function Choices({ choices, names, onTake, hint, firstKey }: ChoicesProps): JSX.Element {
  const brief = choices.map(({ action }) => briefly(action, names));
  return (
    <ul class="choices">
      {choices.map(({ action, outcomes, kind }, i) => {
        const [first, ...others] = outcomes as readonly [Move, ...Move[]];
        const key = firstKey === undefined ? null : firstKey + i;
        const isHint = isHinted(choices[i]!, hint);
        return (
          <li key={first.code}>
            <button type="button" class={`choice ${kind} ${isHint ? "hint" : ""}`} onClick={() => onTake(first)}>
              <span>
                {brief.indexOf(brief[i]!) === brief.lastIndexOf(brief[i]!)
                  ? brief[i]
                  : capitalize(actionInWords(action, names))}
              </span>
              {isHint && <span class="badge">hint</span>}
              {key !== null && key <= 9 && (
                <span class="key" aria-hidden="true">
                  {key}
                </span>
              )}
            </button>
            {others.length > 0 && (
              <details class="outcomes">
                <summary>with other timers</summary>
                <div class="row">
                  {outcomes.map((move) => (
                    <button type="button" key={move.code} class="small" onClick={() => onTake(move)}>
                      {drawnIn(move)}
                    </button>
                  ))}
                </div>
              </details>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** The random durations of the timers that a step sets. */
function drawnIn({ to, action, after }: Move): string {
  const timers = "process" in action ? after().processes.find(({ process }) => process === action.process)?.timers : {};
  const set = to.from!.taken.effects.flatMap((effect) => {
    const { type, timer } = effect as { readonly type: string; readonly timer: string };
    return type === "setTimer" && timers?.[timer] !== undefined ? [`${timer}: ${timers[timer]} ticks`] : [];
  });
  return set.length === 0 ? "this one" : set.join(", ");
}

const groups: readonly (readonly [kind: ChoiceKind, title: string, words: string])[] = [
  ["message", "Messages", ""],
  ["time", "Time", "Each tick counts the timers down. A timer fires when it reaches zero."],
  ["fault", "Something goes wrong", "The other processes get no notice of a fault. They see only its effects."],
  ["repair", "Something works again", ""],
];

/** The number of choices of a group that are shown at first. */
const firstShown = 6;

function isHinted({ outcomes }: Choice, hint: string | null | undefined): boolean {
  return outcomes.some(({ code }) => code === hint);
}

/** All possible next steps, in groups. `timing` says when messages arrive. */
export function AllChoices({
  choices,
  timing,
  ...rest
}: Omit<ChoicesProps, "firstKey"> & { readonly timing: string }): JSX.Element {
  let firstKey = 1;
  return (
    <>
      {groups.map(([kind, title, words]) => {
        const own = choices.filter((choice) => choice.kind === kind);
        const from = firstKey;
        firstKey += own.length;
        return own.length === 0 ? null : (
          <section key={kind} class="group">
            <h3>{title}</h3>
            {kind !== "repair" && <p class="faint">{kind === "message" ? timing : words}</p>}
            <Choices choices={own.slice(0, firstShown)} firstKey={from} {...rest} />
            {own.length > firstShown && (
              <details class="more" open={own.slice(firstShown).some((choice) => isHinted(choice, rest.hint))}>
                <summary>{`${own.length - firstShown} more`}</summary>
                <Choices choices={own.slice(firstShown)} firstKey={from + firstShown} {...rest} />
              </details>
            )}
          </section>
        );
      })}
      {choices.length === 0 && <p class="faint">Nothing can happen any more.</p>}
    </>
  );
}

/** The choices in the order of their keys. */
export function inOrder(choices: readonly Choice[]): readonly Choice[] {
  return groups.flatMap(([kind]) => choices.filter((choice) => choice.kind === kind));
}
