/** The command for the current game. */
import { scenarioAsTyped } from "../../output/text/options.ts";
import { fitSetting, type Game, isSameSetting } from "../play/game.ts";

/**
 * The command that explores a setting from its initial states.
 *
 * @param question - the option that selects what to decide
 */
export function commandFor({ setting, algorithm, scenario }: Game, question: string): string {
  const { faults, nodes, changes } = setting;
  const size = nodes === 3 ? [] : [`--nodes ${nodes}`];
  const isCrisis = faults.length === 1 && isSameSetting(setting, fitSetting(setting.algorithm, faults, nodes));
  const options = isCrisis ? [`--crisis ${faults[0]}`, ...size] : scenarioAsTyped(scenario);
  const set = Object.entries((changes?.["parameters"] ?? {}) as object).map(
    ([name, value]) => `--set '${name}=${JSON.stringify(value)}'`,
  );
  return ["npx interregnum check", algorithm.file ?? setting.algorithm, ...options, ...set, question].join(" ");
}
