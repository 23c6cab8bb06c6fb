/**
 * What the search in all epochs asks of a tracker.
 *
 * A model without the declaration `epochs` can have a tracker instead, which finds the epochs in the user's code and checks
 * each call. It needs the source, so only the command line attaches one: see `model/tracker/`.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { InputError } from "../util/errors.ts";

/** A model in a scenario. */
export interface Setting {
  readonly model: Model;
  readonly scenario: Scenario;
  readonly parameters: unknown;
  readonly configurations: readonly Configuration<Vocabulary>[];
}

export interface Tracker {
  /**
   * Begins to follow the epochs of a model that declares none; `null` if it seems to have none.
   *
   * @param isGrowing - whether a search has seen a field grow
   * @throws InputError with the code `tracker-obstacle` if it cannot
   */
  begin(setting: Setting, isGrowing: boolean): Tracking | null;
  /** Looks for a use of an epoch that contradicts the declaration of a model. */
  examine(setting: Setting): Examination;
}

/**
 * Follows the calls of one search after another. Its errors have these codes:
 *
 * - `tracker-learned`: the search has rested on too little, and must begin again.
 * - `tracker-obstacle`: the protocol cannot be followed. The message is a clause that says why.
 * - `tracker-claim` and `tracker-history`: the same for one claim, and for all with one history variable.
 */
export interface Tracking {
  /** The model with `epochs`, and with a guess of `symmetry` unless it has its own. */
  readonly model: Model;
  /** The names of the fields that hold epochs. */
  readonly fields: readonly string[];
  /** That of the epochs of leaderships; an obstacle if they have none. The functions of {@link model} count in whole periods. */
  readonly period: number;
  /** A claim whose history variable can be shifted and renamed. */
  adapt(claim: Claim): Claim;
  /** Fixes what {@link model} declares until the next call. Returns the gaps that a search for these claims needs. */
  settle(claims: readonly Claim[]): { readonly widest: number; readonly pinned: number };
  /** From now on, checks each call of a predicate in a state space, except those that are `untested` there. */
  watch(space: StateSpace<Vocabulary>, predicates: readonly Claim[]): void;
  /**
   * Checks the other calls of the watched spaces, up to now.
   *
   * @throws InputError with one of the codes above
   */
  follow(): void;
  /** Does the same, and also makes the checks that are too slow to be repeated. No yes counts before that. */
  finish(): void;
  /** The error that has really ended a search. A wrong guess can cause others, such as an exception in the protocol. */
  reconsider(error: InputError): InputError;
}

/** What a tracker says of a declaration. Each text is a clause. */
export interface Examination {
  /** A use that the declaration rules out, such as "`term === 57` in election.ts:41 depends on the size of a term". */
  readonly contradiction?: string;
  /** Set if the declaration fails its test with the epochs that this use names. */
  readonly error?: InputError;
  /** Set if the tracker has found no such use, but could not follow all of the code: why. */
  readonly unfollowed?: string | undefined;
}

const trackerKey = Symbol("tracker");

/** The same model with a tracker. Every model that is made from it keeps that. */
export function withTracker(model: Model, tracker: Tracker): Model {
  return copyWith<object>(model, { [trackerKey]: tracker }) as Model;
}

export function findTracker(model: Model): Tracker | undefined {
  return Reflect.get(model, trackerKey) as Tracker | undefined;
}
