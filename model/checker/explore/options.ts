/** The options of an exploration, and the checks of their values. Which options exclude each other: `compatibility.ts`. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Checkpoints } from "../explicit/checkpoint/index.ts";
import type { Disk } from "../explicit/visited/disk.ts";
import type { Workers } from "../explicit/workers/start.ts";
import type { LivenessOptions } from "../liveness/decide.ts";
import type { Limits } from "../state-space/limits.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError, shown } from "../util/errors.ts";

/**
 * The order in which an exploration visits states.
 *
 * - `breadth`: all states, breadth first. Counterexamples are shortest.
 * - `depth`: all states, depth first. It finds deep violations sooner; its counterexamples are not shortest.
 * - `walk`: random walks, for state spaces that are too large to exhaust. It never proves that an `always` claim holds.
 * - `diagrams`: all states, breadth first, in sets that are stored as decision diagrams. Counterexamples are shortest.
 *   There may be far more states than memory could hold one by one. Of the claims about infinite runs it decides
 *   `eventuallyAlways`, `alwaysEventually` and `recoverable`, without shortest counterexamples. Such a claim stays
 *   undecided if more than four million states must be followed one by one, and its result has no `staysAfter`.
 */
export type StrategyName = (typeof strategyNames)[number];

/** The names of all strategies, the default first. */
export const strategyNames = ["breadth", "depth", "walk", "diagrams"] as const;

/** The strategy, and its options. */
export interface StrategyOptions {
  /** Default: `breadth`. */
  readonly strategy?: StrategyName;
  /** For `depth`: the length of the longest path that is followed, an integer of at least 1. No limit by default. */
  readonly maxDepth?: number;
  /** For `walk`: the number of walks, an integer of at least 1. Default: 1,000. */
  readonly walks?: number;
  /** For `walk`: the maximum number of steps of a walk, an integer of at least 1. Default: 1,000. */
  readonly steps?: number;
  /** For `walk`: the seed of the random choices. The same seed gives the same walks. An integer of at least 0. Default: 1. */
  readonly seed?: number;
  /** For `walk`: whether most walks hold faults back until somebody leads, and then starve the leader. Default: `false`. */
  readonly aimed?: boolean;
  /**
   * For `diagrams`: whether all steps between two ticks or faults are taken at once, which is often several times as
   * fast. Counterexamples are then not shortest, and `depth` counts these rounds. By default only for claims about
   * infinite runs, and without the bound `inflight`.
   *
   * With `symmetry`, the first fault hits only the last process. With `relativeEpochs`, epochs are lowered between
   * rounds, so a round must end: use timely timing. In both cases the counts are those of the explored states.
   *
   * If the processes can reach infinitely many states without a tick, only a limit or a pile of messages ends a round.
   */
  readonly rounds?: boolean;
}

/** The strategies that have options of their own, with the names of these. */
const optionsOf = { depth: ["maxDepth"], walk: ["walks", "steps", "seed", "aimed"], diagrams: ["rounds"] } as const;

/** An option of another strategy than the chosen one, with the strategy that takes it; or `undefined`. */
export function misplacedOption(
  options: StrategyOptions,
): { readonly name: keyof StrategyOptions; readonly owner: StrategyName } | undefined {
  for (const owner of ["depth", "walk", "diagrams"] as const) {
    const name = optionsOf[owner].find((option) => options[option] !== undefined);
    if (name !== undefined && owner !== (options.strategy ?? "breadth")) return { name, owner };
  }
  return undefined;
}

/**
 * Checks the values of options: the strategy, its numbers, and the width of saturation.
 *
 * @throws InputError with a code `strategy-…` or `saturation-width`
 */
export function checkOptions(options: ExploreOptions): void {
  const { strategy = "breadth", saturation } = options;
  if (!strategyNames.includes(strategy)) {
    throw new InputError("strategy-name", `strategy is ${shown(strategy)}: choose one of ${strategyNames.join(", ")}`);
  }
  if (options.toTheEnd === true && options.endAtViolation === true) {
    throw new InputError(
      "options-end",
      "an exploration cannot both end at a violation and go on to the end\n  Leave one of them out.",
    );
  }
  const misplaced = misplacedOption(options);
  if (misplaced !== undefined) {
    const { name, owner } = misplaced;
    throw new InputError(
      "strategy-option",
      `${name} is no option of the strategy ${strategy}\n  Choose the strategy ${owner}, or leave ${name} out.`,
    );
  }
  for (const name of ["maxDepth", "walks", "steps", "seed"] as const) {
    const value = options[name];
    const least = name === "seed" ? 0 : 1;
    if (value !== undefined && (!Number.isSafeInteger(value) || value < least)) {
      throw new InputError("strategy-number", `${name} is ${shown(value)}: give an integer of at least ${least}`);
    }
  }
  checkSaturation(saturation);
}

/** @throws InputError unless gaps can be merged from this width on */
export function checkSaturation(saturation: number | undefined): void {
  if (saturation !== undefined && (!Number.isInteger(saturation) || saturation < 2)) {
    throw new InputError(
      "saturation-width",
      `saturation is ${shown(saturation)}: give an integer of at least 2, the width from which on gaps between epochs are merged`,
    );
  }
}

/** An exploration whose input is checked, ready to run. */
export interface Job<V extends Vocabulary> {
  readonly model: Model<V>;
  readonly space: StateSpace<V>;
  readonly claims: readonly Claim<V>[];
  readonly parameters: unknown;
  readonly configurations: readonly Configuration<V>[];
  readonly options: ExploreOptions;
}

/** The options that every strategy takes. */
export interface JobOptions extends Limits, LivenessOptions {
  /** Explores all states even if every claim is decided and one of them is violated. */
  readonly toTheEnd?: boolean;
  /** Ends the exploration as soon as something that is claimed in the scenario is violated; `false` by default. */
  readonly endAtViolation?: boolean;
  /** Adds the trace of an example to each `sometimes` claim that holds. */
  readonly examples?: boolean;
  /**
   * Whether violated claims have a trace; `true` by default. Without, each still says in how many steps it is violated.
   * Claims about states and about infinite runs are then decided in one pass, which saves about a fifth of the time.
   */
  readonly traces?: boolean;
  /** Adds a profile, such as how often each event occurred in each role: see {@link Profile}. */
  readonly profile?: boolean;
  /**
   * Stores one state for all states that differ only by a shift of all epochs, if
   * the model declares how epochs occur; `false` by default. Terms, ballots and
   * generations then need no bound: verdicts cover all of them. The differences
   * between epochs may still be unbounded: the bound `spread` limits them.
   */
  readonly relativeEpochs?: boolean;
  /**
   * For searches that nobody has asked for: refuses a claim that reads an epoch and has no mark. See `allowShortcut`.
   *
   * @internal
   */
  readonly needsMark?: boolean;
  /**
   * Whether a search that ends at a limit looks for what grows, which can take a second; `true` by default.
   *
   * @internal
   */
  readonly findsGrowth?: boolean;
  /**
   * Whether diagrams count all transitions although a bound or a limit has left some out; `true` by default. That takes
   * a fifth of their time.
   *
   * @internal
   */
  readonly countsAll?: boolean;
  /**
   * With `relativeEpochs`: the width from which on gaps between epochs are merged, an
   * integer of at least 2; none by default. Epochs may then drift apart without
   * bound. A claim that holds for the merged states holds for the protocol. One about infinite
   * runs is violated if a real run shows it; any other claim is undecided.
   * Claims with history variables and claims about steps are refused.
   */
  readonly saturation?: number;
}

/**
 * Whether the exploration may end: every claim is decided, one is violated, and `toTheEnd` is not set. If all claims
 * hold, the state space is explored completely.
 */
export function isDecided<V extends Vocabulary>(
  { space, claims, options }: Job<V>,
  decisions: readonly { readonly claim: number }[],
): boolean {
  if (options.toTheEnd === true) return false;
  return space.evaluator.open === 0 && decisions.some(({ claim }) => claims[claim]!.kind !== "sometimes");
}

/** The options of {@link explore}. */
export interface ExploreOptions extends JobOptions, StrategyOptions {
  /** The names of the claims to decide; all of the model's by default. The witnesses of those claims come with them. */
  readonly claims?: readonly string[];
  /** The parameters of the configurations; the model's own by default. */
  readonly parameters?: unknown;
  /**
   * Stores one state for all states that differ only by the names of processes, if
   * the model declares its symmetry; `false` by default. Verdicts and lengths of traces
   * are the same; states are counted as orbits. With `relativeEpochs` as well,
   * one state represents all that differ by names and by a shift of all epochs. Of
   * the liveness claims, only `recoverable` can be decided with symmetry.
   */
  readonly symmetry?: boolean;
  /**
   * Partial-order reduction: stores one state for all states that differ only by
   * transitions that commute with all others and that no claim observes; `false` by
   * default. Verdicts and the number of terminal states are the same. Other counts
   * are of the stored states; traces are real, but not shortest. Breadth first only,
   * and without `symmetry`.
   */
  readonly reduction?: boolean;
  /** Stores checkpoints from which another run can continue; breadth first only. */
  readonly checkpoints?: Checkpoints;
  /**
   * The bytes of a checkpoint from which to continue. All counts, verdicts and lengths
   * of traces are those of an uninterrupted run. Model, scenario, parameters, claims,
   * `symmetry` and `toTheEnd` must be the same; limits may differ. A chunk may be
   * overwritten once the next one is requested.
   *
   * A change to an `everyStep` claim that reads other processes, messages or faults is not noticed.
   */
  readonly resume?: Iterable<Uint8Array>;
  /** Storage for states that do not fit in memory; breadth first only. The results are the same; it takes longer. */
  readonly disk?: Disk;
  /**
   * Whether the engine compiles WebAssembly for the search: from the beginning, or never. By default it does so in all but
   * the smallest searches, if the runtime allows it. The results are the same; a trace may be another one of the
   * same length.
   */
  readonly generate?: boolean;
  /** Other threads that explore as well, breadth first only: see `interregnum/model/threads`. None by default. */
  readonly crew?: Workers;
}
