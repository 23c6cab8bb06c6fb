/** Messages in flight. */
import type { JSX } from "preact";
import type { Action } from "../../checker/index.ts";
import { headingOf } from "../../output/text/values.ts";
import type { Flying, Layout } from "./geometry.ts";

/** An envelope that moves from its sender to its place. */
export function Envelope({
  message: { message, place, x, y },
  start,
}: {
  readonly message: Flying;
  readonly start: { x: number; y: number };
}): JSX.Element {
  return (
    <g class="envelope" style={{ transform: `translate(${x}px, ${y}px)` }}>
      <g class="arriving" style={{ "--dx": `${start.x - x}px`, "--dy": `${start.y - y}px` }}>
        <rect class="paper" x={-13} y={-9} width={26} height={18} rx={2.5} />
        <path class="flap" d="M-12 -8L0 2L12 -8" />
        <text class="small rim" y={place % 2 === 0 ? 22 : -14} text-anchor="middle">
          {headingOf(message)}
        </text>
      </g>
    </g>
  );
}

/** The message of the last step, on the last part of its way. */
export function Passing({
  action: done,
  layout,
}: {
  readonly action: Action;
  readonly layout: Layout;
}): JSX.Element | null {
  const action = done.type === "tornStep" ? done.step : done;
  if (!("message" in action)) return null;
  const from = layout.between(action.from, action.process, 0.62);
  const to = action.type === "drop" ? { x: from.x, y: from.y + 40 } : layout.at(action.process);
  return (
    <g class="envelope" style={{ transform: `translate(${from.x}px, ${from.y}px)` }}>
      <g
        class={`passing ${action.type === "drop" ? "lost" : ""}`}
        style={{ "--dx": `${to.x - from.x}px`, "--dy": `${to.y - from.y}px` }}
      >
        <rect class="paper" x={-13} y={-9} width={26} height={18} rx={2.5} />
        <path class="flap" d="M-12 -8L0 2L12 -8" />
      </g>
    </g>
  );
}
