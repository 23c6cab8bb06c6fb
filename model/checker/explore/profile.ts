/** Profiles: how often each event occurred in each role, and what the bounds cut. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { BreadthFirstSearch } from "../explicit/breadth-first.ts";
import type { WalkStep } from "../explicit/random-walk.ts";
import type { Action } from "../semantics/trace-types.ts";
import { globalTransitions, type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import type { Transition } from "../semantics/transitions.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { shown } from "../util/errors.ts";
import type { EventKind, LargestCell, Profile, ProfileRow } from "./result.ts";

/** Represents the bound that one process exceeds by its own transition. Its name is looked up at the end, once for each transition. */
const ownBound = "";

/** By index of a transition of one cell: how often it was taken, and how often it led beyond which bound. */
interface CellCounts {
  readonly taken: number[];
  readonly beyond: Map<string, number>[];
}

const jointNames: Readonly<Record<number, string>> = {
  [globalTransitions.tick]: "tick",
  [globalTransitions.cut]: "cut",
  [globalTransitions.heal]: "heal",
  [globalTransitions.missedTick]: "missed tick",
  [globalTransitions.extraTick]: "extra tick",
  [globalTransitions.lateTick]: "late tick",
};

/**
 * Makes the profile of explored states, by a second pass over them.
 *
 * @remarks
 * The exploration itself counts nothing of this. The second pass finds all
 * transitions in the tables and stores no states, so that it takes less time than an
 * exploration without compiled code.
 *
 * @param tooDeep - how many states were not expanded because of the bound on depth
 */
export function profileOf<V extends Vocabulary>(
  space: StateSpace<V>,
  states: Iterable<Int32Array>,
  tooDeep = 0,
): Profile {
  const totals = new TransitionCounts(space);
  const byKind = new Map<TransitionKind, CellCounts[][]>();
  const countsOf = (kind: TransitionKind, position: number, cell: number): CellCounts => {
    let ofKind = byKind.get(kind);
    if (ofKind === undefined) byKind.set(kind, (ofKind = Array.from({ length: space.size }, () => [])));
    return (ofKind[position]![cell] ??= { taken: [], beyond: [] });
  };
  let state: Int32Array = new Int32Array(space.size + 1);
  const visitor = new SuccessorEnumerator(space, {
    take: (_next, _environment, _change, { kind, position, index }) => {
      if (kind < 0) totals.other(jointNames[kind]!, 1);
      else {
        const { taken } = countsOf(kind as TransitionKind, position, state[position]!);
        taken[index] = (taken[index] ?? 0) + 1;
      }
    },
    beyond: (transition, next) => {
      const bound = next === null ? ownBound : boundOf(space, next);
      if (transition.kind < 0) totals.beyond(bound, 1);
      else {
        const { beyond } = countsOf(
          transition.kind as TransitionKind,
          transition.position,
          state[transition.position]!,
        );
        const byBound = (beyond[transition.index] ??= new Map());
        byBound.set(bound, (byBound.get(bound) ?? 0) + 1);
      }
    },
  });
  let count = 0;
  for (state of states) {
    count++;
    totals.visit(state);
    space.expand(state.subarray(0, space.size), state[space.size]!, visitor);
  }
  totals.beyond("depth", tooDeep);
  for (const [kind, positions] of byKind) {
    positions.forEach((cells, position) => {
      cells.forEach((counts, cell) => {
        const transitions = space.cells.transitions(kind, position, cell);
        counts.taken.forEach((times, index) => {
          totals.transition(position, cell, transitions[index]!, times, null);
        });
        counts.beyond.forEach((byBound, index) => {
          const transition = transitions[index]!;
          for (const [bound, times] of byBound) {
            totals.transition(
              position,
              cell,
              transition,
              times,
              bound === ownBound ? space.cells.exceeded(transition.target)! : bound,
            );
          }
        });
      });
    });
  }
  return totals.profile(count);
}

/** Makes the profile of a breadth-first search, from all levels that were completely expanded. */
export function profileOfSearch<V extends Vocabulary>(space: StateSpace<V>, search: BreadthFirstSearch<V>): Profile {
  const { depth, frontier } = search.counts;
  const levels = frontier === 0 ? depth + 1 : depth;
  const deepest = space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
  let tooDeep = 0;
  for (let level = deepest; level < levels; level++) for (const _ of search.visited.ofLevel(level)) tooDeep++;
  return profileOf(space, statesOf(search, Math.min(levels, deepest)), tooDeep);
}

function* statesOf<V extends Vocabulary>(search: BreadthFirstSearch<V>, levels: number): Generator<Int32Array> {
  for (let level = 0; level < levels; level++) yield* search.statesOfLevel(level);
}

/** The fields that name the role of a state or the type of a message: the first that is there counts. */
const roleFields = ["role", "status", "type", "kind", "phase", "mode"] as const;
const messageFields = ["type", "kind"] as const;
interface Row {
  taken: number;
  ignored: number;
  cut: number;
}

/** Counts transitions by role and event. */
export class TransitionCounts<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #rows = new Map<string, Row>();
  readonly #others = new Map<string, number>();
  readonly #cut = new Map<string, number>();
  /** By position and cell: whether {@link TransitionCounts.visit} has seen it. */
  readonly #visited: boolean[][];
  #longestInbox: LargestCell | null = null;
  #mostChoices: LargestCell | null = null;

  constructor(space: StateSpace<V>) {
    this.#space = space;
    this.#visited = Array.from({ length: space.size }, () => []);
  }

  /** Updates the longest inbox and the highest number of choices with the cells of a state. */
  visit(state: Int32Array): void {
    const { cells, size } = this.#space;
    for (let position = 0; position < size; position++) {
      const visited = this.#visited[position]!;
      const number = state[position]!;
      if (visited[number] === true) continue;
      visited[number] = true;
      const inbox = cells.tables[position]!.inFlight[number]!;
      if (inbox > (this.#longestInbox?.count ?? 0)) this.#longestInbox = this.#largest(position, number, inbox);
      const choices = cells.enabledActions(transitionKinds.free, position, number).length;
      if (choices > (this.#mostChoices?.count ?? 0)) this.#mostChoices = this.#largest(position, number, choices);
    }
  }

  /** Counts a step of a walk. */
  walkStep(before: Int32Array, { state, by, action }: WalkStep): void {
    this.visit(state);
    if (by === undefined) this.other(action.type, 1);
    else this.transition(by.position, before[by.position]!, by.transition, 1, null);
  }

  /** Counts a step that a walk did not take, because it leads beyond a bound. */
  beyondOf(next: Int32Array, before: Int32Array, by: WalkStep["by"]): void {
    const bound = boundOf(this.#space, next);
    if (by === undefined) this.beyond(bound, 1);
    else this.transition(by.position, before[by.position]!, by.transition, 1, bound);
  }

  /** Counts a transition that was taken `times` times, or that led `times` times beyond the bound `cutBy`. */
  transition(position: number, number: number, transition: Transition, times: number, cutBy: string | null): void {
    if (cutBy !== null) this.#cut.set(cutBy, (this.#cut.get(cutBy) ?? 0) + times);
    const event = eventOf(transition.action);
    if (event === null) {
      if (cutBy === null) this.other(nameOf(transition.action), times);
      return;
    }
    const before = this.#space.cells.cell(position, number);
    const row = this.#row(this.#roleOf(position, number), ...event);
    if (cutBy !== null) {
      row.cut += times;
      return;
    }
    row.taken += times;
    const isSame =
      before.status !== "down" && transition.target.local === before.local && transition.effects.length === 0;
    if (isSame) row.ignored += times;
  }

  /** Counts a transition that calls no reducer. */
  other(name: string, times: number): void {
    this.#others.set(name, (this.#others.get(name) ?? 0) + times);
  }

  /** Counts successors beyond a bound that no single process exceeded. */
  beyond(bound: string, times: number): void {
    if (times > 0) this.#cut.set(bound, (this.#cut.get(bound) ?? 0) + times);
  }

  /** The profile, for this number of states. */
  profile(states: number): Profile {
    this.#addRowsOfZeros();
    const rows = [...this.#rows].map(([key, row]): ProfileRow => {
      const [role, kind, event] = JSON.parse(key) as [string, EventKind, string];
      return { role, kind, event, ...row };
    });
    const place = ({ role, kind, event }: ProfileRow): string => [kinds.indexOf(kind), event, role].join("\n");
    return {
      states,
      rows: rows.sort((a, b) => (place(a) < place(b) ? -1 : 1)),
      others: Object.fromEntries([...this.#others].sort(([, a], [, b]) => b - a)),
      cut: Object.fromEntries(this.#cut),
      longestInbox: this.#longestInbox,
      mostChoices: this.#mostChoices,
    };
  }

  /** Adds a row of zeros for every role and event that both occurred, but never together. */
  #addRowsOfZeros(): void {
    const { messages, timerNames } = this.#space.protocol;
    const keys = [...this.#rows.keys()].map((key) => JSON.parse(key) as [string, EventKind, string]);
    const events = new Set(keys.filter(([, kind]) => kind === "request").map(([, ...event]) => JSON.stringify(event)));
    for (let i = 0; i < messages.size; i++) events.add(JSON.stringify(["receive", labelOf(messages.value(i))]));
    for (let i = 0; i < timerNames.size; i++) events.add(JSON.stringify(["timeout", timerNames.value(i)]));
    const roles = new Set<string>();
    for (const [position, visited] of this.#visited.entries()) {
      visited.forEach((_, number) => {
        if (this.#space.cells.cell(position, number).status === "up") roles.add(this.#roleOf(position, number));
      });
    }
    for (const role of roles) {
      for (const event of events) this.#row(role, ...(JSON.parse(event) as [EventKind, string]));
    }
  }

  #row(role: string, kind: EventKind, event: string): Row {
    const key = JSON.stringify([role, kind, event]);
    let row = this.#rows.get(key);
    if (row === undefined) {
      row = { taken: 0, ignored: 0, cut: 0 };
      this.#rows.set(key, row);
    }
    return row;
  }

  #largest(position: number, number: number, count: number): LargestCell {
    const { configuration } = this.#space.cells.cell(position, number);
    const process = this.#space.protocol.process(configuration, position);
    return { process, role: this.#roleOf(position, number), count };
  }

  #roleOf(position: number, number: number): string {
    const { status, local } = this.#space.cells.cell(position, number);
    if (status !== "up") return status === "gone" ? "down" : status;
    const state: unknown = this.#space.protocol.locals.value(local);
    return typeof state === "string" ? state : (fieldOf(state, roleFields) ?? "any");
  }
}

/** The first bound that a successor exceeds. */
export function boundOf<V extends Vocabulary>(space: StateSpace<V>, next: Int32Array): string {
  const { cells, size } = space;
  for (let i = 0; i < size; i++) {
    const exceeded = cells.tables[i]!.beyond[next[i]!] === 1 ? cells.exceeded(cells.cell(i, next[i]!)) : undefined;
    if (exceeded !== undefined) return exceeded;
  }
  return space.exceededTogether(next) ?? "inflight";
}

const kinds: readonly EventKind[] = ["start", "receive", "timeout", "request"];

/** The event with which an action calls the reducer, or null if it calls none. */
function eventOf(action: Action): readonly [EventKind, string] | null {
  switch (action.type) {
    case "start":
    case "restart":
    case "amnesia":
      return ["start", action.type];
    case "deliver":
    case "duplicate":
      return ["receive", labelOf(action.message)];
    case "timeout":
      return ["timeout", action.timer];
    case "request":
      return ["request", labelOf(action.request)];
    default:
      return null;
  }
}

/** The name of an action that calls no reducer. */
function nameOf(action: Action): string {
  if (action.type === "tornStep") return "torn step";
  if (action.type === "lostWrite") return "crash with a lost write";
  if (action.type === "missedTick") return "missed tick";
  if (action.type === "extraTick") return "extra tick";
  if (action.type === "lateTick") return "late tick";
  if (action.type !== "drop") return action.type;
  if (action.cause === "lost") return "message lost";
  return action.cause === "cut" ? "message over a cut link" : "message to a process that is down";
}

function labelOf(value: unknown): string {
  if (typeof value === "string") return value;
  const label = fieldOf(value, messageFields) ?? shown(value);
  return label.length > 60 ? `${label.slice(0, 59)}…` : label;
}

/** The first of these fields of a value that is a string. */
function fieldOf(value: unknown, names: readonly string[]): string | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const fields = value as Readonly<Record<string, unknown>>;
  for (const name of names) {
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (typeof field === "string") return field;
  }
  return undefined;
}
