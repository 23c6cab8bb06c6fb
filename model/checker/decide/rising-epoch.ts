/**
 * Whether the epoch that `leadership` names has no limit. Walks miss that if each rise needs a rare order of events, as
 * with PreVote. A finite model must still be explored to its end, so two reasons for a limit are ruled out: a cap in
 * the code, and that each election needs a fault.
 */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { AimAtLeader } from "../explicit/aim.ts";
import { RandomWalker } from "../explicit/random-walk.ts";
import type { ExploreOptions } from "../explore/options.ts";
import { findForeign } from "../semantics/foreign.ts";
import { findMeasure, measuresOf } from "../semantics/measures.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";
import type { Growth } from "../state-space/growth.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { InputError } from "../util/errors.ts";
import { NumberedStates } from "../util/numbered-states.ts";
import { choosingBy } from "../util/random.ts";

/** How often a field must rise to count as growing. Few counters of a finite model go that far. */
export const risesOfAField = 1_100;

/** How often the epoch must rise after the last fault of a run, for each process. */
const risesWithoutFault = 5;

/** A climb gives up after this many states without a new record. */
const mostStatesInVain = 30_000;

/** The growth of the epoch; `null` if it may have a limit. Yields now and then. */
export function* findRisingEpoch(
  model: Model,
  scenario: Scenario,
  { parameters, signal }: ExploreOptions,
): Generator<void, Growth | null> {
  const { nodes, bounds } = scenario;
  const isBounded = Object.keys(bounds).some((name) => name === "depth" || findMeasure(model, name) !== undefined);
  // Such a program repeats the whole run for each step.
  if (isBounded || signal?.aborted === true || findForeign(model.protocol)?.setsState === false) return null;
  const open = (where: Scenario): StateSpace<Vocabulary> => {
    const narrow = { ...where, bounds: { inflight: 4 * nodes * nodes, ...where.bounds } };
    return openStateSpace("decide", model, narrow, () => [], parameters).space;
  };
  try {
    // On a slow network, only a cap can stop the epoch.
    const slow: Scenario = { ...calmScenario, nodes, timing: "asynchronous" };
    const field = findEpochField(open(slow));
    if (field === undefined) return null;
    const near = yield* climb(open(scenario), field, risesWithoutFault * nodes, signal);
    if (near === null) return null;
    // Old messages pile up to the bound and make each step slow, so room for two broadcasts comes first.
    const far =
      (yield* climb(open({ ...slow, bounds: { inflight: 2 * (nodes - 1) } }), field, risesOfAField, signal)) ??
      (yield* climb(open(slow), field, risesOfAField, signal));
    if (far === null) return null;
    const declared = Object.entries(model.bounds ?? {}).find(([, measure]) => measure(far.state) > risesOfAField / 10);
    return { field, most: near.epoch, step: null, bound: declared?.[0] ?? null };
  } catch (error) {
    // The search itself reports a faulty protocol, with a run, if it gets that far.
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** The field of the state that is the epoch, or else one that rises with it, as the round of a ballot does. */
function findEpochField(space: StateSpace<Vocabulary>): string | undefined {
  const walker = new RandomWalker(space, new AimAtLeader(space));
  for (let seed = 0; seed < 10; seed++) {
    const choose = choosingBy(seed);
    let step = walker.step(walker.begin(choose), choose);
    for (let left = 40 * space.size; left > 0 && step !== null && step !== "quiet"; left--)
      step = walker.step(step.state, choose);
  }
  const { callLog, locals } = space.protocol;
  const seen = callLog.leaderships
    .flatMap(([, , local, { epoch }]) =>
      epoch === undefined ? [] : { epoch, fields: measuresOf(locals.value(local)) },
    )
    .sort((a, b) => a.epoch - b.epoch);
  const read = (name: string, index: number): number => seen.at(index)!.fields.get(name) ?? 0;
  const rises = (name: string): boolean =>
    read(name, -1) > read(name, 0) && seen.every((_, i) => i === 0 || read(name, i) >= read(name, i - 1));
  const rising = [...(seen.at(-1)?.fields.keys() ?? [])].filter(rises);
  return rising.find((name) => seen.every(({ epoch }, i) => read(name, i) === epoch)) ?? rising[0];
}

/** A global state, the highest epoch on the way to it, and how often that has risen since the last fault. */
interface Reached {
  readonly vector: Int32Array;
  readonly epoch: number;
  readonly rises: number;
}

/**
 * Tries every order of events, and always goes on from the state with the most rises. Yields now and then.
 *
 * @returns the epoch after that many rises, and the state of a process that has it
 */
function* climb(
  space: StateSpace<Vocabulary>,
  field: string,
  wanted: number,
  signal: ExploreOptions["signal"],
): Generator<void, { readonly epoch: number; readonly state: unknown } | null> {
  const { size, cells, protocol } = space;
  const epochs: number[] = [];
  const readEpoch = (cell: number, position: number): number => {
    const { status, local } = cells.core(position, cell);
    return status === "up" ? (epochs[local] ??= measuresOf(protocol.locals.value(local)).get(field) ?? 0) : 0;
  };
  const seen = new NumberedStates(size + 1);
  /** The states that are not expanded yet, by their rises. */
  const waiting: Reached[][] = [];
  let from: Reached | undefined;
  const found: Reached[] = [];
  const take = (after: Int32Array, environment: number): void => {
    const vector = Int32Array.of(...after, environment);
    const known = seen.size;
    if (seen.numberOf(vector) < known) return;
    const epoch = Math.max(from?.epoch ?? 0, ...Array.from(after, readEpoch));
    // Without claims, only a fault or a request changes the environment.
    const rises = from?.vector[size] === environment ? from.rises + Number(epoch > from.epoch) : 0;
    found.push({ vector, epoch, rises });
  };
  space.initial(take).next();
  const visitor = new SuccessorEnumerator(space, { take, beyond: () => {} });
  // With time, elections fail when many messages cross. Without time they fail anyway, and messages must not pile up.
  const preference = space.scenario.timing === "timely" ? 1 : -1;
  let record = { rises: 0, states: 0 };
  for (let turn = 1; seen.size < record.states + mostStatesInVain && signal?.aborted !== true; turn++) {
    if (turn % 500 === 0) yield;
    found.sort((a, b) => preference * (space.inFlight(a.vector) - space.inFlight(b.vector)));
    for (const one of found.splice(0)) (waiting[one.rises] ??= []).push(one);
    while (waiting.at(-1)?.length === 0) waiting.pop();
    from = waiting.at(-1)?.pop();
    if (from === undefined) return null;
    const { vector, epoch, rises } = from;
    if (rises >= wanted) return { epoch, state: protocol.locals.value(epochs.indexOf(epoch)) };
    if (rises > record.rises) record = { rises, states: seen.size };
    space.expand(vector.subarray(0, size), vector[size]!, visitor);
  }
  return null;
}
