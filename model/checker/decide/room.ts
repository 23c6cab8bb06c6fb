/**
 * Whether a bound on the messages in flight has room for the faults.
 *
 * A late tick, a pause and a cut on which messages wait let time pass while messages are in flight. Timers go on sending
 * meanwhile, so a low bound ends the fault early. For example, a leader sends two heartbeats in each tick, and five late
 * ticks hold back ten of them. Within `inflight ≤ 4` only two such ticks can pass in a row, and no follower times out.
 * A leader may still be replaced within that bound in some other way, so `replacement.ts` does not notice it.
 *
 * So the bound must hold all messages that the faults hold back, and one more for each process, which keeps the
 * protocol going. A duplicated message stays in flight, and counts as held back. Without time no timer has to run out,
 * so a message can be late for any number of steps within any bound.
 */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { HoldBack } from "../explicit/hold-back.ts";
import { RandomWalker } from "../explicit/random-walk.ts";
import { findLongestTimer } from "../semantics/longest-timer.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError } from "../util/errors.ts";
import { type Choose, choosingBy } from "../util/random.ts";
import { countWalkSteps } from "./failover.ts";

const walks = 30;

/** The steps in which time passes for a receiver, or for all but a receiver. */
const tickTypes: readonly string[] = ["tick", "lateTick", "missedTick"];

/** The bound on messages that the faults need, if that of the scenario is lower; otherwise `null`. */
export function findMissingRoom(model: Model, scenario: Scenario, parameters: unknown): number | null {
  const { inflight, depth: _, spread: __, ...bounds } = scenario.bounds;
  if (inflight === undefined) return null;
  const held = scenario.duplicates + countHeldBack(model, { ...scenario, bounds }, parameters);
  const needed = held + scenario.nodes;
  return held > 0 && inflight < needed ? needed : null;
}

/** The most messages that walks see in flight while a tick passes. The result is the same each time. */
function countHeldBack(model: Model, scenario: Scenario, parameters: unknown): number {
  const { nodes, partitions, cutMessages, missedTicks, lateTicks = 0 } = scenario;
  // A cut has no length of its own. Like a pause, it must outlast the longest timer.
  const cutTicks = partitions > 0 && cutMessages === "wait" ? findLongestTimer(model, nodes, parameters) + 1 : 0;
  const ticks = lateTicks + missedTicks + cutTicks;
  if (ticks === 0) return 0;
  let most = 0;
  try {
    const { space } = openStateSpace("decide", model, scenario, () => [], parameters);
    const steps = countWalkSteps({ ...scenario, missedTicks: ticks });
    for (let seed = 0; seed < walks; seed++) {
      for (const held of listHeldBack(space, choosingBy(seed), ticks, steps)) most = Math.max(most, held);
    }
  } catch (error) {
    // A search reports a faulty protocol, with a run, if it gets that far.
    if (!(error instanceof InputError)) throw error;
  }
  return most;
}

/** The number of messages in flight at the first `ticks` ticks of a walk at which there are some. */
function* listHeldBack(space: StateSpace<Vocabulary>, choose: Choose, ticks: number, steps: number): Generator<number> {
  const walker = new RandomWalker(space, new HoldBack(space));
  let state = walker.begin(choose);
  let ticksLeft = ticks;
  for (let taken = 0; taken < steps && ticksLeft > 0; taken++) {
    const step = walker.step(state, choose);
    if (step === null || step === "quiet") return;
    state = step.state;
    if (!tickTypes.includes(step.action.type) || space.inFlight(state) === 0) continue;
    ticksLeft--;
    yield space.inFlight(state);
  }
}
