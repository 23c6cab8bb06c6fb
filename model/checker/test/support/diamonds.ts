/**
 * Checks the theorem behind reduction in every state: each silent transition must commute with each other
 * transition.
 */

import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { BreadthFirstSearch } from "../../explicit/breadth-first.ts";
import { configurationsOf, type Scenario } from "../../index.ts";
import { type Condition, type Depth, reductionOf } from "../../reduction/partial-order/index.ts";
import type { TransitionId, transitionKinds } from "../../semantics/transition-kinds.ts";
import { transitionHeader } from "../../state-space/cells.ts";
import { selectedClaims } from "../../state-space/claims.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { SuccessorEnumerator } from "../../state-space/successors.ts";

/** The result of checking all pairs. */
export interface Diamonds {
  readonly states: number;
  /** The number of pairs of a silent transition and another transition from the same state. */
  readonly tried: number;
  /** The conditions that fail in some state, in words. */
  readonly flaws: ReadonlySet<string>;
}

/** A transition: its name, and the state after it; `null` if that is beyond a bound. */
interface Transition {
  readonly name: string;
  readonly after: Int32Array | null;
}

/** Checks all pairs in all reachable states; `null` if there are more than `limit` states. */
export function diamondsOf<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  claims: readonly string[],
  depth: Depth,
  limit: number,
  without: Condition | null = null,
): Diamonds | null {
  const selected = selectedClaims(model, claims);
  const space = spaceOf(model, scenario, selected);
  const reduction = reductionOf(space, selected, depth, without);
  const states = everyState(space, limit);
  if (states === null) return null;
  let tried = 0;
  const flaws = new Set<string>();
  for (const state of states) {
    if (space.isBeyond(state.subarray(0, space.size))) continue;
    const transitions = transitionsOf(space, state);
    for (const hop of reduction.silent(state)) {
      const silent = nameOf(space, state, hop);
      const after = transitions.find(({ name }) => name === silent)?.after ?? null;
      if (after === null) {
        flaws.add("a silent move is none at all");
        continue;
      }
      if (isVisible(space, depth, state, after)) flaws.add("a silent move is visible");
      const then = transitionsOf(space, after);
      for (const other of transitions) {
        if (other.name === silent) continue;
        tried++;
        const late = then.find(({ name }) => name === other.name);
        if (late === undefined) flaws.add("a silent move takes something away");
        else if (late.after === null || other.after === null) {
          if (late.after !== other.after) flaws.add("a silent move leads across a bound");
        } else if (!isJoined(space, reduction.silent(other.after), silent, other.after, late.after))
          flaws.add("a silent move does not commute");
      }
    }
  }
  return { states: states.length, tried, flaws };
}

/**
 * The names of the claims that a search decides with a single state or step, if one condition of the theorem
 * is left out.
 */
export function decidedWithout<V extends Vocabulary>(
  without: Condition,
  model: Model<V>,
  scenario: Scenario,
  claims: readonly string[],
): ReadonlySet<string> {
  const selected = selectedClaims(model, claims);
  const space = spaceOf(model, scenario, selected);
  const search = new BreadthFirstSearch(space, false, {
    silentSteps: reductionOf(space, selected, "observations", without),
  });
  for (const _ of search.run(1_000));
  return new Set(search.decisions.map(({ claim }) => selected[claim]!.name));
}

function spaceOf<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  claims: readonly Claim<V>[],
): StateSpace<V> {
  const parameters = (model.parameters ?? null) as V["Parameters"];
  return new StateSpace(model, configurationsOf(model, scenario.nodes, parameters), scenario, claims);
}

/** Whether the states are the same, or a silent transition with this name leads from one to the other. */
function isJoined<V extends Vocabulary>(
  space: StateSpace<V>,
  hops: Iterable<TransitionId>,
  name: string,
  from: Int32Array,
  to: Int32Array,
): boolean {
  if (from.join() === to.join()) return true;
  const moves = [...hops].filter((hop) => nameOf(space, from, hop) === name);
  return (
    moves.length === 1 && transitionsOf(space, from).some((one) => one.name === name && one.after?.join() === to.join())
  );
}

function isVisible<V extends Vocabulary>(space: StateSpace<V>, depth: Depth, a: Int32Array, b: Int32Array): boolean {
  const { observations: faces, cells } = space;
  const looks = (state: Int32Array): unknown =>
    Array.from(state, (number, i) => {
      if (i === space.size) return number;
      const face = cells.tables[i]!.observation[number]!;
      return depth === "observations" ? face : faces.projection[face];
    }).join();
  return looks(a) !== looks(b);
}

function everyState<V extends Vocabulary>(space: StateSpace<V>, limit: number): readonly Int32Array[] | null {
  const found = new Map<string, Int32Array>();
  const add = (state: Int32Array): void => {
    if (!found.has(state.join())) found.set(state.join(), state);
  };
  for (const _ of space.initial((vector, environment) => add(Int32Array.of(...vector, environment))));
  // Iterating over a map also visits what is added meanwhile.
  for (const state of found.values()) {
    if (found.size > limit) return null;
    for (const { after } of transitionsOf(space, state)) if (after !== null) add(after);
  }
  return [...found.values()];
}

function transitionsOf<V extends Vocabulary>(space: StateSpace<V>, state: Int32Array): readonly Transition[] {
  const found: Transition[] = [];
  const runs = new SuccessorEnumerator(space, {
    take: (next, environment, _change, hop) => {
      found.push({ name: nameOf(space, state, hop), after: Int32Array.of(...next, environment) });
    },
    beyond: (hop) => found.push({ name: nameOf(space, state, hop), after: null }),
  });
  space.expand(state.subarray(0, space.size), state[space.size]!, runs);
  return found;
}

/**
 * A name for a transition that does not depend on the rest of the state: its kind, its process, its label and
 * its outcome.
 */
function nameOf<V extends Vocabulary>(
  space: StateSpace<V>,
  state: Int32Array,
  { kind, position, index }: TransitionId,
): string {
  if (position < 0) return `${kind} ${index}`;
  const start = space.cells.compiled(kind as (typeof transitionKinds)["free"], position, state[position]!);
  const { code } = space.cells;
  const labels: number[] = [];
  for (let at = start + 1; labels.length <= index; at += transitionHeader + 2 * code[at + 4]!)
    labels.push(code[at + 3]!);
  const label = labels[index]!;
  return `${kind} ${position} ${label} ${labels.filter((other) => other === label).length}`;
}
