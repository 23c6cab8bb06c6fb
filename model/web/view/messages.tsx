/** Messages in flight: drops that point to their receivers, with the colour and the letters of their kind. */
import type { JSX } from "preact";
import type { Action } from "../../checker/index.ts";
import { type MessageLook, readMessage } from "../play/looks.ts";
import type { Flying, Layout, Point } from "./geometry.ts";

/** Where a message is drawn while time stands still. */
export function placeMessage(layout: Layout, all: readonly Flying[], flying: Flying): Point {
  const { from, to, fate } = flying;
  const behind = all.filter((other) => other.from === from && other.to === to).indexOf(flying);
  return layout.between(from, to, fate === "waits" ? 0.8 : fate === "lost" ? 0.3 : 0.62, behind);
}

interface MessageProps {
  readonly flying: Flying;
  readonly all: readonly Flying[];
  readonly layout: Layout;
  /** Whether it travels its whole way now. Otherwise it comes from its sender, and rests. */
  readonly isTravelling: boolean;
  readonly isInRing: boolean;
}

export function Message({ flying, all, layout, isTravelling, isInRing }: MessageProps): JSX.Element {
  const { from, to, message, fate } = flying;
  const rest = placeMessage(layout, all, flying);
  const behind = all.filter((other) => other.from === from && other.to === to).indexOf(flying);
  const start = layout.between(from, to, 0);
  const end = layout.between(from, to, fate === "lost" ? 0.5 : 1, behind);
  const look = readMessage(message, isInRing);
  const motion = isTravelling && fate !== "waits" ? `travelling ${fate ?? ""}` : "leaving";
  return (
    <g class="resting" style={{ translate: `${rest.x}px ${rest.y}px` }}>
      <g class={motion} style={{ "--from": subtract(start, rest), "--to": subtract(end, rest) }}>
        <Drop zoom={layout.zoom} look={look} angle={findAngle(start, layout.between(from, to, 1))} />
      </g>
    </g>
  );
}

interface PassingProps extends Pick<MessageProps, "layout" | "isInRing"> {
  readonly action: Action;
}

/** The message of the last step, on the last part of its way. */
export function Passing({ action: done, layout, isInRing }: PassingProps): JSX.Element | null {
  const action = done.type === "tornStep" ? done.step : done;
  if (!("message" in action)) return null;
  const from = layout.between(action.from, action.process, 0.62);
  const end = layout.between(action.from, action.process, 1);
  const to = action.type === "drop" ? { x: from.x, y: from.y + 40 } : end;
  return (
    <g style={{ translate: `${from.x}px ${from.y}px` }}>
      <g class="passing" style={{ "--to": subtract(to, from) }}>
        <Drop zoom={layout.zoom} look={readMessage(action.message, isInRing)} angle={findAngle(from, end)} />
      </g>
    </g>
  );
}

interface LegendProps extends Pick<MessageProps, "isInRing"> {
  readonly messages: readonly unknown[];
}

/** The kinds of some messages, with their names. */
export function Legend({ messages, isInRing }: LegendProps): JSX.Element {
  const looks = new Map(messages.map((message) => readMessage(message, isInRing)).map((look) => [look.name, look]));
  const names = [...looks.keys()].slice(-mostKinds).sort();
  return (
    <ul class="kinds" aria-label="Kinds of messages">
      {names.map((name) => {
        const look = looks.get(name)!;
        return (
          <li key={name}>
            <svg aria-hidden="true" width={28} height={22} viewBox="-11 -11 28 22">
              <Drop
                look={{ ...look, letters: look.letters.replace("✗", "✓").replace(/^\d+$/, isInRing ? "n" : "$&") }}
                angle={0}
              />
            </svg>
            {name}
          </li>
        );
      })}
    </ul>
  );
}

/** A message without a name is its own kind, so there can be any number of kinds. */
const mostKinds = 12;

const signs: Readonly<Record<string, string>> = { "✓": "M-4.5 0l3 3.5l6 -7", "✗": "M-4 -4l8 8m0 -8l-8 8" };

function Drop({
  look,
  angle,
  zoom = 1,
}: {
  readonly look: MessageLook;
  readonly angle: number;
  readonly zoom?: number;
}): JSX.Element {
  const sign = signs[look.letters];
  const text = <text class={/^\d$/.test(look.letters) ? "digit" : ""}>{look.letters}</text>;
  return (
    <g class={`drop kind${look.colour} ${look.isAnswer ? "hollow" : ""}`} transform={`scale(${zoom})`}>
      <path d="M16 0L6.2 7.8A10 10 0 1 1 6.2 -7.8Z" transform={`rotate(${angle})`} />
      {sign === undefined ? text : <path class="tick" d={sign} />}
    </g>
  );
}

function findAngle(from: Point, to: Point): number {
  return Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
}

function subtract(one: Point, other: Point): string {
  return `${Math.round(one.x - other.x)}px ${Math.round(one.y - other.y)}px`;
}
