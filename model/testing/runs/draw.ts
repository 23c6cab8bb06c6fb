/** Draws a random run with the hunt's driver, and lets a stepper take it again by the checker's own semantics. */
import { leads } from "../../../spec/world.ts";
import { Dice } from "../../checker/hunt/dice.ts";
import { beginRun, Driver } from "../../checker/hunt/drive.ts";
import type { Move as DrawnMove } from "../../checker/hunt/moves.ts";
import type { Run as DrawnRun } from "../../checker/hunt/run.ts";
import type { Setting } from "../../checker/hunt/setting.ts";
import { canonical, NotPlain } from "../../checker/util/canonical-json.ts";
import type { Choose } from "../../checker/util/random.ts";
import type { LocalType, Move } from "./moves.ts";
import { performExactly } from "./script.ts";
import type { Stage, Stepper } from "./stepper.ts";

export type { DrawnRun };

/**
 * A run that has called the reducer directly. It is fast, but has not checked the contract.
 *
 * @param steps - the most steps. By default, a third of the runs have 300, or 20 for each process, and up to 2n² while
 * nobody has led. The others have 12 for each process, since many bugs need a rare order in the first election
 */
export function drawRun(setting: Setting, choose: Choose, steps?: number): DrawnRun {
  const { nodes } = setting.scenario;
  const fixed = steps ?? (choose(3) > 0 ? 12 * nodes : undefined);
  const usual = fixed ?? Math.max(300, 20 * nodes);
  let most = fixed ?? Math.max(usual, 2 * nodes ** 2);
  const dice = new Dice(choose);
  const run = beginRun(setting, dice);
  const driver = new Driver(run, dice, usual);
  while (run.moves.length < most && driver.step()) if (most > usual && run.watch.views.some(leads)) most = usual;
  return run;
}

/** Takes a run again, with all checks of the contract. */
export function checkRun(stage: Stage, { scenario, beginning, team, moves }: DrawnRun): Stepper {
  const states = team.beginnings.length > 1 ? [beginning.states] : [];
  const choices = [beginning.team, ...states, ...beginning.draws];
  return performExactly(stage, { scenario, beginning: choices, moves: moves.map(translateMove) });
}

function translateMove(move: DrawnMove): Move {
  const { type, position, packet, torn, draw = 0 } = move;
  const from = packet?.from ?? -1;
  if (torn !== undefined)
    return { type: "tornStep", position, from, content: `${type} ${identify(move)}`, outcome: torn };
  switch (type) {
    case "cut":
      return { type, position, side: (move.content as NonNullable<DrawnRun["cut"]>).sides[1] };
    case "heal":
    case "tick":
    case "missedTick":
    case "extraTick":
    case "lateTick":
      return { type, position };
    default: {
      const isFree = type === "start" || type === "deliver" || type === "drop" || type === "timeout";
      const local: LocalType = isFree ? "step" : type;
      return { type: local, position, from, content: identify(move), outcome: draw };
    }
  }
}

/** The same text as `identifyAction` gives. */
function identify({ type, packet, content }: DrawnMove): string {
  if (type === "timeout") return `timer ${content}`;
  if (type === "request") return canonical(content);
  try {
    return packet === undefined ? type : canonical(packet.message);
  } catch (error) {
    // The stepper refuses the step that sends such a message, and does not get here.
    if (error instanceof NotPlain) return type;
    throw error;
  }
}
