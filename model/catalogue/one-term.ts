/** Gives a built-in algorithm the search for one term. It needs nothing else of the tracker. */
import { join } from "node:path";
import type { Model } from "../../spec/model.ts";
import { findOneTerm, withOneTerm } from "../checker/all-epochs/index.ts";
import { packageRoot } from "../package-root.ts";
import { registry } from "./registry.ts";
import { watchedAlgorithms } from "./watched.ts";

/** @param model - that of the algorithm, maybe with other claims */
export async function watchBuiltIn(name: string, model: Model): Promise<Model> {
  if (!watchedAlgorithms.includes(name)) return model;
  const { trackModel } = await import("../tracker/index.ts");
  const { model: original, exported } = registry[name]!;
  // The sources of the algorithms are part of the package.
  const directory = packageRoot();
  const file = join(directory, "impl/algorithms", name, "model.ts");
  const module = { file, exported: exported.model, directory, compilerOptions: {}, offered: /^$/ };
  return withOneTerm(model, findOneTerm(await trackModel(original, module, () => true))!);
}
