/** Divides a partition of the visited set by more bits of the hash. */
import type { DiskStore } from "./disk.ts";
import { partitionOf } from "./hash.ts";
import type { Layout } from "./packing.ts";
import type { Partition } from "./partition.ts";
import { hashesOf, mostHashed } from "./workplace.ts";

/** How a partition is divided. */
export interface Division {
  /** How many parts a partition is divided into: a power of two. */
  readonly parts: number;
  /** How many bits of the hash say in which part a state is, those of the undivided partition included. */
  readonly bits: number;
  readonly layout: Layout;
  /** Whether code may be compiled. */
  readonly mayCompile: boolean;
  /** An empty partition with this prefix, and with room for some states. */
  emptyPartition(prefix: number, room: number): Partition;
  readonly disk: DiskStore | null;
}

/** Divides a partition. Each part gets its states of every level. */
export function divided(whole: Partition, division: Division): readonly Partition[] {
  const { parts: count, bits, layout, mayCompile, emptyPartition, disk } = division;
  const { levels, words, prefix, sleepSetsBefore } = whole;
  const { words: stride } = layout;
  // The hash gives each part nearly the same number of states.
  const room = Math.ceil((1.1 * (levels.at(-1) ?? 0)) / count);
  // The first part reuses the memory of the whole partition: states are read from it faster than they are written.
  const parts = Array.from({ length: count }, (_, i) =>
    i === 0 && whole.isReserved ? whole : emptyPartition(prefix, room),
  );
  if (whole.isReserved) whole.restart();
  let from = 0;
  for (const [level, end] of levels.entries()) {
    const sleepSets = level === levels.length - 1 ? sleepSetsBefore : null;
    for (const start = from; from < end; ) {
      const to = Math.min(end, from + Math.floor(mostHashed / stride));
      const hashes = hashesOf(words.subarray(from * stride, to * stride), layout, mayCompile);
      const partOf = (i: number): Partition => parts[partitionOf(hashes[i]!, bits) & (count - 1)]!;
      distribute({ words, from, to, sleepSets: sleepSets?.subarray(from - start) ?? null }, stride, partOf);
      from = to;
    }
    for (const part of parts) part.levels.push(part.count);
  }
  for (const part of parts) disk?.spillIfFull(part, stride);
  return parts;
}

/** States of one level of a partition: those from number `from` up to `to`. */
interface LevelOfStates {
  readonly words: Int32Array;
  readonly from: number;
  readonly to: number;
  /** The sleep set of each, if the level is the one that is expanded next. */
  readonly sleepSets: Int32Array | null;
}

/**
 * Appends each state to its part.
 *
 * @remarks
 * The loop has a function of its own. As a part of {@link divided}, its compiled code was thrown
 * away whenever the loop ended.
 *
 * @param partOf - the part to which a state belongs, by its number minus `from`
 */
function distribute(
  { words, from, to, sleepSets }: LevelOfStates,
  stride: number,
  partOf: (i: number) => Partition,
): void {
  for (let i = 0; i < to - from; i++) {
    const part = partOf(i);
    part.append(words, (from + i) * stride, stride);
    if (sleepSets !== null) part.appendSleepSet(sleepSets[i]!);
  }
}
