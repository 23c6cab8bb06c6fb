/** The positions of processes and messages in the picture of a cluster. All lengths are in pixels. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical, type Snapshot } from "../../checker/index.ts";

/** A point of the picture. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A message in flight. */
export interface Flying extends Point {
  /** Identifies the message while it is in flight. */
  readonly key: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: unknown;
  /** The number of messages on the same link that arrive before it. */
  readonly place: number;
}

/** The picture of a cluster. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  at(process: ProcessId): Point;
  /** A point near the line between two processes. `way` is 0 at the sender and 1 at the receiver. */
  between(from: ProcessId, to: ProcessId, way: number): Point;
}

/** Places the processes on an ellipse, the last one at the top. */
export function layoutOf(processes: readonly ProcessId[], width: number): Layout {
  const isNarrow = width < 460;
  const radius = isNarrow ? 27 : 36;
  const height = Math.max(isNarrow ? 350 : 400, Math.min(470, width * 0.66));
  const directions = processes.map((process, i) => {
    const angle = (2 * Math.PI * (i + 1)) / processes.length - Math.PI / 2;
    return [process, { x: Math.cos(angle), y: Math.sin(angle) }] as const;
  });
  const lowest = Math.max(...directions.map(([, { y }]) => y));
  // Leave room for a crown at the top, and for three lines of text at the bottom.
  const [top, bottom] = [radius + 26, height - radius - 62];
  const reach = Math.min(width / 2 - (isNarrow ? 56 : 70), 250);
  const centre = { x: width / 2, y: (top + bottom) / 2 };
  const points = new Map(
    directions.map(([process, { x, y }]) => {
      return [process, { x: centre.x + reach * x, y: top + ((y + 1) / (lowest + 1)) * (bottom - top) }];
    }),
  );
  const at = (process: ProcessId): Point => points.get(process) ?? centre;
  return {
    width,
    height,
    radius,
    at,
    between(from, to, way) {
      const [a, b] = [at(from), at(to)];
      if (from === to) return { x: a.x + radius + 14, y: a.y - radius - 4 };
      const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
      const aside = isNarrow ? 13 : 17;
      return {
        x: a.x + (b.x - a.x) * way + (aside * (b.y - a.y)) / length,
        y: a.y + (b.y - a.y) * way - (aside * (b.x - a.x)) / length,
      };
    },
  };
}

/** All messages in flight. On each link, the next one to arrive is nearest to its receiver. */
export function flyingIn({ processes }: Snapshot, layout: Layout): readonly Flying[] {
  return processes.flatMap(({ process: to, inbox }) => {
    const before = new Map<string, number>();
    const next = (key: string): number => {
      const count = before.get(key) ?? 0;
      before.set(key, count + 1);
      return count;
    };
    return inbox.map(({ from, message }): Flying => {
      const place = next(`from ${from}`);
      const way = Math.max(0.2, 0.62 - 0.17 * place);
      const text = canonical(message);
      const key = `${from}-${to}-${text}-${next(`${from} ${text}`)}`;
      return { key, from, to, message, place, ...layout.between(from, to, way) };
    });
  });
}
