/**
 * Checkpoints: an exploration as bytes, from which another run can resume it.
 *
 * @remarks
 * The numbers of cells, environments, states and messages have a meaning only together with the
 * tables that assign them, so that the tables are written, too. They also hold answers of the
 * protocol, its bounds, its claims and its history variables. All of these are computed again and
 * compared before they are used.
 */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { CheckedSymmetry } from "../../reduction/symmetry/index.ts";
import type { Progress } from "../../state-space/limits.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";
import type { BreadthFirstSearch, SearchState } from "../breadth-first.ts";
import { checkAnswers, writeAnswers } from "./answers.ts";
import { Decoder, Encoder } from "./codec.ts";
import { showEarlierSteps } from "./earlier-steps.ts";
import { checkLearned, writeLearned } from "./learned.ts";
import { readSearchState, writeSearchState } from "./search-state.ts";
import { allStepsShown, compareSubjects, type Subject } from "./subject.ts";
import { readCells, readValues, within, writeCells, writeEach, writeValues } from "./tables.ts";

/** Writes checkpoints while an exploration runs. */
export interface Checkpoints {
  /** Called whenever a level is complete: whether to write a checkpoint now. */
  isDue(): boolean;
  /**
   * Stores a checkpoint. It is called when one is due, and when a limit ends the exploration.
   *
   * @param chunks - its bytes, about 64 kB at a time; each chunk is valid until the next one is
   *   requested
   */
  keep(chunks: Iterable<Uint8Array>): void;
}

/**
 * Writes a checkpoint, in chunks. Each is valid until the next one is requested.
 *
 * @param searchState - the state of the search at the end of a level
 */
export function* checkpointOf<V extends Vocabulary>(
  subject: Subject,
  space: StateSpace<V>,
  symmetry: CheckedSymmetry | undefined,
  search: BreadthFirstSearch<V>,
  searchState: SearchState,
): Generator<Uint8Array, void> {
  const out = new Encoder();
  yield out.begin();
  out.text(canonical(subject));
  yield* writeValues(out, space.protocol, space.evaluator.historyValues);
  yield* writeAnswers(out, space.protocol);
  yield* writeCells(out, space);
  yield* writeLearned(out, space);
  const found = symmetry?.orbits.found ?? [];
  yield* writeEach(out, found.length, (i) => out.numbers(found[i]!));
  yield* writeSearchState(out, search, searchState);
  if (!out.isEmpty) yield out.take();
  yield out.take();
}

/**
 * The subject of a checkpoint, from its first bytes.
 *
 * @throws InputError with a code `checkpoint-…` if the bytes are no checkpoint, or are damaged
 */
export function readSubject(chunks: Iterable<Uint8Array>): Subject {
  const iterator = chunks[Symbol.iterator]();
  try {
    return JSON.parse(new Decoder({ [Symbol.iterator]: () => iterator }).text()) as Subject;
  } finally {
    // This closes the file.
    iterator.return?.();
  }
}

/** Reads a checkpoint and resumes its exploration: first its tables, then the states. */
export class Resumption<V extends Vocabulary> {
  readonly #from: Decoder;
  readonly #lacksSteps: boolean;
  readonly #space: StateSpace<V>;
  readonly #claims: readonly Claim<V>[];

  /**
   * Reads the tables. The state space must not have numbered anything before.
   *
   * @param chunks - the bytes of the checkpoint; each chunk may be overwritten after the next one
   *   is requested
   * @throws InputError with a code `checkpoint-…` if the bytes are no checkpoint, are damaged, or
   *   belong to another exploration
   */
  constructor(chunks: Iterable<Uint8Array>, subject: Subject, space: StateSpace<V>, claims: readonly Claim<V>[]) {
    const from = new Decoder(chunks);
    this.#from = from;
    this.#space = space;
    this.#claims = claims;
    const stored = JSON.parse(from.text()) as Subject;
    compareSubjects(stored, subject);
    this.#lacksSteps = stored[allStepsShown] !== subject[allStepsShown] || claims.some(mayReadStep);
    readValues(from, space.protocol, space.evaluator.historyValues);
    checkAnswers(from, space.protocol, space.name);
    readCells(from, space);
    checkLearned(
      from,
      space,
      claims.map(({ name }) => name),
    );
  }

  /** Restores the states and counts of the search. It yields the progress every `pace` states. */
  *restore(
    search: BreadthFirstSearch<V>,
    symmetry: CheckedSymmetry | undefined,
    pace: number,
  ): Generator<Progress, void> {
    const { size, cells, environments } = this.#space;
    for (let left = this.#from.number(); left > 0; left--) {
      const [position = 0, number = 0] = this.#from.numbers();
      within(position, { size: size + 1 });
      symmetry?.orbits.find(position, within(number, position < size ? cells.tables[position]! : environments));
    }
    yield* readSearchState(this.#from, this.#space, search, this.#claims, pace);
    this.#from.end();
    if (this.#lacksSteps) for (const _ of showEarlierSteps(this.#space, search, pace)) yield { ...search.counts };
  }
}

/** Whether a predicate takes its fourth argument, or any number. A checkpoint has no answers about events and effects. */
function mayReadStep<V extends Vocabulary>({ kind, holds }: Claim<V>): boolean {
  return kind === "everyStep" && (holds.length === 0 || holds.length > 3);
}
