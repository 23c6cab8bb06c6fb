/** The exhaustive check, for tests. */

import { getHeapStatistics } from "node:v8";
import type { Model } from "../../spec/model.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import {
  type ClaimResult,
  type DecideOptions,
  type Decision,
  isPartlyPromised,
  judge,
  type Reason,
} from "../checker/decide/index.ts";
import { listDecisiveSteps } from "../checker/explore/decisive-steps.ts";
import { StepError } from "../checker/explore/exception.ts";
import type { Verdict } from "../checker/explore/result.ts";
import { decide } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { checkScenario } from "../checker/semantics/check-scenario.ts";
import { circumstances, type Scenario } from "../checker/semantics/scenario.ts";
import { selectedClaims } from "../checker/state-space/claims.ts";
import { InputError } from "../checker/util/errors.ts";
import { claimInWords } from "../output/text/claims.ts";
import { describeDeadEnd } from "../output/text/dead-end.ts";
import { describeDeclarations } from "../output/text/declarations.ts";
import { createFailure } from "../output/text/failure.ts";
import { aText } from "../output/text/option-rules.ts";
import { reasonsInWords } from "../output/text/reasons.ts";
import { capitalize, counted, listed, printable } from "../output/text/words.ts";
import { describeScenario, drawTrace, printTrace, warnOfUnused } from "./failure.ts";
import { aNumberFrom, checkOptions, createScenario, type Faults, isDemanded, type ModelOptions } from "./options.ts";

/** The options of {@link checkAllStates}. */
export interface CheckAllStatesOptions extends ModelOptions {
  /** The number of processes, at most 16. In practice, a search ends for 3 to 5. @defaultValue 3 */
  readonly nodes?: number;
  /** The fields of a scenario, such as `{ crashes: 1, network: "unordered" }`. @defaultValue no faults */
  readonly faults?: Faults;
  /**
   * If no search ends within this many states, the function throws `testing-undecided`.
   * @defaultValue 2,000,000 for each search
   */
  readonly maxStates?: number;
  /** The path of an SVG file, into which the trace of a failure is drawn. @defaultValue none */
  readonly diagram?: string;
}

const rules = { nodes: aNumberFrom(1), maxStates: aNumberFrom(1), diagram: aText };

/**
 * Explores every state of a model, and decides its claims, also those about infinite runs.
 *
 * @returns the decision. It says which claims hold only within the bounds or were not tested, and what was left out
 * @throws Error with a shortest trace, if a claim is violated. Its `cause` is the exploration
 * @throws InputError if the model or an option is wrong, and `testing-undecided` if the result is no pass, as with status 3 of `check`
 */
export function checkAllStates<V extends Vocabulary>(model: Model<V>, options: CheckAllStatesOptions = {}): Decision {
  const complete = checkModel<Vocabulary>(model, "checkAllStates");
  checkOptions(options, rules);
  const { nodes = 3, faults = {}, bounds = {}, maxStates = 2_000_000, parameters } = options;
  const scenario = createScenario(nodes, faults, bounds);
  checkScenario(complete, scenario);
  const claims = (options.claims === undefined ? complete.claims : selectedClaims(complete, options.claims))
    .filter(
      (claim) =>
        isDemanded(claim, circumstances(scenario, model), options.claims) || isPartlyPromised(claim, scenario, model),
    )
    .map(({ name }) => name);
  const where = describeScenario(scenario);
  if (claims.length === 0) {
    throw new InputError(
      "testing-undecided",
      `no verdict: no claim is made for ${where}\nName some in the option claims.`,
    );
  }
  const result = decideOrExplain(complete, scenario, options.claims !== undefined, {
    ...{ claims, parameters, maxStates, memory: measureHeap, endAtViolation: true },
    triesRequests: faults.requests === undefined,
  });
  const judgement = judge(result, { demanded: options.claims ?? [] });
  const failed = judgement.failed.find(({ trace }) => trace !== undefined) ?? judgement.failed[0];
  if (failed !== undefined) throw createFailure(describeViolation(complete, failed, options.diagram), result);
  if (judgement.outcome === "passed") {
    const listedClaims = options.claims === undefined ? complete.claims.map(({ name }) => name) : [];
    const uncounted = listedClaims.filter((name) => !claims.includes(name));
    const nowhere = complete.claims.filter(({ name, under }) => uncounted.includes(name) && under.length === 0);
    // Few tests read the result.
    warnOfUnused([
      ...(result.unused ?? []),
      ...nowhere.map(({ name }) => `The claim “${name}” is made under no crisis.`),
      ...result.verdicts.filter(({ claim }) => options.claims?.includes(claim)).flatMap(describeUntested),
    ]);
    for (const note of describeDeadEnd([result])) process.emitWarning(note, "InterregnumWarning");
    return { ...result, ...(uncounted.length > 0 && { uncounted }) };
  }
  const open = judgement.open.map(({ claim }) => `“${printable(claim)}”`);
  const subject = open.length === 0 ? "" : ` on ${listed(open)}`;
  const remedies = new Set(judgement.reasons!.map((reason) => describeRemedy(reason, complete, result)));
  const advice = [...remedies, ...describeDeclarations([result])].join(" ");
  const message = `no verdict${subject} after ${counted(result.states, "state")} (${where})\n${advice}`;
  throw new InputError("testing-undecided", message);
}

/** Why a result is no pass, and the option that helps. */
function describeRemedy(reason: Reason, model: Model, result: Decision): string {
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
      if (result.stopped === null)
        return "The answer depends on what the bounds cut. Raise them, or name the other claims in the option claims.";
      const measures = Object.keys(model.bounds ?? {});
      const bounds = measures.length > 0 ? `, bounds on ${listed(measures, "or")}` : "";
      return `There are too many states. Give fewer nodes or faults${bounds}, or a higher maxStates.`;
    }
  }
}

/**
 * Decides, and adds the run to the message of an exception.
 *
 * @param areNamed - whether the claims also count outside their premises
 */
function decideOrExplain(model: Model, scenario: Scenario, areNamed: boolean, options: DecideOptions): Decision {
  try {
    return decide(model, scenario, { ...options, prefersPromised: () => !areNamed });
  } catch (error) {
    throw error instanceof StepError ? explainException(error) : error;
  }
}

/** Adds its run to the message of an error. */
export function explainException(error: StepError): StepError {
  const { scenario, verdicts } = error.exploration;
  error.message += `\n\nThe run that leads there:\n${printTrace(scenario, verdicts[0]!.trace!)}`;
  error.stack = `${error.name}: ${error.message}`;
  return error;
}

/** The share of the heap that is in use. */
export function measureHeap(): number {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used / limit;
}

function describeViolation(model: Model, verdict: ClaimResult, diagram?: string): readonly string[] {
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
    printTrace(scenario, trace, () => listDecisiveSteps(model, scenario, verdict)),
    ...again,
    ...drawTrace(diagram, `${printable(algorithm)}: “${name}” is violated`, scenario, trace),
  ];
}

function describeUntested({ claim, notTested }: Verdict): readonly string[] {
  if (notTested === undefined) return [];
  const why = "needs" in notTested ? `it needs ${notTested.needs}` : `its witness “${notTested.witness}” was not seen`;
  return [`The claim “${claim}” was not tested: ${why}.`];
}
