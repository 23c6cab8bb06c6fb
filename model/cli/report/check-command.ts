import { findCrisis, scenarioOf } from "../../catalogue/crises.ts";
import type { Entry } from "../../catalogue/index.ts";
import { countAssumedRestarts, mustReturn } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import { tickBudgets } from "../../checker/decide/index.ts";
import { calmScenario, canonical, type Scenario, type Verdict } from "../../checker/index.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { linksAsTyped } from "../../output/text/links.ts";
import { quoted } from "../../output/text/shell.ts";
import { plainName } from "../../output/text/words.ts";
import { budgetOptions, fieldOf, scenarioOptions } from "../options/scenario.ts";

/** The command that explores an entry of the matrix, on one line so that it can be copied. */
export function checkCommand(entry: Entry, isForRecovery = false): string {
  const { algorithm, scenario, model, parameters } = entry;
  const crisis = findCrisis(entry.crisis!);
  const usual = {
    ...scenarioOf(crisis, { model, nodes: scenario.nodes, parameters, isForRecovery }),
    nodes: crisis.fields?.nodes ?? calmScenario.nodes,
  };
  // Ticks that depend on the timers are always shown: they differ between protocols.
  const fitted = Object.hasOwn(registry, algorithm) ? ["missedTicks" as const] : tickBudgets;
  const changes = listChanges(scenario, usual, [...(entry.given ?? []), ...fitted.filter((name) => scenario[name])]);
  const symmetry = entry.symmetry === true ? " --symmetry" : "";
  return (
    [`npx interregnum check ${quoted(algorithm)} --crisis ${plainName(crisis.name)}`, ...changes].join(" ") +
    flagsOf(entry) +
    symmetry
  );
}

/** The command that decides whether an entry of the matrix recovers. */
export function recoveryCommand(entry: Entry): string {
  return `${checkCommand(entry, true)} ${writeRecoveryOptions(entry)}`;
}

/** The options that ask whether an entry recovers, with what the matrix assumes there. */
export function writeRecoveryOptions(entry: Entry): string {
  const restarts = countAssumedRestarts(entry);
  const budget = restarts > entry.scenario.restarts ? ` --restarts ${restarts}` : "";
  return `--recovers${mustReturn(entry) ? restartOption : ""}${budget}`;
}

const restartOption = " --fairness returns=weak";

/** What `check` needs to assume the restart that an entry has assumed for a verdict. */
export function writeFairness(entry: Entry, { kind, liveness }: Partial<Verdict>): string {
  const isAssumed = mustReturn(entry) && kind !== "recoverable" && liveness?.fairness?.returns === "weak";
  return isAssumed ? restartOption : "";
}

/**
 * The options that turn one scenario into another, except for bounds.
 *
 * @param given - fields that are shown even if they are equal
 */
export function listChanges(scenario: Scenario, usual: Scenario, given: readonly string[] = []): readonly string[] {
  const options = [...Object.keys(budgetOptions), ...Object.keys(scenarioOptions).filter((name) => name !== "crisis")];
  return options.flatMap((option) => {
    const field = fieldOf(option) as keyof Scenario;
    const [value, before] = [scenario, usual].map((one) => one[field] ?? calmScenario[field] ?? null);
    if (value === null || (canonical(value) === canonical(before) && !given.includes(field))) return [];
    return [`--${option} ${quoted(field === "links" ? linksAsTyped(scenario.links!) : String(value))}`];
  });
}

/** The options of `check` for everything in an entry that is not a default, except network, links and faults. */
export function flagsOf({
  algorithm,
  model: explored,
  parameters,
  relativeEpochs = false,
  scenario,
}: Pick<Entry, "algorithm" | "model" | "parameters" | "relativeEpochs" | "scenario">): string {
  const { model, bounds } = registry[algorithm] ?? { model: explored, bounds: {} };
  const usual = (model.parameters ?? {}) as Readonly<Record<string, unknown>>;
  const set = Object.entries((parameters ?? {}) as Readonly<Record<string, unknown>>)
    .filter(([name, value]) => !Object.hasOwn(usual, name) || canonical(value) !== canonical(usual[name]))
    .map(([name, value]) => ` --set ${quoted(`${name}=${JSON.stringify(value)}`)}`);
  // Relative epochs remove the default bounds.
  const lifted = relativeEpochs ? {} : bounds;
  const bound = [
    ...Object.entries(scenario.bounds).filter(([name, most]) => lifted[name] !== most),
    ...Object.keys(lifted).flatMap((name) => (name in scenario.bounds ? [] : [[name, "none"] as const])),
  ].map(([name, most]) => ` --bound ${quoted(`${name}=${most}`)}`);
  const relative = relativeEpochs ? " --relative-epochs" : "";
  return [...set, ...bound, relative].join("");
}

/** The option that selects a claim in a command for this entry. That command also loads the user's own claims. */
export function selectClaim({ model, own }: Pick<Entry, "model" | "own">, claim: string): string {
  return writeClaimOption(claim, [...model.claims, ...(own?.claims ?? [])]);
}
