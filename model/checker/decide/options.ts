/** The options of the pipeline. */
import type { Model } from "../../../spec/model.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Budget, Effort } from "./budget.ts";
import type { EpochGraphs } from "./epoch-graphs.ts";
import type { Facts } from "./facts.ts";
import type { OpenFault } from "./open-fault.ts";

/** The options of {@link decide}. With one that names a search, such as `strategy` or `symmetry`, only that one runs. */
export interface DecideOptions extends ExploreOptions {
  /** Whether what holds within the bounds is also tried beyond them; `false` by default. */
  readonly testsBounds?: boolean;
  /** Whether requests are tried if the model declares some and the scenario has none; `true` by default. */
  readonly triesRequests?: boolean;
  /** Whether a pause is also tried at several times its length; `false` by default. */
  readonly triesLongPause?: boolean;
  /** Whether some random runs have four or five processes, if the scenario has three; `false` by default. */
  readonly triesMoreProcesses?: boolean;
  /**
   * Other shares for some steps. Tests turn the hunt off or shorten the first search, since these hide faults of the others.
   *
   * @internal
   */
  readonly budget?: Partial<Budget> | undefined;
  /**
   * Whether a dead end, and a failover within the given bounds, are looked for; `true` by default.
   *
   * @internal
   */
  readonly findsDeadEnd?: boolean;
  /**
   * What has held in an earlier decision. These claims get the same bounds again.
   *
   * @internal
   */
  readonly recorded?: HeldWithin | undefined;
  /**
   * The fault whose other lengths are tried, too.
   *
   * @internal
   */
  readonly fault?: OpenFault | undefined;
  /**
   * The working links for each place that the missing link may have. A yes covers all of them.
   *
   * @internal
   */
  readonly linkPlacements?: readonly Scenario["links"][] | undefined;
  /**
   * Further scenarios for the hunt. Its first counterexample then ends the decision.
   *
   * @internal
   */
  readonly mixtures?: readonly Mixture[] | undefined;
  /**
   * Whether the claims are those of recovery. They are one question, which a single violation answers.
   *
   * @internal
   */
  readonly isRecovery?: boolean;
  /**
   * Whether a long run that misses a claim is worth a report. By default it is for every claim.
   *
   * @internal
   */
  readonly reportsLongRun?: ((claim: string) => boolean) | undefined;
  /**
   * The claim whose violation is the worst answer. No further search begins after it.
   *
   * @internal
   */
  readonly worst?: string | undefined;
  /**
   * How far the searches go; `check` by default.
   *
   * @internal
   */
  readonly effort?: Effort | undefined;
  /**
   * Reads a clock that counts only if a search takes several times as long as its counted work, as with a very slow
   * reducer. Without it, such a search would get far more time than it is meant to.
   *
   * @internal
   */
  readonly lastResort?: (() => number) | undefined;
  /**
   * The graphs in all epochs that this decision shares with others about the same protocol. By default it has its own.
   *
   * @internal
   */
  readonly graphs?: EpochGraphs | undefined;
  /**
   * The same for what walks have seen.
   *
   * @internal
   */
  readonly facts?: Facts | undefined;
  /**
   * The search of a built-in algorithm's page for the same crisis.
   *
   * @internal
   */
  readonly fitted?: Fitted | undefined;
  /**
   * A claim that is not promised once the store stops for good is decided again for the promised runs. That verdict takes
   * the place of the first if it is a violation, or if this function says so. By default it does unless it is a pass.
   * With `null`, there is no second search.
   *
   * @internal
   */
  readonly prefersPromised?: ((isPass: boolean) => boolean) | null | undefined;
  /**
   * Gets the verdicts so far, each time before progress is yielded. Later steps may change them.
   *
   * @internal
   */
  readonly onVerdicts?: ((verdicts: readonly Verdict[]) => void) | undefined;
}

/** A search whose bounds, ticks and reductions were fitted to a protocol by hand. */
export interface Fitted {
  readonly scenario: Scenario;
  /** Missing if only `lift` is searched. */
  readonly way?: ExploreOptions | undefined;
  /** The claims that hold without the bounds, and the search that shows it. A graph may need another declaration of epochs. */
  readonly lift?:
    | { readonly claims: readonly string[]; readonly by: "graph" | "diagrams"; readonly model?: Model | undefined }
    | undefined;
}

/** A scenario with too many faults for a search, and the names of the claims that are promised there. */
export interface Mixture {
  readonly scenario: Scenario;
  readonly claims: readonly string[];
  /** Whether it has more processes than the model may be written for. */
  readonly isOptional: boolean;
}

/** The names of some claims, and the bounds of the checker's choice within which they have held. */
export interface HeldWithin {
  readonly claims: readonly string[];
  readonly bounds: Scenario["bounds"];
}

/** The keys that {@link DecideOptions} adds. */
export const decideKeys: readonly (keyof DecideOptions)[] = [
  "testsBounds",
  "triesRequests",
  "triesLongPause",
  "triesMoreProcesses",
  "budget",
  "findsDeadEnd",
  "recorded",
  "fault",
  "linkPlacements",
  "mixtures",
  "isRecovery",
  "reportsLongRun",
  "worst",
  "effort",
  "lastResort",
  "graphs",
  "facts",
  "fitted",
  "prefersPromised",
  "onVerdicts",
];

/** Whether an option chooses a search, or stores its states. */
export function namesSearch(options: ExploreOptions): boolean {
  const { strategy, symmetry, relativeEpochs, reduction, profile, checkpoints, resume, disk } = options;
  const isReduced = [symmetry, relativeEpochs, reduction, profile].some(Boolean);
  return isReduced || (strategy ?? checkpoints ?? resume ?? disk) !== undefined;
}

/** The options that every search of a decision has. */
const sharedKeys = [
  "parameters",
  "fairness",
  "staysAfter",
  "examples",
  "traces",
  "endAtViolation",
  "signal",
  "memory",
  "maxCells",
  "generate",
] as const;

/** Those options that apply to every search. */
export function share(options: ExploreOptions): Pick<ExploreOptions, (typeof sharedKeys)[number]> {
  return Object.fromEntries(sharedKeys.flatMap((key) => (options[key] === undefined ? [] : [[key, options[key]]])));
}
