/** Counterexamples to induction: an action that breaks an invariant, in the smallest cluster in which it does. */

import type { Invariant, Specification } from "../../../spec/proof/specification.ts";
import type { Condition } from "../solver/conditions.ts";
import { applied, parameterNames } from "../solver/smtlib.ts";
import type { Solver } from "../solver/solver.ts";
import { type Facts, type Step, Universe } from "./universe.ts";

/** A state in which all invariants hold, and a step after which one does not. */
export interface Counterexample {
  readonly universe: Universe;
  readonly invariant: Invariant;
  /** Absent if the invariant does not hold at the beginning. */
  readonly step?: Step;
  readonly before: Facts;
  readonly after: Facts;
}

/** The most things, of all sorts together, in a counterexample. */
const mostThings = 10;

/**
 * The counterexample with the fewest things, and then with few facts; `null` if there is none with up to ten
 * things.
 *
 * @param condition - one that the solver found to be violated
 */
export async function smallestCounterexample(
  specification: Specification,
  condition: Condition,
  solver: Solver,
): Promise<Counterexample | null> {
  for (const sizes of sizesUpTo(
    specification.sorts.map(({ name }) => name),
    mostThings,
  )) {
    const universe = new Universe(specification, sizes);
    const question = new Question(universe, condition);
    let values = await question.ask(solver);
    if (values === null) continue;
    // Leave out every fact that the counterexample does not need.
    const absent: string[] = [];
    for (const fact of question.changeable) {
      if (values.get(fact) === true) values = (await question.ask(solver, [...absent, fact])) ?? values;
      if (values.get(fact) !== true) absent.push(fact);
    }
    return question.counterexample(values);
  }
  return null;
}

/** Whether there is a counterexample in a universe of a certain size. */
class Question {
  readonly #universe: Universe;
  readonly #condition: Condition;
  readonly #commands: readonly string[];
  readonly #constants: readonly string[];
  /** The constants for the facts that actions can change. */
  readonly changeable: readonly string[];

  constructor(universe: Universe, condition: Condition) {
    this.#universe = universe;
    this.#condition = condition;
    const { specification, relations } = universe;
    const facts = relations.flatMap((relation) =>
      [...universe.combinations(relation.sorts)].map((things) => {
        const terms = things.map((thing, i) => thingOf(relation.sorts[i]!.name, thing));
        return {
          relation,
          name: `fact.${universe.placeOf(relation, things)}`,
          formula: applied(relation.name, terms),
        };
      }),
    );
    const parameters = condition.action === null ? [] : parameterNames(condition.action);
    const argumentsOf = parameters.flatMap(({ name, sort }, i) =>
      Array.from({ length: universe.sizeOf(sort) }, (_, thing) => ({
        name: `argument.${i}.${thing}`,
        formula: `(= ${name} ${thingOf(sort.name, thing)})`,
      })),
    );
    const constants = [...facts, ...argumentsOf];
    this.#constants = constants.map(({ name }) => name);
    this.changeable = facts.filter(({ relation }) => relation.kind !== "fixed").map(({ name }) => name);
    this.#commands = [
      ...condition.counterexample,
      ...specification.sorts.flatMap((sort) => exactly(sort.name, universe.sizeOf(sort))),
      ...numbered(universe),
      ...constants.flatMap(({ name, formula }) => [`(declare-const ${name} Bool)`, `(assert (= ${name} ${formula}))`]),
    ];
  }

  /** The values of all constants in a counterexample without the facts `absent`, or `null`. */
  async ask(solver: Solver, absent: readonly string[] = []): Promise<ReadonlyMap<string, boolean> | null> {
    const without = absent.map((name) => `(assert (not ${name}))`);
    const { answer, values } = await solver.solve([...this.#commands, ...without], this.#constants);
    return answer === "sat" ? values : null;
  }

  /** Takes the step again without the solver, which must give the same result. */
  counterexample(values: ReadonlyMap<string, boolean>): Counterexample {
    const universe = this.#universe;
    const { action, invariant } = this.#condition;
    const before = Uint8Array.from({ length: universe.size }, (_, place) =>
      values.get(`fact.${place}`) === true ? 1 : 0,
    );
    const chosen = (action?.parameters ?? []).map((parameter, i) =>
      Array.from({ length: universe.sizeOf(parameter.sort) }, (_, thing) => thing).findIndex(
        (thing) => values.get(`argument.${i}.${thing}`) === true,
      ),
    );
    const step = action === null ? undefined : { action, with: chosen };
    const after = step === undefined ? before : universe.after(step, before);
    if (after === null || universe.isTrue(invariant.formula, after)) {
      throw new Error(`the solver's counterexample to “${invariant.name}” is none: this is a bug of interregnum`);
    }
    return { universe, invariant, before, after, ...(step === undefined ? {} : { step }) };
  }
}

function thingOf(sort: string, thing: number): string {
  return `${sort}.${thing}`;
}

/** Declares exactly this many things of a sort. */
function exactly(sort: string, size: number): readonly string[] {
  const things = Array.from({ length: size }, (_, thing) => thingOf(sort, thing));
  return [
    ...things.map((thing) => `(declare-const ${thing} ${sort})`),
    ...(size > 1 ? [`(assert (distinct ${things.join(" ")}))`] : []),
    `(assert (forall ((x ${sort})) (or ${things.map((thing) => `(= x ${thing})`).join(" ")} false)))`,
  ];
}

/** Numbers ordered things by their order. Otherwise there would be a counterexample for each way to number them. */
function numbered(universe: Universe): readonly string[] {
  return universe.specification.given.flatMap(({ relation: { declaration }, holds, isNumbering }) =>
    !isNumbering
      ? []
      : [...universe.combinations(declaration.sorts)].map((things) => {
          const fact = `(${declaration.name} ${things.map((thing, i) => thingOf(declaration.sorts[i]!.name, thing)).join(" ")})`;
          return `(assert ${holds(things, (sort) => universe.sizeOf(sort)) ? fact : `(not ${fact})`})`;
        }),
  );
}

/** The possible numbers of things of each sort, those with the smallest sum first. */
function* sizesUpTo(sorts: readonly string[], most: number): Generator<Readonly<Record<string, number>>> {
  function* shared([first, ...others]: readonly string[], left: number): Generator<Readonly<Record<string, number>>> {
    if (first === undefined) return;
    if (others.length === 0) {
      yield { [first]: left };
      return;
    }
    for (let size = 1; size <= left - others.length; size++) {
      for (const rest of shared(others, left - size)) yield { [first]: size, ...rest };
    }
  }
  for (let total = sorts.length; total <= most; total++) yield* shared(sorts, total);
}
