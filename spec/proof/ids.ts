/** Generates the ids of clusters and the lengths of logs as they are in production. */
import type { ProcessId } from "../vocabulary.ts";
import type { Dice } from "./link.ts";

type Choose = Dice["choose"];

/** The ids 1 to n, small ids with gaps, ids of different lengths, and the ids that a host computes from names. */
export const kindsOfIds = ["plain", "gaps", "lengths", "names"] as const;

export type KindOfIds = (typeof kindsOfIds)[number];

/** A host turns a name into a number from 2 ** 47 to 2 ** 48, which has 15 digits. */
const firstOfNames = 2 ** 47;

/** Each function draws another id for a cluster that has these. It may draw one of them again. */
const draws: Readonly<Record<KindOfIds, (ids: readonly ProcessId[], choose: Choose) => ProcessId>> = {
  plain: (ids) => ids.length + 1,
  gaps: drawAfterGap,
  lengths: drawOfAnyLength,
  names: drawOfName,
};

/** The ids of a cluster. Only plain ids are sorted, since a host keeps names in the order in which they were listed. */
export function generateIds(size: number, kind: KindOfIds, choose: Choose): readonly ProcessId[] {
  const ids: ProcessId[] = [];
  while (ids.length < size) {
    const id = draws[kind](ids, choose);
    if (!ids.includes(id)) ids.push(id);
  }
  return kind === "plain" ? ids : shuffle(ids, choose);
}

/** The same items in a random order. */
export function shuffle<T>(items: readonly T[], choose: Choose): readonly T[] {
  return items.reduce<readonly T[]>((list, item) => list.toSpliced(choose(list.length + 1), 0, item), []);
}

/** Replaces the lowest of `processes` by the first of `ids`, the next by the second, and so on. */
export function replaceIds(processes: readonly ProcessId[], ids: readonly ProcessId[]): readonly ProcessId[] {
  const rising = processes.toSorted((a, b) => a - b);
  return processes.map((process) => ids[rising.indexOf(process)]!);
}

/** Members were replaced, as in 1, 2, 4. The second id always follows a gap. */
function drawAfterGap(ids: readonly ProcessId[], choose: Choose): ProcessId {
  const leastStep = ids.length === 1 ? 2 : 1;
  return (ids.at(-1) ?? 0) + leastStep + choose(3);
}

/** As texts, the first two ids have the opposite order. Hosts accept every safe integer, so some have 16 digits. */
function drawOfAnyLength(ids: readonly ProcessId[], choose: Choose): ProcessId {
  if (ids.length === 0) return 2 + choose(8);
  if (ids.length === 1) return 10 + choose(10);
  const digits = [1, 2, 3, 5, 10, 16][choose(6)]!;
  return (1 + choose(9)) * 10 ** (digits - 1) + choose(10);
}

/** Some ids differ only in their lowest bits, and some only above the 32 bits that bitwise operators keep. */
function drawOfName(ids: readonly ProcessId[], choose: Choose): ProcessId {
  const fresh = choose(2 ** 16) * 2 ** 16 + choose(2 ** 16);
  const last = ids.at(-1);
  const high = firstOfNames + choose(2 ** 15) * 2 ** 32;
  if (last === undefined) return high + fresh;
  return [high + fresh, high + (last % 2 ** 32), high + (last % 2 ** 32), last + 1][choose(4)]!;
}

/** A length from 997 to 3,000. Most are just below a power of two or a round number, so that a log grows past it. */
export function generateLength(choose: Choose): number {
  return [997, 1021, 1997, 2045, 1100 + choose(1900)][choose(5)]!;
}
