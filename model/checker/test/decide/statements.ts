/**
 * Random claims as plain data, from which the same claims can be written in several ways.
 *
 * @remarks
 * All statements of a case choose between two predicates. So one predicate often occurs with different kinds and
 * different history variables. Every mark about epochs is true.
 */
import fc from "fast-check";
import { type Claim, livenessKinds } from "../../../../spec/claim.ts";
import { leadersOfEpochs } from "../../../../spec/claims/election.ts";
import { type Fairness, fair } from "../../../../spec/fairness.ts";
import type { History } from "../../../../spec/history.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type View, type World } from "../../../../spec/world.ts";
import { histories } from "../generators/random-claim.ts";
import { arbitraryFairness } from "../generators/random-liveness.ts";

/** What random protocols with and without epochs have in common. */
export interface Modal extends Vocabulary {
  readonly State: { readonly mode: number };
}

/** The state that a predicate reads, with any history variable. */
export type AnyWorld = World<Modal, unknown>;

/** The last three leaders with their epochs. A list of all would make each search without an end slow. */
const latestLeaders: typeof leadersOfEpochs = {
  ...leadersOfEpochs,
  name: "latest leaders",
  next: (history, before, after) => leadersOfEpochs.next(history, before, after).slice(-3),
};

/** The history variables. Only `leaders` has epochs, and it forgets the old ones. */
export const variables = {
  rises: { ...histories.rises, shift: (value: unknown) => value },
  modes: { ...histories.modes, shift: (value: unknown) => value },
  leaders: latestLeaders,
} as unknown as Readonly<Record<"rises" | "modes" | "leaders", History<Modal, unknown>>>;

/** The numbers that a predicate can read. Each is defined for every history variable, and without one. */
const measures = {
  leaders: ({ processes }: AnyWorld) => processes.filter(leads).length,
  "first mode": ({ processes }: AnyWorld) => processes[0]!.state?.mode ?? 0,
  "different epochs": ({ processes }: AnyWorld) => new Set(processes.map((view) => view.leadership.epoch)).size - 1,
  "size of the history": ({ history }: AnyWorld) => (Array.isArray(history) ? history.length : Number(history ?? 0)),
  "epochs with two leaders": ({ history }: AnyWorld) => {
    const pairs = Array.isArray(history) ? history.filter((entry) => Array.isArray(entry)) : [];
    return pairs.length - new Set(pairs.map(([epoch]) => epoch)).size;
  },
};

/** A predicate: whether a number is above a limit, or the opposite. */
export interface Predicate {
  readonly measure: keyof typeof measures;
  readonly limit: number;
  readonly isAbove: boolean;
}

/** A claim without its name and its functions. */
export interface Statement {
  readonly kind: Claim["kind"];
  /** Which of the two predicates it has. A `leadsTo` has the other one as its condition. */
  readonly predicate: 0 | 1;
  readonly history: keyof typeof variables | null;
  readonly fairness: Fairness;
  readonly hasWitness: boolean;
  /** Whether it has the marks about epochs that are true of it. */
  readonly isMarked: boolean;
}

/** Whether a predicate is true in a state. */
export function isTrueIn({ measure, limit, isAbove }: Predicate, world: AnyWorld): boolean {
  return measures[measure](world) > limit === isAbove;
}

/** Whether a step keeps the mode of its process, or ends in a state in which a predicate is true. */
export function isTrueOfStep(predicate: Predicate, before: View<Modal>, after: View<Modal>, world: AnyWorld): boolean {
  return before.state?.mode === after.state?.mode || isTrueIn(predicate, world);
}

/** The marks of a statement. It may forget only if nothing that it reads can change by that. */
export function listMarks(
  { kind, history, isMarked }: Statement,
  read: readonly Predicate[],
): Pick<Claim, "relativeEpochs" | "saturation" | "mayForget"> {
  if (!isMarked) return {};
  const readsHistory = read.some(({ measure }) => measure === "size of the history" || measure.startsWith("epochs"));
  const isOneLeaderPerEpoch = ({ measure, limit, isAbove }: Predicate): boolean =>
    kind === "always" && measure === "epochs with two leaders" && limit === 0 && !isAbove;
  const mayForget = history === "leaders" && (!readsHistory || read.every(isOneLeaderPerEpoch));
  return { relativeEpochs: true, saturation: 2, mayForget };
}

/** A random predicate. Most read the history variable. */
export const arbitraryPredicate: fc.Arbitrary<Predicate> = fc.record({
  measure: fc.oneof(
    fc.constant("size of the history" as const),
    fc.constantFrom(...(Object.keys(measures) as Predicate["measure"][])),
  ),
  limit: fc.constantFrom(0, 0, 1),
  isAbove: fc.boolean(),
});

/** A random statement. The checker derives some verdicts on infinite runs from others, so these kinds are frequent. */
export const arbitraryStatement: fc.Arbitrary<Statement> = fc.record({
  kind: fc.oneof(
    fc.constantFrom<Claim["kind"]>("always", "never", "sometimes", "everyStep", "monotone"),
    fc.constantFrom(...livenessKinds),
    fc.constantFrom<Claim["kind"]>("recoverable", "recoverable", "alwaysEventually", "eventuallyAlways"),
  ),
  predicate: fc.constantFrom(0, 0, 1),
  history: fc.constantFrom(null, "rises", "modes", "leaders"),
  fairness: fc.oneof({ weight: 3, arbitrary: fc.constant(fair) }, { weight: 1, arbitrary: arbitraryFairness }),
  hasWitness: fc.boolean(),
  isMarked: fc.constantFrom(true, true, false),
});
