/** What seems to grow without end, if an exploration does not come to one. */

import type { Model } from "../../../spec/model.ts";
import { toJson } from "../../../spec/values.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { type Measures, measuresOf, nameBound } from "../semantics/measures.ts";
import { stepActionOf } from "../semantics/step-action.ts";
import type { StepAction } from "../semantics/trace-types.ts";
import { InputError, ProtocolError } from "../util/errors.ts";
import { keepsRising } from "./climb.ts";
import { StateSpace } from "./state-space.ts";

/** Something that rises again and again, in the order in which an exploration comes upon it. */
export interface Growth {
  /**
   * What grows: a field of the state such as `log.length` or `heard[].term`; `""` if the
   * state itself is a number; `null` for the number of messages on their way to one process.
   */
  readonly field: string | null;
  /** Set if no measure of the state rises: where the field is. It may also fall, or be a number in a text. */
  readonly of?: "state" | "message" | "history";
  /** The greatest value so far. */
  readonly most: number;
  /** The step that raised it last; `null` for messages on their way. */
  readonly step: StepAction | null;
  /** The bound of the model that limits it; `null` if the model declares none. */
  readonly bound: string | null;
}

/** How many steps are looked at at the most: evenly spread. */
const mostSteps = 4_000;

/** With fewer steps than these nobody can tell. */
const fewestSteps = 50;

/** How often a field must rise in one run. No list of processes is that long, and few limits are that high. */
const risesOfAField = 250;

/** The same for an inbox, for each process that can send to it. */
const risesOfAnInbox = 16;

/** How many fields are tested at the most. */
const mostFields = 3;

/** An exploration that is under way. */
interface Explored<V extends Vocabulary> {
  readonly space: StateSpace<V>;
  readonly model: Model<V>;
  readonly configurations: readonly Configuration<V>[];
}

/**
 * What grows without end: the plainest field of the local states, or the messages on their way; else `null`.
 *
 * @remarks
 * In the first levels of a finite model, lists and inboxes grow too. So what has grown so far is only a candidate, and
 * a run must be found in which it goes on rising.
 */
export function growthIn<V extends Vocabulary>(explored: Explored<V>): Growth | null {
  return growthOfFields(explored) ?? growthOfInboxes(explored);
}

function growthOfFields<V extends Vocabulary>(explored: Explored<V>): Growth | null {
  const { space, model } = explored;
  const { steps } = space.protocol.callLog;
  const stride = Math.max(1, Math.ceil(steps.length / mostSteps));
  const sampled = steps.filter((_, i) => i % stride === 0);
  const states = sampled.map(([, , , , { local }]) => space.protocol.locals.value(local));
  const measured = states.map((state) => measuresOf(state));
  const growing = steps.length < fewestSteps ? [] : growingIn(measured);
  const field = growing
    .filter((name) => !(nameBound(name) in space.scenario.bounds))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .slice(0, mostFields)
    .find((name) =>
      isConfirmed(explored, risesOfAField, ({ cells, protocol }, position, cell) => {
        const { local } = cells.cell(position, cell);
        return local < 0 ? 0 : (measuresOf(protocol.locals.value(local)).get(name) ?? 0);
      }),
    );
  if (field === undefined) return null;
  const most = Math.max(...measured.map((measures) => measures.get(field) ?? 0));
  const last = measured.findIndex((measures) => measures.get(field) === most);
  const [configuration, position, , event] = sampled[last]!;
  const limit = Object.entries(model.bounds ?? {}).find(
    ([name, measure]) => growingIn(states.map((state) => new Map([[name, measure(state)]]))).length > 0,
  );
  const process = space.protocol.process(configuration, position);
  const step = stepActionOf(process, space.protocol.eventOf(configuration, event), "start");
  return { field, most, step: toJson(step) as StepAction, bound: limit?.[0] ?? null };
}

/** Whether the inbox of some process becomes longer and longer. */
function growthOfInboxes<V extends Vocabulary>(explored: Explored<V>): Growth | null {
  const { cells, size, scenario } = explored.space;
  if (scenario.bounds["inflight"] !== undefined) return null;
  const growing = cells.tables.find(({ inFlight }) => {
    const counts = inFlight.map((count) => new Map([["", count]]));
    return counts.length >= fewestSteps && growingIn(counts, 4).length > 0;
  });
  if (growing === undefined) return null;
  if (!isConfirmed(explored, risesOfAnInbox * size, ({ cells }, at, cell) => cells.tables[at]!.inFlight[cell]!))
    return null;
  const most = growing.inFlight.reduce((most, count) => Math.max(most, count), 0);
  return { field: null, most, step: null, bound: "inflight" };
}

/** Whether the greatest measure of a cell keeps rising. The search has its own state space, so no count changes. */
function isConfirmed<V extends Vocabulary>(
  { space: { scenario, size }, model, configurations }: Explored<V>,
  rises: number,
  measure: (space: StateSpace<V>, position: number, cell: number) => number,
): boolean {
  const space = new StateSpace(model, configurations, scenario, []);
  const greatest = (state: Int32Array): number =>
    Math.max(...Array.from({ length: size }, (_, position) => measure(space, position, state[position]!)));
  try {
    return keepsRising(space, greatest, rises);
  } catch (error) {
    // The exploration itself reports a faulty protocol, with a trace, if it gets that far.
    if (error instanceof InputError || error instanceof ProtocolError) return false;
    throw error;
  }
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
