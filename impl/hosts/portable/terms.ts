/** The terms: the part of the configuration that must be the same in all processes of an election. */
import { writeSorted } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { isSameOrder } from "../one-order.ts";
import { type Introduction, isIntroduction } from "../voters/introduction.ts";

/** The terms that two processes exchange before any messages. */
export interface Terms {
  /** All processes, in ascending order. */
  readonly members: readonly ProcessId[];
  /** The parameters of the algorithm, without most defaults: see `stateParameters`. */
  readonly parameters: unknown;
  /** With a fixed list, the parameters with all defaults. If both ends send these, only these are compared. */
  readonly allParameters?: unknown;
  /** The latest epoch that the sender knows; `null` if its algorithm has none. */
  readonly epoch: number | null;
  /** How often the sender sends a sign of life, in milliseconds: at least 1. */
  readonly beatMs: number;
  /** The length of the sender's tick in milliseconds. */
  readonly tickMs: number;
  /** The processes as the sender has listed them, if that matters: see `order.ts`. */
  readonly order?: readonly ProcessId[];
  /** The highest epoch that has had a leader, if the algorithm needs it: see `HostNeed`. */
  readonly highestEpoch?: number;
  /** With a fixed list, the floor of the sender: see `../skips.ts`. */
  readonly floor?: number | null;
  /** Tells two programs apart that have the same number and the same incarnation. */
  readonly token?: string;
  /** Present if the sender agrees on the voters with the others. Its `members` then need not be the same. */
  readonly introduction?: Introduction;
}

/** The part of the terms that the membership decides. */
export type MembershipTerms = Omit<Terms, "beatMs" | "tickMs">;

/** The values that must be the same in all processes. */
type Setup = Pick<Terms, "members" | "parameters" | "allParameters" | "order">;

/** Parses terms from the content of their frame; `null` if they are invalid. */
export function termsOf(content: unknown): Terms | null {
  if (typeof content !== "object" || content === null) return null;
  const given = content as Partial<Record<keyof Terms, unknown>>;
  const {
    members,
    parameters = null,
    allParameters,
    epoch,
    beatMs,
    tickMs,
    order,
    highestEpoch,
    floor,
    token,
    introduction,
  } = given;
  if (introduction !== undefined && !isIntroduction(introduction)) return null;
  const isBeat = Number.isSafeInteger(beatMs) && (beatMs as number) >= 1;
  const isTick = typeof tickMs === "number" && tickMs > 0;
  if (!isList(members) || !isBeat || !isTick || !(epoch === null || Number.isSafeInteger(epoch))) return null;
  return {
    members,
    parameters,
    ...(allParameters === undefined ? {} : { allParameters }),
    epoch: epoch as number | null,
    beatMs: beatMs as number,
    tickMs,
    ...(isList(order) ? { order } : {}),
    ...(Number.isSafeInteger(highestEpoch) ? { highestEpoch: highestEpoch as number } : {}),
    ...(floor === null || Number.isSafeInteger(floor) ? { floor: floor as number | null } : {}),
    ...(typeof token === "string" ? { token } : {}),
    ...(introduction && { introduction }),
  };
}

function isList(value: unknown): value is readonly ProcessId[] {
  return Array.isArray(value) && value.every((member) => Number.isSafeInteger(member));
}

/** The difference between the terms of two processes; `null` if they agree. */
export function difference(ours: Setup, theirs: Setup): "other parameters" | "other members" | "other order" | null {
  const compared =
    ours.allParameters === undefined || theirs.allParameters === undefined ? "parameters" : "allParameters";
  if (writeSorted(ours[compared]) !== writeSorted(theirs[compared])) return "other parameters";
  if (writeSorted(ours.members) !== writeSorted(theirs.members)) return "other members";
  if (ours.order === undefined || theirs.order === undefined) return null;
  return isSameOrder(ours.order, theirs.order) ? null : "other order";
}
