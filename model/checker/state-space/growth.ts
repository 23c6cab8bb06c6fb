/** What seems to grow without end, if an exploration does not come to one. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { stepActionOf } from "../semantics/step-action.ts";
import type { StepAction } from "../semantics/trace-types.ts";
import type { StateSpace } from "./state-space.ts";

/** Something that rises again and again, in the order in which an exploration comes upon it. */
export interface Growth {
  /**
   * What grows: a field of the state such as `log.length` or `heard[].term`; `""` if the
   * state itself is a number; `null` for the number of messages on their way to one process.
   */
  readonly field: string | null;
  /** The greatest value so far. */
  readonly most: number;
  /** The step that raised it last; `null` for messages on their way. */
  readonly step: StepAction | null;
  /** The bound of the model that limits it; `null` if the model declares none. */
  readonly bound: string | null;
}

/** How many steps are looked at at the most: evenly spread. */
const mostSteps = 4_000;

/** How many elements of a list are looked at at the most: the last ones. */
const mostElements = 20;

/** With fewer steps than these nobody can tell. */
const fewestSteps = 50;

/** Measures of a state that are numbers, by name. */
type Measures = ReadonlyMap<string, number>;

/** What grows in the state space so far: the plainest field of the local states, or the messages on their way; else `null`. */
export function growthIn<V extends Vocabulary>(space: StateSpace<V>, { bounds = {} }: Model<V>): Growth | null {
  const { steps } = space.protocol.callLog;
  const stride = Math.max(1, Math.ceil(steps.length / mostSteps));
  const sampled = steps.filter((_, i) => i % stride === 0);
  const measured = sampled.map(([, , , , { local }]) => measuresOf(space.protocol.locals.value(local)));
  const growing = steps.length < fewestSteps ? [] : growingIn(measured);
  const [first] = growing.sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  if (first === undefined) return growthOfInboxes(space);
  const most = Math.max(...measured.map((measures) => measures.get(first) ?? 0));
  const last = measured.findIndex((measures) => measures.get(first) === most);
  const [configuration, position, , event] = sampled[last]!;
  const limits = Object.entries(bounds).map(([name, measure]) => {
    const values = sampled.map(([, , , , { local }]) => new Map([[name, measure(space.protocol.locals.value(local))]]));
    return growingIn(values).length > 0 ? name : null;
  });
  const process = space.protocol.process(configuration, position);
  return {
    field: first,
    most,
    step: stepActionOf(process, space.protocol.eventOf(configuration, event), "start"),
    bound: limits.find((name) => name !== null) ?? null,
  };
}

/** Whether the inbox of some process becomes longer and longer. */
function growthOfInboxes<V extends Vocabulary>({ cells }: StateSpace<V>): Growth | null {
  for (const { inFlight } of cells.tables) {
    const counts = inFlight.map((count) => new Map([["", count]]));
    if (counts.length < fewestSteps || growingIn(counts, 4).length === 0) continue;
    return {
      field: null,
      most: inFlight.reduce((most, count) => Math.max(most, count), 0),
      step: null,
      bound: "inflight",
    };
  }
  return null;
}

/**
 * The names of the measures that seem to grow: they have a new maximum in each of the last parts, of which each is
 * as long as all before it together. The more states there are, the longer it takes until a maximum is new.
 */
function growingIn(all: readonly Measures[], parts = 3): string[] {
  const tops = new Map<string, number[]>();
  for (const [i, measures] of all.entries()) {
    // 0 for the beginning, and `parts` for the last half.
    const part = Math.max(0, parts - Math.floor(Math.log2(all.length / (i + 1))));
    for (const [name, value] of measures) {
      const known = tops.get(name) ?? new Array<number>(parts + 1).fill(Number.NEGATIVE_INFINITY);
      known[part] = Math.max(known[part]!, value);
      tops.set(name, known);
    }
  }
  return [...tops].flatMap(([name, known]) => {
    let [most = 0] = known;
    for (const top of known.slice(1)) {
      if (top <= most) return [];
      most = top;
    }
    return [name];
  });
}

/** The numbers in a value, and the lengths of its lists and texts, by their places. Of several in one place the greatest counts. */
function measuresOf(value: unknown): Measures {
  const found = new Map<string, number>();
  const add = (place: string, number: number): void => {
    found.set(place, Math.max(found.get(place) ?? Number.NEGATIVE_INFINITY, number));
  };
  const look = (part: unknown, place: string): void => {
    if (typeof part === "number") add(place, part);
    else if (typeof part === "string") add(place === "" ? "length" : `${place}.length`, part.length);
    else if (Array.isArray(part)) {
      add(place === "" ? "length" : `${place}.length`, part.length);
      for (const one of part.length > mostElements ? part.slice(-mostElements) : part) look(one, `${place}[]`);
    } else if (typeof part === "object" && part !== null) {
      for (const [name, one] of Object.entries(part)) look(one, place === "" ? name : `${place}.${name}`);
    }
  };
  look(value, "");
  return found;
}
