/** What the pipeline asks of the search for one term. That needs the source of a model: see `model/tracker/one-term/`. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { hazards, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import type { Setting } from "./tracker.ts";

/** A yes, with the sizes of the graphs of all processes. */
export interface OneTermYes {
  readonly states: number;
  readonly transitions: number;
  readonly calls: number;
  /** The names of the fields that hold terms. */
  readonly fields: readonly string[];
  /** Whether it also covers lost disks and writes. */
  readonly needsNoDisk: boolean;
}

/** An obstacle is a clause that says why there is no yes. `null` if the search is not for such a model or claim. */
export type OneTermAnswer = OneTermYes | { readonly obstacle: string } | null;

/**
 * Decides a claim for all terms, any delays, and any number of faults that keep the disk. Yields progress.
 *
 * @param setting - only the number of processes of its scenario counts
 * @param mostWork - in counted milliseconds
 */
export type OneTermSearch = (setting: Setting, claim: Claim, mostWork: number) => Generator<Progress, OneTermAnswer>;

/** Whether a yes covers the faults of a scenario. A process that loses its disk or a write may vote twice. */
export function keepsDisks(scenario: Scenario): boolean {
  return !hazards(scenario).some((hazard) => hazard === "amnesia" || hazard === "lost write");
}

const searchKey = Symbol("search for one term");

/** The same model with that search. Every model that is made from it keeps that. */
export function withOneTerm(model: Model, search: OneTermSearch): Model {
  return copyWith<object>(model, { [searchKey]: search }) as Model;
}

export function findOneTerm(model: Model): OneTermSearch | undefined {
  return Reflect.get(model, searchKey) as OneTermSearch | undefined;
}
