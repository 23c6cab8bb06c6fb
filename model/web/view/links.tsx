/** The links in the picture of a cluster. */
import type { JSX } from "preact";
import { readHolder, readLook } from "../play/looks.ts";
import { isSameLink, type Pair } from "../play/wiring.ts";
import type { Layout, Point } from "./geometry.ts";
import type { Scene } from "./process.tsx";

/** Whether a link across a ring carries nothing now. It is drawn faintly. */
function isIdle(pair: Pair, scene: Scene): boolean {
  return findTie(pair, scene) === "" && !scene.flying.some(({ from, to }) => isSameLink([from, to], pair));
}

/** The directions of a link in which messages are lost. */
function listCutDirections([one, other]: Pair, scene: Scene): readonly Pair[] {
  const directions: readonly Pair[] = [
    [one, other],
    [other, one],
  ];
  return directions.filter((direction) => scene.isCut(...direction));
}

interface LinkProps {
  readonly pair: Pair;
  readonly scene: Scene;
  readonly layout: Layout;
}

/** A link. In a ring it has an arrow for each direction in which it is used. */
export function Link({ pair, scene, layout }: LinkProps): JSX.Element {
  const [a, b] = pair.map(layout.at) as [Point, Point];
  const d = `M${a.x} ${a.y}L${b.x} ${b.y}`;
  const cut = listCutDirections(pair, scene);
  if (cut.length === 1) return <OneWayLink pair={cut[0]!} layout={layout} />;
  if (cut.length === 2) {
    const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
    return (
      <g class="severed">
        <path class="link" d={d} />
        <circle cx={x} cy={y} r={10} />
        <path d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`} />
      </g>
    );
  }
  const arrows = scene.wiring.arrows.filter((arrow) => isSameLink(arrow, pair));
  const across = `across ${isIdle(pair, scene) ? "idle" : ""}`;
  const kind = arrows.length > 0 ? "round" : scene.wiring.shape === "ring" ? across : findTie(pair, scene);
  return (
    <g>
      <path class={`link ${kind}`} d={d} />
      {arrows.map(([from, to]) => {
        const [start, end] = [layout.at(from), layout.at(to)];
        const angle = measureAngle(start, end);
        const transform = `translate(${end.x} ${end.y}) rotate(${angle}) translate(${-layout.radius - 7})`;
        return <path key={to} class="arrow" d="M0 0l-13 -7v14z" transform={transform} />;
      })}
    </g>
  );
}

/** A link that is down only from the first process to the second: a crossed-out arrow beside one that works. */
function OneWayLink({ pair, layout }: Omit<LinkProps, "scene">): JSX.Element {
  const [from, to] = pair.map(layout.at) as [Point, Point];
  const half = Math.hypot(to.x - from.x, to.y - from.y) / 2 - layout.radius - 10;
  const middle = `translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2})`;
  return (
    <g class="one-way" transform={`${middle} rotate(${measureAngle(from, to)})`}>
      <path class="link round" d={`M${half} 8H${13 - half}`} />
      <path class="arrow" d={`M${-half} 8l13 -7v14z`} />
      <g class="severed" transform="translate(0 -8)">
        <path class="link" d={`M${-half} 0H${half}`} />
        <path d={`M${half} 0l-13 -6v12z`} />
        <circle r={10} />
        <path d="M-4 -4l8 8m0 -8l-8 8" transform={`rotate(${-measureAngle(from, to)})`} />
      </g>
    </g>
  );
}

/** The direction from one point to another, in degrees. */
function measureAngle(start: Point, end: Point): number {
  return (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
}

/** Whether one end of a link votes for the other, or follows it. A store is tied to the holder of its lease. */
function findTie(pair: Pair, { snapshot, wiring }: Scene): "follows" | "votes" | "" {
  const ends = snapshot.processes.filter(({ process }) => pair.includes(process));
  const ties = ends.flatMap((end, i): readonly ("follows" | "votes")[] => {
    const peer = ends[1 - i]!;
    if (end.status !== "up") return [];
    if (end.process === wiring.store) return readHolder(end) === peer.process ? ["follows"] : [];
    if (!wiring.isLedDirectly) return [];
    const { role, votes } = readLook(peer);
    if (role === "leader" && end.leadership.leader === peer.process) return ["follows"];
    const isVote = readLook(end).votedFor === peer.process || votes?.includes(end.process) === true;
    return role === "candidate" && isVote ? ["votes"] : [];
  });
  return ties[0] ?? "";
}
