/** The menu of choices for a process or a message that was clicked. */
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Snapshot } from "../../checker/index.ts";
import type { Names } from "../../output/text/names.ts";
import { headingOf, inWords } from "../../output/text/values.ts";
import type { Choice, Move } from "../play/moves.ts";
import { Choices } from "./choices.tsx";
import { choicesOfMessage, choicesOfProcess } from "./concerning.ts";
import type { Flying, Layout } from "./geometry.ts";
import { capital } from "./words.ts";

/** The part that was clicked: a process or a message. */
export type Selected = { readonly process: ProcessId } | { readonly message: Flying };

interface MenuProps {
  readonly snapshot: Snapshot;
  readonly names: Names;
  readonly choices: readonly Choice[];
  readonly onTake: (move: Move) => void;
  readonly selected: Selected;
  readonly layout: Layout;
  readonly onClose: () => void;
}

export function Menu({ selected, snapshot, names, choices, layout, onTake, onClose }: MenuProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  // Focus the first choice if there is one, and otherwise the button that closes the menu.
  useLayoutEffect(() => {
    const { current } = box;
    (current?.querySelector<HTMLElement>(".choice") ?? current?.querySelector("button"))?.focus();
  }, [selected]);
  const isProcess = "process" in selected;
  const { x, y } = isProcess ? layout.at(selected.process) : selected.message;
  const possible = isProcess
    ? choicesOfProcess(choices, selected.process)
    : choicesOfMessage(choices, selected.message);
  const is = isProcess ? snapshot.processes.find(({ process }) => process === selected.process) : undefined;
  const title = isProcess ? capital(names.whole(selected.process)) : headingOf(selected.message.message);
  const details = isProcess ? is?.state : selected.message.message;
  const isDown = is?.status === "down";
  const left = Math.max(0, Math.min(layout.width - 250, x - 125));
  return (
    <div
      class="menu card"
      ref={box}
      role="dialog"
      aria-label={title}
      style={{ left: `${left}px`, top: `${y + layout.radius + 6}px` }}
      onKeyDown={(event) => {
        if (event.key === "Escape") onClose();
      }}
    >
      <div class="menu-head">
        <strong>{title}</strong>
        <button type="button" class="plain" aria-label="Close" onClick={onClose}>
          ×
        </button>
      </div>
      {details !== undefined && (
        <p class="details">{`${isDown ? "It would come back as: " : ""}${inWords(details)}`}</p>
      )}
      {possible.length === 0 ? (
        <p class="faint">{isProcess ? "Nothing can happen to it alone now." : "It has to wait for its turn."}</p>
      ) : (
        <Choices choices={possible} names={names} onTake={onTake} />
      )}
    </div>
  );
}
