/** The command for the current game. */
import { scenarioAsTyped } from "../../output/text/options.ts";
import type { Game } from "../play/game.ts";

/**
 * The command that explores a setting from its initial states.
 *
 * @param question - the option that selects what to decide
 */
export function commandFor({ setting, algorithm, scenario }: Game, question: string): string {
  const { faults, nodes, changes } = setting;
  const size = nodes === 3 ? [] : [`--nodes ${nodes}`];
  // The command line fits a pause to the timers of the algorithm, and spares its store.
  const isFitted = scenario.missedTicks > 0 || (algorithm.model.store !== undefined && faults[0] === "leader-crash");
  const isCrisis = faults.length === 1 && changes === undefined && !isFitted;
  const options = isCrisis ? [`--crisis ${faults[0]}`, ...size] : scenarioAsTyped(scenario);
  const set = Object.entries((changes?.["parameters"] ?? {}) as object).map(
    ([name, value]) => `--set '${name}=${JSON.stringify(value)}'`,
  );
  const name = algorithm.family === undefined ? "./FILE" : setting.algorithm;
  return ["npx interregnum check", name, ...options, ...set, question].join(" ");
}
