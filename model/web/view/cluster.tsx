/** The picture of a cluster, for Watch and for Play. Buttons lie over its parts, so the keyboard reaches them, too. */

import type { ComponentChildren, JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Action } from "../../checker/index.ts";
import { headingOf } from "../../output/text/values.ts";
import { capitalize } from "../../output/text/words.ts";
import type { Pair } from "../play/wiring.ts";
import { type Flying, findLinksAt, layoutOf, type Point } from "./geometry.ts";
import { Link } from "./links.tsx";
import { Menu } from "./menu.tsx";
import { Message, Passing, placeMessage } from "./messages.tsx";
import { describeProcess, Label, Process, type Scene } from "./process.tsx";
import { useSize } from "./use-size.ts";

/** The part that was clicked: a process or a message. */
export type Selected = { readonly process: ProcessId } | { readonly message: Flying };

interface ClusterProps {
  readonly scene: Scene;
  /** Set while the cluster runs: the length of a beat, and a number for the tick that passes in it, if one does. */
  readonly beat?: { readonly ms: number; readonly tick: number | null } | null;
  /** The last step with its number, which is shown as an animation. */
  readonly last?: { readonly action: Action; readonly step: number } | null;
  /** The content of the menu for a part. */
  readonly fillMenu: (selected: Selected, close: () => void) => ComponentChildren;
  /** Makes links clickable. */
  readonly onLink?: (one: ProcessId, other: ProcessId) => void;
  /** Makes messages clickable. Returns whether it has handled the click; otherwise the menu opens. */
  readonly onMessage?: (message: Flying) => boolean;
}

export function Cluster({ scene, beat = null, last = null, fillMenu, onLink, onMessage }: ClusterProps): JSX.Element {
  const { snapshot, names, flying, wiring } = scene;
  const frame = useRef<HTMLDivElement>(null);
  const [width, height] = useSize(frame);
  const ids = snapshot.processes.map(({ process }) => process);
  // The last one is at the top.
  const inOrder = ids.toSorted((a, b) => Number(a === wiring.store) - Number(b === wiring.store));
  const layout = layoutOf(inOrder, width, height);
  const pairs = wiring.links;
  const isInRing = wiring.shape === "ring";
  const [selected, setSelected] = useState<Selected | null>(null);
  const process =
    selected !== null && "process" in selected && ids.includes(selected.process) ? selected.process : null;
  const message =
    selected !== null && "message" in selected ? flying.find(({ key }) => key === selected.message.key) : undefined;
  /** Closes the menu and returns the focus to the part that was clicked. */
  const close = (): void => {
    setSelected(null);
    frame.current?.querySelector<HTMLElement>("[aria-expanded=true]")?.focus();
  };
  /** The links that cross where the user has clicked. */
  const [crossing, setCrossing] = useState<{ readonly at: Point; readonly links: readonly Pair[] } | null>(null);
  const nameLink = ([one, other]: Pair): string =>
    `${scene.isCut(one, other) ? "Repair" : "Cut"} the link between ${names.short(one)} and ${names.short(other)}`;
  /** The buttons of links overlap. So the position of a pointer decides, and only the keyboard takes the button's link. */
  const clickLink = ({ detail, clientX, clientY }: MouseEvent, own: Pair): void => {
    const { left, top } = frame.current!.getBoundingClientRect();
    const at = { x: clientX - left, y: clientY - top };
    const links = detail === 0 ? [own] : findLinksAt(layout, pairs, at);
    setCrossing(links.length > 1 ? { at, links } : null);
    if (links.length === 1) onLink?.(...links[0]!);
  };
  return (
    <div class="cluster" ref={frame} style={{ "--beat": `${beat?.ms ?? 400}ms` }}>
      <svg aria-hidden="true" width={width} height={height}>
        {pairs.map((pair) => (
          <Link key={pair.join()} {...{ pair, scene, layout }} />
        ))}
        {flying.map((one) => (
          <Message key={one.key} flying={one} all={flying} {...{ layout, isInRing }} isTravelling={beat !== null} />
        ))}
        {last !== null && <Passing key={`step ${last.step}`} action={last.action} {...{ layout, isInRing }} />}
        {snapshot.processes.map((is) => (
          <Process key={is.process} {...{ is, scene, layout }} tick={beat?.tick ?? null} />
        ))}
      </svg>
      {snapshot.processes.map((is) => (
        <Label key={is.process} {...{ is, scene, layout }} />
      ))}
      {snapshot.processes.map((is) => (
        <button
          type="button"
          key={is.process}
          class="spot round"
          style={placeBox(layout.at(is.process), 2 * layout.radius + 16)}
          aria-label={describeProcess(is, scene)}
          aria-expanded={process === is.process}
          onClick={() => setSelected(process === is.process ? null : { process: is.process })}
        />
      ))}
      {onLink !== undefined &&
        pairs.map(([one, other]) => {
          const [a, b] = [layout.at(one), layout.at(other)];
          const length = Math.max(24, Math.hypot(b.x - a.x, b.y - a.y) - 2 * layout.radius - 20);
          const text = nameLink([one, other]);
          const box = placeBox({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }, length, 24);
          return (
            <button
              type="button"
              key={`${one} ${other}`}
              class="spot wire"
              style={{ ...box, rotate: `${Math.atan2(b.y - a.y, b.x - a.x)}rad` }}
              aria-label={text}
              title={text}
              onClick={(event) => clickLink(event, [one, other])}
            />
          );
        })}
      {onMessage !== undefined &&
        flying.map((one) => {
          const text = `${headingOf(one.message)} from ${names.short(one.from)} to ${names.short(one.to)}, on its way`;
          return (
            <button
              type="button"
              key={one.key}
              class="spot round"
              style={placeBox(placeMessage(layout, flying, one), 26)}
              aria-label={text}
              title={text}
              aria-expanded={message === one}
              onClick={() => setSelected(onMessage(one) || message === one ? null : { message: one })}
            />
          );
        })}
      {crossing !== null && (
        <Menu title="Which link?" at={crossing.at} layout={layout} onClose={() => setCrossing(null)}>
          <div class="choices">
            {crossing.links.map((link) => (
              <button
                type="button"
                key={link.join()}
                class={`choice ${scene.isCut(...link) ? "repair" : "fault"}`}
                onClick={() => {
                  onLink?.(...link);
                  setCrossing(null);
                }}
              >
                {nameLink(link)}
              </button>
            ))}
          </div>
        </Menu>
      )}
      {process !== null && (
        <Menu
          key={process}
          title={capitalize(names.whole(process))}
          at={layout.at(process)}
          layout={layout}
          onClose={close}
        >
          {fillMenu({ process }, close)}
        </Menu>
      )}
      {message !== undefined && (
        <Menu
          key={message.key}
          title={headingOf(message.message)}
          at={placeMessage(layout, flying, message)}
          layout={layout}
          onClose={close}
        >
          {fillMenu({ message }, close)}
        </Menu>
      )}
    </div>
  );
}

function placeBox(
  { x, y }: { readonly x: number; readonly y: number },
  width: number,
  height = width,
): Record<string, string> {
  return { left: `${x - width / 2}px`, top: `${y - height / 2}px`, width: `${width}px`, height: `${height}px` };
}
