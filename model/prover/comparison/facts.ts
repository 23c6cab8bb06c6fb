/** Finds the places of the facts that a link names. */
import type { Declaration } from "../../../spec/proof/formula.ts";
import type { Denial, Fact, NumberOf, Reading, Seen } from "../../../spec/proof/link.ts";
import type { Leadership } from "../../../spec/protocol.ts";
import type { TimingName } from "../../../spec/scenario.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { InputError } from "../../checker/index.ts";
import type { Facts, Universe } from "../finite/universe.ts";

/** What one process says, as places of facts. */
export interface Saying {
  readonly places: readonly number[];
  readonly denied: readonly number[];
  /** A fact about a thing that does not exist, such as the epoch `undefined`. */
  readonly impossible?: string;
}

/** What `leadership` reports, with the leader's number in the proof. */
export function renumberLeader(leadership: Leadership, numberOf: NumberOf): Seen<Vocabulary>["leadership"] {
  return { ...leadership, leader: leadership.leader === null ? null : numberOf(leadership.leader) };
}

/** @throws InputError `proof-link` if there is no such relation among these, or it has another number of things */
export function findRelation(relations: readonly Declaration[], fact: Fact): Declaration {
  const relation = relations.find(({ name, kind }) => name === fact[0] && kind !== "history");
  if (relation?.sorts.length === fact.length - 1) return relation;
  const known = relations
    .filter(({ kind }) => kind !== "history")
    .map(({ name, sorts }) => `${name}(${sorts.map((sort) => sort.name).join(", ")})`);
  throw new InputError(
    "proof-link",
    `prove: the link gives ${JSON.stringify(fact)}, which fits no relation of the proof\nGive the name and the things of one of these: ${known.join(", ")}.`,
  );
}

export function placeFacts(universe: Universe, said: Iterable<Fact | Denial>): Saying {
  const [places, denied]: [number[], number[]] = [[], []];
  for (const one of said) {
    const [fact, into] = "not" in one ? [one.not, denied] : [one, places];
    const relation = findRelation(universe.relations, fact);
    const offset = universe.offsetOf(relation);
    const collect = (i: number, place: number): boolean => {
      const sort = relation.sorts[i];
      if (sort === undefined) return into.push(offset + place) > 0;
      const [thing, numbers] = [fact[i + 1] as Exclude<Fact[number], string>, universe.numbersOf(sort)];
      const next = (index: number): boolean => index >= 0 && collect(i + 1, place * numbers.length + index);
      if (typeof thing !== "object" || thing === null) return next(numbers.indexOf(thing));
      return numbers.every((number, index) => number < thing.from || number >= thing.below || next(index));
    };
    if (!collect(0, 0)) return { places, denied, impossible: `${fact[0]}(${fact.slice(1).map(String).join(", ")})` };
  }
  return { places, denied };
}

/** The facts that are known of a cluster in advance. */
export function readGiven<V extends Vocabulary>(
  link: Reading<V>,
  universe: Universe,
  configuration: Configuration<V>,
  timing: TimingName,
  numberOf: NumberOf,
): Facts {
  const facts = universe.factsAtTheBeginning();
  if (link.given === undefined) return facts;
  // Relations that depend on the cluster are provided by the link.
  for (const { relation, isNumbering } of universe.specification.given) {
    if (!isNumbering) facts.fill(0, ...universe.placesOf(relation.declaration));
  }
  const { places } = placeFacts(universe, link.given(configuration, { timing }, numberOf));
  for (const place of places) facts[place] = 1;
  return facts;
}
