/** Compares every step of a reducer that the explorer sees with the actions of a proof. */

import type { Conditions, Link } from "../../../spec/proof/link.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type Action, calmScenario, type Scenario, type Snapshot } from "../../checker/index.ts";
import { symmetryOf } from "../../checker/reduction/symmetry/index.ts";
import { openStateSpace } from "../../checker/state-space/open.ts";
import { actionOf, snapshotOf } from "../../checker/state-space/snapshots.ts";
import { SuccessorEnumerator } from "../../checker/state-space/successors.ts";
import { StateMap, VectorMap } from "../../checker/util/int-maps.ts";
import { counted } from "../../output/text/words.ts";
import { clusterOf, dropHistory } from "../finite/cluster.ts";
import { Comparison, type Difference, type Taken } from "./comparison.ts";
import { Reader } from "./reading.ts";

/** The numbers of compared states and transitions, and the first difference. */
export interface Compared {
  /** The number of states, where those that differ only by names of interchangeable processes count once. */
  readonly states: number;
  readonly transitions: number;
  /** How many different steps each action of the proof explained, by its name. */
  readonly taken: Readonly<Record<string, number>>;
  /** The relations of which the link gave a fact. */
  readonly linked: ReadonlySet<string>;
  /** The first step that is not a step of the proof; absent if there is none. */
  readonly difference?: DifferentStep;
}

/** A step of the reducer that is not a step of the proof. */
export interface DifferentStep extends Difference {
  /** The action of the explorer; absent if an initial state is not one of the proof. */
  readonly action?: Action;
  /** The state of the explorer before it. */
  readonly state: Snapshot;
}

/** The conditions in words: `3 processes, 1 crash, term ≤ 2`. */
export function conditionsInWords({ nodes, bounds, crashes = 0, losses = 0, lateTicks = 0 }: Conditions): string {
  const faults = [
    ...(crashes === 0 ? [] : [counted(crashes, "crash", "crashes")]),
    ...(losses === 0 ? [] : [counted(losses, "lost message")]),
    ...(lateTicks === 0 ? [] : [counted(lateTicks, "late tick")]),
  ];
  const limits = Object.entries(bounds).map(([name, most]) => `${name} ≤ ${most}`);
  return [`${nodes} processes`, ...faults, ...limits].join(", ");
}

/**
 * The scenario of a comparison. The network and the clocks are unrestricted, unless the link says otherwise.
 *
 * @remarks
 * Messages never leave the inbox, because a proof reads every message that was ever sent. This covers
 * messages that are lost, late, duplicated or reordered. Processes start one by one, so that the first steps
 * are compared, too.
 */
function scenarioOf<V extends Vocabulary>({ network }: Link<V>, conditions: Conditions): Scenario {
  const anything = { network: "duplicating", timing: "asynchronous" } as const;
  return { ...calmScenario, start: "staggered", ...(network ?? anything), ...conditions };
}

/** Explores all states of a cluster with an unrestricted network and clocks, and compares every transition. */
export function compareAll<V extends Vocabulary>(link: Link<V>, conditions: Conditions): Compared {
  const { space, model } = openStateSpace("compareAll", link.model, scenarioOf(link, conditions), () => []);
  const { size } = space;
  const universe = clusterOf(dropHistory(link.specification), size, link.sizes?.(space.scenario));
  const taken: Taken = {};
  const [reader, comparison] = [new Reader(link, space, universe), new Comparison(link, universe, taken)];
  /** The steps that were already compared: a process, and the proof's states before and after the step. */
  const known = new VectorMap(3);
  const compare = (process: number, from: number, to: number): Difference | null => {
    const step = [process + 1, from, to];
    if (from === to || known.get(step) >= 0) return null;
    known.set(step, 0);
    const { given, sayings } = reader.states[to]!;
    const facts = comparison.join(given, reader.states[from]!.sayings);
    return comparison.step(process, facts, comparison.join(given, sayings, facts), sayings);
  };
  // Processes that are interchangeable here are also interchangeable in the proof. So the steps of one state
  // represent those of all its renamings.
  const symmetry = model.symmetry === undefined ? undefined : symmetryOf(space, model, []);
  const seen = new StateMap(size + 1);
  const queue: Int32Array[] = [];
  const whole = new Int32Array(size + 1);
  let transitions = 0;
  let different: DifferentStep | undefined;
  const store = (cells: ArrayLike<number>, environment: number): void => {
    for (let i = 0; i < size; i++) whole[i] = cells[i]!;
    whole[size] = environment;
    symmetry?.canonicalise(whole);
    if (seen.get(whole) >= 0) return;
    seen.set(whole, 0);
    queue.push(whole.slice());
  };
  for (const _ of space.initial(store));
  for (const state of queue) {
    const { given, sayings } = reader.states[reader.read(state, state[size]!)]!;
    const difference = comparison.begin(comparison.join(given, sayings), sayings);
    if (difference !== null) different ??= { ...difference, state: snapshotOf(space, state) };
  }
  let state: Int32Array = whole;
  let before = 0;
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, _change, transition) => {
      transitions++;
      store(next, environment);
      if (different !== undefined) return;
      const process = transition.position < 0 ? -1 : reader.processAt(transition.position, state[size]!);
      const difference = compare(process, before, reader.read(next, environment));
      if (difference === null) return;
      different = { ...difference, action: actionOf(space, state, transition).action, state: snapshotOf(space, state) };
    },
    beyond: () => {},
  });
  for (state of queue) {
    if (different !== undefined) break;
    before = reader.read(state, state[size]!);
    space.expand(state.subarray(0, size), state[size]!, visitor);
  }
  symmetry?.check();
  return {
    states: queue.length,
    transitions,
    taken,
    linked: reader.linked,
    ...(different === undefined ? {} : { difference: different }),
  };
}
