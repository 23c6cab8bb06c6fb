import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Names } from "./names.ts";

/**
 * The likely reason why no process leads, a line break, and the remedy.
 *
 * @param refusal - the last error between this process and another one, with its remedy; empty if there was none
 */
export function explainVacancy(
  others: readonly ProcessId[],
  connected: readonly ProcessId[],
  names: Names,
  refusal: string,
): string {
  const missing = others.filter((other) => !connected.includes(other));
  if (missing.length === 0 || 2 * (connected.length + 1) > others.length + 1) {
    return "it reaches a majority, but elections do not succeed\nRaise tickMs if the network, the disks or the programs are slow, and check that the others reach each other.";
  }
  const lack = `it has no connection to process ${missing.map((other) => names.of(other)).join(", ")}, and so no majority`;
  return refusal === ""
    ? `${lack}\nStart these processes, and check their addresses, firewalls, cluster names, algorithms and credentials.`
    : `${lack}. The last error was: ${refusal}`;
}
