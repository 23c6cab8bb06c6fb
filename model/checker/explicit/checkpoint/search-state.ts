/** The state of a search in a checkpoint: its counts, its decisions, and its stored states. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Decision, Progress, SearchCounts } from "../../state-space/limits.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { listViolatingSteps } from "../../state-space/successors.ts";
import { shown } from "../../util/errors.ts";
import type { BreadthFirstSearch, SearchState } from "../breadth-first.ts";
import type { Decoder, Encoder } from "./codec.ts";
import { damaged } from "./frames.ts";
import { changedError } from "./learned.ts";
import { within } from "./tables.ts";

/** The counts, in the order of the format. */
const counted: readonly (keyof SearchCounts)[] = [
  "states",
  "initial",
  "transitions",
  "cut",
  "terminal",
  "depth",
  "frontier",
];

/** Writes the counts, the decisions, and the states of all levels up to the current one. */
export function* writeSearchState<V extends Vocabulary>(
  out: Encoder,
  { visited }: BreadthFirstSearch<V>,
  { counts, decisions }: SearchState,
): Generator<Uint8Array, void> {
  for (const name of counted) out.number(counts[name]);
  out.number(decisions.length);
  for (const { claim, depth, state, before } of decisions) {
    out.numbers([claim, depth]);
    out.numbers([...state]);
    out.numbers(before === null ? [] : [...before]);
  }
  for (let level = 0; level <= counts.depth; level++) {
    for (const state of visited.ofLevel(level)) {
      // Each number is written plus one, so that a zero can end the level.
      for (let i = 0; i < state.length; i++) out.number(state[i]! + 1);
      if (out.isFull) yield out.take();
    }
    out.number(0);
  }
}

/**
 * Restores the state of a search, and evaluates the claims for all of its states again. It yields
 * the progress every `pace` states.
 *
 * @throws InputError with the code `checkpoint-claims` if a claim is decided by another state or
 *   step
 */
export function* readSearchState<V extends Vocabulary>(
  from: Decoder,
  space: StateSpace<V>,
  search: BreadthFirstSearch<V>,
  claims: readonly Claim<V>[],
  pace: number,
): Generator<Progress, void> {
  const counts = Object.fromEntries(counted.map((name) => [name, from.number()])) as unknown as SearchCounts;
  const stored = Array.from({ length: from.number() }, () => readDecision(from, claims));
  const decisions = stored.filter((decision) => isDecidedBy(space, decision));
  // A witness may have become stricter. Its example is then sought again, in the stored states first.
  const reopened = stored.filter((decision) => !decisions.includes(decision)).map(({ claim }) => claim);
  const changed = reopened.find((claim) => claims[claim]!.kind !== "sometimes");
  if (changed !== undefined) {
    throw changedError(
      `claim ${shown(claims[changed]!.name)}`,
      "the state or step that decided it does not decide it now",
    );
  }
  // These claims are decided and need no evaluation.
  for (const { claim } of decisions) space.evaluator.close(1 << claim);
  const state = new Int32Array(space.size + 1);
  let left = pace;
  for (let level = 0; level <= counts.depth; level++) {
    while (readState(from, space, state)) {
      search.restore(state);
      if (--left > 0) continue;
      left = pace;
      yield { states: search.visited.size, transitions: 0, depth: level, frontier: 0 };
    }
    search.endRestoredLevel();
  }
  const otherwise = search.decisions.find(({ claim }) => !reopened.includes(claim));
  if (otherwise !== undefined) {
    throw changedError(
      `claim ${shown(claims[otherwise.claim]!.name)}`,
      "a state decides it now that did not decide it then",
    );
  }
  if (search.visited.size !== counts.states) throw damaged("its number of states is wrong");
  search.resumeFrom({ counts, decisions });
}

/** Reads the fields of a state; returns whether there was one before the end of the level. */
function readState<V extends Vocabulary>(
  from: Decoder,
  { size, cells, environments }: StateSpace<V>,
  state: Int32Array,
): boolean {
  for (let i = 0; i <= size; i++) {
    const field = from.number();
    if (i === 0 && field === 0) return false;
    state[i] = within(field - 1, i < size ? cells.tables[i]! : environments);
  }
  return true;
}

function readDecision<V extends Vocabulary>(from: Decoder, claims: readonly Claim<V>[]): Decision {
  const [claim = 0, depth = 0] = from.numbers();
  const state = Int32Array.from(from.numbers());
  const fields = Int32Array.from(from.numbers());
  const before = fields.length === 0 ? null : fields;
  return { claim: within(claim, { size: claims.length }), depth, state, before };
}

function isDecidedBy<V extends Vocabulary>(space: StateSpace<V>, { claim, state, before }: Decision): boolean {
  const { evaluator, size } = space;
  if (before !== null) return listViolatingSteps(space, before, claim).length > 0;
  if (((evaluator.aboutSteps >> claim) & 1) === 0)
    return evaluator.decidedByState(1 << claim, state, state[size]!) !== 0;
  let atStart = 0;
  for (const _ of space.initial((_vector, _environment, violated) => (atStart |= violated)));
  return ((atStart >> claim) & 1) === 1;
}
