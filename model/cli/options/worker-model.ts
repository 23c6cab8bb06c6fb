/** Loads the model of the command line in another thread. */
import type { Model } from "../../../spec/model.ts";
import { registry } from "../../catalogue/registry.ts";
import { loadModel } from "../load/load.ts";
import { callOf } from "../process/calls.ts";
import { looking } from "../process/signs.ts";

/** Identifies a model: the name of an algorithm, or a file relative to the directory. */
export interface WorkerArgument {
  readonly argument: string;
  readonly directory: string;
  /** Whether the model gets a tracker; `false` by default. */
  readonly isTracked?: boolean;
}

/** Loads the model that an argument names. To be called in another thread, after the first one has found it. */
export async function modelOf({ argument, directory, isTracked }: WorkerArgument): Promise<Model> {
  const algorithm = Object.hasOwn(registry, argument) ? registry[argument] : undefined;
  // The thread that watches this one calls this function through the inspector.
  Object.defineProperty(globalThis, Symbol.for(looking), { value: callOf, configurable: true });
  return algorithm?.model ?? (await loadModel(argument, directory, isTracked)).model;
}
