/** Looks for a long run without a lasting leader. It needs no declaration, and it decides no claim. */
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { AimAtLeader } from "../explicit/aim.ts";
import {
  type Aim,
  type GlobalChoice,
  type LocalChoices,
  RandomWalker,
  type WalkStep,
} from "../explicit/random-walk.ts";
import { findForeign } from "../semantics/foreign.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { globalTransitions, transitionKinds } from "../semantics/transition-kinds.ts";
import type { Limits, Progress } from "../state-space/limits.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { retaken, traceOfActions } from "../trace/trace.ts";
import { InputError } from "../util/errors.ts";
import { type Choose, choosingBy } from "../util/random.ts";

/** A fair run in which no leader has lasted, as long as it was followed. */
export interface LongRun {
  /** Its beginning: the faults, and some steps after them. */
  readonly trace: Trace;
  /** The number of all its steps. */
  readonly steps: number;
}

/** What is looked for. */
export interface LongRunOptions extends Pick<Limits, "signal"> {
  readonly parameters: unknown;
  /** For how many ticks a single leader must stay to count as lasting. Without time, timeouts are counted instead. */
  readonly lasting: number;
  /** The most steps in which faults and requests can happen. */
  readonly faultySteps: number;
  /** Whether a fair run must restart a crashed process. */
  readonly mustReturn: boolean;
}

/** The walks whose faults begin soon, and those that first let many elections fail, for the bugs of late epochs. */
const walks = { early: 60, late: 10 } as const;

/** A lease that is never renewed may count many short timers. So in some walks a leader must last far longer. */
const patient = { every: 30, times: 10 } as const;

/** A run is long if it takes this many times as long as a leader has to last. */
const longTimes = 25;

/** A walk also ends after this many steps, or with this many messages in flight for each process: time may stand still. */
const mostSteps = 50_000;
const mostInFlight = 100;

/** The number of steps after the last fault that a trace has, for each process. */
const shownSteps = 20;

/** A walk yields after this many steps. */
const stepsAtOnce = 500;

/** With this choice, all timers are equally short, and run out before messages arrive. */
const firstChoice: Choose = () => 0;

/** Each walk has its faults first, and is fair from then on. The result is the same each time. Yields progress. */
export function* findLongRun(
  given: Model,
  scenario: Scenario,
  options: LongRunOptions,
): Generator<Progress, LongRun | null> {
  // Such a program repeats the whole run for each step.
  if (findForeign(given.protocol)?.setsState === false) return null;
  try {
    const { model, space } = openStateSpace(
      "matrix",
      given,
      { ...scenario, bounds: {} },
      () => [oneLeadsForGood()],
      options.parameters,
    );
    const faulty = new RandomWalker(space, new AimAtLeader(space));
    const hasty = new RandomWalker(space, new FairAim(space, false));
    for (let seed = 0; seed < walks.early + walks.late && options.signal?.aborted !== true; seed++) {
      const choose = choosingBy(seed);
      const lateness = Math.max(0, seed + 1 - walks.early) / walks.late;
      const usual = faulty.begin(choose);
      const first = lateness === 0 ? usual : hasty.begin(firstChoice);
      const steps: WalkStep[] = [];
      const take = (walker: RandomWalker<Vocabulary>, draw: Choose, share: number): void => {
        for (let left = share * options.faultySteps; left > 0; left--) {
          const step = walker.step(steps.at(-1)?.state ?? first, draw);
          if (step === null || step === "quiet") return;
          steps.push(step);
        }
      };
      // Short beginnings come first, since they are easier to read.
      take(hasty, firstChoice, 2 * lateness);
      take(faulty, choose, lateness || seed / walks.early);
      const reign = options.lasting * (seed % patient.every === 0 ? patient.times : 1);
      const rest = yield* walkFairly(space, steps.at(-1)?.state ?? first, choose, reign, options);
      if (rest === null) continue;
      const shown = [...steps, ...rest.slice(0, shownSteps * space.size)];
      const trace = traceOfActions(space, [first, ...shown.map(({ state }) => state)], shown);
      return { trace: retaken(model, trace), steps: steps.length + rest.length };
    }
    return null;
  } catch (error) {
    // A search reports a faulty protocol, with a run, if it gets that far.
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** The steps of a run without faults; `null` if a leader lasts for a `reign` in it. Yields progress. */
function* walkFairly(
  space: StateSpace<Vocabulary>,
  from: Int32Array,
  choose: Choose,
  reign: number,
  { lasting, mustReturn, signal }: LongRunOptions,
): Generator<Progress, readonly WalkStep[] | null> {
  const aim = new FairAim(space, mustReturn);
  aim.begin(choose);
  const walker = new RandomWalker(space, aim);
  const unit = space.scenario.timing === "timely" ? "tick" : "timeout";
  const hasOneLeader = (state: Int32Array): boolean =>
    space.evaluator.checkedByState(1, state, state[space.size]!) !== 0;
  const steps: WalkStep[] = [];
  let state = from;
  let time = 0;
  let reignBegan = 0;
  let lastWithoutLeader = 0;
  while (steps.length < mostSteps && space.inFlight(state) <= mostInFlight * space.size) {
    if (steps.length % stepsAtOnce === 0)
      yield { states: steps.length, transitions: 0, depth: steps.length, frontier: 0 };
    if (signal?.aborted === true) return null;
    const step = walker.step(state, choose);
    if (step === null || step === "quiet" || aim.hasOnlyFaults) return hasOneLeader(state) ? null : steps;
    steps.push(step);
    state = step.state;
    if (step.action.type === unit) time++;
    if (!hasOneLeader(state)) {
      if (time > longTimes * lasting) return steps;
      reignBegan = time;
      lastWithoutLeader = steps.length;
    }
    if (time - reignBegan >= reign) return null;
  }
  return lastWithoutLeader > steps.length / 2 ? steps : null;
}

type Choice = LocalChoices | GlobalChoice;

/** Ends the faults, and adds none. The durations of timers stay random, but the order of events may be unlucky. */
class FairAim implements Aim {
  /** Set if the last state had no other action than a fault. A fair run may end there. */
  hasOnlyFaults = false;
  readonly #space: StateSpace<Vocabulary>;
  readonly #mustReturn: boolean;
  #returns = false;
  #first: "timeouts" | "messages" | "any" = "any";

  constructor(space: StateSpace<Vocabulary>, mustReturn: boolean) {
    this.#space = space;
    this.#mustReturn = mustReturn;
  }

  begin(choose: Choose): void {
    this.#returns = this.#mustReturn || choose(2) === 0;
    this.#first = (["timeouts", "messages", "any"] as const)[choose(3)]!;
  }

  pick(state: Int32Array, choices: readonly Choice[], choose: Choose): Choice {
    const { size, scenario } = this.#space;
    // Without time, a timer can always run out. Messages must still arrive.
    const isCrowded = scenario.timing !== "timely" && this.#space.inFlight(state) > size * size;
    const first = isCrowded ? "messages" : this.#first;
    const repairs: Choice[] = [];
    const early: Choice[] = [];
    const late: Choice[] = [];
    for (const choice of choices) {
      if ("action" in choice) {
        if (choice.action.kind === globalTransitions.heal) repairs.push(choice);
        if (choice.action.kind === globalTransitions.tick) late.push(choice);
        continue;
      }
      const isReturn = choice.kind === transitionKinds.restart || choice.kind === transitionKinds.amnesia;
      if (isReturn && this.#returns) repairs.push(choice);
      if (choice.kind !== transitionKinds.free) continue;
      for (const enabled of choice.enabledActions) {
        const isEarly = first === "any" || (first === "timeouts") === enabled.from < 0;
        (isEarly ? early : late).push({ ...choice, enabledActions: [enabled] });
      }
    }
    const best = [repairs, early, late].find((some) => some.length > 0);
    this.hasOnlyFaults = best === undefined;
    return best === undefined ? choices[0]! : best[choose(best.length)]!;
  }
}
