/** The recorded runs that the map and the museum open, and the answers with which they end. */
import { oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import { canonical, type Snapshot } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import type { MapCell } from "../../matrix/map.ts";
import type { Exhibit } from "../../museum/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { counted } from "../../output/text/words.ts";
import { codesOf, type Opened, open, placesOf } from "./address.ts";
import { tellDifference, tellWayOut } from "./difference.ts";
import { endCell, type Showing } from "./ending.ts";
import { versionsOf } from "./exhibited.ts";
import { type Game, gameOf } from "./game.ts";
import { choicesAt, type Move, snapshotAt } from "./moves.ts";
import type { Ending, Run } from "./run.ts";

/** An entry of `tours.json`. */
export interface Recorded {
  readonly address: string;
  readonly loopFrom: number | null;
}

/** What a cell has runs for. It opens the first. */
export function listShowings({ safety, recovery, recovers }: MapCell): readonly Showing[] {
  if (safety === "not tested") return ["nobody"];
  const upper = (["two", "fenced"] as const).filter((word) => safety.startsWith(word));
  const loop = recovers[oneLeadsAgainAndAgain().name] === "violated" ? "loops" : "returns";
  const lower =
    recovery === "recovers" || recovery === "undecided" ? [] : ([recovery === "loops" ? loop : recovery] as const);
  return upper.length + lower.length === 0 ? ["example"] : [...upper, ...lower];
}

/** Opens a run of the map at its start. */
export function openCell({ address, loopFrom }: Recorded, showing: Showing): Opened {
  const opened = open(address);
  const run = { ...opened.run, begun: 0, at: 0, loopFrom: loopFrom ?? undefined };
  return { run, claim: null, problem: opened.problem, tour: { places: run.places, ending: endCell(run, showing) } };
}

/** Opens an exhibit at its start. The mended version takes the same steps, as far as it can. */
export function openExhibit(
  { path, claim, story }: Pick<Exhibit, "claim" | "story"> & { readonly path: string },
  recorded: Recorded,
  isBuggy: boolean,
): Opened {
  const { run: buggy, problem } = open(recorded.address);
  const game = gameOf({ ...buggy.game.setting, algorithm: versionsOf(path).mended });
  const mended: Run = { game, places: retakeSteps(buggy, game), begun: 0, at: 0 };
  const describe = ({ game: { simulation }, places }: Run, step: number): string => {
    const place = places[step];
    return canonical(place === undefined ? null : snapshotAt(simulation, place).processes);
  };
  const marked = buggy.places.findIndex((_, step) => describe(buggy, step) !== describe(mended, step));
  const violated = game.simulation.claims.find((one) => one.name === claim)!;
  const quoted = `“${nameClaim(violated)}”`;
  const ending: Ending = isBuggy
    ? { mood: "two", title: `The bug violates ${quoted}.`, text: `The claim: ${violated.words}`, why: story[0]! }
    : endFixed(buggy, mended, marked, quoted);
  const run = isBuggy ? { ...buggy, begun: 0, at: 0, loopFrom: recorded.loopFrom ?? buggy.loopFrom } : mended;
  return { run, claim, problem, tour: { places: run.places, ending, marked } };
}

/** @param marked - the first step at which the runs differ, or -1 */
function endFixed(buggy: Run, mended: Run, marked: number, claim: string): Ending {
  const steps = counted(buggy.places.length - 1, "step");
  if (marked === -1) {
    const title = "With the fix, these steps need not repeat.";
    const why = tellWayOut(buggy, mended) ?? "The fix changes no state of this run.";
    return { mood: "calm", title, text: `The fixed code can take the same ${steps}, and others.`, why };
  }
  const text =
    mended.places.length === buggy.places.length
      ? `These are the same ${steps}, with a different result.`
      : `Step ${mended.places.length} of the run with the bug cannot happen any more.`;
  return {
    mood: "calm",
    title: `With the fix, this run satisfies ${claim}.`,
    text,
    why: tellDifference(buggy, mended, marked),
  };
}

/** The same steps in another game, up to the first that is impossible. A message may have another content. */
function retakeSteps(run: Run, game: Game): readonly Place[] {
  const [start, ...codes] = codesOf(run);
  const places = [...placesOf(game, [start!])];
  for (const [i, code] of codes.entries()) {
    const model = run.places[i + 1]!;
    const timersOf = ({ processes }: Snapshot): string => canonical(processes.map(({ timers }) => timers));
    const score = ({ action, after }: Move): number =>
      2 * Number(canonical(action) === canonical(model.from!.taken.action)) +
      Number(timersOf(after()) === timersOf(snapshotAt(run.game.simulation, model)));
    const [move] = choicesAt(game.simulation, places.at(-1)!)
      .flatMap(({ outcomes }) => outcomes)
      .filter((other) => other.code.split("_")[0] === code.split("_")[0])
      .filter(({ action }) => action.type !== "timeout" || canonical(action) === canonical(model.from!.taken.action))
      .sort((a, b) => score(b) - score(a));
    if (move === undefined) break;
    places.push(move.to);
  }
  return places;
}
