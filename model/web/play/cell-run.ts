import { canonical } from "../../checker/index.ts";
import type { CellRun } from "../../matrix/own-row.ts";
import { addressOf } from "./address.ts";
import { algorithms, listClaims } from "./game.ts";
import { openRecorded, settingFor } from "./given.ts";

/** The address at which the counterexample of a cell has ended. Without one, it opens the cell's initial state. */
export function addressOfCellRun(algorithm: string, { crisis, scenario, parameters, claim, trace }: CellRun): string {
  const isUsual = canonical(parameters ?? null) === canonical(algorithms[algorithm]!.model.parameters ?? null);
  const setting = settingFor(algorithm, crisis, scenario, isUsual ? null : parameters);
  const { run, problem } = openRecorded(setting, trace ?? { steps: [] });
  const isShown = trace !== undefined && problem === null && listClaims(run.game).some(({ name }) => name === claim);
  return addressOf({ ...run, at: run.places.length - 1 }, isShown ? claim : null);
}
