/** States and steps of a small cluster in the words of the algorithm. */

import type { Declaration, Sort } from "../../../spec/proof/formula.ts";
import { listed } from "../../output/text/words.ts";
import type { Arguments, Facts, Step, Universe } from "./universe.ts";

/** What a thing is called: `process 1`, `term 2`, or a quorum by its members. */
export function nameOf(universe: Universe, sort: Sort, thing: number, facts: Facts): string {
  const members = universe.relations.find(({ name, sorts }) => name === "member" && sorts[1] === sort);
  const first = sort.isAsLinked === true ? 0 : sort.first;
  if (members === undefined) return `${sort.name} ${universe.numbersOf(sort)[thing]! + first}`;
  const numbers = [...universe.factsOf(members, facts)].flatMap(([member, of]) => (of === thing ? [member! + 1] : []));
  return `${numbers.length === 1 ? "process" : "processes"} ${listed(numbers)}`;
}

/** What a step does. */
export function stepInWords(universe: Universe, { action, with: things }: Step, facts: Facts): string {
  return filled(
    action.words,
    action.parameters.map(({ sort }, i) => nameOf(universe, sort, things[i]!, facts)),
  );
}

/** That a relation holds for these things. */
export function factInWords(universe: Universe, relation: Declaration, things: Arguments, facts: Facts): string {
  return filled(
    relation.words,
    relation.sorts.map((sort, i) => nameOf(universe, sort, things[i]!, facts)),
  );
}

function filled(words: string, names: readonly string[]): string {
  return words.replaceAll(/\{(\d)\}/g, (_, place: string) => names[Number(place) - 1]!);
}

/** A fact that is true before or after a step. */
export interface Change {
  readonly relation: Declaration;
  readonly things: Arguments;
  readonly is: "kept" | "added" | "removed";
}

/** Every fact that a step can change and that is true before it or after it. */
export function changesBetween(universe: Universe, before: Facts, after: Facts): readonly Change[] {
  return universe.relations
    .filter(({ kind }) => kind !== "fixed")
    .flatMap((relation) =>
      [...universe.combinations(relation.sorts)].flatMap((things): readonly Change[] => {
        const place = universe.placeOf(relation, things);
        if (before[place] === 0 && after[place] === 0) return [];
        return [
          { relation, things, is: before[place] === after[place] ? "kept" : after[place] === 1 ? "added" : "removed" },
        ];
      }),
    );
}
