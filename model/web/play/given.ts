/** Opens recorded runs, from traces or logs. */

import { type Action, calmScenario, canonical, type Scenario, type Snapshot } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { plainName } from "../../output/text/words.ts";
import type { Opened } from "./address.ts";
import { addChanges, type Game, gameOf, listClaims, type Setting, scenarioWith } from "./game.ts";
import { choicesAt, snapshotAt } from "./moves.ts";
import { initialPlaces } from "./run.ts";

/** A recorded step. */
interface GivenStep {
  readonly action: Action;
  /** The state after it. */
  readonly after?: Pick<Snapshot, "processes">;
  /** The state of the process that took it, if nothing else is known. */
  readonly state?: unknown;
}

/** The places that the steps lead to, without the first place. The list ends before a step that is impossible. */
export function placesAlong(game: Game, from: Place, steps: readonly GivenStep[]): readonly Place[] {
  const places: Place[] = [];
  for (const step of steps) {
    const action = canonical(step.action);
    const moves = choicesAt(game.simulation, places.at(-1) ?? from).flatMap(({ outcomes }) => outcomes);
    const move = moves.find((other) => canonical(other.action) === action && leadsTo(other.after(), step));
    if (move === undefined) break;
    places.push(move.to);
  }
  return places;
}

function leadsTo({ processes }: Snapshot, { action, after, state }: GivenStep): boolean {
  if (after !== undefined) return canonical(processes) === canonical(after.processes);
  if (state === undefined || !("process" in action)) return true;
  return canonical(processes.find(({ process }) => process === action.process)?.state) === canonical(state);
}

/** The initial state of recorded steps; any initial state if theirs is unknown. */
export function startOf(game: Game, { initial }: { readonly initial?: Snapshot | undefined }): Place {
  const all = initialPlaces(game);
  const wanted = canonical(initial?.processes ?? null);
  return all.find((place) => canonical(snapshotAt(game.simulation, place).processes) === wanted) ?? all[0]!;
}

/** A run from files, as the command line passes it to the page. */
export interface GivenRun {
  readonly algorithm: string;
  readonly scenario: Scenario;
  readonly parameters: unknown;
  readonly initial?: Snapshot;
  readonly steps: readonly GivenStep[];
  /** For an infinite run, the number of steps before the part that repeats. */
  readonly repeatsFrom?: number;
  /** The name of the claim that the run violates. */
  readonly claim?: string;
}

/** Opens a run at its start. */
export function openGiven(given: GivenRun): Opened {
  const opened = openRecorded(settingFor(given.algorithm, null, given.scenario, given.parameters), given);
  return { ...opened, claim: listClaims(opened.run.game).find(({ name }) => name === given.claim)?.name ?? null };
}

/** Opens recorded steps in a setting, at their start. */
export function openRecorded(
  setting: Setting,
  { initial, steps, repeatsFrom }: Pick<GivenRun, "initial" | "steps" | "repeatsFrom">,
): Opened {
  const game = gameOf(setting);
  const start = startOf(game, { initial });
  const places = [start, ...placesAlong(game, start, steps)];
  const isWhole = places.length === steps.length + 1;
  const problem = `Step ${places.length} of ${steps.length} is not possible here, so the run ends before it.`;
  const loopFrom = isWhole ? repeatsFrom : undefined;
  return { run: { game, places, begun: 0, at: 0, loopFrom }, claim: null, problem: isWhole ? null : problem };
}

/** The differences between two scenarios, by default from the one without faults. Bounds are left out. */
export function changesIn(scenario: Scenario, from: Scenario = calmScenario): Readonly<Record<string, unknown>> {
  const usual: Readonly<Record<string, unknown>> = { ...from };
  const changed = Object.entries(scenario).filter(([field, value]) => {
    return !["nodes", "bounds"].includes(field) && canonical(value ?? null) !== canonical(usual[field] ?? null);
  });
  return Object.fromEntries(changed);
}

/** The setting for a known scenario. `crisis` is the name of the crisis that it belongs to, if any. */
export function settingFor(
  algorithm: string,
  crisis: string | null,
  scenario: Scenario,
  parameters: unknown = null,
): Setting {
  const setting = { algorithm, faults: crisis === null ? [] : [plainName(crisis)], nodes: scenario.nodes };
  return addChanges(setting, {
    ...changesIn(scenario, scenarioWith(setting)),
    ...(parameters === null ? {} : { parameters }),
  });
}
