/** The subject of a command: a built-in algorithm or a protocol in a file. */

import { resolve } from "node:path";
import type { Algorithm } from "../../catalogue/registry.ts";
import { InputError } from "../../checker/index.ts";
import { listUnused } from "../../checker/semantics/known-keys.ts";
import { insteadOf, printable } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import { isPath, type Loaded, loadModel, statusOf } from "./load.ts";

/** An algorithm, with the name under which it was requested. */
export interface Subject extends Algorithm {
  readonly name: string;
  /** Whether it is part of the package. Then the meaning of its parameters is known. */
  readonly isBuiltIn: boolean;
  /** The file that it was loaded from; absent for a built-in algorithm. */
  readonly loaded?: Loaded;
}

/** What is needed to find a subject. */
interface Surroundings {
  readonly terminal: Terminal;
  /** The built-in algorithms by their names. */
  readonly algorithms: Readonly<Record<string, Algorithm>>;
}

/**
 * Finds the built-in algorithm, or loads the protocol from the file, that an argument names.
 *
 * @param isDecided - whether the command decides claims. The model then gets a tracker, and the command's own report says
 * which of its parts have no effect
 * @throws InputError if there is none
 */
export async function subjectOf(
  argument: string,
  { algorithms, terminal }: Surroundings,
  isDecided = false,
): Promise<Subject> {
  const algorithm = Object.hasOwn(algorithms, argument) ? algorithms[argument] : undefined;
  if (algorithm !== undefined) return { name: argument, isBuiltIn: true, ...algorithm };
  if (isPath(argument)) {
    const loaded = await loadModel(argument, terminal.directory, isDecided);
    const { model } = loaded;
    for (const sentence of [...loaded.unused, ...(isDecided ? [] : listUnused(model))])
      terminal.err(`Not used: ${printable(sentence)}`);
    return { name: model.protocol.name, isBuiltIn: false, loaded, model, title: argument, line: "", bounds: {} };
  }
  // A row of the matrix, such as `token-ring (bare)`, has claims of its own, which the algorithm would not replace.
  const [, base = ""] = /^(.+) \(.+\)$/.exec(argument) ?? [];
  if (Object.hasOwn(algorithms, base))
    throw new InputError(
      "algorithm-unknown",
      `there is no algorithm “${argument}”\nFor a variant of ${base}, write ${base}, and give the parameters with --set. The page invariants/${base}-details.md lists them.`,
    );
  const file = statusOf(resolve(terminal.directory, argument), argument);
  const remedy =
    file?.isFile() !== true
      ? `${insteadOf(argument, Object.keys(algorithms), "built-in algorithms")} For your own protocol, give a file: ./${argument}.ts`
      : `To use the file of that name, write ./${argument}`;
  throw new InputError("algorithm-unknown", `there is no algorithm “${argument}”\n${remedy}`);
}
