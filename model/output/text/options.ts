/** Prints a scenario as options. */
import { calmScenario, type Scenario } from "../../checker/index.ts";
import { hasFailingLinks } from "../../checker/semantics/cuts.ts";
import { linksAsTyped } from "./links.ts";

/** The option that sets a field of a scenario, such as `missed-ticks` for `missedTicks`. */
export function optionOf(field: string): string {
  return field.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** The options for a scenario. They name its faults or that it has none, since a plain `check` tries all promised ones. */
export function scenarioAsTyped(scenario: Scenario): readonly string[] {
  const { bounds, links, failingLinks: _, ...fields } = scenario;
  // Failing links have no option of their own. Their crisis allows one of them.
  const crisis = hasFailingLinks(scenario) ? ["--crisis failing-link"] : [];
  const usual: Scenario = hasFailingLinks(scenario) ? { ...calmScenario, partitions: 1 } : calmScenario;
  const options = Object.entries(fields)
    .filter(([name, value]) => usual[name as keyof Scenario] !== value)
    .map(([name, value]) => `--${optionOf(name)} ${value}`);
  const linked = links === null ? [] : [`--links ${linksAsTyped(links)}`];
  const named = [...crisis, ...options, ...linked];
  const isCalm = named.every((option) => /^--(nodes|requests) /.test(option));
  const limits = Object.entries(bounds).map(([name, most]) => `--bound ${name}=${most}`);
  return [...(isCalm ? ["--crisis calm"] : []), ...named, ...limits];
}
