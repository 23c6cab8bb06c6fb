/** The error of `checkAllStates` for a result that is no pass. */
import type { Model } from "../../spec/model.ts";
import { listDecisiveSteps } from "../checker/explore/decisive-steps.ts";
import type { ClaimResult, Judgement, Reason, Verdict } from "../checker/index.ts";
import { InputError } from "../checker/util/errors.ts";
import { claimInWords } from "../output/text/claims.ts";
import { describeDeclarations } from "../output/text/declarations.ts";
import { createFailure } from "../output/text/failure.ts";
import { writeMilderClaim } from "../output/text/needed-faults.ts";
import { reasonsInWords } from "../output/text/reasons.ts";
import { capitalize, counted, listed, printable } from "../output/text/words.ts";
import type { FileDecision } from "./check-file.ts";
import { describeScenario, drawTrace, printTrace } from "./failure.ts";

interface About {
  /** Missing if the model is in a file. */
  readonly model?: Model;
  /** The file for a diagram of the trace. */
  readonly diagram: string | undefined;
}

export function explainResult(result: FileDecision, judgement: Judgement<ClaimResult>, about: About): Error {
  const failed = judgement.failed.find(({ trace }) => trace !== undefined) ?? judgement.failed[0];
  if (failed !== undefined) {
    const implied = result.implied?.includes(failed.claim) ? suggestPremises(failed) : [];
    return createFailure([...describeViolation(failed, about), ...implied], result);
  }
  const open = judgement.open.map(({ claim }) => `“${printable(claim)}”`);
  const subject = open.length === 0 ? "" : ` on ${listed(open)}`;
  const remedies = new Set(judgement.reasons!.map((reason) => describeRemedy(reason, about.model, result)));
  const advice = [...remedies, ...describeDeclarations([result])].join(" ");
  const where = result.implied === undefined ? describeScenario(result.scenario) : "all promised faults";
  const message = `no verdict${subject} after ${counted(result.states, "state")} (${where})\n${advice}`;
  return new InputError("testing-undecided", message);
}

function suggestPremises({ claim, trace, evidence }: ClaimResult): readonly string[] {
  return [
    "",
    "Every election promises that, unless its model says otherwise. If yours promises less, add this to its claims:",
    `  ${writeMilderClaim(claim, trace!, evidence.scenario)},`,
  ];
}

/** Why a result is no pass, and the option that helps. */
function describeRemedy(reason: Reason, model: Model | undefined, result: FileDecision): string {
  const cause = capitalize(reasonsInWords[reason]);
  switch (reason) {
    case "no room":
    case "no failover":
      return `${cause}. Raise the option bounds.`;
    case "chosen bounds": {
      const chosen = Object.assign({}, result.scenario.bounds, ...result.verdicts.map(({ bounds }) => bounds));
      return `${cause}. To accept them, give the option bounds: ${printable(JSON.stringify(chosen))}.`;
    }
    case "requests":
      return `${cause}. To leave them out, add requests: 0 to the option faults.`;
    case "may loop":
      return `${cause}. To check only other claims, name them in the option claims.`;
    case "nothing tested":
      return [`${cause}.`, ...result.verdicts.flatMap(describeUntested), "Add a claim, or what it needs."].join(" ");
    default: {
      if (result.implied !== undefined)
        return "Promise it under fewer faults, name the other claims in the option claims, or give a higher maxStates.";
      if (result.stopped === null)
        return "The answer depends on what the bounds cut. Raise them, or name the other claims in the option claims.";
      const measures = Object.keys(model?.bounds ?? {});
      const bounds = measures.length > 0 ? `, bounds on ${listed(measures, "or")}` : "";
      return `There are too many states. Give fewer nodes or faults${bounds}, or a higher maxStates.`;
    }
  }
}

function describeViolation(verdict: ClaimResult, { model, diagram }: About): readonly string[] {
  const { claim, kind, trace, evidence } = verdict;
  const { scenario, states, algorithm } = evidence;
  const name = printable(claimInWords(claim, kind));
  const again = [
    "",
    "The search is the same each time. To look only for this, add the option:",
    `  claims: ${printable(JSON.stringify([claim]))}`,
  ];
  if (trace === undefined) {
    return [
      `Violated: ${name} (true in none of ${counted(states, "state")})`,
      `  ${describeScenario(scenario)}`,
      ...again,
    ];
  }
  return [
    `Violated: ${name} (after ${counted(trace.steps.length, "step")})`,
    printTrace(scenario, trace, model && (() => listDecisiveSteps(model, scenario, verdict))),
    ...again,
    ...drawTrace(diagram, `${printable(algorithm)}: “${name}” is violated`, scenario, trace),
  ];
}

export function describeUntested({ claim, notTested }: Verdict): readonly string[] {
  if (notTested === undefined) return [];
  const why = "needs" in notTested ? `it needs ${notTested.needs}` : `its witness “${notTested.witness}” was not seen`;
  return [`The claim “${claim}” was not tested: ${why}.`];
}
