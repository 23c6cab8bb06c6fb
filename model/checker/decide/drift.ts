/** Looks for infinite runs in which epochs drift apart, whether or not the model allows to merge the gaps. */

import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { suitsShortcut } from "../reduction/epochs/allowed.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { isDrifting } from "../trace/trace.ts";
import { withOnly } from "./attempt.ts";
import { Refusals } from "./refusals.ts";

/** The width that is tried if the model declares none. The advice on declarations names it, too. */
const usualSaturation = 2;

/** The limit on states of single processes. Each costs many tests, and a log of epochs makes ever new ones. */
const leastCells = 6_000;
const statesPerCell = 25;

/**
 * The graphs with merged gaps of one decision.
 *
 * @remarks
 * Without the declaration `saturation`, a loop might end at some width of a gap that no test has tried. Then nothing is
 * decided, and the run is only kept to be shown.
 */
export class DriftSearch {
  /** The number of states of the graph, once one has all of them. */
  wholeSize: number | null = null;
  /** Whether a loop was found in which epochs drift apart. Then no search ends unless it merges gaps. */
  hasLoop = false;
  readonly #model: Model;
  readonly #scenario: Scenario;
  readonly #refusals: Refusals;
  #greatestLimit = 0;

  constructor(model: Model, scenario: Scenario, refusals: Refusals) {
    this.#model = model;
    this.#scenario = scenario;
    this.#refusals = refusals;
  }

  /**
   * Builds a graph, unless an earlier one has got as far. Yields progress.
   *
   * @param some - claims about infinite runs
   * @returns the search with only the claims that it has decided; `null` if there are none
   */
  *running(
    some: readonly Claim[],
    options: ExploreOptions & { readonly maxStates: number },
  ): Generator<Progress, Exploration | null> {
    if (this.wholeSize !== null || options.maxStates <= this.#greatestLimit) return null;
    this.#greatestLimit = options.maxStates;
    const declared = this.#model.epochs?.saturation;
    const merged = {
      relativeEpochs: true,
      needsMark: true,
      saturation: declared ?? usualSaturation,
      findsGrowth: false,
    };
    const maxCells = leastCells + options.maxStates / statesPerCell;
    // What nobody has declared cannot fail its test.
    const found = yield* (declared === undefined ? new Refusals() : this.#refusals).searching(
      some.filter((claim) => suitsShortcut("merged gaps", this.#model, this.#scenario, claim)),
      (claims) => exploring(withOnly(this.#model, claims), this.#scenario, { maxCells, ...options, ...merged }),
    );
    if (found === null) return null;
    if (found.stopped === null) this.wholeSize = found.states;
    const verdicts = found.verdicts.filter(
      ({ verdict, liveness }) => verdict !== "undecided" && liveness !== undefined,
    );
    this.hasLoop ||= verdicts.some(({ trace }) => trace !== undefined && isDrifting(trace));
    if (declared !== undefined) return verdicts.length === 0 ? null : { ...found, verdicts };
    for (const { claim, trace } of verdicts) {
      this.#refusals.noteMissing(claim, "epochs.saturation");
      if (trace?.repeatsFrom !== undefined) this.#refusals.longRuns.set(claim, trace);
    }
    return null;
  }
}
