/** Finds a misspelt name in the parameters of a runner. Most algorithms would ignore it. */
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { replaceNames } from "../parameter-names.ts";
import { type WarningOptions, warn } from "../warnings.ts";

/** It only warns, since released programs run with the name of a process that they have removed. */
export function warnOfStrangers(
  { protocol, onWarning }: WarningOptions & { readonly protocol: Protocol },
  { processes, parameters }: Cluster,
): void {
  replaceNames(protocol, parameters, ({ parameter, name, isKey }) => {
    const known: readonly unknown[] = isKey ? processes.map(String) : processes;
    if (!known.includes(name)) {
      const what = `parameters.${parameter} names ${JSON.stringify(name)}, which is no process`;
      warn(onWarning, new HostError("option", `createRunner: ${what}\nGive one of ${JSON.stringify(processes)}.`));
    }
    return name;
  });
}
