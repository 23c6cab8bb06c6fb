/**
 * All ways through a function, for all terms that a zone allows.
 *
 * The calls with one shape of input form a decision tree. Its forks are the tests that the tracker has seen, and its leaves
 * are the answers, with their terms as sums of those of the input. Where the zone allows a branch that no call has taken, a
 * real call with a sample from that part of the zone adds it. This is concolic execution (Sen, Marinov and Agha, "CUTE", 2005).
 *
 * **Invariant.** The zones of the outcomes cover the given zone. Any terms in one of them pass the same tests as its sample
 * did, so the function has the answer of that leaf for them.
 *
 * **Example.** A step asks `message.term < state.term`, and then `message.term > state.term`. Its tree has three leaves. If
 * the zone says that both terms are T, only one of them is reached, and the other two need no call.
 */
import { giveUp } from "../learner.ts";
import type { Test } from "../sealed.ts";
import type { Shapes, Symbolic } from "./shapes.ts";
import { fixTerm, type Term, type Zone } from "./zone.ts";

/** What a call has shown. The variables of its tests and its answer are the terms of its input, from 1. */
export interface Path {
  readonly terms: readonly number[];
  readonly tests: readonly Test[];
  readonly answer: readonly Symbolic[];
}

/** A function of the user's, with all that is fixed, such as its cluster. */
export interface Callee {
  /** By the shapes of the input. */
  readonly trees: Map<string, Tree>;
  call(given: readonly unknown[]): Path;
}

/** A fork has a test, and a leaf has an answer. A branch that nobody has taken has neither. */
export interface Tree {
  fork?: { readonly test: Test; readonly ifTrue: Tree; readonly ifFalse: Tree };
  answer?: readonly Symbolic[];
}

export interface Outcome {
  readonly zone: Zone;
  readonly answer: readonly Symbolic[];
}

/** @throws InputError if a call cannot be followed */
export function followPaths(
  shapes: Shapes,
  callee: Callee,
  given: readonly Symbolic[],
  whole: Zone,
): readonly Outcome[] {
  const key = given.map(({ shape }) => shape.id).join();
  const root = callee.trees.get(key) ?? callee.trees.set(key, {}).get(key)!;
  const variables = [fixTerm(0), ...given.flatMap(({ terms }) => terms)];
  const place = ({ variable, offset }: Term): Term => ({
    variable: variables[variable]!.variable,
    offset: variables[variable]!.offset + offset,
  });
  const outcomes: Outcome[] = [];
  const descend = (tree: Tree, zone: Zone | null): void => {
    if (zone === null) return;
    limitOutcomes(outcomes.length);
    if (tree.fork === undefined && tree.answer === undefined) addPath(root, callSample(shapes, callee, given, zone));
    if (tree.fork !== undefined) {
      const { plus, minus, most } = tree.fork.test;
      descend(tree.fork.ifTrue, zone.narrow(variables[plus]!, variables[minus]!, most));
      descend(tree.fork.ifFalse, zone.exceed(variables[plus]!, variables[minus]!, most));
    } else if (tree.answer === undefined) throw giveUp(unsteady);
    else outcomes.push({ zone, answer: tree.answer.map(({ shape, terms }) => ({ shape, terms: terms.map(place) })) });
  };
  descend(root, whole);
  return outcomes;
}

/** The outcomes of one call grow exponentially with its terms, and no limit on work can interrupt it. */
const mostOutcomes = 2_000;

/** @throws InputError if one call has too many outcomes */
export function limitOutcomes(count: number): void {
  if (count > mostOutcomes) throw giveUp("one call has too many terms");
}

const unsteady = "a function takes different paths for the same input";

function callSample(shapes: Shapes, callee: Callee, given: readonly Symbolic[], zone: Zone): Path {
  const samples = given.map(({ terms }) => terms.map((term) => zone.sample(term)));
  const path = callee.call(given.map(({ shape }, i) => shapes.fill(shape, samples[i]!)));
  if (path.terms.join() !== samples.flat().join())
    throw giveUp("a function gets terms from outside its state and event");
  return path;
}

function addPath(root: Tree, { tests, answer }: Path): void {
  let tree = root;
  for (const test of tests) {
    if (tree.answer !== undefined) throw giveUp(unsteady);
    tree.fork ??= { test, ifTrue: {}, ifFalse: {} };
    const { plus, minus, most } = tree.fork.test;
    if (plus !== test.plus || minus !== test.minus || most !== test.most) throw giveUp(unsteady);
    tree = test.isTrue ? tree.fork.ifTrue : tree.fork.ifFalse;
  }
  if (tree.fork !== undefined) throw giveUp(unsteady);
  tree.answer = answer;
}
