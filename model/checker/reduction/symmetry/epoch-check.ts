/**
 * Tests that symmetry and relative epochs can be combined.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { EpochsListener, Part, Range } from "../../state-space/epochs.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { InputError, shown } from "../../util/errors.ts";
import type { Images } from "./permutations.ts";
import type { Renaming } from "./renaming.ts";

/**
 * Tests that names and epochs are independent of each other: the least and the greatest epoch of a
 * value do not depend on its names, and renaming commutes with shifting.
 *
 * @remarks
 * Every value whose epochs are read is tested with the generators of the permutations, and then its
 * images in the same way. If s(g x) = g s(x) and s(h g x) = h s(g x) were tested, s(h g x) = h g
 * s(x) follows, and every permutation is a product of generators. A cell, and all history variables
 * together, are renamed and shifted value by value. So both operations commute on states as well.
 */
export class EpochRenamingCheck<V extends Vocabulary> implements EpochsListener {
  readonly #space: StateSpace<V>;
  readonly #renaming: Renaming<V>;

  constructor(space: StateSpace<V>, renaming: Renaming<V>) {
    this.#space = space;
    this.#renaming = renaming;
  }

  range(part: Part, number: number, { least, greatest }: Range, again: (other: number) => Range): void {
    for (const generator of this.#renaming.permutations.generators) {
      const image = this.#imagesOf(part).of(generator, number);
      const other = again(image);
      if (other.least === least && other.greatest === greatest) continue;
      throw this.#error(part, "it has other epochs after its names are replaced", number, image);
    }
  }

  shift(part: Part | "history", number: number, after: number, again: (other: number) => number): void {
    const images = this.#imagesOf(part);
    for (const generator of this.#renaming.permutations.generators) {
      const shifted = again(images.of(generator, number));
      const renamed = images.of(generator, after);
      if (shifted === renamed) continue;
      throw this.#error(
        part,
        "renaming and then shifting it gives another value than shifting and then renaming it",
        shifted,
        renamed,
      );
    }
  }

  #imagesOf(part: Part | "history"): Images {
    const { locals, messages, durables, historyValues } = this.#renaming;
    return { state: locals, message: messages, durable: durables, history: historyValues }[part];
  }

  #error(part: Part | "history", problem: string, one: number, other: number): InputError {
    const { protocol, evaluator } = this.#space;
    const value = (number: number): unknown =>
      part === "history"
        ? evaluator.historyValues.values.value(number).value
        : (part === "state" ? protocol.locals : part === "message" ? protocol.messages : protocol.durables).value(
            number,
          );
    return new InputError(
      "symmetry-epochs",
      `${this.#space.name}: names and epochs depend on each other in a ${part}: ${problem}\n    one    ${shown(value(one))}\n    other  ${shown(value(other))}\n  Make sure that renaming replaces only names, whatever the epochs are, and shifting only epochs, whatever the names are; or explore with symmetry or with relative epochs, not both.`,
    );
  }
}
