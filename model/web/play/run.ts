/** A run: the steps that were taken, and the current position. */

import type { Snapshot, Trace } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { type Choose, choosingBy } from "../../checker/util/random.ts";
import { type Game, gameOf, type Setting } from "./game.ts";
import { type Choice, choicesAt, snapshotAt } from "./moves.ts";
import { isSettled, leadersIn, mostSpread, ordinaryMove } from "./ordinary.ts";
import type { Headline } from "./words.ts";

/** A run of a game. */
export interface Run {
  readonly game: Game;
  /** The places of the run, starting with the initial state. */
  readonly places: readonly Place[];
  /** The number of steps before the player's first one. These steps are the first election. */
  readonly begun: number;
  /** The number of steps before the current state. */
  readonly at: number;
  /** For an infinite run, the number of steps before those that can repeat forever. */
  readonly loopFrom?: number | undefined;
}

/** A run that was prepared for the user. */
export interface Tour {
  readonly places: readonly Place[];
  /** The headline at its last step, and the explanation. */
  readonly ending: Ending;
  /** The first step in which a bug makes a difference. */
  readonly marked?: number;
}

/** The headline at the end of a run, and what led there. */
export interface Ending extends Headline {
  readonly why: string;
  /** How the algorithm gets into such states in any run. */
  readonly inGeneral?: string;
}

/** The most steps without a fault that are taken at once. */
const mostOrdinary = 80;

/** The current place. */
export function placeOf({ places, at }: Run): Place {
  return places[at]!;
}

/** The current state as values of the protocol. */
export function snapshotIn(run: Run): Snapshot {
  return snapshotAt(run.game.simulation, placeOf(run));
}

/** The names of the claims that the current state, or the step to it, violates. */
export function listViolatedIn(run: Run): readonly string[] {
  const { simulation } = run.game;
  const bits = simulation.violatedAt(placeOf(run));
  return simulation.claims.filter((_, number) => (bits & (1 << number)) !== 0).map(({ name }) => name);
}

/** All possible next steps. */
export function choicesIn(run: Run): readonly Choice[] {
  return choicesAt(run.game.simulation, placeOf(run));
}

/** All steps, including those after the current state. */
export function traceIn({ game, places }: Run): Trace {
  return game.simulation.trace(places.at(-1)!);
}

/**
 * Starts after the first election if the possible faults can cause another one. Otherwise starts with the initial
 * state, because only the first election can fail.
 */
export function begin(setting: Setting): Run {
  const run = beginAtStart(setting);
  const { game, places } = run;
  const { crashes, partitions, missedTicks, extraTicks } = game.scenario;
  if (crashes + partitions + missedTicks + extraTicks === 0) return run;
  const elected = ordinarySteps(game, places, (place) => isSettled(snapshotAt(game.simulation, place)));
  const last = elected.length - 1;
  return isSettled(snapshotAt(game.simulation, elected[last]!))
    ? { game, places: elected, begun: last, at: last }
    : run;
}

/** Starts with the initial state in which timers differ most. */
export function beginAtStart(setting: Setting): Run {
  const game = gameOf(setting);
  const first = initialPlaces(game).map((to) => ({ to, after: () => snapshotAt(game.simulation, to) }));
  return { game, places: [mostSpread(first).to], begun: 0, at: 0 };
}

/** Takes steps from the current state. Later steps of the run are removed. */
export function take(run: Run, ...steps: readonly Place[]): Run {
  const places = [...run.places.slice(0, run.at + 1), ...steps];
  return { game: run.game, places, begun: Math.min(run.begun, run.at), at: run.at + steps.length };
}

/**
 * The next steps without faults. They end at an important change, such as another leader or none, or if a state
 * repeats.
 */
export function ordinaryFrom({ game, places, at }: Run): readonly Place[] {
  const here = places.slice(0, at + 1);
  const start = here.at(-1)!;
  const looks = ({ processes }: Snapshot): string => processes.map(({ leadership }) => leadership.leader).join();
  const before = snapshotAt(game.simulation, start);
  const seen = new Set<string>();
  const all = ordinarySteps(
    game,
    here,
    (place) => {
      const isRepeated = seen.has(place.state.join());
      seen.add(place.state.join());
      if (place === start) return false;
      const now = snapshotAt(game.simulation, place);
      const leaders = leadersIn(now).length;
      if (isRepeated || leaders > 1 || (leaders === 0 && leadersIn(before).length > 0)) return true;
      return looks(now) !== looks(before) && isSettled(now);
    },
    choosingBy(at),
  );
  return all.slice(here.length);
}

/** Adds steps without faults to some places, until `isEnough` returns true. */
export function ordinarySteps(
  game: Game,
  from: readonly Place[],
  isEnough: (place: Place) => boolean,
  choose?: Choose,
): readonly Place[] {
  const places = [...from];
  while (places.length - from.length < mostOrdinary && !isEnough(places.at(-1)!)) {
    const place = places.at(-1)!;
    const move = ordinaryMove(choicesAt(game.simulation, place), place, choose);
    if (move === null) break;
    places.push(move.to);
  }
  return places;
}

/** The initial states. Their order depends only on the states. */
export function initialPlaces({ simulation }: Game): readonly Place[] {
  const all = simulation
    .initial(mostInitial)
    .map((place) => ({ place, key: JSON.stringify(snapshotAt(simulation, place)) }));
  return all.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ place }) => place);
}

/** The most initial states that are used. A few processes with random timers have a hundred. */
const mostInitial = 1000;
