/** Estimates the mean costs of an election by simulation. */
import { sometimes } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import type { World } from "../../../spec/world.ts";
import { CheckedWalk } from "../explicit/random-walk.ts";
import { checkModel } from "../semantics/check-model.ts";
import { checkScenario, mostNodes } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { StateSpace } from "../state-space/state-space.ts";
import { InputError, shown } from "../util/errors.ts";
import type { Choose } from "../util/random.ts";
import { choosingBy } from "../util/random.ts";
import { sentAtTheStart, sentBy } from "./charges.ts";
import { allFollowOne, type Counts } from "./options.ts";

/**
 * The greatest number of processes in a simulation. It is higher than in an exploration, because no
 * states are stored.
 */
const mostSimulated = 128;

/** Options for {@link meanCosts}. */
export interface MeanOptions<V extends Vocabulary = Vocabulary> {
  /** The number of runs: an integer of at least 2. */
  readonly runs: number;
  /** The seed of all random choices: an integer of at least 0. The same seed gives the same numbers. */
  readonly seed: number;
  /** Draws the configuration of a run. */
  readonly configuration: (choose: Choose) => Configuration<V>;
  /** The state in which a run ends: {@link allFollowOne} by default. */
  readonly until?: (world: World<V>) => boolean;
  /** Which messages are counted: all by default. */
  readonly counts?: Counts<V>;
  /** The number of steps after which a run is given up: an integer of at least 1. Default: 100,000. */
  readonly steps?: number;
}

/** The mean costs of random runs. */
export interface MeanCosts {
  /** The number of runs that reached the goal. The means are over these runs only. */
  readonly arrived: number;
  readonly runs: number;
  /** The mean number of messages until the goal. */
  readonly messages: number;
  /** The sample standard deviation of the number of messages. */
  readonly deviation: number;
  /** The mean number of ticks until the goal. */
  readonly ticks: number;
}

/**
 * Estimates the mean costs of runs in which each step is chosen at random, with equal probability,
 * from all enabled ones.
 *
 * @param scenario - with 1 to 128 processes; no partitions if there are more than 16
 * @throws InputError if model, scenario or options are invalid
 * @throws ProtocolError if the protocol breaks its contract
 */
export function meanCosts<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: MeanOptions<V>,
): MeanCosts {
  const complete = checkModel<V>(model, "meanCosts");
  checkSimulated(complete, scenario, options);
  const { runs, seed } = options;
  const all = Array.from({ length: runs }, (_, run) => costOfRun(complete, scenario, options, choosingBy(seed, run)));
  const arrived = all.filter((cost) => cost !== null);
  const mean = (of: readonly number[]): number => of.reduce((sum, each) => sum + each, 0) / of.length;
  const messages = mean(arrived.map((cost) => cost.messages));
  const squares = arrived.reduce((sum, cost) => sum + (cost.messages - messages) ** 2, 0);
  return {
    ...{ arrived: arrived.length, runs, messages },
    deviation: Math.sqrt(squares / (arrived.length - 1)),
    ticks: mean(arrived.map(({ ticks }) => ticks)),
  };
}

/** The costs of one run until it reaches the goal; `null` if it does not. */
function costOfRun<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  { configuration, until = allFollowOne, counts = () => true, steps = 100_000 }: MeanOptions<V>,
  choose: Choose,
): { readonly messages: number; readonly ticks: number } | null {
  const space = new StateSpace(model, [configuration(choose)], scenario, [sometimes<V>("the goal", until)]);
  const walk = new CheckedWalk(space, choose);
  const { actions, decided } = walk;
  while (decided.size === 0 && actions.length < steps && walk.step() !== null);
  if (decided.size === 0) return null;
  const sent = actions.reduce((sum, { effects }) => sum + sentBy(effects, counts), 0);
  return {
    messages: sentAtTheStart(space, 0, counts) + sent,
    ticks: actions.filter(({ action }) => ["tick", "lateTick", "missedTick"].includes(action.type)).length,
  };
}

function checkSimulated<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  { runs, seed, steps = 1 }: MeanOptions<V>,
): void {
  const { nodes, partitions, links } = scenario;
  const isLarge = nodes > mostNodes && nodes <= mostSimulated && Number.isInteger(nodes);
  checkScenario(model, isLarge ? { ...scenario, nodes: mostNodes } : scenario);
  if (isLarge && (partitions > 0 || links !== null)) {
    throw new InputError(
      "costs-partitions",
      `more than ${mostNodes} processes, and partitions or missing links\n  Simulate fewer processes, or one whole network.`,
    );
  }
  for (const [name, value, least] of [
    ["runs", runs, 2],
    ["seed", seed, 0],
    ["steps", steps, 1],
  ] as const) {
    if (!Number.isSafeInteger(value) || value < least) {
      throw new InputError("costs-mean", `${name} is ${shown(value)}: give an integer of at least ${least}`);
    }
  }
}
