/** One random run of the hunt: first with faults, and then with a fair tail. */
import { isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import { choosingBy } from "../util/random.ts";
import { Ambush } from "./ambush.ts";
import { Dice } from "./dice.ts";
import { beginRun, Driver, drawLength } from "./drive.ts";
import type { RareSteps } from "./rare.ts";
import { Run } from "./run.ts";
import type { Setting } from "./setting.ts";
import { Goals } from "./tail.ts";

/** A run with its tail. */
export interface Walk {
  readonly run: Run;
  /** The number of moves before the tail. */
  readonly faulty: number;
  readonly tailSeed: number;
  /** The claims about infinite runs that the tail seems to miss. */
  readonly missed: readonly LivenessClaim[];
}

/** The share of the runs that continue an earlier one. */
const resumedShare = 0.6;

/** A run ends with this many messages in flight on each link. Each further move would be slower, and show little. */
const mostOnALink = 6;

/** An ambush ends by itself, or after this many moves for each process. */
const mostMovesOfAnAmbush = 1_000;

export function takeWalk(setting: Setting, rare: RareSteps, dice: Dice, isAmbush = false): Walk {
  const earlier = !isAmbush && dice.chance(resumedShare) ? rare.draw(dice) : null;
  const run = earlier === null ? beginRun(setting, dice) : new Run(setting, earlier.beginning);
  const infinite = setting.claims.filter(isLiveness);
  const goals = new Goals(run, infinite);
  for (const move of earlier?.moves ?? []) if (run.repeat(move)) goals.look();
  const length = isAmbush ? mostMovesOfAnAmbush * run.nodes.length : drawLength(setting, dice);
  const driver = isAmbush ? new Ambush(run, dice) : new Driver(run, dice, length);
  const end = run.moves.length + length;
  const { nodes, missedTicks, lateTicks = 0 } = setting.scenario;
  const mostInFlight = nodes * nodes * (mostOnALink + missedTicks + lateTicks);
  while (run.moves.length < end && run.inFlight <= mostInFlight && driver.step()) {
    goals.look();
    rare.note(run, dice);
  }
  const tailSeed = dice.below(2 ** 30);
  // A fair run cannot end on a network that repeats every message, so its tail would only be slow.
  if (infinite.length === 0 || setting.scenario.network === "duplicating")
    return { run, faulty: run.moves.length, tailSeed, missed: [] };
  goals.repair(dice);
  const faulty = run.moves.length;
  return { run, faulty, tailSeed, missed: goals.follow(new Dice(choosingBy(tailSeed))) };
}
