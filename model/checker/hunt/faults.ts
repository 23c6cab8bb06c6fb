/** The details of a random fault: which links a cut stops, and how long a clock errs. */
import { listCuts } from "../semantics/cuts.ts";
import { type BudgetName, budgetIn } from "../semantics/scenario.ts";
import type { Dice } from "./dice.ts";
import type { TickType } from "./moves.ts";
import type { Run } from "./run.ts";

/** Several faulty ticks in a row, with one victim. */
export interface Spell {
  readonly type: TickType;
  readonly victim: number;
  /** Which messages are late. */
  readonly holds: "from it" | "to it" | "all";
  ticks: number;
}

/** Whether a process would do nothing on a request. */
export function isIgnored({ setting, watch }: Run, position: number, request: unknown): boolean {
  const { cluster, state } = watch.views[position]!;
  try {
    const answer = setting.model.protocol.step(cluster, state, { type: "request", request });
    return answer.length === 1 && answer[0] === state;
  } catch {
    // The move itself reports the exception.
    return false;
  }
}

/** Mostly cuts off the victim, alone or with others. */
export function drawCut({ scenario }: Run, victim: number, dice: Dice): Run["cut"] {
  if (scenario.failingLinks === true) return dice.pick(listCuts(scenario));
  const others = Array.from({ length: scenario.nodes }, (_, i) => i).filter((position) => position !== victim);
  const count = dice.pick([0, dice.below(others.length), (others.length - 1) >> 1]);
  const side = [victim, ...Array.from({ length: count }, () => others.splice(dice.below(others.length), 1)[0]!)];
  side.sort((a, b) => a - b);
  // A partition has the first process on its first side.
  return { sides: side[0] === 0 ? [side, others] : [others, side] };
}

export function drawSpell(run: Run, fault: BudgetName, victim: number, dice: Dice): Spell {
  const left = budgetIn(run.scenario, fault) - run.used[fault];
  const type = fault.slice(0, -1) as TickType;
  // A fast clock harms most in a rival of the leader.
  const chosen = type === "extraTick" && dice.chance(0.7) ? dice.below(run.nodes.length) : victim;
  const holds = dice.pick(["from it", "to it", "all"] as const);
  return { type, victim: chosen, holds, ticks: dice.chance(0.6) ? left : 1 + dice.below(left) };
}
