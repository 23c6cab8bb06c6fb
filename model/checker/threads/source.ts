import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { InputError } from "../util/errors.ts";

/**
 * Where a thread finds a model. Functions cannot be passed to another thread, so that each thread
 * imports the model itself.
 */
export interface ModelSource {
  /** The URL of a module, such as `new URL("./my-model.js", import.meta.url).href`. */
  readonly module: string;
  /** The name of the export: a model, or a function that returns one or a promise of one. Default: `default`. */
  readonly export?: string;
  /** The argument for that function: plain data. */
  readonly argument?: unknown;
}

/**
 * Imports a model.
 *
 * @throws InputError with the code `worker-model` if the module exports no model by that name; and
 *   every error that the module throws
 */
export async function modelFrom<V extends Vocabulary>({
  module,
  export: name = "default",
  argument,
}: ModelSource): Promise<Model<V>> {
  const exports = (await import(module)) as Readonly<Record<string, unknown>>;
  const found = exports[name];
  const model: unknown =
    typeof found === "function" ? await (found as (argument: unknown) => unknown)(argument) : found;
  if (typeof model === "object" && model !== null && "protocol" in model) return model as Model<V>;
  throw new InputError(
    "worker-model",
    `${module} exports no model by the name ${name}\n  Name an export that is a model, or a function that returns one.`,
  );
}
