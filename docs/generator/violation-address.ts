/** The links from the manual to its counterexamples in the explorer. */
import type { Trace } from "../../model/checker/index.ts";
import { addressOf } from "../../model/web/play/address.ts";
import type { Setting } from "../../model/web/play/game.ts";
import { openRecorded } from "../../model/web/play/given.ts";

/**
 * An address that plays this counterexample. It has the steps, so the explorer does not search for them again.
 *
 * @throws Error if the explorer cannot take one of the steps
 */
export function addressOfViolation(setting: Setting, trace: Trace, claim: string): string {
  const { run, problem } = openRecorded(setting, trace);
  if (problem !== null) throw new Error(`${setting.algorithm}, “${claim}”: ${problem}`);
  return addressOf(run, claim);
}
