/** The possible next steps, grouped by action. Each has a short code for the address. */

import { type Action, canonical, type Snapshot } from "../../checker/index.ts";
import type { Place, Simulation } from "../../checker/simulate/simulation.ts";

/** A possible step. */
export interface Move {
  /** The code of the step, which is unique among the steps from a state. */
  readonly code: string;
  readonly action: Action;
  readonly to: Place;
  /** The state after the step, computed on demand because most of them are never needed. */
  after(): Snapshot;
}

/** An action with its outcomes. There are several if timers can be set to several durations. */
export interface Choice {
  readonly action: Action;
  readonly kind: ChoiceKind;
  readonly outcomes: readonly Move[];
}

/**
 * `message`: a message arrives, or is lost for a known reason. `time`: a timer expires, or a tick passes. `fault`: a
 * fault happens. `repair`: a process restarts, or a partition or a failed link heals.
 */
export type ChoiceKind = "message" | "time" | "fault" | "repair";

/** The choices at places that were computed before. */
const known = new WeakMap<Place, readonly Choice[]>();

/** All possible next steps. Their order depends only on the state. */
export function choicesAt(simulation: Simulation, place: Place): readonly Choice[] {
  const before = known.get(place);
  if (before !== undefined) return before;
  const choices = choicesFrom(simulation, place);
  known.set(place, choices);
  return choices;
}

function choicesFrom(simulation: Simulation, place: Place): readonly Choice[] {
  const byAction = new Map<string, Place[]>();
  for (const to of simulation.successors(place)) {
    const key = canonical(to.from!.taken.action);
    const outcomes = byAction.get(key) ?? [];
    outcomes.push(to);
    byAction.set(key, outcomes);
  }
  const sorted = [...byAction].sort(([a], [b]) => (a < b ? -1 : 1));
  const used = new Map<string, number>();
  return sorted.map(([, outcomes]): Choice => {
    const { action } = outcomes[0]!.from!.taken;
    const base = codeOf(action);
    return {
      action,
      kind: kindOf(action),
      outcomes: inOrder(simulation, outcomes).map((to) => {
        const times = used.get(base) ?? 0;
        used.set(base, times + 1);
        const code = times === 0 ? base : `${base}_${times}`;
        return { code, action, to, after: () => snapshotAt(simulation, to) };
      }),
    };
  });
}

/** The outcomes of an action. Their order depends only on the states. */
function inOrder(simulation: Simulation, outcomes: readonly Place[]): readonly Place[] {
  if (outcomes.length === 1) return outcomes;
  const keyed = outcomes.map((place) => ({ place, key: canonical(snapshotAt(simulation, place)) }));
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ place }) => place);
}

/** The snapshots of places that were computed before. */
const snapshots = new WeakMap<Place, Snapshot>();

/** The state of a place as values of the protocol. */
export function snapshotAt(simulation: Simulation, place: Place): Snapshot {
  const before = snapshots.get(place);
  if (before !== undefined) return before;
  const snapshot = simulation.snapshot(place);
  snapshots.set(place, snapshot);
  return snapshot;
}

/** The letter of each kind of action. */
const letters: Readonly<Record<Action["type"], string>> = {
  start: "s",
  deliver: "d",
  duplicate: "u",
  drop: "x",
  timeout: "o",
  request: "q",
  restart: "r",
  amnesia: "a",
  tick: "t",
  lateTick: "l",
  missedTick: "m",
  extraTick: "e",
  crash: "c",
  tornStep: "n",
  lostWrite: "w",
  cut: "p",
  heal: "h",
};

/** The letter of an action and the processes that take part, such as `d1-3` if a message from 1 arrives at 3. */
function codeOf(action: Action): string {
  const letter = letters[action.type];
  if (action.type === "cut" && action.failing !== undefined) {
    // One side does not determine the other: `p2-3to1` makes process 1 deaf, and `p1and2` cuts a link both ways.
    const sides = action.sides.map((side) => side.join("-"));
    return letter + sides.join(action.failing === "one way" ? "to" : "and");
  }
  if (action.type === "cut") return letter + action.sides[0].join("-");
  if (!("process" in action)) return letter;
  return letter + ("from" in action ? `${action.from}-${action.process}` : action.process);
}

/** The kind of an action. */
export function kindOf(action: Action): ChoiceKind {
  switch (action.type) {
    case "deliver":
    case "start":
    case "request":
      return "message";
    case "drop":
      return action.cause === "lost" ? "fault" : "message";
    case "tick":
    case "timeout":
      return "time";
    case "restart":
    case "amnesia":
    case "heal":
      return "repair";
    default:
      return "fault";
  }
}
