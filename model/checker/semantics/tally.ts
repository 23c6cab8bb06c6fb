/** Adds up the states of all searches of one model, and of every model that is made from it. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

/** What the searches have explored together. A state that several of them have stored counts for each. */
export interface Tally {
  states: number;
  /** Whether a graph in all epochs has said yes to some claim. */
  hasAllEpochs: boolean;
}

const tallyKey = Symbol("tally");

/** The same model, whose searches add to a tally. */
export function withTally<V extends Vocabulary>(model: Model<V>, tally: Tally): Model<V> {
  return Object.create(model, { [tallyKey]: { value: tally } }) as Model<V>;
}

/** Adds a search to the tally of a model, if it has one. */
export function addToTally<V extends Vocabulary>(model: Model<V>, states: number, hasAllEpochs = false): void {
  const tally = Reflect.get(model, tallyKey) as Tally | undefined;
  if (tally === undefined) return;
  tally.states += states;
  tally.hasAllEpochs ||= hasAllEpochs;
}
