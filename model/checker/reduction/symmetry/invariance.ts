/** A state or a step under all other names. Claims must not distinguish them. */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Situation } from "../../state-space/predicates.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { PairMap } from "../../util/int-maps.ts";
import { type Invariance, joinState } from "../claim-check.ts";
import type { Orbits } from "./orbits.ts";
import type { Renaming } from "./renaming.ts";

/** Claims must give the same answer for every renaming. */
export function invariantUnderRenaming<V extends Vocabulary>(
  { size, evaluator }: StateSpace<V>,
  orbits: Orbits<V>,
  renaming: Renaming<V>,
): Invariance {
  const { count, edges } = renaming.permutations;
  const moved = new PairMap();
  /** By permutation: the number of the renamed change. */
  const renameChange = (change: number): readonly number[] => {
    const images = [change];
    for (const { permutation, generator, after } of edges) {
      const known = moved.get(images[after]!, generator);
      images[permutation] =
        known >= 0 ? known : moved.add(images[after]!, generator, renaming.change(generator, images[after]!));
    }
    return images;
  };
  const rename = (permutation: number, state: Int32Array): Int32Array => {
    const image = new Int32Array(size + 1);
    orbits.rename(permutation, state, image);
    return image;
  };
  const imagesOf = ({ vector, environment, step }: Situation): readonly Situation[] => {
    const state = joinState(size, vector, environment);
    const before = step && joinState(size, step.before, environment);
    const changes = step && renameChange(step.number);
    return Array.from({ length: count - 1 }, (_, i): Situation => {
      const image = rename(i + 1, state);
      const renamed = { vector: image, environment: image[size]! };
      if (before === undefined) return renamed;
      const number = changes![i + 1]!;
      return { ...renamed, step: { before: rename(i + 1, before), change: evaluator.change(number), number } };
    });
  };
  return {
    imagesOf: (situation) => (situation.renamed = imagesOf(situation)),
    isComposed: true,
    code: "symmetry-claim",
    problem: "distinguishes processes: its answer changes if only their names change",
    remedy: "Compare names for equality only, leave the claim out, or explore without symmetry.",
  };
}
