/** Lets all searches of a model begin in one state, instead of in the initial states. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StateSpace } from "./state-space.ts";

/** Returns the cells and the environment of the state. Each state space has its own numbers for them. */
export type Root<V extends Vocabulary> = (space: StateSpace<V>) => Int32Array;

const rootKey = Symbol("root");

/** A model whose searches all begin in this state. The processes may differ there, so it has no symmetry. */
export function withRoot<V extends Vocabulary>(model: Model<V>, root: Root<V>): Model<V> {
  return Object.create(model, { [rootKey]: { value: root }, symmetry: { value: undefined } }) as Model<V>;
}

/** `undefined` if the searches of the model begin in its initial states. */
export function findRoot<V extends Vocabulary>(model: Model<V>): Root<V> | undefined {
  return (model as { readonly [rootKey]?: Root<V> })[rootKey];
}
