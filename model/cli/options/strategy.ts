/** The options of strategies, and how a report describes the strategy. */
import { misplacedOption } from "../../checker/explore/options.ts";
import { type Exploration, InputError, type StrategyOptions, strategyNames } from "../../checker/index.ts";
import { counted } from "../../output/text/words.ts";
import type { Given } from "./options.ts";

/** The options of strategies. */
export const strategyOptions = {
  strategy: {
    takes: "choice",
    choices: [...strategyNames, "aimed"] as readonly [...typeof strategyNames, "aimed"],
    words:
      "breadth finds shortest counterexamples, depth finds deep violations sooner, walk takes random walks if there are too many states to explore, aimed is walk with faults that are aimed at the leader, and diagrams stores sets of states if there are too many to store one by one. By default breadth, which tries diagrams once a search with --timing asynchronous is large",
  },
  "max-depth": { takes: "number", least: 1, words: "With --strategy depth: follow no path for more than N steps" },
  walks: { takes: "number", least: 1, words: "With --strategy walk: the number of walks; 1,000 by default" },
  steps: { takes: "number", least: 1, words: "With --strategy walk: the most steps of a walk; 1,000 by default" },
  seed: {
    takes: "number",
    words: "With --strategy walk: the seed; 1 by default. The same seed gives the same walks",
  },
} as const;

/**
 * The strategy that was chosen, and its options.
 *
 * @throws InputError if an option belongs to another strategy
 */
export function strategyFrom(given: Given<typeof strategyOptions>): StrategyOptions {
  const { strategy = "breadth", "max-depth": maxDepth, walks, steps, seed } = given;
  const options: StrategyOptions = {
    ...(strategy === "aimed" ? { strategy: "walk", aimed: true } : { strategy }),
    ...(maxDepth === undefined ? {} : { maxDepth }),
    ...(walks === undefined ? {} : { walks }),
    ...(steps === undefined ? {} : { steps }),
    ...(seed === undefined ? {} : { seed }),
  };
  const misplaced = misplacedOption(options);
  if (misplaced === undefined) return options;
  const { name, owner } = misplaced;
  const flag = name === "maxDepth" ? "--max-depth" : `--${name}`;
  throw new InputError(
    "strategy-option",
    `check: ${flag} does not work with --strategy ${strategy}\nUse --strategy ${owner}, or leave out ${flag}.`,
  );
}

/** The strategy in words, or null for the default one, breadth first. */
export function strategyInWords({ strategy, walks }: Exploration): string | null {
  if (strategy === "depth") return "depth first, all states";
  if (strategy === "diagrams") return "decision diagrams, all states";
  if (strategy !== "walk" || walks === undefined) return null;
  const { taken, steps, seed } = walks;
  return `${counted(taken, "random walk")} of at most ${counted(steps, "step")}, seed ${seed}; not all states`;
}

/** Whether there may be a shorter trace, in words. */
export function lengthInWords({ strategy, reduction }: Exploration): string {
  if (strategy === "walk") return "shortest of these walks";
  return reduction || strategy === "depth" ? "there may be a shorter trace" : "shortest";
}
