/** Mean costs of random runs, for more processes than can be explored. */
import { meanCosts } from "../../checker/index.ts";
import { costScenario } from "./reckon.ts";
import type { CostSubject } from "./subjects.ts";

/** The mean cost of random runs. */
export interface Simulated {
  readonly nodes: number;
  readonly runs: number;
  /** The seed of the random choices: the same seed gives the same numbers. */
  readonly seed: number;
  /** How many runs reached a leader that all processes follow. The others are not part of the mean. */
  readonly arrived: number;
  readonly messages: number;
  /**
   * The standard error of the mean: the standard deviation of a run, divided by the square root of the number
   * of runs.
   */
  readonly standardError: number;
}

/** The default numbers of processes. */
export const simulatedSizes: readonly number[] = [8, 16, 32, 64, 128];

/** The highest number of processes. */
export const mostSimulated = 128;

/**
 * Random runs of an election, for one number of processes after the other.
 *
 * @param sizes - the numbers of processes, each at most {@link mostSimulated}
 * @returns nothing if the election has no random configurations
 */
export function* simulating(
  { draw, drawn, ...subject }: CostSubject,
  {
    runs,
    seed,
    sizes = simulatedSizes,
  }: { readonly runs: number; readonly seed: number; readonly sizes?: readonly number[] },
): Generator<Simulated, void> {
  if (draw === undefined) return;
  for (const nodes of sizes) {
    const configuration = draw.bind(null, nodes);
    // A random run ends without a bound.
    const scenario = { ...costScenario(subject, nodes), bounds: {} };
    const { arrived, messages, deviation } = meanCosts(drawn?.(nodes) ?? subject.model, scenario, {
      runs,
      seed,
      configuration,
    });
    yield { nodes, runs, seed, arrived, messages, standardError: deviation / Math.sqrt(arrived) };
  }
}
