/** Explains what a process did by the actions of a proof. */

import { addedBy } from "../../../spec/proof/relation.ts";
import { type Action, conditionsOf } from "../../../spec/proof/specification.ts";
import { conjunctsOf, freeIn, type Test } from "../finite/evaluator.ts";
import type { Facts, Universe } from "../finite/universe.ts";

/** The most actions of one explanation that change a fact which a later action has to change back. */
const mostDetours = 2;

/** The most states of the proof that are tried for one step. Explanations of the built-in proofs need far fewer. */
const mostStates = 2_000;

/** An action, and the places of the facts that it changes. */
interface Move {
  readonly action: Action;
  readonly changes: readonly number[];
}

/** Finds the actions that lead from one state of the proof to another. */
export class Explainer {
  readonly #universe: Universe;
  /** For each action: adds its possible moves to `#moves`. */
  readonly #finders: ReadonlyMap<Action, Test>;
  /** 1 for each fact that no action removes. */
  readonly #isFinal: Uint8Array;
  #target: Facts = new Uint8Array(0);
  #mayDetour = false;
  #moves: Move[] = [];
  /** The differences to the target that were tried, each with the number of detours that were left. */
  #tried = new Set<string>();

  constructor(universe: Universe) {
    const { actions } = universe.specification;
    this.#universe = universe;
    this.#isFinal = new Uint8Array(universe.size).fill(1);
    for (const effect of actions.flatMap((action) => action.effect)) {
      if (addedBy(effect) === null) this.#isFinal.fill(0, ...universe.placesOf(effect.relation));
    }
    this.#finders = new Map(actions.map((action) => [action, this.#compile(action)]));
  }

  /**
   * Actions that lead from `before` to `after`; `null` if none are found.
   *
   * @param process - the process that takes them; -1 if none
   */
  explain(process: number, before: Facts, after: Facts): readonly Action[] | null {
    const wrong: number[] = [];
    for (let place = 0; place < before.length; place++) if (before[place] !== after[place]) wrong.push(place);
    if (wrong.length === 0) return [];
    if (wrong.some((place) => before[place] === 1 && this.#isFinal[place] === 1)) return null;
    this.#universe.evaluator.facts = before.slice();
    this.#target = after;
    this.#tried = new Set();
    for (let detours = 0; detours <= mostDetours; detours++) {
      const found = this.#search(process, wrong, detours);
      if (found !== null) return found;
    }
    return null;
  }

  /** Searches depth first, and tries the moves that only come nearer to the target before the others. */
  #search(process: number, wrong: readonly number[], detours: number): readonly Action[] | null {
    if (wrong.length === 0) return [];
    const key = `${detours} ${wrong.join()}`;
    if (this.#tried.has(key) || this.#tried.size >= mostStates) return null;
    this.#tried.add(key);
    const { facts } = this.#universe.evaluator;
    const take = ({ action, changes }: Move, left: number): readonly Action[] | null => {
      for (const place of changes) facts[place]! ^= 1;
      const still = [...new Set([...wrong, ...changes])].filter((place) => facts[place] !== this.#target[place]);
      const rest = this.#search(
        process,
        still.sort((a, b) => a - b),
        left,
      );
      for (const place of changes) facts[place]! ^= 1;
      return rest === null ? null : [action, ...rest];
    };
    const harmOf = ({ changes }: Move): number => changes.filter((at) => facts[at] === this.#target[at]).length;
    const others: { readonly move: Move; readonly distance: number }[] = [];
    for (const action of this.#finders.keys()) {
      if (detours === 0 && !this.#mayChange(action, wrong)) continue;
      // One large move saves the search for many small ones.
      const moves = this.#findMoves(action, process, detours > 0).toSorted(
        (a, b) => b.changes.length - a.changes.length,
      );
      for (const move of moves) {
        const harm = harmOf(move);
        const found = harm === 0 ? take(move, detours) : null;
        if (found !== null) return found;
        if (harm > 0) others.push({ move, distance: 2 * harm - move.changes.length });
      }
    }
    for (const { move } of others.sort((a, b) => a.distance - b.distance)) {
      const found = take(move, detours - 1);
      if (found !== null) return found;
    }
    return null;
  }

  #mayChange({ effect }: Action, places: readonly number[]): boolean {
    return effect.some(({ relation }) => {
      const [from, end] = this.#universe.placesOf(relation);
      return places.some((place) => place >= from && place < end);
    });
  }

  #findMoves(action: Action, process: number, mayDetour: boolean): readonly Move[] {
    const [actor] = action.parameters;
    if ((actor === undefined) !== process < 0) return [];
    if (actor !== undefined) this.#universe.evaluator.cellOf(actor).value = process;
    this.#mayDetour = mayDetour;
    this.#moves = [];
    this.#finders.get(action)!();
    return this.#moves;
  }

  /** Tries all values of the parameters that effects read. For the others, such as a quorum, one witness is enough. */
  #compile(action: Action): Test {
    const { evaluator } = this.#universe;
    const effects = action.effect;
    const read = effects.flatMap(({ becomes }) => freeIn(becomes));
    const [, ...parameters] = action.parameters;
    const witnesses = parameters.filter((parameter) => !read.includes(parameter));
    const conditions = conditionsOf(action).flatMap((condition) => conjunctsOf(condition));
    const late = conditions.filter((condition) => freeIn(condition).some((free) => witnesses.includes(free)));
    const hasWitnesses = evaluator.compileSearch(witnesses, late);
    let changes: number[] = [];
    const isRuledOut = (place: number): boolean => {
      changes.push(place);
      return evaluator.facts[place] === this.#target[place] && (!this.#mayDetour || this.#isFinal[place] === 1);
    };
    const misses = effects.map((effect) => evaluator.compileEffect(effect, isRuledOut));
    return evaluator.compileSearch(
      parameters.filter((parameter) => read.includes(parameter)),
      conditions.filter((condition) => !late.includes(condition)),
      () => {
        changes = [];
        if (!misses.some((miss) => miss()) && changes.length > 0 && hasWitnesses())
          this.#moves.push({ action, changes });
        return false;
      },
    );
  }
}
