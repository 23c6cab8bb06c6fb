/** Explorations that are interrupted and resumed from their checkpoint, in another state space. */

import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { type Exploration, type ExploreOptions, explore, type Scenario } from "../../index.ts";

/** The result of an interrupted exploration. */
export interface BrokenOff {
  readonly result: Exploration;
  /** The last checkpoint; `null` if none was written. */
  readonly checkpoint: Uint8Array | null;
}

/**
 * Explores until the limits have been checked `looks` times.
 *
 * @param options - other options; the signal and checkpoints are set here
 */
export function breakOff<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions,
  looks: number,
): BrokenOff {
  let left = looks;
  let checkpoint: Uint8Array | null = null;
  const result = explore(model, scenario, {
    ...options,
    signal: {
      get aborted() {
        return --left < 0;
      },
    },
    checkpoints: {
      isDue: () => false,
      keep: (chunks) => {
        checkpoint = joined(chunks);
      },
    },
  });
  return { result, checkpoint };
}

/**
 * Explores in pieces: interrupts the exploration after each of these numbers of checks of the limits, and
 * then runs it to the end.
 */
export function inPieces<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions,
  pieces: readonly number[],
): Exploration {
  let from: ExploreOptions = {};
  for (const looks of pieces) {
    const { result, checkpoint } = breakOff(model, scenario, { ...options, ...from }, looks);
    if (result.stopped !== "interrupted") return result;
    from = checkpoint === null ? {} : { resume: inChunks(checkpoint, 1000) };
  }
  return explore(model, scenario, { ...options, ...from });
}

/** All bytes of some chunks. Each chunk may overwrite the one before. */
export function joined(chunks: Iterable<Uint8Array>): Uint8Array {
  return new Uint8Array(Buffer.concat(Array.from(chunks, (chunk) => Buffer.from(chunk))));
}

/** Bytes in chunks of a length. All chunks use the same array. */
export function* inChunks(bytes: Uint8Array, length: number): Generator<Uint8Array, void> {
  const chunk = new Uint8Array(length);
  for (let from = 0; from < bytes.length; from += length) {
    const part = bytes.subarray(from, from + length);
    chunk.set(part);
    yield chunk.subarray(0, part.length);
    chunk.fill(0xaa);
  }
}

/** The whole result, except which of the shortest traces it shows. */
export function numbersOf({ verdicts, ...rest }: Exploration): unknown {
  return {
    ...rest,
    verdicts: verdicts.map(({ trace, ...verdict }) => ({ ...verdict, length: trace?.steps.length ?? null })),
  };
}
