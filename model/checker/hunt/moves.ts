/** A move says what happens in one step of a run. It keeps its meaning when earlier moves are left out. */
import type { Cut } from "../semantics/cuts.ts";
import type { BudgetName } from "../semantics/scenario.ts";

/** The moves in which a process calls its reducer. */
export type StepType = "start" | "deliver" | "duplicate" | "timeout" | "request" | "restart" | "amnesia";

export type TickType = "tick" | "missedTick" | "extraTick" | "lateTick";

/** A `loss` needs a budget. A `drop` needs none, since the receiver is down or the link is cut. */
export type MoveType = StepType | TickType | "loss" | "drop" | "crash" | "lostWrite" | "cut" | "heal";

/** A message in flight. */
export interface Packet {
  /** The positions of the sender and of the receiver. */
  readonly from: number;
  readonly to: number;
  /** How many messages have got in flight before it in its run. */
  readonly serial: number;
  readonly message: unknown;
  /** Its canonical text, if the network keeps equal messages only once. */
  readonly key: string | undefined;
  /** How likely it is to arrive next. The driver sets it. */
  pace: { weight: number } | undefined;
}

export interface Move {
  readonly type: MoveType;
  /** The position of the process that acts, or whose clock errs; -1 if there is none. */
  readonly position: number;
  readonly packet?: Packet | undefined;
  /** The name of a timer, a request, or a cut. */
  readonly content?: unknown;
  /** Chooses the durations of the timers that the step sets. With 0, all are as short as possible. */
  readonly draw?: number | undefined;
  /** Set if the process crashes within the step: the number of messages that it sends before. */
  readonly torn?: number | undefined;
}

/** The budget that each kind of move needs. */
export const budgetOfMove: Readonly<Partial<Record<MoveType, BudgetName>>> = {
  duplicate: "duplicates",
  request: "requests",
  restart: "restarts",
  amnesia: "amnesia",
  missedTick: "missedTicks",
  extraTick: "extraTicks",
  lateTick: "lateTicks",
  loss: "losses",
  crash: "crashes",
  lostWrite: "lostWrites",
  cut: "partitions",
};

/** Whether a move is a fault or a request. */
export function isFault({ type, torn }: Move): boolean {
  return torn !== undefined || type in budgetOfMove;
}

/** Whether a cut stops the messages from one position to another. */
export function isCutOff(
  { sides: [first, second], failing }: Pick<Cut, "sides" | "failing">,
  from: number,
  to: number,
): boolean {
  if (first.includes(from) && second.includes(to)) return true;
  return failing !== "one way" && second.includes(from) && first.includes(to);
}
