/** The links from the manual to its counterexamples in the explorer. */
import type { Scenario, Trace } from "../../model/checker/index.ts";
import type { PlayedChange } from "../../model/museum/change.ts";
import { addressOf } from "../../model/web/play/address.ts";
import { playChange } from "../../model/web/play/changed.ts";
import { versionsOf } from "../../model/web/play/exhibited.ts";
import { addChanges, algorithms, type Setting } from "../../model/web/play/game.ts";
import { openRecorded, settingFor } from "../../model/web/play/given.ts";
import type { Protocol } from "../../spec/protocol.ts";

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

/** The same for a run of a changed reducer. The explorer knows that reducer only while its change is open. */
export function addressOfChange(
  change: Omit<PlayedChange, "address">,
  { protocol, scenario, trace }: { readonly protocol: Protocol; readonly scenario: Scenario; readonly trace: Trace },
): string {
  const versions = playChange(change, protocol);
  const setting = settingFor(versionsOf(`change/${change.name}`).buggy, null, scenario, trace.parameters ?? null);
  Object.assign(algorithms, versions);
  try {
    return addressOfViolation(addChanges(setting, { bounds: scenario.bounds }), trace, change.claim);
  } finally {
    for (const name of Object.keys(versions)) delete algorithms[name];
  }
}
