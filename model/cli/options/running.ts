/** The algorithms that real processes can run. */
import { InputError } from "../../checker/index.ts";
import { insteadOf } from "../../output/text/words.ts";
import { messageTests } from "../cluster/message-tests.ts";

/**
 * Checks that real processes can run an algorithm, and returns its name.
 *
 * @param command - the name of the command, for messages
 * @throws InputError if no algorithm is named, or if it cannot be run
 */
export function runningAlgorithm(command: string, name: string | undefined): string {
  if (name === undefined)
    throw new InputError(
      "argument-missing",
      `${command}: the algorithm is missing\nName one: interregnum ${command} raft.`,
    );
  if (Object.hasOwn(messageTests, name)) return name;
  throw new InputError(
    "algorithm-unknown",
    `${command}: there is no algorithm “${name}” for real processes\n${insteadOf(name, Object.keys(messageTests), "algorithms for real processes")}`,
  );
}
