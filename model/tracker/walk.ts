/** A walk through many elections. It shows which fields of a protocol rise with its epochs. */
import type { Vocabulary } from "../../spec/vocabulary.ts";
import type { Setting } from "../checker/all-epochs/index.ts";
import { type Aim, type LocalChoices, RandomWalker } from "../checker/explicit/random-walk.ts";
import { calmScenario, type Scenario } from "../checker/semantics/scenario.ts";
import { transitionKinds } from "../checker/semantics/transition-kinds.ts";
import { StateSpace } from "../checker/state-space/state-space.ts";
import { InputError } from "../checker/util/errors.ts";
import { choosingBy } from "../checker/util/random.ts";

/** A walk ends after this many different calls of the reducer for each process: the tracker repeats each of them. */
const mostCalls = 250;
const mostStages = 60;
const stepsOfAStage = 60;
const stepsOfADetour = 20;

/**
 * A state space with the values and the calls of a walk. The same setting always gives the same walk.
 *
 * @remarks
 * Timers run out at any moment, which stands for most faults. In each stage, the timers of another process are slow, so that
 * the others replace it. Requests and restarts happen only on detours, from which the walk returns. So they meet high epochs,
 * and a field that counts them does not grow.
 */
export function walkThroughElections({ model, scenario, configurations }: Setting): StateSpace<Vocabulary> {
  const restarts = Math.min(1, scenario.restarts);
  const faults = { crashes: restarts, restarts, requests: model.requests === undefined ? 0 : 2 };
  const hasty: Scenario = { ...calmScenario, nodes: scenario.nodes, timing: "asynchronous", ...faults };
  const space = new StateSpace(model, configurations, hasty, []);
  try {
    takeStages(space);
  } catch (error) {
    // A protocol may assert what only its timing makes true. The calls up to there are enough to begin with.
    if (!(error instanceof InputError)) throw error;
  }
  return space;
}

function takeStages(space: StateSpace<Vocabulary>): void {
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
