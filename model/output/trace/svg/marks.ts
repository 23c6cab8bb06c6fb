/** The marks on lanes: one for each kind of step. */
import type { Action } from "../../../checker/index.ts";
import { element } from "./elements.ts";

/** Whether an action is a tick of all processes, which is drawn as a line across all lanes. */
export function isTick({ type }: Action): boolean {
  return type === "tick" || type === "lateTick";
}

/** The radius of a mark, in pixels. */
export const radius = 7;

/** The mark of an action at a point. Actions without a place on a lane have none, nor do those that an arrow shows. */
export function markOf(action: Action, x: number, y: number): readonly string[] {
  switch (action.type) {
    case "timeout":
    case "extraTick":
      // A clock face.
      return [
        element("circle", { class: "mark", cx: x, cy: y, r: radius }),
        element("path", { class: "arrow", d: `M${x} ${y - 4.5}V${y}L${x + 3.5} ${y + 2}` }),
      ];
    case "missedTick":
      // A pause sign.
      return [
        element("circle", { class: "mark", cx: x, cy: y, r: radius }),
        element("path", { class: "arrow", d: `M${x - 2} ${y - 3}V${y + 3}M${x + 2} ${y - 3}V${y + 3}` }),
      ];
    case "crash":
    case "tornStep":
    case "lostWrite":
      return cross(x, y, 6);
    case "restart":
      return [
        element("circle", { class: "mark", cx: x, cy: y, r: radius }),
        element("path", { class: "head", d: play(x, y) }),
      ];
    case "amnesia":
      // The circle of a restart, but empty.
      return [element("circle", { class: "mark", cx: x, cy: y, r: radius })];
    case "start":
      return [element("path", { class: "head", d: play(x, y) })];
    case "request":
      // A speech bubble, for a request from outside.
      return [element("path", { class: "mark", d: `M${x - 7} ${y - 7}h14v10h-7l-4 5v-5h-3z` })];
    case "deliver":
    case "duplicate":
      return [element("circle", { class: "mark full", cx: x, cy: y, r: 4.5 })];
    default:
      return [];
  }
}

/** A cross for a crash or a lost message. */
export function cross(x: number, y: number, size: number): readonly string[] {
  const d = `M${x - size} ${y - size}L${x + size} ${y + size}M${x - size} ${y + size}L${x + size} ${y - size}`;
  return [element("path", { class: "cross", d })];
}

function play(x: number, y: number): string {
  return `M${x - 3} ${y - 4.5}L${x + 4.5} ${y}L${x - 3} ${y + 4.5}z`;
}
