/** The result of a check in which only claims outside their premises are violated. */
import { listReasonsOfRow, testsPromise } from "../../checker/decide/index.ts";
import type { Decision } from "../../checker/index.ts";
import { nameFaultsOfRun } from "../../output/text/needed-faults.ts";
import { counted } from "../../output/text/words.ts";
import { describeLeaders, describeRecovery } from "./alarms.ts";
import { judgeCheck } from "./status.ts";
import type { Advice } from "./summary.ts";
import { findFirstViolation, nameOf } from "./verdicts.ts";

/** What can happen and under which faults, what is known about the promises, and how to count only those. */
export function describeUnpromised(result: Decision, advice: Advice): string {
  const { failed } = judgeCheck(result);
  const findings = [describeLeaders(result, advice), describeRecovery(result, advice)].flatMap((one) => one ?? []);
  const violated =
    failed.length === 1 ? `“${nameOf(failed[0]!)}” is violated` : `${counted(failed.length, "claim")} are violated`;
  const trace = findFirstViolation(result.verdicts)?.trace;
  // The runs of several claims may need different faults.
  const faults = failed.length === 1 && trace !== undefined ? `${nameFaultsOfRun(trace, result.scenario)} ` : "";
  return [
    `${faults}${[findings.join(", and "), violated].filter((part) => part !== "").join("; ")}.`,
    `${failed.length === 1 ? "That claim is" : "They are"} not promised here, and ${describePromises(result)}.`,
    "To count only promises, add --claimed.",
  ].join(" ");
}

function describePromises(result: Decision): string {
  if (listReasonsOfRow(result).length > 0) return "the promises are undecided";
  const claims = result.verdicts.filter(({ kind }) => kind !== "sometimes");
  return testsPromise({ ...result, verdicts: claims }) ? "no promise is broken" : "no promise was tested";
}
