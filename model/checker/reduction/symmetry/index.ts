/**
 * Symmetry reduction: one stored state represents all states that differ only by the names of
 * processes.
 *
 * @remarks
 * If the protocol commutes with renaming, a renamed run is a run, and a claim that ignores names gives the same answer
 * on both. So one state decides its whole orbit. The conditions and their tests are listed below, and `orbits.ts` shows
 * that the representative is exact and that traces stay shortest.
 */
import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Symmetry } from "../../state-space/representatives.ts";
import { snapshotOf } from "../../state-space/snapshots.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { ClaimRefusal, InputError, shown } from "../../util/errors.ts";
import { VectorMap } from "../../util/int-maps.ts";
import { ClaimCheck, type Invariance } from "../claim-check.ts";
import { asymmetryOf } from "./asymmetry.ts";
import { EpochRenamingCheck } from "./epoch-check.ts";
import { invariantUnderRenaming } from "./invariance.ts";
import { Orbits } from "./orbits.ts";
import { Permutations } from "./permutations.ts";
import { ProtocolCheck } from "./protocol-check.ts";
import { Renaming } from "./renaming.ts";

/** The symmetry of a model whose processes are all interchangeable, and the check that they are. */
export interface CheckedSymmetry extends Symmetry {
  /**
   * Runs all checks that are still due. Call it before a result is returned.
   *
   * @throws InputError if processes are not interchangeable
   */
  check(): void;
  /** Whether a check is still due. */
  readonly isDue: boolean;
  /** The orbits of cells and environments, in the order in which they were found. */
  readonly orbits: Pick<Orbits<Vocabulary>, "found" | "find">;
  /** Gives a state or a step under all other names. */
  readonly images: Invariance;
}

/**
 * Turns on symmetry for a state space.
 *
 * @remarks
 * The declaration `symmetry` of the model is tested on everything that an exploration meets, and on
 * all images of it under permutations, before a result is returned:
 *
 * - The functions of `symmetry` act as a group: the result of a renaming does not depend on how a
 *   permutation is composed of exchanges (`permutations.ts`).
 * - `init`, `step`, `durable` and `leadership` return the renamed answer when they are called with
 *   renamed arguments. `requests` returns renamed requests for the renamed process, and `timers` is
 *   the same for all. The order of messages to different receivers is ignored. This is why torn
 *   steps are refused: for them the order matters (`protocol-check.ts`).
 * - History variables do the same, each with its own function `rename`.
 * - A bound cuts all states of an orbit or none.
 * - A claim is true in all states of an orbit or in none, and of all images of a step or of none.
 *   Its predicate is called with every image (`claim-check.ts`).
 * - The initial states are the same set after renaming. With `start: together`, a history variable
 *   that depends on the order of the first steps violates this.
 *
 * @param isFirst - whether this is the first search of the exploration. A search that joins another
 * one does not check the initial states, and gives no numbers here.
 * @throws InputError if the model declares no symmetry, or its initial states are not symmetric
 */
export function symmetryOf<V extends Vocabulary>(
  space: StateSpace<V>,
  model: Model<V>,
  claims: readonly Claim<V>[],
  isFirst = true,
): CheckedSymmetry {
  const symmetry = mergeOrbits(space, model, claims, isFirst);
  space.evaluator.predicates.tests.push(new ClaimCheck(space, claims, symmetry.images));
  return symmetry;
}

/** The same, but the predicates of claims may distinguish processes. The caller must ask them about every image. */
export function mergeOrbits<V extends Vocabulary>(
  space: StateSpace<V>,
  model: Model<V>,
  claims: readonly Claim<V>[],
  isFirst = true,
): CheckedSymmetry {
  const asymmetry = asymmetryOf(model, space.scenario);
  if (asymmetry !== null) throw asymmetry;
  const { name } = model.protocol;
  const { configurations } = space.protocol;
  const { processes } = configurations[0]!;
  const stranger = configurations.find((other) => other.processes.join() !== processes.join());
  if (stranger !== undefined) {
    throw new InputError(
      "symmetry-configurations",
      `${name} has configurations with the processes ${shown(processes)} and ${shown(stranger.processes)}\n  For symmetry, all configurations must name the same processes in the same order. Change them, or explore without symmetry.`,
    );
  }
  for (const { name: history, rename } of space.evaluator.historyValues.histories) {
    if (rename !== undefined) continue;
    const claim = claims.find((candidate) => candidate.history?.name === history);
    throw new ClaimRefusal(
      "symmetry-history",
      claim!.name,
      `the history variable ${shown(history)} of the claim ${shown(claim?.name)} has no function rename\n  Say how the names of processes occur in its value: rename: (history, rename) => ...; or leave the claim out, or explore without symmetry.`,
    );
  }
  const permutations = new Permutations(space.size);
  const renaming = new Renaming(space, model, processes, permutations);
  const check = new ProtocolCheck(space, renaming);
  if (space.epochs !== null) space.epochs.listener = new EpochRenamingCheck(space, renaming);
  const orbits = new Orbits(renaming, check);
  if (isFirst) {
    check.checkConfigurations();
    checkInitial(space, orbits, check, permutations.count);
  }
  space.symmetry = orbits;
  return {
    canonicalise: (state) => orbits.canonicalise(state),
    register: orbits.register,
    check: () => check.run(),
    get isDue() {
      return check.isDue;
    },
    orbits,
    images: invariantUnderRenaming(space, orbits, renaming),
  };
}

/** Checks that the initial states are the same set after every renaming. */
function checkInitial<V extends Vocabulary>(
  space: StateSpace<V>,
  orbits: Orbits<V>,
  check: ProtocolCheck<V>,
  count: number,
): void {
  const states: Int32Array[] = [];
  const known = new VectorMap(space.size + 1);
  for (const _ of space.initial((vector, environment) => states.push(Int32Array.of(...vector, environment))));
  for (const state of states) known.set(state, 0);
  check.run();
  const image = new Int32Array(space.size + 1);
  for (const state of states) {
    for (let permutation = 1; permutation < count; permutation++) {
      orbits.rename(permutation, state, image);
      if (known.get(image) >= 0) continue;
      throw new InputError(
        "symmetry-initial",
        `${space.name}: the initial states distinguish processes: one of them is not initial after renaming\n  initial  ${shown(snapshotOf(space, state))}\n  renamed  ${shown(snapshotOf(space, image))}\n  Let all processes start alike, or explore without symmetry.`,
      );
    }
  }
}
