/** The picture of a cluster: leaders, messages in flight and timers. Its parts can be clicked. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Action, ProcessSnapshot, Snapshot } from "../../checker/index.ts";
import type { Names } from "../../output/text/names.ts";
import { headingOf } from "../../output/text/values.ts";
import type { Choice, Move } from "../play/moves.ts";
import { choicesOfMessage } from "./concerning.ts";
import { Envelope, Passing } from "./envelopes.tsx";
import { flyingIn, type Layout, layoutOf } from "./geometry.ts";
import { Menu, type Selected } from "./menu.tsx";
import { useWidth } from "./use-width.ts";
import { capital, epochWordOf, roleOf } from "./words.ts";

interface ClusterProps {
  readonly snapshot: Snapshot;
  readonly names: Names;
  readonly choices: readonly Choice[];
  /** The last step with its number, which is shown as an animation. */
  readonly last: { readonly action: Action; readonly step: number } | null;
  readonly colourOf: (leader: ProcessId, epoch: number | undefined) => string;
  readonly onTake: (move: Move) => void;
}

export function Cluster({ snapshot, names, choices, last, colourOf, onTake }: ClusterProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame, 600);
  const layout = layoutOf(
    snapshot.processes.map(({ process }) => process),
    width,
  );
  const flying = flyingIn(snapshot, layout);
  const [selected, setSelected] = useState<Selected | null>(null);
  useEffect(() => setSelected(null), [snapshot]);
  /** Closes the menu and returns the focus to the part that was clicked. */
  const close = (): void => {
    setSelected(null);
    frame.current?.querySelector<HTMLElement>("[aria-expanded=true]")?.focus();
  };
  const select = (next: Selected): void => {
    const possible = "message" in next ? choicesOfMessage(choices, next.message) : [];
    const only = possible.length === 1 && possible[0]!.outcomes.length === 1 ? possible[0]!.outcomes[0]! : null;
    if (only !== null) onTake(only);
    else setSelected(JSON.stringify(next) === JSON.stringify(selected) ? null : next);
  };
  return (
    <div class="cluster" ref={frame} style={{ height: `${layout.height}px` }}>
      <svg class="trace" aria-hidden="true" width={width} height={layout.height}>
        <Links snapshot={snapshot} layout={layout} />
        {snapshot.processes.map((process) => (
          <Process key={process.process} {...{ process, layout, names, colourOf }} />
        ))}
        {flying.map((message) => (
          <Envelope key={message.key} message={message} start={layout.at(message.from)} />
        ))}
        {last !== null && <Passing key={`step ${last.step}`} action={last.action} layout={layout} />}
      </svg>
      {snapshot.processes.map((process) => {
        const { x, y } = layout.at(process.process);
        const size = 2 * layout.radius + 8;
        return (
          <button
            type="button"
            key={process.process}
            class="spot round"
            style={{ left: `${x - size / 2}px`, top: `${y - size / 2}px`, width: `${size}px`, height: `${size}px` }}
            aria-expanded={selected !== null && "process" in selected && selected.process === process.process}
            onClick={() => select({ process: process.process })}
          >
            <span class="unseen">{`${capital(names.whole(process.process))} ${roleOf(process, names)}`}</span>
          </button>
        );
      })}
      {flying.map((message) => (
        <button
          type="button"
          key={message.key}
          class="spot"
          style={{ left: `${message.x - 22}px`, top: `${message.y - 16}px`, width: "44px", height: "36px" }}
          aria-expanded={selected !== null && "message" in selected && selected.message.key === message.key}
          onClick={() => select({ message })}
        >
          <span class="unseen">
            {`${headingOf(message.message)} from ${names.short(message.from)} to ${names.short(message.to)}, on its way`}
          </span>
        </button>
      ))}
      {selected !== null && <Menu {...{ selected, snapshot, names, choices, layout, onTake }} onClose={close} />}
    </div>
  );
}

function Links({ snapshot, layout }: { readonly snapshot: Snapshot; readonly layout: Layout }): JSX.Element {
  const ids = snapshot.processes.map(({ process }) => process);
  const pairs = ids.flatMap((one, i) => ids.slice(i + 1).map((other) => [one, other] as const));
  return (
    <g>
      {pairs.map(([one, other]) => {
        const isCut = snapshot.cut?.some((side) => side.includes(one) !== side.includes(other)) === true;
        const [a, b] = [layout.at(one), layout.at(other)];
        const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
        return (
          <g key={`${one} ${other}`}>
            <path class={isCut ? "link severed-link" : "link"} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
            {isCut && <path class="cross" d={`M${middle.x - 7} ${middle.y - 7}l14 14m0 -14l-14 14`} />}
          </g>
        );
      })}
    </g>
  );
}

interface ProcessProps extends Pick<ClusterProps, "names" | "colourOf"> {
  readonly process: ProcessSnapshot;
  readonly layout: Layout;
}

function Process({ process: is, layout, names, colourOf }: ProcessProps): JSX.Element {
  const { process, status, leadership } = is;
  const { x, y } = layout.at(process);
  const { radius } = layout;
  const isLeader = status === "up" && leadership.leader === process;
  const colour = isLeader ? colourOf(process, leadership.epoch) : "";
  const epoch = leadership.epoch === undefined || status !== "up" ? "" : `, ${epochWordOf(is)} ${leadership.epoch}`;
  const name = names.short(process);
  const facts = [...(name === String(process) ? [] : [name]), `${roleOf(is, names)}${epoch}`];
  const timers = status === "up" ? Object.entries(is.timers).slice(0, 2).map(timerInWords) : [];
  return (
    <g class={`process ${status}`}>
      {isLeader && <circle class={`lead halo ${colour}`} cx={x} cy={y} r={radius + 9} />}
      <circle class="body" cx={x} cy={y} r={radius} />
      {isLeader && <path class={`crown ${colour}`} d={crown(x, y - radius - 15)} />}
      <text class="number" x={x} y={y + 8} text-anchor="middle">
        {process}
      </text>
      {[...facts, ...timers].map((line, i) => (
        <text
          key={line}
          class={`rim ${i < facts.length ? "strong" : "small faint"}`}
          x={x}
          y={y + radius + 22 + i * 16}
          text-anchor="middle"
        >
          {line}
        </text>
      ))}
    </g>
  );
}

function timerInWords([timer, ticks]: readonly [string, number | null]): string {
  if (ticks === null) return `${timer}: any moment`;
  return ticks === 0 ? `${timer}: now` : `${timer}: ${ticks} ${ticks === 1 ? "tick" : "ticks"}`;
}

function crown(x: number, y: number): string {
  return `M${x - 12} ${y + 6}l-3 -14l8 6l7 -10l7 10l8 -6l-3 14z`;
}
