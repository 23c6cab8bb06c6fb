/** Makes example runs for claims that hold. */
import type { Place } from "../../checker/explore/simulation.ts";
import type { Action } from "../../checker/index.ts";
import type { Setting } from "./game.ts";
import { type Choice, choicesAt, snapshotAt } from "./moves.ts";
import { isSettled, leadersIn } from "./ordinary.ts";
import { beginAtStart, ordinaryFrom, ordinarySteps, type Run } from "./run.ts";

/** An example of a claim that holds: an election, a fault, and the steps after it. The run is shown from its start. */
export function exampleOf(setting: Setting): Run {
  const start = beginAtStart(setting);
  const { game } = start;
  const places = [...start.places];
  const goOn = (isEnough: (place: Place) => boolean): void => {
    places.push(...ordinarySteps(game, places, isEnough).slice(places.length));
  };
  const choices = (): readonly Choice[] => choicesAt(game.simulation, places.at(-1)!);
  const isCalm = (place: Place): boolean => isSettled(snapshotAt(game.simulation, place));
  const canFail = (place: Place): boolean => choicesAt(game.simulation, place).some(({ kind }) => kind === "fault");
  const { crashes, partitions, missedTicks, extraTicks } = game.scenario;
  // Faults that only affect messages must happen during the election.
  const isLater = crashes + partitions + missedTicks + extraTicks > 0;
  goOn((place) => isCalm(place) || (!isLater && canFail(place)));
  const [leader] = leadersIn(snapshotAt(game.simulation, places.at(-1)!));
  const faults = choices().filter(({ kind }) => kind === "fault");
  const fault = faults.find(({ action }) => concerns(action, leader)) ?? faults[0];
  if (fault !== undefined) places.push(fault.outcomes[0]!.to);
  for (const _ of ["after the fault", "after the repair"]) {
    const run = { game, places, begun: 0, at: places.length - 1 };
    places.push(...ordinaryFrom(run));
    const repair = choices().find(({ kind }) => kind === "repair");
    if (repair !== undefined) places.push(repair.outcomes[0]!.to);
  }
  return { game, places, begun: 0, at: 0 };
}

/** Whether a fault affects only this process. */
function concerns(action: Action, process: number | undefined): boolean {
  if (action.type === "cut") return action.sides.some((side) => side.length === 1 && side[0] === process);
  return "process" in action && action.process === process;
}
