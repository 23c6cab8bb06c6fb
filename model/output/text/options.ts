/** Prints a scenario as options. */
import { calmScenario, type Scenario } from "../../checker/index.ts";
import { linksAsTyped } from "./links.ts";

/** The option that sets a field of a scenario, such as `missed-ticks` for `missedTicks`. */
export function optionOf(field: string): string {
  return field.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** The options for all differences between a scenario and the calm one. */
export function scenarioAsTyped({ bounds, links, ...scenario }: Scenario): readonly string[] {
  const options = Object.entries(scenario)
    .filter(([name, value]) => calmScenario[name as keyof Scenario] !== value)
    .map(([name, value]) => `--${optionOf(name)} ${value}`);
  const linked = links === null ? [] : [`--links ${linksAsTyped(links)}`];
  return [...options, ...linked, ...Object.entries(bounds).map(([name, most]) => `--bound ${name}=${most}`)];
}
