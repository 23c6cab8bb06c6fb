/** The positions of processes, labels and messages in the picture of a cluster. All lengths are in pixels. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical, type Snapshot } from "../../checker/index.ts";
import type { Pair } from "../play/wiring.ts";

/** A point of the picture. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A message in flight. */
export interface Flying {
  /** Identifies the message while it is in flight. */
  readonly key: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: unknown;
  /** `waits` if its receiver is paused, and `lost` if its link is cut. */
  readonly fate?: "waits" | "lost";
}

/** The picture of a cluster. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  /** The factor by which messages are enlarged. */
  readonly zoom: number;
  at(process: ProcessId): Point;
  /** Where the label of a process is, as CSS. It lies outside the ring, where no link or message covers it. */
  placeLabel(process: ProcessId): Readonly<Record<string, string>>;
  /**
   * A point beside a link. Each direction has its own side.
   *
   * @param way - 0 at the rim of the sender, and 1 at the rim of the receiver
   * @param behind - the number of messages in front of this one
   */
  between(from: ProcessId, to: ProcessId, way: number, behind?: number): Point;
}

/** The room for the rings of timers around a process. */
const rings = 12;
const label = { width: 132, height: 74 };

/** Places the processes on an ellipse, the last one at the top. */
export function layoutOf(processes: readonly ProcessId[], width: number, height: number): Layout {
  const hasSides = width >= 640;
  const size = Math.min(width / 13, height / 12.5);
  const radius = Math.round(Math.max(25, Math.min(40, processes.length > 5 ? size * 0.88 : size)));
  const zoom = Math.max(0.9, radius / 33);
  const outer = radius + rings;
  const directions = new Map(
    processes.map((process, i) => {
      const angle = (2 * Math.PI * (i + 1)) / processes.length - (processes.length === 2 ? 0 : Math.PI / 2);
      return [process, { x: Math.cos(angle), y: Math.sin(angle) }] as const;
    }),
  );
  const all = [...directions.values()];
  const [highest, lowest] = [Math.min(...all.map(({ y }) => y)), Math.max(...all.map(({ y }) => y))];
  const widest = Math.max(0.1, ...all.map(({ x }) => x));
  // The label of the top process goes above it if its neighbour's label needs the room beside it.
  const isCrowded = !hasSides && processes.length > (width < 480 ? 4 : 5);
  const top = isCrowded ? outer + label.height : Math.max(outer + 2, 50);
  const findReach = (end: number): number =>
    Math.min(width / 2 - outer - (hasSides ? label.width + 6 : 8), (end - top) * 0.68);
  /** Whether a label fits beside a process in this direction. Otherwise it goes above or below. */
  const fitsBeside = ({ x }: Point, spread: number): boolean =>
    width / 2 - (spread * Math.abs(x)) / widest - outer >= label.width - 12;
  const lowestFit = all.every((one) => one.y < lowest - 0.1 || fitsBeside(one, findReach(height - outer - 6)));
  const bottom = height - outer - (lowestFit ? 6 : label.height);
  const reach = findReach(bottom);
  const at = (process: ProcessId): Point => {
    const { x, y } = directions.get(process) ?? { x: 0, y: 0 };
    const down = lowest - highest < 0.1 ? 0.5 : (y - highest) / (lowest - highest);
    return { x: width / 2 + (reach * x) / widest, y: top + down * (bottom - top) };
  };
  return {
    width,
    height,
    radius,
    zoom,
    at,
    placeLabel(process) {
      const { x, y } = at(process);
      const direction = directions.get(process)!;
      const isTop = direction.y < -0.99;
      if (isTop ? !isCrowded : fitsBeside(direction, reach) && (lowestFit || direction.y < lowest - 0.1)) {
        const shift = isTop ? "-88%" : direction.y > 0.99 ? "-25%" : "-50%";
        const room = direction.x < -0.01 ? x - outer - 4 : width - x - outer - 4;
        const side =
          direction.x < -0.01 ? { right: `${width - room}px`, textAlign: "right" } : { left: `${width - room}px` };
        return { ...side, top: `${y}px`, translate: `0 ${shift}`, maxWidth: `${room}px` };
      }
      const half = Math.min(label.width, width / (isTop ? 3 : 3.4)) / 2;
      // Above a process, or beside a lower one, the label moves outwards, away from the link to the next one.
      const wanted = direction.y < lowest - 0.1 ? x + (isTop ? 0 : Math.sign(direction.x) * 24) : x;
      const middle = Math.max(half, Math.min(width - half, wanted));
      const textAlign = middle - wanted > 12 ? "left" : wanted - middle > 12 ? "right" : "center";
      const edge = direction.y < 0.01 ? { bottom: `${height - y + outer}px` } : { top: `${y + outer}px` };
      return { ...edge, left: `${middle - half}px`, width: `${2 * half}px`, textAlign };
    },
    between(from, to, way, behind = 0) {
      const a = at(from);
      // A message to the process itself lies on the inner side.
      const b = from === to ? { x: width / 2, y: (top + bottom) / 2 + 1 } : at(to);
      const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
      const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
      const front = from === to ? rings + 34 * (1 - way) : way * (length - 2 * radius);
      const messageGap = 25 * zoom;
      const perRow = Math.max(1, Math.floor(front / messageGap));
      const along = radius + front - (behind % perRow) * messageGap;
      const aside = 11 * zoom + Math.floor(behind / perRow) * 9;
      return { x: a.x + dx * along + dy * aside, y: a.y + dy * along - dx * aside };
    },
  };
}

/** A click is on all links that are at most this much further from it than the nearest. */
const tolerance = 4;

/** The links that a click can mean. There are several where links cross. */
export function findLinksAt(layout: Layout, links: readonly Pair[], point: Point): readonly Pair[] {
  const distances = links.map(([one, other]) => measureDistance(point, layout.at(one), layout.at(other)));
  const least = Math.min(...distances);
  return links.filter((_, i) => distances[i]! <= least + tolerance);
}

/** The distance from a point to the line between two others. */
function measureDistance({ x, y }: Point, a: Point, b: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const share = Math.max(0, Math.min(1, ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy)));
  return Math.hypot(x - a.x - share * dx, y - a.y - share * dy);
}

/** All messages in flight. On each link, the next one to arrive comes first. */
export function flyingIn({ processes }: Snapshot): readonly Flying[] {
  return processes.flatMap(({ process: to, inbox }) => {
    const copies = new Map<string, number>();
    return inbox.map(({ from, message }): Flying => {
      const text = `${from}-${to}-${canonical(message)}`;
      copies.set(text, (copies.get(text) ?? 0) + 1);
      return { key: `${text}-${copies.get(text)}`, from, to, message };
    });
  });
}
