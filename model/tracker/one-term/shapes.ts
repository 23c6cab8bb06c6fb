/**
 * Separates a value into its terms and all the rest, its shape.
 *
 * **Example.** `{ role: "leader", term: 7 }` has the shape `{ role: "leader", term: 0 }` and the terms `[7]`. If `term` has
 * the period 3, the shape has the remainder 1 there, and the terms are `[2]`.
 */
import { canonical, frozen } from "../../checker/util/canonical-json.ts";
import { shiftEpochs } from "../declarations.ts";
import type { Epochs } from "../guess.ts";
import { giveUp, type Learner } from "../learner.ts";
import type { Place } from "../places.ts";
import type { Term } from "./zone.ts";

export interface Shape {
  readonly id: number;
  readonly place: Place;
  /** The value with 0 for each term. */
  readonly data: unknown;
  /** For each term, in their order: whether it belongs with the epoch of `leadership`. */
  readonly isWatched: readonly boolean[];
}

/** A value whose terms are variables of a zone. */
export interface Symbolic {
  readonly shape: Shape;
  readonly terms: readonly Term[];
}

interface Split {
  readonly shape: Shape;
  readonly terms: readonly number[];
}

/** Stores each shape once, for the places that are known when it is made. */
export class Shapes {
  readonly epochs: Epochs;
  readonly #learner: Learner;
  readonly #watched: ReadonlySet<Place>;
  readonly #known = new Map<string, Shape>();
  readonly #splits = new Map<string, Split>();
  readonly #filled = new Map<string, unknown>();

  constructor(learner: Learner) {
    this.#learner = learner;
    this.epochs = learner.epochs;
    this.#watched = learner.guess.places.terms;
  }

  /** @throws InputError if a term is a key */
  split(value: unknown, root: Place): Split {
    // The order of terms must not depend on the order in which the code has written its keys.
    const text = canonical(value);
    const key = root.path + text;
    return this.#splits.get(key) ?? this.#splits.set(key, this.#splitAnew(frozen(text), root)).get(key)!;
  }

  #splitAnew(value: unknown, root: Place): Split {
    const terms: number[] = [];
    const isWatched: boolean[] = [];
    const data = shiftEpochs(value, root, this.epochs, (term, place) => {
      // Two keys would become one if their terms were equal.
      if (place.path.includes("[keys]")) throw giveUp(`“${place.field}” has terms as the keys of a set or a map`);
      terms.push(term);
      isWatched.push(this.#watched.has(place));
      return 0;
    });
    const key = root.path + canonical(data);
    if (!this.#known.has(key)) {
      this.#known.set(key, { id: this.#known.size, place: root, data, isWatched });
      this.#learner.guess.observe(data, root);
    }
    return { shape: this.#known.get(key)!, terms };
  }

  /** The frozen value with these terms. */
  fill({ id, data, place }: Shape, terms: readonly number[]): unknown {
    const key = `${id} ${terms.join()}`;
    let next = 0;
    if (!this.#filled.has(key))
      this.#filled.set(key, frozen(canonical(shiftEpochs(data, place, this.epochs, () => terms[next++]!))));
    return this.#filled.get(key);
  }
}
