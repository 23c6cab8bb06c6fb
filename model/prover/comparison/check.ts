/** Compares every step of a reducer that the explorer sees with the actions of a proof. */

import type { Conditions, Link } from "../../../spec/proof/link.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { RandomWalker } from "../../checker/explicit/random-walk.ts";
import { type Action, type Choose, calmScenario, type Scenario, type Snapshot } from "../../checker/index.ts";
import { symmetryOf } from "../../checker/reduction/symmetry/index.ts";
import { openStateSpace } from "../../checker/state-space/open.ts";
import { actionOf, snapshotOf } from "../../checker/state-space/snapshots.ts";
import type { StateSpace } from "../../checker/state-space/state-space.ts";
import { SuccessorEnumerator } from "../../checker/state-space/successors.ts";
import { StateMap } from "../../checker/util/int-maps.ts";
import { counted } from "../../output/text/words.ts";
import { Comparison, type Difference } from "./comparison.ts";

/** The numbers of compared states and transitions, and the first difference. */
export interface Compared {
  /**
   * The number of states, where those that differ only by names of interchangeable processes count once. For
   * random walks, the number of steps.
   */
  readonly states: number;
  readonly transitions: number;
  /** How many different steps each action of the proof explained, by its name. */
  readonly taken: Readonly<Record<string, number>>;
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
  const comparison = new Comparison(link, space);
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
    comparison.begin(comparison.read(state, state[size]!));
    if (comparison.difference !== null) different ??= { ...comparison.difference, state: snapshotOf(space, state) };
  }
  let state: Int32Array = whole;
  let before = 0;
  const visitor = new SuccessorEnumerator(space, {
    take: (next, environment, _change, transition) => {
      transitions++;
      store(next, environment);
      if (
        different !== undefined ||
        comparison.step(transition.position, state[size]!, before, comparison.read(next, environment))
      )
        return;
      const { action } = actionOf(space, state, transition);
      different = { ...comparison.difference!, action, state: snapshotOf(space, state) };
    },
    beyond: () => {},
  });
  for (state of queue) {
    if (different !== undefined) break;
    before = comparison.read(state, state[size]!);
    space.expand(state.subarray(0, size), state[size]!, visitor);
  }
  symmetry?.check();
  return resultOf(comparison, queue.length, transitions, different);
}

/**
 * Compares the steps of random walks, for clusters with too many states.
 *
 * @param walks - how many walks of up to 200 steps
 */
export function compareWalks<V extends Vocabulary>(
  link: Link<V>,
  conditions: Conditions,
  walks: number,
  choose: Choose,
): Compared {
  const { space } = openStateSpace("compareWalks", link.model, scenarioOf(link, conditions), () => []);
  const comparison = new Comparison(link, space);
  const walker = new RandomWalker(space);
  let transitions = 0;
  for (let walk = 0; walk < walks; walk++) {
    let state = walker.begin(choose);
    for (let count = 0; count < 200; count++) {
      const step = walker.step(state, choose);
      if (step === null || step === "quiet") break;
      transitions++;
      const position = step.by?.position ?? -1;
      if (
        !comparison.step(
          position,
          state[space.size]!,
          numberOf(comparison, space, state),
          numberOf(comparison, space, step.state),
        )
      ) {
        const { action } = step;
        return resultOf(comparison, transitions, transitions, {
          ...comparison.difference!,
          action,
          state: snapshotOf(space, state),
        });
      }
      state = step.state;
    }
  }
  return resultOf(comparison, transitions, transitions, undefined);
}

function numberOf<V extends Vocabulary>(comparison: Comparison<V>, { size }: StateSpace<V>, state: Int32Array): number {
  return comparison.read(state, state[size]!);
}

function resultOf<V extends Vocabulary>(
  { taken }: Comparison<V>,
  states: number,
  transitions: number,
  difference: DifferentStep | undefined,
): Compared {
  return { states, transitions, taken, ...(difference === undefined ? {} : { difference }) };
}
