/** Looks for a long run that does not meet a claim about infinite runs. It needs no declaration, and decides nothing. */

import type { LivenessClaim } from "../../../spec/claim.ts";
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
import type { ExploreOptions } from "../explore/options.ts";
import type { Verdict } from "../explore/result.ts";
import { hasFailingLinks } from "../semantics/cuts.ts";
import { findForeign } from "../semantics/foreign.ts";
import { findLongestTimer } from "../semantics/longest-timer.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { globalTransitions, transitionKinds } from "../semantics/transition-kinds.ts";
import { withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { retaken, traceOfActions } from "../trace/trace.ts";
import { InputError } from "../util/errors.ts";
import { type Choose, choosingBy } from "../util/random.ts";
import { countWalkSteps } from "./failover.ts";
import { tickBudgets } from "./harder.ts";

/** A fair run that has not met a claim, as long as it was followed. */
export type LongRun = NonNullable<Verdict["longWalk"]>;

/**
 * A claim is met once it has lasted this many of the longest timers. The least ticks are for a timeout that counts
 * short timers. Without time, timeouts are counted instead.
 */
const lasting = { timers: 4, leastTicks: 30 } as const;

/** The walks whose faults begin soon, and those that first let many elections fail, for the bugs of late epochs. */
const walks = { early: 60, late: 10 } as const;

/** A lease that is never renewed may count many short timers. So in some walks a leader must last far longer. */
const patient = { every: 30, times: 10 } as const;

/** A run is long if it takes this many times as long as a leader has to last. */
const longTimes = 25;

/** A walk also ends after this many steps, or with this many messages in flight for each process: time may stand still. */
const mostSteps = 50_000;
const mostInFlight = 100;

/** While time stands still, as without timers, a claim is met once it has lasted this many steps for each process. */
const lastingSteps = 200;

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
  claim: LivenessClaim,
  { parameters, signal, fairness }: ExploreOptions,
): Generator<Progress, LongRun | null> {
  // Such a program repeats the whole run for each step.
  if (findForeign(given.protocol)?.setsState === false) return null;
  const ticks = Math.max(lasting.leastTicks, lasting.timers * findLongestTimer(given, scenario.nodes, parameters));
  const faultyTicks = Math.max(...tickBudgets.map((budget) => scenario[budget] ?? 0));
  const faultySteps = countWalkSteps({ ...scenario, missedTicks: faultyTicks });
  const mustReturn = (fairness?.returns ?? claim.fairness.returns ?? "none") !== "none";
  try {
    const unbounded = { ...scenario, bounds: {} };
    const { model, space } = openStateSpace("decide", given, unbounded, () => withPredicates([claim]), parameters);
    const faulty = new RandomWalker(space, new AimAtLeader(space));
    const hasty = new RandomWalker(space, new FairAim(space, false));
    for (let seed = 0; seed < walks.early + walks.late && signal?.aborted !== true; seed++) {
      const choose = choosingBy(seed);
      const lateness = Math.max(0, seed + 1 - walks.early) / walks.late;
      const usual = faulty.begin(choose);
      const first = lateness === 0 ? usual : hasty.begin(firstChoice);
      const steps: WalkStep[] = [];
      const take = (walker: RandomWalker<Vocabulary>, draw: Choose, share: number): void => {
        for (let left = share * faultySteps; left > 0; left--) {
          const step = walker.step(steps.at(-1)?.state ?? first, draw);
          if (step === null || step === "quiet") return;
          steps.push(step);
        }
      };
      // Short beginnings come first, since they are easier to read.
      take(hasty, firstChoice, 2 * lateness);
      take(faulty, choose, lateness || seed / walks.early);
      const aim = new FairAim(space, mustReturn);
      aim.begin(choose);
      const reign = ticks * (seed % patient.every === 0 ? patient.times : 1);
      const past = [first, ...steps.map(({ state }) => state)];
      const rest = yield* walkFairly(space, past, { claim, aim, choose, reign, long: longTimes * ticks, signal });
      if (rest === null) continue;
      const shown = [...steps, ...rest.slice(0, shownSteps * space.size)];
      const trace = traceOfActions(space, [first, ...shown.map(({ state }) => state)], shown);
      return { trace: retaken(model, trace), steps: steps.length + rest.length, scenario: unbounded };
    }
    return null;
  } catch (error) {
    // A search reports a faulty protocol, with a run, if it gets that far.
    if (error instanceof InputError) return null;
    throw error;
  }
}

interface FairWalk {
  readonly claim: LivenessClaim;
  readonly aim: FairAim;
  readonly choose: Choose;
  /** After how much time the claim counts as met, and after how much as missed. */
  readonly reign: number;
  readonly long: number;
  readonly signal: ExploreOptions["signal"];
}

/** The steps without faults that follow some states; `null` if they meet the claim. Yields progress. */
function* walkFairly(
  space: StateSpace<Vocabulary>,
  past: readonly Int32Array[],
  { claim: { kind }, aim, choose, reign, long, signal }: FairWalk,
): Generator<Progress, readonly WalkStep[] | null> {
  const walker = new RandomWalker(space, aim);
  const unit = space.scenario.timing === "timely" ? "tick" : "timeout";
  const isTrue = (bit: number, state: Int32Array): boolean =>
    space.evaluator.checkedByState(bit, state, state[space.size]!) !== 0;
  /** Whether the run still waits for a state in which the predicate is true. */
  const waitsAfter = (hasWaited: boolean, state: Int32Array): boolean =>
    !isTrue(1, state) && (hasWaited || (kind === "leadsTo" ? isTrue(2, state) : kind !== "eventually"));
  const steps: WalkStep[] = [];
  let state = past.at(-1)!;
  let waits = past.reduce(waitsAfter, kind === "eventually");
  let time = 0;
  let reignBegan = 0;
  let lastMissed = 0;
  let lastMet = 0;
  let lastTick = 0;
  while (steps.length < mostSteps && space.inFlight(state) <= mostInFlight * space.size) {
    if (steps.length % stepsAtOnce === 0)
      yield { states: steps.length, transitions: 0, depth: steps.length, frontier: 0 };
    if (signal?.aborted === true) return null;
    const step = walker.step(state, choose);
    if (step === null || step === "quiet" || aim.hasOnlyFaults) return waits ? steps : null;
    steps.push(step);
    state = step.state;
    if (step.action.type === unit) {
      time++;
      lastTick = steps.length;
    }
    waits = waitsAfter(waits, state);
    if (waits) {
      if (time > long) return steps;
      if (kind === "eventuallyAlways") reignBegan = time;
      lastMissed = steps.length;
    } else {
      const timeless = steps.length - Math.max(lastTick, kind === "eventuallyAlways" ? lastMissed : 0);
      if (time - reignBegan >= reign || timeless >= lastingSteps * space.size) return null;
      lastMet = steps.length;
    }
  }
  const half = steps.length / 2;
  return (kind === "eventuallyAlways" ? lastMissed > half : lastMet < half) ? steps : null;
}

type Choice = LocalChoices | GlobalChoice;

/** Ends the faults, and adds none. The durations of timers stay random, but the order of events may be unlucky. */
class FairAim implements Aim {
  /** Set if the last state had no other action than a fault. A fair run may end there. */
  hasOnlyFaults = false;
  readonly #space: StateSpace<Vocabulary>;
  readonly #mustReturn: boolean;
  #returns = false;
  #heals = true;
  #first: "timeouts" | "messages" | "any" = "any";

  constructor(space: StateSpace<Vocabulary>, mustReturn: boolean) {
    this.#space = space;
    this.#mustReturn = mustReturn;
  }

  begin(choose: Choose): void {
    this.#returns = this.#mustReturn || choose(2) === 0;
    this.#first = (["timeouts", "messages", "any"] as const)[choose(3)]!;
    this.#heals = !hasFailingLinks(this.#space.scenario) || choose(4) === 0;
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
        if (choice.action.kind === globalTransitions.heal && this.#heals) repairs.push(choice);
        if (choice.action.kind === globalTransitions.tick) late.push(choice);
        continue;
      }
      const isReturn = choice.kind === transitionKinds.restart || choice.kind === transitionKinds.amnesia;
      if (isReturn && this.#returns) repairs.push(choice);
      // While a link stays down, no tick passes until the messages on it are lost.
      if (choice.kind !== transitionKinds.free && choice.kind !== transitionKinds.cutOff) continue;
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
