/** The options of the tests of reducers. */

import type { Claim } from "../../spec/claim.ts";
import { isClaimed } from "../../spec/claim.ts";
import type { Circumstances } from "../../spec/crisis.ts";
import type { Scenario } from "../../spec/scenario.ts";
import { budgetNames, calmScenario } from "../checker/semantics/scenario.ts";
import { InputError, shown } from "../checker/util/errors.ts";
import { checkRules, type Rule, type Rules } from "../output/text/option-rules.ts";
import { insteadOf } from "../output/text/words.ts";

/** What can go wrong: the fields of a scenario. A number is the most times that its fault happens in a run. */
export type Faults = Partial<Omit<Scenario, "nodes" | "bounds">>;

/** The options that all tests of reducers have. */
export interface ModelOptions {
  /** Limits on the measures of the model, such as `{ term: 2 }`. No step leads beyond them. @defaultValue none */
  readonly bounds?: Readonly<Record<string, number>>;
  /** The parameters of the protocol. @defaultValue those of the model */
  readonly parameters?: unknown;
  /**
   * The names of the claims that must hold, whatever their premises in `under` are.
   * @defaultValue each claim that is promised under these faults
   */
  readonly claims?: readonly string[];
}

const isRecord = (value: unknown): boolean => typeof value === "object" && value !== null && !Array.isArray(value);
export const anything: Rule = [() => true, "anything"];

export function aNumberFrom(least: number): Rule {
  return [(value) => Number.isSafeInteger(value) && Number(value) >= least, `a whole number from ${least}`];
}

const commonRules: Rules = {
  faults: [isRecord, "an object such as { crashes: 1 }"],
  bounds: [isRecord, "an object such as { term: 2 }"],
  parameters: anything,
  claims: [(value) => Array.isArray(value) && value.length > 0, "an array with names of claims"],
};

const faultNames = [...budgetNames, "network", "timing", "start", "links", "crashing", "cutMessages", "failingLinks"];

/**
 * Checks the common options and those with `ownRules`. The explorer checks the values of faults and bounds.
 *
 * @throws InputError `testing-option`
 */
export function checkOptions(options: { readonly faults?: Faults }, ownRules: Rules): void {
  const refuse = (message: string): never => {
    throw new InputError("testing-option", message);
  };
  if (!isRecord(options)) refuse(`the options are ${shown(options)}\nGive an object, or leave them out.`);
  for (const [name, value] of Object.entries(options)) {
    if (faultNames.includes(name)) refuse(`${name} is no option\nWrite faults: { ${name}: ${shown(value)} }.`);
  }
  checkRules(options, { ...ownRules, ...commonRules }, refuse);
  for (const name of Object.keys(options.faults ?? {})) {
    if (!faultNames.includes(name)) refuse(`there is no fault ${name}\n${insteadOf(name, faultNames, "faults")}`);
  }
}

export function createScenario(nodes: number, faults: Faults, bounds: Scenario["bounds"]): Scenario {
  const defined = Object.entries(faults).filter(([, value]) => value !== undefined);
  return { ...calmScenario, ...Object.fromEntries(defined), nodes, bounds };
}

/** Whether a claim must hold under some faults. */
export function isDemanded(claim: Claim, faults: Circumstances, names: readonly string[] | undefined): boolean {
  return names === undefined ? isClaimed(claim, faults) : names.includes(claim.name);
}
