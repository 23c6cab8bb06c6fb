/** Runs for the pages on algorithms, each with its address in the explorer, where it can be played. */

import { changed } from "../../../model/catalogue/entry.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { calmScenario, canonical, explore, type Trace } from "../../../model/checker/index.ts";
import type { TraceFile } from "../../../model/output/trace/file.ts";
import { addressOf } from "../../../model/web/play/address.ts";
import { openGiven } from "../../../model/web/play/given.ts";
import { isSettled } from "../../../model/web/play/ordinary.ts";
import { beginAtStart, ordinarySteps } from "../../../model/web/play/run.ts";
import { sometimes } from "../../../spec/claim.ts";
import { leads } from "../../../spec/world.ts";

/** A run, and its address in the explorer. */
export interface PlayedRun {
  readonly trace: Trace;
  readonly address: string;
}

/** An election of three processes: messages arrive in turn, until one process leads and all others follow it. */
export function successfulElection(algorithm: string): PlayedRun {
  const run = beginAtStart({ algorithm, faults: [], nodes: 3 });
  const { simulation } = run.game;
  const isOver = (place: (typeof run.places)[number]): boolean => isSettled(simulation.snapshot(place));
  const places = ordinarySteps(run.game, run.places, isOver);
  const last = places.at(-1)!;
  return isOver(last)
    ? { trace: simulation.trace(last), address: addressOf({ ...run, places }) }
    : shortestElection(algorithm);
}

/** For an algorithm that needs luck: a shortest run to such a state. */
function shortestElection(algorithm: string): PlayedRun {
  const { model, bounds } = registry[algorithm]!;
  const allFollow = sometimes("all follow one leader", ({ processes }) => {
    const [leader, ...others] = processes.filter(leads);
    return (
      leader !== undefined && others.length === 0 && processes.every(({ leadership }) => leadership.leader !== null)
    );
  });
  const scenario = { ...calmScenario, bounds };
  const { verdicts, parameters } = explore(changed(model, { claims: [allFollow] }), scenario, { examples: true });
  const trace = verdicts[0]?.trace;
  if (trace === undefined) throw new Error(`${algorithm} elects nobody whom all others follow`);
  return playable({ model: algorithm, scenario, parameters, trace });
}

/** A trace of a built-in algorithm, with its address. */
export function playable(file: Pick<TraceFile, "model" | "scenario" | "parameters" | "trace">): PlayedRun {
  const { model: algorithm, scenario, trace } = file;
  const isUsual = canonical(file.parameters ?? null) === canonical(registry[algorithm]!.model.parameters ?? null);
  const parameters = isUsual ? null : file.parameters;
  const { run, problem } = openGiven({ algorithm, scenario, parameters, initial: trace.initial, steps: trace.steps });
  if (problem !== null) throw new Error(`${algorithm}: ${problem}`);
  return { trace, address: addressOf(run).replace(/\/\{\}$/, "") };
}
