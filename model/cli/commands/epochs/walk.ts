/** A walk through many elections. It shows which fields of a protocol rise with its epochs. */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { type Aim, type LocalChoices, RandomWalker } from "../../../checker/explicit/random-walk.ts";
import { transitionKinds } from "../../../checker/semantics/transition-kinds.ts";
import type { StateSpace } from "../../../checker/state-space/state-space.ts";
import { choosingBy } from "../../../checker/util/random.ts";

/** A walk ends after this many different calls of the reducer for each process: the tests repeat each call often. */
const mostCalls = 250;
const mostStages = 60;
const stepsOfAStage = 60;
const stepsOfADetour = 20;

/**
 * Takes the same walk each time, and yields after each stage. The space keeps all values and calls.
 *
 * @remarks
 * In each stage, the timers of another process are slow, so that the others replace it. Requests and faults happen
 * only on detours, from which the walk returns. So they meet high epochs, and a field that counts them does not grow.
 *
 * @param space - one with asynchronous timers and no partitions
 */
export function* walkThroughElections(space: StateSpace<Vocabulary>): Generator<void, void> {
  const choose = choosingBy(1);
  const walk = (from: Int32Array, steps: number, aim: Aim): Int32Array => {
    const walker = new RandomWalker(space, aim);
    let state = from;
    for (let i = 0; i < steps; i++) {
      const step = walker.step(state, choose);
      if (step === null || step === "quiet") break;
      state = step.state;
    }
    return state;
  };
  let state = new RandomWalker(space).begin(choose);
  for (let stage = 1; stage <= mostStages && space.protocol.callLog.steps.length < mostCalls * space.size; stage++) {
    const slow = stage % space.size;
    state = walk(state, stepsOfAStage, aimAt(slow, false));
    walk(state, stepsOfADetour, aimAt(slow, true));
    yield;
  }
}

/** Most messages arrive before the next timeout, so that elections succeed and inboxes stay short. */
function aimAt(slow: number, isDetour: boolean): Aim {
  const weigh = ({ kind, position, enabledActions }: LocalChoices): number => {
    if (kind !== transitionKinds.free) return isDetour ? 40 : 0;
    if (enabledActions[0]!.from >= 0) return 200;
    return position === slow ? 1 : 20;
  };
  return {
    begin: () => {},
    pick: (_state, choices, choose) => {
      const single = (choices as readonly LocalChoices[]).flatMap((choice) =>
        choice.enabledActions.map((enabled) => ({ ...choice, enabledActions: [enabled] })),
      );
      const total = single.reduce((sum, choice) => sum + weigh(choice), 0);
      let rest = choose(Math.max(1, total));
      return single.find((choice) => (rest -= weigh(choice)) < 0) ?? single[0]!;
    },
  };
}
