/** The terms: the part of the configuration that must be the same in all processes of an election. */
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** The terms that two processes exchange before any messages. */
export interface Terms {
  /** All processes, in ascending order. */
  readonly members: readonly ProcessId[];
  /** The parameters of the algorithm. */
  readonly parameters: unknown;
  /** The latest epoch that the sender knows; `null` if its algorithm has none. */
  readonly epoch: number | null;
  /** How often the sender sends a sign of life, in milliseconds: at least 1. */
  readonly beatMs: number;
  /** The length of the sender's tick in milliseconds. The first two releases do not send it. */
  readonly tickMs?: number;
}

/** The values that must be the same in all processes. */
type Setup = Pick<Terms, "members" | "parameters">;

/** Parses terms from the content of their frame; `null` if they are invalid. */
export function termsOf(content: unknown): Terms | null {
  if (typeof content !== "object" || content === null) return null;
  const { members, parameters = null, epoch, beatMs, tickMs } = content as Partial<Record<keyof Terms, unknown>>;
  const areMembers = Array.isArray(members) && members.every((member) => Number.isSafeInteger(member));
  const isBeat = Number.isSafeInteger(beatMs) && (beatMs as number) >= 1;
  if (!areMembers || !isBeat || !(epoch === null || Number.isSafeInteger(epoch))) return null;
  return {
    members: members as readonly ProcessId[],
    parameters,
    epoch: epoch as number | null,
    beatMs: beatMs as number,
    ...(typeof tickMs === "number" && tickMs > 0 ? { tickMs } : {}),
  };
}

/** The difference between the terms of two processes; `null` if they agree. */
export function difference(ours: Setup, theirs: Setup): "other parameters" | "other members" | null {
  if (canonical(ours.parameters) !== canonical(theirs.parameters)) return "other parameters";
  return canonical(ours.members) === canonical(theirs.members) ? null : "other members";
}

/** JSON with sorted keys, so that equal values have the same text. */
export function canonical(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}
