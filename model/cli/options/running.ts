/** The algorithms that real processes can run. */
import type { Model } from "../../../spec/model.ts";
import { registry } from "../../catalogue/registry.ts";
import { InputError } from "../../checker/index.ts";
import { insteadOf } from "../../output/text/words.ts";
import { messageTests } from "../cluster/message-tests.ts";
import { isPath, loadModel } from "../load/load.ts";

/** What real processes run. */
export interface Running {
  /** The name of a built-in algorithm, or of the protocol in `file`. */
  readonly algorithm: string;
  readonly model: Model;
  /** The absolute path of a user's protocol. */
  readonly file?: string;
}

/**
 * Finds the built-in algorithm, or loads the protocol from the file, that real processes shall run.
 *
 * @param command - the name of the command, for messages
 * @throws InputError if no algorithm is named, or if it cannot be run
 */
export async function findRunning(command: string, name: string | undefined, directory: string): Promise<Running> {
  if (name === undefined)
    throw new InputError(
      "argument-missing",
      `${command}: the algorithm is missing\nName an algorithm or a file: interregnum ${command} raft.`,
    );
  if (Object.hasOwn(messageTests, name)) return { algorithm: name, model: registry[name]!.model };
  if (isPath(name)) {
    const { model, file } = await loadModel(name, directory);
    return { algorithm: model.protocol.name, model, file };
  }
  throw new InputError(
    "algorithm-unknown",
    `${command}: there is no algorithm “${name}” for real processes\n${insteadOf(name, Object.keys(messageTests), "algorithms for real processes")} For your own protocol, give a file: ./${name}.ts`,
  );
}
