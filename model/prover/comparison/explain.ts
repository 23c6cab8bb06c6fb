/** Explains what a process did by the actions of a proof. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Step } from "../finite/universe.ts";
import type { Reader } from "./reading.ts";

/** The most actions in a row that one step of a reducer may be. */
const mostActions = 3;

/** Finds the actions that lead from one state of the proof to another. */
export class Explainer<V extends Vocabulary> {
  readonly #reader: Reader<V>;
  /** The steps of no process, and those of each process, which is the first argument. */
  readonly #stepsOf: readonly (readonly Step[])[];
  /** For each process and state: the states after the possible steps. */
  readonly #next: Map<number, readonly Next[]>[];
  readonly #history: readonly number[];

  constructor(reader: Reader<V>, processes: number) {
    this.#reader = reader;
    const { universe } = reader;
    const steps = [...universe.steps()];
    this.#stepsOf = Array.from({ length: processes + 1 }, (_, i) =>
      steps.filter((step) => (step.with[0] ?? -1) === i - 1),
    );
    this.#next = this.#stepsOf.map(() => new Map());
    this.#history = universe.relations
      .filter(({ kind }) => kind === "history")
      .flatMap((relation) =>
        [...universe.combinations(relation.sorts)].map((things) => universe.placeOf(relation, things)),
      );
  }

  /**
   * The fewest steps from `before` to `after`; `null` if there are none, or more than three are needed.
   *
   * @param process - the process that takes them; -1 if none
   */
  explain(process: number, before: number, after: number): readonly Step[] | null {
    let reached: readonly { readonly steps: readonly Step[]; readonly state: number }[] = [
      { steps: [], state: before },
    ];
    const seen = new Set([before]);
    for (let count = 0; count <= mostActions; count++) {
      const found = reached.find(({ state }) => state === after);
      if (found !== undefined) return found.steps;
      if (count === mostActions) return null;
      reached = reached.flatMap(({ steps, state }) =>
        this.#nextOf(process, state).flatMap((next) => {
          if (seen.has(next.state)) return [];
          seen.add(next.state);
          return [{ steps: [...steps, next.step], state: next.state }];
        }),
      );
    }
    return null;
  }

  #nextOf(process: number, state: number): readonly Next[] {
    const known = this.#next[process + 1]!.get(state);
    if (known !== undefined) return known;
    const { universe } = this.#reader;
    const facts = this.#reader.factsOf(state);
    const next = this.#stepsOf[process + 1]!.flatMap((step) => {
      const after = universe.after(step, facts);
      if (after === null) return [];
      // No condition reads relations of the kind `history`, so these need not be compared.
      for (const place of this.#history) after[place] = 0;
      return [{ step, state: this.#reader.numberOf(after) }];
    });
    this.#next[process + 1]!.set(state, next);
    return next;
  }
}

interface Next {
  readonly step: Step;
  readonly state: number;
}
