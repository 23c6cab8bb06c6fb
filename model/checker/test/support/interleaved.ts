import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { runWorker } from "../../explicit/workers/worker.ts";
import { choosingBy, type Workers } from "../../index.ts";

/**
 * Several workers without threads. They take turns in a random order that depends on a seed, so every order
 * can be repeated.
 */
export class Interleaved<V extends Vocabulary> implements Workers {
  readonly from = 0;
  readonly isAwaited = true;
  readonly longestRest = 0;
  readonly members: number;
  readonly #model: Model<V>;
  readonly #choose: (count: number) => number;
  #helpers: Iterator<unknown, void>[] = [];

  constructor(model: Model<V>, members: number, seed: number) {
    this.members = members;
    this.#model = model;
    this.#choose = choosingBy(seed);
  }

  call(...[memory, assignment]: Parameters<Workers["call"]>): void {
    for (let me = 1; me < this.members; me++)
      this.#helpers.push(runWorker(this.#model, structuredClone(assignment), memory, me));
  }

  /** Runs an exploration to its end. */
  run<R>(exploration: Iterator<unknown, R>): R {
    for (;;) {
      const turn = this.#choose(this.members);
      if (turn > 0) this.#helpers[turn - 1]?.next();
      else {
        const { done, value } = exploration.next();
        if (done === true) return value;
      }
    }
  }
}
