/** The options of strategies, and how a report describes the strategy. */
import { misplacedOption } from "../../checker/explore/options.ts";
import {
  type ClaimResult,
  type DecidedBy,
  type Decision,
  type Exploration,
  InputError,
  type StrategyOptions,
  strategyNames,
} from "../../checker/index.ts";
import { counted, grouped, listed } from "../../output/text/words.ts";
import type { Given } from "./options.ts";

/** The options of strategies. */
export const strategyOptions = {
  strategy: {
    takes: "choice",
    choices: [...strategyNames, "aimed"] as readonly [...typeof strategyNames, "aimed"],
    words:
      "Search breadth first for shortest counterexamples, depth first for deep ones, by random walks, by walks that aim faults at the leader, or with decision diagrams. By default, check begins breadth first, and tries others if there are many states",
  },
  "max-depth": { takes: "number", least: 1, words: "With --strategy depth: follow no path for more than N steps" },
  walks: { takes: "number", least: 1, words: "With --strategy walk: the number of walks; 1,000 by default" },
  steps: { takes: "number", least: 1, words: "With --strategy walk: the most steps of a walk; 1,000 by default" },
  seed: {
    takes: "number",
    words: "With --strategy walk: the seed; 1 by default",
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

const searchWords: Readonly<Record<DecidedBy, string>> = {
  "one term": "the search for one term",
  breadth: "breadth-first search",
  representatives: "breadth-first search with symmetry or relative epochs",
  walks: "random runs",
  diagrams: "decision diagrams",
  rounds: "decision diagrams",
  bounded: "a search within bounds that the checker has chosen",
  replay: "a run of another search",
};

/** What decided the claims, and whether their traces are shortest; null if there was only one search. */
function choiceInWords(result: Decision): string | null {
  const decided = result.verdicts.filter(({ evidence }) => evidence.shows !== "none");
  if (decided.every(({ decidedBy }) => decidedBy === undefined)) return null;
  const claims = decided.some(({ kind }) => kind !== "sometimes")
    ? decided.filter(({ kind }) => kind !== "sometimes")
    : decided;
  const nameSearch = ({ evidence: { isOneGraph, method } }: ClaimResult): string =>
    isOneGraph === true && method === "representatives" ? "one graph for all epochs" : searchWords[method];
  const searches = listed([...new Set(claims.map(nameSearch))]);
  const traced = claims.filter(({ trace }) => trace !== undefined);
  if (traced.length === 0) return `decided by ${searches}`;
  const length = traced.every(isShortest) ? "is a shortest one" : "may not be a shortest one";
  return `decided by ${searches}; ${traced.length === 1 ? "the" : "a"} trace ${length}`;
}

/** The strategy in words, or null for the default one, breadth first. */
export function strategyInWords(result: Decision): string | null {
  const { strategy, walks } = result;
  const choice = choiceInWords(result);
  if (choice !== null) return choice;
  if (strategy === "depth") return "depth first, all states";
  if (strategy === "diagrams") return "decision diagrams, all states";
  if (strategy !== "walk" || walks === undefined) return null;
  const { taken, steps, seed } = walks;
  return `${counted(taken, "random walk")} of at most ${counted(steps, "step")}, seed ${seed}; not all states`;
}

/** Whether no shorter trace exists. */
export function isShortest({ evidence: { method, strategy, reduction }, trace, liveness }: ClaimResult): boolean {
  if (trace?.saturation !== undefined || reduction || strategy === "depth") return false;
  return method === "diagrams" ? liveness === undefined : method === "breadth" || method === "representatives";
}

/** Whether there may be a shorter trace, in words. */
export function lengthInWords(result: ClaimResult): string {
  if (result.evidence.walks !== undefined && result.evidence.method === "walks") return "shortest of these walks";
  if (!isShortest(result)) return "there may be a shorter trace";
  const { repeatsFrom, steps = [] } = result.trace ?? {};
  return repeatsFrom !== undefined && repeatsFrom < steps.length ? "shortest way into a loop" : "shortest";
}

/** How deep an exploration went, in words. */
export function depthInWords({ depth, rounds }: Exploration): string {
  return rounds === true ? counted(depth + 1, "round") : `depth ${grouped(depth)}`;
}
