/** One of several searches for the same claims, and how their results are combined. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { DecidedBy, Exploration, Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";

/** A search that can be left, continued, or ended early. */
export class Attempt<V extends Vocabulary> {
  /** Set once it has ended. */
  result: Exploration | null = null;
  progress: Progress = { states: 0, transitions: 0, depth: 0, frontier: 0 };
  /** The time that it has run. */
  milliseconds = 0;

  readonly #search: Generator<Progress, Exploration>;
  readonly #now: () => number;
  #isEnded = false;

  /** @param now - returns milliseconds */
  constructor(model: Model<V>, scenario: Scenario, options: ExploreOptions, now: () => number) {
    const isAborted = (): boolean => options.signal?.aborted === true || this.#isEnded;
    const signal = {
      get aborted(): boolean {
        return isAborted();
      },
    };
    this.#search = exploring(model, scenario, { ...options, signal });
    this.#now = now;
  }

  /** Runs until it ends, or until `isEnough`. Yields progress. */
  *running(isEnough: () => boolean = () => false): Generator<Progress, void> {
    while (this.result === null && !isEnough()) {
      const begun = this.#now();
      const next = this.#search.next();
      this.milliseconds += this.#now() - begun;
      if (next.done === true) this.result = next.value;
      else yield (this.progress = next.value);
    }
  }

  /** Its result. If it has not ended yet, it is interrupted. */
  *ending(): Generator<Progress, Exploration> {
    this.#isEnded = true;
    yield* this.running();
    return this.result!;
  }
}

/** The kind of a search. */
function classify({ strategy, rounds, symmetry, relativeEpochs }: Exploration): DecidedBy {
  if (strategy === "walk") return "walks";
  if (strategy === "diagrams") return rounds === true ? "rounds" : "diagrams";
  return symmetry || relativeEpochs ? "representatives" : "breadth";
}

/**
 * Gives each claim the verdict of the first search that has decided it, and says which that was.
 *
 * @param first - a search for all claims
 */
export function combineVerdicts(first: Exploration, others: readonly Exploration[]): readonly Verdict[] {
  return first.verdicts.map((own): Verdict => {
    const found = [first, ...others].flatMap((search) =>
      search.verdicts
        .filter(({ claim, verdict }) => claim === own.claim && verdict !== "undecided")
        .map((verdict) => ({ ...verdict, decidedBy: classify(search) })),
    );
    // Several threads make no trace after an interruption.
    const best = found.find(({ trace }) => trace !== undefined) ?? found[0];
    return best === undefined ? own : { ...best, ...(own.witnessOf && { witnessOf: own.witnessOf }) };
  });
}
