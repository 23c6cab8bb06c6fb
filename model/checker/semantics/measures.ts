/** What a bound measures in the state of a process: a function of the model, or a field such as `state.vote.epoch`. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

/** How many elements of a list are looked at at the most: the last ones. */
const mostElements = 20;

/** Measures of a state that are numbers, by name. */
export type Measures = ReadonlyMap<string, number>;

/** The name of the bound on a field. The field is empty if the state itself is a number. */
export function nameBound(field: string): string {
  return field === "" ? "state" : `state.${field}`;
}

/** The field that a bound names; `undefined` if it names none, or if the model declares a measure of that name. */
export function findField<V extends Vocabulary>({ bounds }: Model<V>, name: string): string | undefined {
  return bounds?.[name] === undefined && /^state($|\..)/.test(name) ? name.slice("state.".length) : undefined;
}

/** The measure of a bound; `undefined` if it is not about the state of a process. A missing field counts as 0. */
export function findMeasure<V extends Vocabulary>(
  model: Model<V>,
  name: string,
): ((state: V["State"]) => number) | undefined {
  const field = findField(model, name);
  return field === undefined ? model.bounds?.[name] : (state) => measuresOf(state).get(field) ?? 0;
}

/**
 * The numbers in a value, and the lengths of its lists and texts, by their places. Of several in one place the greatest
 * counts. If `isLoose`, signs are dropped, and numbers in texts count.
 */
export function measuresOf(value: unknown, isLoose = false): Measures {
  const found = new Map<string, number>();
  const add = (place: string, number: number): void => {
    found.set(place, Math.max(found.get(place) ?? Number.NEGATIVE_INFINITY, number));
  };
  const look = (part: unknown, place: string): void => {
    if (typeof part === "number") add(place, isLoose ? Math.abs(part) : part);
    else if (typeof part === "string") {
      add(place === "" ? "length" : `${place}.length`, part.length);
      if (isLoose) for (const digits of part.slice(-100).match(/\d+/g) ?? []) add(place, Number(digits));
    } else if (Array.isArray(part)) {
      add(place === "" ? "length" : `${place}.length`, part.length);
      for (const one of part.length > mostElements ? part.slice(-mostElements) : part) look(one, `${place}[]`);
    } else if (part instanceof Set || part instanceof Map) {
      add(place === "" ? "size" : `${place}.size`, part.size);
      for (const one of [...part.values()].slice(-mostElements)) look(one, `${place}[]`);
    } else if (typeof part === "object" && part !== null) {
      for (const [name, one] of Object.entries(part)) look(one, place === "" ? name : `${place}.${name}`);
    }
  };
  look(value, "");
  return found;
}
