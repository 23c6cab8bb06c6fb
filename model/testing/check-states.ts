/** The exhaustive check, for tests. */

import { getHeapStatistics } from "node:v8";
import type { Model } from "../../spec/model.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { type DecideOptions, type Decision, isPartlyPromised, judge } from "../checker/decide/index.ts";
import { StepError } from "../checker/explore/exception.ts";
import { decide } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { checkScenario } from "../checker/semantics/check-scenario.ts";
import { refuseLostClaims } from "../checker/semantics/lost-claims.ts";
import { circumstances, type Scenario } from "../checker/semantics/scenario.ts";
import { selectedClaims } from "../checker/state-space/claims.ts";
import { InputError } from "../checker/util/errors.ts";
import { describeDeadEnd } from "../output/text/dead-end.ts";
import { aText, type Rule } from "../output/text/option-rules.ts";
import { checkFile } from "./check-file.ts";
import { describeUntested, explainResult } from "./explain.ts";
import { describeScenario, printTrace, warnOfUnused } from "./failure.ts";
import { aNumberFrom, checkOptions, createScenario, type Faults, isDemanded, type ModelOptions } from "./options.ts";

/** The options of {@link checkAllStates}. */
export interface CheckAllStatesOptions extends ModelOptions {
  /** The number of processes, at most 16. In practice, a search ends for 3 to 5. @defaultValue 3 */
  readonly nodes?: number;
  /**
   * The fields of a scenario, such as `{ crashes: 1, network: "unordered" }`. Only the claims that you
   * have written are then checked, and no implied ones.
   * @defaultValue for a file, all promised faults; for a model, none
   */
  readonly faults?: Faults;
  /**
   * If no search ends within this many states, the function throws `testing-undecided`.
   * @defaultValue for a file, that of `check`; for a model, 2,000,000 for each search
   */
  readonly maxStates?: number;
  /** The path of an SVG file, into which the trace of a failure is drawn. @defaultValue none */
  readonly diagram?: string;
}

/** The options of {@link checkAllStates} for a file. */
export interface CheckFileOptions extends CheckAllStatesOptions {
  /** Ends the check. Give the signal of your test, so that its timeout does. @defaultValue none */
  readonly signal?: AbortSignal;
}

const rules = { nodes: aNumberFrom(1), maxStates: aNumberFrom(1), diagram: aText };

const aSignal: Rule = [(value) => typeof (value as AbortSignal | null)?.aborted === "boolean", "an AbortSignal"];

/**
 * Decides all that the model in a file promises, as `interregnum check` does: each claim under the faults of its premises,
 * for all terms. With `faults`, it decides the claims that are promised under those.
 *
 * @remarks
 * The check runs in another process, and takes some seconds. Raise the timeout of your test.
 *
 * @param file - such as `new URL("./election.ts", import.meta.url)`
 * @returns the decision, as `check --json` prints it
 * @throws Error with a trace, if a promise is broken. Its `cause` is the decision
 * @throws InputError if the file or an option is wrong, and `testing-undecided` if the result is no pass, as with status 3 of `check`
 */
export function checkAllStates(file: URL | string, options?: CheckFileOptions): Promise<Decision>;
/**
 * Explores every state of a model in one scenario, and decides its claims, also those about infinite runs. It cannot follow
 * terms, so a model with terms needs `epochs` or a bound.
 *
 * @remarks
 * A claim counts only under the faults for which it is promised, unless `claims` names it. The result lists the others
 * in `uncounted`. A promised `sometimes` claim is violated if no state makes it true: give it `under: []` if it need
 * not happen.
 *
 * @returns the decision. It says which claims hold only within the bounds or were not tested, and what was left out
 * @throws Error with a shortest trace, if a claim is violated. Its `cause` is the exploration
 * @throws InputError if the model or an option is wrong, and `testing-undecided` if the result is no pass, as with status 3 of `check`
 */
export function checkAllStates<V extends Vocabulary>(model: Model<V>, options?: CheckAllStatesOptions): Decision;
export function checkAllStates(
  subject: URL | string | Model,
  options: CheckFileOptions = {},
): Decision | Promise<Decision> {
  // A test environment may have a class `URL` of its own.
  const isFile = typeof subject === "string" || typeof (subject as Partial<URL> | null)?.href === "string";
  return isFile ? decideFile(subject as URL | string, options) : decideModel(subject as Model, options);
}

async function decideFile(file: URL | string, options: CheckFileOptions): Promise<Decision> {
  checkOptions(options, { ...rules, signal: aSignal });
  const result = await checkFile(file, options);
  const named = options.claims === undefined ? [] : result.verdicts.filter(({ witnessOf }) => !witnessOf);
  const judgement = judge(result, { countsUnclaimed: true, mustBeTested: named.map(({ claim }) => claim) });
  if (judgement.outcome !== "passed") throw explainResult(result, judgement, { diagram: options.diagram });
  warnOfUnused(result.unused ?? []);
  return result;
}

function decideModel(model: Model, options: CheckAllStatesOptions): Decision {
  const complete = checkModel<Vocabulary>(model, "checkAllStates");
  refuseLostClaims(model, "checkAllStates");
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
  if (judgement.outcome !== "passed")
    throw explainResult(result, judgement, { model: complete, diagram: options.diagram });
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
