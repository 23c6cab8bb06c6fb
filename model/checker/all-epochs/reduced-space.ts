/**
 * The state space of the search in all epochs: wide gaps between epochs are merged, and so are states that differ only
 * by the names of processes.
 *
 * A stored state stands for every real state that has wider gaps where its gap is wide, and for all renamings of these.
 * `reduction/epochs/saturation.ts` shows that every real run is a run of the stored states. That rests on the model's
 * declarations `epochs` and `symmetry`. Every call of the protocol is tested against them, and {@link ReducedSpace.test}
 * must have ended before any answer counts. A model without `epochs` has a tracker, which checks each call in place of the
 * tests of epochs: see `tracker.ts`.
 *
 * **Pinned epochs.** Usually the least epoch of a state is stored as 0. That is wrong if a process can go back to a fixed
 * epoch: after amnesia, or after a restart with a disk that has no epoch. Then all epochs up to the highest such one keep
 * their numbers.
 *
 * **Example.** `init` gives the term 5, and the real terms are 5, 9 and 40. Without amnesia they are stored as 0, 2 and 4.
 * With amnesia the terms 0 to 5 are pinned, so they are stored as 5, 7 and 9. A process that loses its disk then has the
 * same term as the first process, as it really would.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { joinState } from "../reduction/claim-check.ts";
import { isMarked } from "../reduction/epochs/allowed.ts";
import { listHistoryEpochs } from "../reduction/epochs/history-epochs.ts";
import { type Merging, mergeGaps, saturatingGaps } from "../reduction/epochs/index.ts";
import { testSmallRaises } from "../reduction/epochs/small-raises.ts";
import { type CheckedSymmetry, mergeOrbits } from "../reduction/symmetry/index.ts";
import { isOurs } from "../semantics/checked-calls.ts";
import type { Timing } from "../semantics/timings.ts";
import { withPredicates } from "../state-space/claims.ts";
import type { Situation } from "../state-space/predicates.ts";
import { StateSpace } from "../state-space/state-space.ts";
import { ClaimRefusal, InputError, shown } from "../util/errors.ts";
import { bitsOf } from "../util/int-arrays.ts";
import { isCommon } from "./common-claims.ts";
import { mostRememberedEpochs } from "./latest-leaders.ts";
import type { Setting, Tracking } from "./tracker.ts";

/** What is explored. */
export interface Subject extends Setting {
  /** Whether states that differ only by the names of processes are merged. */
  readonly isSymmetric: boolean;
  /** Set if a tracker has found the epochs of the model: that tracker, and the gaps that it asks for. */
  readonly tracked?: { readonly tracking: Tracking } & ReturnType<Tracking["settle"]>;
}

/** Every state has all pinned epochs, so they must be few. */
const mostPinned = 100;

/** After this many calls of the reducer were tested, the search reports progress. */
const testsBetweenReports = 500;

/** A state space with its reductions, and their tests. */
export class ReducedSpace {
  readonly model: Model;
  readonly space: StateSpace<Vocabulary>;
  /** The claims, and the second predicates of those that have two. */
  readonly predicates: readonly Claim[];
  readonly #symmetry: CheckedSymmetry | null;
  readonly #tracking: Tracking | undefined;
  /** Tests the epochs in all calls so far. Yields now and then. */
  readonly #testEpochs: () => Iterable<void>;
  /** The number of values of history variables that are known to have few epochs. */
  #countedValues = 0;

  /** @throws InputError if the model or a claim does not allow the reductions */
  constructor(subject: Subject, claims: readonly Claim[], timing: Timing) {
    const { model, scenario, configurations, isSymmetric, tracked } = subject;
    const widest = tracked?.widest ?? model.epochs!.saturation!;
    this.model = model;
    this.predicates = withPredicates(claims);
    this.space = new StateSpace(model, configurations, scenario, this.predicates, undefined, timing);
    const needsNoTest = (claim: Claim): boolean =>
      isCommon(claim, scenario.nodes) || (isOurs(model) && isMarked(claim, [], widest));
    this.space.evaluator.predicates.untested = bitsOf(this.predicates, needsNoTest);
    this.#tracking = tracked?.tracking;
    this.#tracking?.watch(this.space, this.predicates);
    this.#symmetry = isSymmetric ? mergeOrbits(this.space, model, this.predicates) : null;
    const merging = { widest, pinned: Math.max(findPinned(this.space), tracked?.pinned ?? -1) };
    this.#testEpochs = tracked === undefined ? this.#mergeDeclared(merging) : this.#mergeTracked(merging);
    this.#watchImages();
  }

  /** Merges gaps as the model declares. Returns the test of that declaration. */
  #mergeDeclared({ widest, pinned }: Gaps): () => Iterable<void> {
    const { space, model, predicates } = this;
    const symmetry = this.#symmetry;
    const testGaps = saturatingGaps(space, model, predicates, { widest, pinned, needsMark: true });
    return function* () {
      // Each of the two tests can make calls that the other must see.
      do {
        symmetry?.check();
        while (!testGaps(testsBetweenReports)) yield;
      } while (symmetry?.isDue === true);
      // The tests of this repository try the small raises with its own models.
      if (!isOurs(model)) testSmallRaises(space, model, widest, pinned);
    };
  }

  /** Merges gaps as the tracker asks. Returns the check of the calls that it has not seen yet. */
  #mergeTracked(gaps: Gaps): () => Iterable<void> {
    mergeGaps(this.space, this.predicates, gaps);
    return () => {
      // A history variable that reads a process which is down calls `init`.
      do {
        this.#symmetry?.check();
        this.#tracking!.finish();
      } while (this.#symmetry?.isDue === true);
      return [];
    };
  }

  /** A step may break a claim by an entry that is forgotten at once. If the claim names a process, only an image shows it. */
  #watchImages(): void {
    const { normalisation, evaluator, size } = this.space;
    const forgetting = normalisation?.forgetting ?? null;
    if (forgetting === null || (forgetting.predicates & ~evaluator.predicates.untested) === 0) return;
    forgetting.listImages = (state) =>
      this.listImages({ vector: state, environment: state[size]! }).map(({ vector, environment }) =>
        joinState(size, vector, environment),
      );
  }

  /** A state or a step, and the same under all other names of processes if these are merged. */
  listImages(situation: Situation): readonly Situation[] {
    return [situation, ...(this.#symmetry?.images.imagesOf({ ...situation }) ?? [])];
  }

  /**
   * Ends a search as soon as it is in vain.
   *
   * @throws InputError if the tracker has learned more or gives up, or if a history variable has many epochs
   */
  keepUp(): void {
    // This comes first, since it takes the tracker long to follow a history variable with hundreds of epochs.
    this.#limitHistories();
    this.#tracking?.follow();
  }

  /** @throws ClaimRefusal if a history variable has got so many epochs that it is likely to keep all */
  #limitHistories(): void {
    const { histories, values } = this.space.evaluator.historyValues;
    for (; this.#countedValues < values.size; this.#countedValues++) {
      const { history, value } = values.value(this.#countedValues);
      const variable = histories[history]!;
      if (listHistoryEpochs(variable, value).length <= mostRememberedEpochs) continue;
      const { name } = this.predicates.find((claim) => claim.history?.name === variable.name)!;
      throw new ClaimRefusal(
        "saturation-history",
        name,
        `the history variable ${shown(variable.name)} has many epochs`,
      );
    }
  }

  /**
   * Tests the declarations on all calls so far. Yields now and then.
   *
   * @throws InputError if one is false
   */
  test(): Iterable<void> {
    return this.#testEpochs();
  }
}

type Gaps = Required<Pick<Merging, "widest" | "pinned">>;

/**
 * The highest epoch to which a process can go back; -1 if it can go back to none.
 *
 * @remarks
 * Of the disks without epochs, only the first is looked at. If another one gives a higher epoch, the test of that call fails.
 */
function findPinned({ protocol, epochs, scenario, size, name }: StateSpace<Vocabulary>): number {
  const fixed = protocol.configurations.flatMap((_, configuration) =>
    Array.from({ length: size }, (_, position) => {
      const first = protocol.boot(configuration, position, -1);
      const afterAmnesia = scenario.amnesia > 0 ? [0, ...epochs!.epochsOf("state", first)] : [];
      if (scenario.restarts === 0) return afterAmnesia;
      const disk = protocol.durableOf(configuration, position, first);
      if (epochs!.epochsOf("durable", disk).length > 0) return afterAmnesia;
      return [...afterAmnesia, ...epochs!.epochsOf("state", protocol.boot(configuration, position, disk))];
    }).flat(),
  );
  const pinned = Math.max(-1, ...fixed);
  if (pinned <= mostPinned) return pinned;
  throw new InputError("epochs-amnesia", `${name}: a process can go back to the epoch ${pinned}, which is too high`);
}
