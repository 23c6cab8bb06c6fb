/** A process in the picture: its role as a colour and a sign, its votes as dots, and its timers as rings. */

import type { JSX } from "preact";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { ProcessSnapshot, Snapshot } from "../../checker/index.ts";
import type { Names } from "../../output/text/names.ts";
import { capitalize } from "../../output/text/words.ts";
import { readHolder, readLook } from "../play/looks.ts";
import { leadersIn } from "../play/ordinary.ts";
import { describeTimer } from "../play/timers.ts";
import type { Wiring } from "../play/wiring.ts";
import { epochWordOf, roleOf } from "../play/words.ts";
import type { Flying, Layout } from "./geometry.ts";

/** Everything that the picture shows. */
export interface Scene {
  readonly algorithm: string;
  readonly snapshot: Snapshot;
  readonly names: Names;
  readonly wiring: Wiring;
  readonly flying: readonly Flying[];
  readonly paused: readonly ProcessId[];
  /** Whether messages in this direction are lost. */
  isCut(from: ProcessId, to: ProcessId): boolean;
  /** The most ticks for which a timer can be set. */
  findLongest(process: ProcessId, timer: string): number;
}

interface ProcessProps {
  readonly is: ProcessSnapshot;
  readonly scene: Scene;
  readonly layout: Layout;
}

/** The outline of a store, and the front edge of its lid. */
const cylinder = "M-29 -21a29 10 0 0 1 58 0v42a29 10 0 0 1 -58 0zm0 0a29 10 0 0 1 58 0a29 10 0 0 1 -58 0";

/** @param tick - a number for the tick that is passing; `null` if time stands still */
export function Process({ is, scene, layout, tick }: ProcessProps & { readonly tick: number | null }): JSX.Element {
  const { process, leadership } = is;
  const { x, y } = layout.at(process);
  const { radius } = layout;
  const { role, votes } = readLook(is);
  const isPaused = scene.paused.includes(process);
  const isRival = listRivals(scene.snapshot).includes(leadership.leader ?? Number.NaN);
  const isStore = process === scene.wiring.store;
  const all = scene.snapshot.processes;
  const gap = Math.min(9.5, 44 / all.length);
  return (
    <g
      class={`process ${role} ${isRival ? "rival" : ""} ${isPaused ? "paused" : ""}`}
      transform={`translate(${x} ${y})`}
    >
      {listTimers(is, scene).map(({ name, left, longest }, i) => {
        const share = (ticks: number | null): string =>
          `${ticks === null ? 100 : (100 * Math.max(0, ticks)) / longest} 101`;
        const isDraining = tick !== null && !isPaused && left !== null;
        return (
          <g key={name} class={i === 0 ? "timer" : "timer second"} transform="rotate(-90)">
            <circle class="track" r={radius + 5 + 5 * i} />
            <circle
              key={isDraining ? tick : "still"}
              class={`left ${isDraining ? "draining" : ""} ${left === null ? "any" : ""}`}
              r={radius + 5 + 5 * i}
              pathLength={100}
              style={{ "--now": share(left), "--next": share((left ?? 0) - 1) }}
            />
          </g>
        );
      })}
      {!isStore && <circle class="body" r={radius} />}
      <g transform={`scale(${radius / 36})`}>
        {isStore && <path class="body store" d={cylinder} />}
        {role === "leader" && <path class="sign" d="M-11 -11l-3 -13l8 5l6 -9l6 9l8 -5l-3 13z" />}
        {is.status === "down" && <path class="stroke" d="M-5 -25l10 10m0 -10l-10 10" />}
        <text class="number" y={role === "leader" || is.status === "down" ? 16 : isStore ? 18 : votes === null ? 9 : 4}>
          {process}
        </text>
        {votes !== null &&
          all.map((other, i) => (
            <circle
              key={other.process}
              class={`vote ${votes.includes(other.process) ? "given" : ""}`}
              cx={(i - (all.length - 1) / 2) * gap}
              cy={17}
              r={gap * 0.38}
            />
          ))}
        {role === "leader" && scene.wiring.hasToken === true && (
          <g class="token kind0" transform="translate(-30 26)">
            <circle r={16} />
            <text y={5}>{leadership.epoch}</text>
          </g>
        )}
        {isPaused && (
          <g transform="translate(27 -27)">
            <circle class="pause" r={13} />
            <path class="stroke" d="M-3.5 -5v10m7 -10v10" />
          </g>
        )}
      </g>
    </g>
  );
}

/** The words beside a process. */
export function Label({ is, scene, layout }: ProcessProps): JSX.Element {
  const { process, status, leadership } = is;
  const name = scene.names.short(process);
  const role = describeRole(is, scene);
  const { votes } = readLook(is);
  const holder = readHolder(is);
  const isOpenStore = process === scene.wiring.store && scene.wiring.shape === "star" && status === "up";
  const epochWord = scene.wiring.hasToken === true && leadership.leader === process ? "holds token" : epochWordOf(is);
  const facts = [
    ...(isOpenStore ? [holder === null ? "no holder" : `holder ${holder}`] : []),
    ...(leadership.epoch === undefined || status !== "up" ? [] : [`${epochWord} ${leadership.epoch}`]),
    ...(votes === null ? [] : [`${votes.length} ${votes.length === 1 ? "vote" : "votes"}`]),
  ];
  const [timer] = listTimers(is, scene);
  return (
    <div class="label" aria-hidden="true" style={layout.placeLabel(process)}>
      <strong>{name === String(process) || name.includes(role) ? role : `${name}: ${role}`}</strong>
      {facts.length > 0 && <span>{facts.join(", ")}</span>}
      {timer?.left != null && <span>{describeTimer(scene.algorithm, is, timer.name, timer.left)}</span>}
    </div>
  );
}

/** A process in words, for screen readers. */
export function describeProcess(is: ProcessSnapshot, scene: Scene): string {
  return `${capitalize(scene.names.whole(is.process))} ${describeRole(is, scene)}`;
}

function describeRole(is: ProcessSnapshot, { names, paused }: Scene): string {
  return paused.includes(is.process) ? "paused" : roleOf(is, names);
}

/** The leaders except the one with the latest epoch; all of them if epochs do not tell them apart. */
export function listRivals(snapshot: Snapshot): readonly ProcessId[] {
  const leaders = snapshot.processes.filter(({ process }) => leadersIn(snapshot).includes(process));
  const epochOf = ({ leadership }: ProcessSnapshot): number => leadership.epoch ?? -1;
  return leaders
    .filter((one) => leaders.some((other) => other !== one && epochOf(other) >= epochOf(one)))
    .map(({ process }) => process);
}

/** The two armed timers that can run longest. They detect failures; the short ones only send heartbeats. */
function listTimers(
  { process, timers }: ProcessSnapshot,
  scene: Scene,
): readonly { readonly name: string; readonly left: number | null; readonly longest: number }[] {
  return Object.entries(timers)
    .map(([name, left]) => ({ name, left, longest: scene.findLongest(process, name) }))
    .sort((a, b) => b.longest - a.longest || (a.left ?? 0) - (b.left ?? 0) || (a.name < b.name ? -1 : 1))
    .slice(0, 2);
}
