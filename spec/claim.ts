import { isAtLeast, type Measure, readMeasure, readPart } from "./answers.ts";
import { type Circumstances, type Crisis, calm, covers, everythingBut, include, losesStoreBeyond } from "./crisis.ts";
import { type Fairness, fair } from "./fairness.ts";
import type { History } from "./history.ts";
import type { Configuration, Vocabulary } from "./vocabulary.ts";
import type { StepView, View, World } from "./world.ts";

/**
 * A claim: a statement about a protocol that the model checker decides.
 *
 * @remarks
 * Claims are values. The checker, the property tests, the command line and the documentation
 * all use the same one.
 */
export type Claim<V extends Vocabulary = Vocabulary> = StateClaim<V> | StepClaim<V> | LivenessClaim<V>;

interface AnyClaim<V extends Vocabulary> {
  readonly name: string;
  /** The claim as a sentence. */
  readonly words: string;
  /** The claim as a formula of temporal logic. */
  readonly formula: string;
  /**
   * The crises under which the claim is made: see {@link isClaimed}. Under other crises it is also
   * checked, but may fail.
   */
  readonly under: readonly Crisis[];
  /** Marks that the claim is made only for runs without requests. The checker then adds none of its own accord. */
  readonly withoutRequests?: boolean;
  /** The history variable that the claim reads, if any. */
  readonly history?: History<V, unknown>;
  /** A `sometimes` claim that must also hold, so that this claim is not trivially true. */
  readonly witness?: StateClaim<V>;
  /** What the claim needs to say anything. Without it, the claim is not tested, and a `sometimes` need not be seen. */
  readonly needs?: Need<V>;
  /**
   * Marks that the claim, its witness and its history variable depend only on differences between epochs. Without the
   * mark, the checker shifts epochs for a claim that reads one only if you ask for relative epochs. It tests the mark.
   */
  readonly relativeEpochs?: boolean;
  /**
   * Marks that the claim needs nothing of what its history variable forgets in `shift`, as “no epoch has two
   * leaders” does. Without the mark, relative epochs can only refute a claim whose history variable forgets. A witness
   * needs a mark of its own. The checker tests the mark.
   */
  readonly mayForget?: boolean;
  /**
   * Marks that the claim does not distinguish gaps of this width or more between epochs: 2 if it only compares their
   * order. Without the mark, the checker merges gaps for a claim that reads an epoch only if you ask for it. It tests the mark.
   */
  readonly saturation?: number;
  /** Why the claim holds, in two or three sentences. Only `interregnum docs` and `interregnum claims` read it. */
  readonly reason?: string;
  /** The source of the claim: paper and section. */
  readonly source?: string;
}

/** An option or a fault without which a claim is trivially true. */
export interface Need<V extends Vocabulary = Vocabulary> {
  /** What is needed, to follow “it needs”: for example `leaderLease=true`. */
  readonly words: string;
  /**
   * Whether a cluster with these parameters and faults has it.
   *
   * @param hasEpochs - whether a leader with an epoch was seen; if no process led, the epoch of any process counts
   */
  isMet(configuration: Configuration<V>, circumstances: Circumstances, hasEpochs: () => boolean): boolean;
  /**
   * Set if a request can also meet the need. Its lack is then reported, but changes no search and no exit status.
   *
   * @internal
   */
  readonly isCondition?: true;
  /**
   * Parameters for three or more processes that meet the need. A plain `check` also takes random runs with them.
   *
   * @internal
   */
  readonly parameters?: object;
}

/** A claim about states: the predicate is true in all of them, in none, or in at least one. */
export interface StateClaim<V extends Vocabulary = Vocabulary> extends AnyClaim<V> {
  readonly kind: "always" | "never" | "sometimes";
  /** Whether the predicate is true in `world`. It must depend only on its arguments. */
  holds(world: World<V>): boolean;
  /** The predicates of which `holds` consists, by their names, if it was made of several. */
  readonly parts?: Readonly<Record<string, StateClaim<V>["holds"]>>;
}

/** A claim about every step of a process. It compares the process before and after the step. */
export interface StepClaim<V extends Vocabulary = Vocabulary> extends AnyClaim<V> {
  readonly kind: "everyStep" | "monotone";
  /** Whether the predicate is true for a step. `world` is the state after it. The checker always gives `step`. */
  holds(before: View<V>, after: View<V>, world: World<V>, step?: StepView<V>): boolean;
  /** The predicates of which `holds` consists, by their names, if it was made of several. */
  readonly parts?: Readonly<Record<string, StepClaim<V>["holds"]>>;
}

/** The kinds of claims about infinite runs. */
export const livenessKinds = ["eventually", "alwaysEventually", "eventuallyAlways", "leadsTo", "recoverable"] as const;

/**
 * A claim about infinite runs: a predicate becomes true at some moment, becomes true again and
 * again, stays true, follows another one, or can still become true.
 *
 * @remarks
 * A run that stops also counts as infinite: its last state repeats. `fairness` defines which runs
 * count. `recoverable` is about reachable states, and needs no fairness.
 */
export interface LivenessClaim<V extends Vocabulary = Vocabulary> extends AnyClaim<V> {
  readonly kind: (typeof livenessKinds)[number];
  /** Whether the predicate is true in `world`. It must depend only on its arguments. */
  holds(world: World<V>): boolean;
  /** For `leadsTo`: whether the condition is true in `world`, so that `good` must follow. */
  calls?(world: World<V>): boolean;
  readonly fairness: Fairness;
}

/** Whether a claim is about infinite runs. */
export function isLiveness<V extends Vocabulary>(claim: Claim<V>): claim is LivenessClaim<V> {
  return (livenessKinds as readonly string[]).includes(claim.kind);
}

/** The optional parts of a claim. */
export interface About<V extends Vocabulary, H = undefined> {
  readonly words?: string;
  readonly formula?: string;
  /** By default, the claim is made under all faults, and a `sometimes` even without faults. */
  readonly under?: readonly Crisis[];
  /** Set it if the claim is made only for runs without requests. */
  readonly withoutRequests?: boolean;
  readonly history?: History<V, H>;
  readonly witness?: StateClaim<V>;
  readonly needs?: Need<V>;
  /** Set it if the claim depends only on differences between epochs. It can then be decided for all epochs. */
  readonly relativeEpochs?: boolean;
  /** Set it if the claim needs none of the old epochs that its history variable forgets. */
  readonly mayForget?: boolean;
  /** Set it to 2 if the claim only compares the order of epochs. It can then be decided while epochs drift apart. */
  readonly saturation?: number;
  /**
   * Why the claim holds, for the page of `interregnum docs`.
   *
   * @remarks
   * The name of another claim in “curly quotation marks” becomes a link. For a function's name or an expression in
   * backticks, the page quotes up to 40 lines. That code must occur exactly once in your file, or else in its imports.
   * A claim that a copy imports gets the reason of the original, unless you give it one.
   */
  readonly reason?: string;
  readonly source?: string;
}

/** The optional parts of a claim about infinite runs. */
export interface AboutRuns<V extends Vocabulary, H = undefined> extends About<V, H> {
  /** What must happen in a run, if it differs from {@link fair}. */
  readonly fairness?: Partial<Fairness>;
}

/**
 * A predicate, or several with names. A counterexample then names those that failed.
 *
 * @example
 * ```ts
 * import { leads } from "interregnum";
 *
 * always("leaders are right", {
 *   "at most one leads": ({ processes }) => processes.filter(leads).length <= 1,
 *   "nobody leads while it is down": ({ processes }) => processes.every((view) => view.status === "up" || !leads(view)),
 * });
 * ```
 */
export type OneOrSeveral<Predicate> = Predicate | Readonly<Record<string, Predicate>>;

/**
 * Claims that `holds` is true in every reachable state (□). If there are several predicates, all of
 * them must be true.
 */
export function always<V extends Vocabulary, H = undefined>(
  name: string,
  holds: OneOrSeveral<(world: World<V, H>) => boolean>,
  about: About<V, H> = {},
): StateClaim<V> {
  return {
    kind: "always",
    ...described("□", name, about),
    ...predicateOf(holds as OneOrSeveral<OfStates<V>>, "every"),
  };
}

/**
 * Claims that `holds` is true in no reachable state (□¬). If there are several predicates, none of
 * them may be true.
 */
export function never<V extends Vocabulary, H = undefined>(
  name: string,
  holds: OneOrSeveral<(world: World<V, H>) => boolean>,
  about: About<V, H> = {},
): StateClaim<V> {
  return { kind: "never", ...described("□¬", name, about), ...predicateOf(holds as OneOrSeveral<OfStates<V>>, "some") };
}

/** Claims that `holds` is true in at least one reachable state (EF). */
export function sometimes<V extends Vocabulary, H = undefined>(
  name: string,
  holds: (world: World<V, H>) => boolean,
  about: About<V, H> = {},
): StateClaim<V> {
  const { under = [calm] } = about;
  return { kind: "sometimes", ...described("EF", name, { ...about, under }), holds: holds as StateClaim<V>["holds"] };
}

/**
 * Claims that `holds` is true for every step of a process: each call of its reducer, even one that changes nothing, and
 * each crash. If there are several predicates, all of them must be true.
 */
export function everyStep<V extends Vocabulary, H = undefined>(
  name: string,
  holds: OneOrSeveral<(before: View<V>, after: View<V>, world: World<V, H>, step: StepView<V>) => boolean>,
  about: About<V, H> = {},
): StepClaim<V> {
  const predicate = predicateOf(holds as OneOrSeveral<StepClaim<V>["holds"]>, "every");
  return { kind: "everyStep", ...described("□[step]", name, about), ...predicate };
}

/**
 * Claims that `measure` never decreases in a step of its process.
 *
 * @remarks
 * For a process that is down, the state in which it would restart is measured. So the claim also
 * compares the values before and after a crash. If `measure` returns `null`, nothing is compared.
 * A list, such as a ballot `[round, id]`, is compared by its first number, then by its second, and so on.
 */
export function monotone<V extends Vocabulary>(
  name: string,
  measure: (view: View<V>) => Measure | null,
  about: About<V> = {},
): StepClaim<V> {
  const holds = (before: View<V>, after: View<V>): boolean => {
    const was = readMeasure(measure(before));
    const is = readMeasure(measure(after));
    return was === null || is === null || isAtLeast(is, was);
  };
  return { kind: "monotone", ...described("□[step]", name, about), holds };
}

/** Claims that in every fair run `good` is true at some moment (◇). */
export function eventually<V extends Vocabulary, H = undefined>(
  name: string,
  good: (world: World<V, H>) => boolean,
  about: AboutRuns<V, H> = {},
): LivenessClaim<V> {
  return aboutRuns("eventually", "◇", name, good, about);
}

/** Claims that in every fair run `good` is true again and again (□◇). */
export function alwaysEventually<V extends Vocabulary, H = undefined>(
  name: string,
  good: (world: World<V, H>) => boolean,
  about: AboutRuns<V, H> = {},
): LivenessClaim<V> {
  return aboutRuns("alwaysEventually", "□◇", name, good, about);
}

/** Claims that in every fair run `good` is true from some moment on (◇□). */
export function eventuallyAlways<V extends Vocabulary, H = undefined>(
  name: string,
  good: (world: World<V, H>) => boolean,
  about: AboutRuns<V, H> = {},
): LivenessClaim<V> {
  return aboutRuns("eventuallyAlways", "◇□", name, good, about);
}

/** Claims that in every fair run, whenever `calls` is true, `good` is true then or later (calls ⇝ good). */
export function leadsTo<V extends Vocabulary, H = undefined>(
  name: string,
  calls: (world: World<V, H>) => boolean,
  good: (world: World<V, H>) => boolean,
  about: AboutRuns<V, H> = {},
): LivenessClaim<V> {
  return { ...aboutRuns("leadsTo", "⇝", name, good, about), calls: calls as StateClaim<V>["holds"] };
}

/** Claims that from every reachable state one can still be reached in which `good` is true (AG EF). */
export function recoverable<V extends Vocabulary, H = undefined>(
  name: string,
  good: (world: World<V, H>) => boolean,
  about: About<V, H> = {},
): LivenessClaim<V> {
  return aboutRuns("recoverable", "AG EF", name, good, about);
}

function aboutRuns<V extends Vocabulary, H>(
  kind: LivenessClaim<V>["kind"],
  operator: string,
  name: string,
  good: (world: World<V, H>) => boolean,
  { fairness = {}, ...about }: AboutRuns<V, H>,
): LivenessClaim<V> {
  return {
    kind,
    ...described(operator, name, about),
    holds: good as StateClaim<V>["holds"],
    fairness: { ...fair, ...fairness },
  };
}

/**
 * Whether a claim is made for these faults.
 *
 * @remarks
 * A claim that holds in a crisis also holds if less can go wrong. So it is made if one of its
 * crises covers the circumstances.
 *
 * A `sometimes` is the opposite: a state that can be reached in a crisis can also be reached if
 * more can go wrong. So it is made if the circumstances include one of its crises. The exception is
 * a missing link: it makes states unreachable.
 *
 * If the model has a store, a safety claim under a leader crash is also made for a crash of the store. But
 * nothing is elected without the store, so a claim about infinite runs needs a premise that lets it stop for good.
 * A premise that needs a majority allows more crashes only if the fairness of the claim requires restarts.
 */
export function isClaimed<V extends Vocabulary>(claim: Claim<V>, circumstances: Circumstances): boolean {
  const { kind, under } = claim;
  if (kind === "sometimes") return under.some((crisis) => include(circumstances, crisis));
  if (claim.withoutRequests === true && circumstances.hasRequests === true) return false;
  const covering = under.filter((crisis) => covers(crisis, circumstances));
  if (!isLiveness(claim)) return covering.length > 0;
  const { outage } = circumstances;
  const losesMajority = outage === "lasting" || (outage === "brief" && (claim.fairness?.returns ?? "none") === "none");
  return covering.some(
    (crisis) => !losesStoreBeyond(crisis, circumstances) && !(crisis.needsMajority === true && losesMajority),
  );
}

type OfStates<V extends Vocabulary> = StateClaim<V>["holds"];

/** One predicate that is true if all of the given ones are (`every`), or at least one (`some`). */
function predicateOf<Given extends readonly unknown[]>(
  parts: OneOrSeveral<(...given: Given) => boolean>,
  quantifier: "every" | "some",
): { holds(...given: Given): boolean; readonly parts?: Readonly<Record<string, (...given: Given) => boolean>> } {
  if (typeof parts === "function") return { holds: parts };
  const predicates = Object.entries(parts);
  // Such a claim would hold: a promise, a map and the methods of a class have no entries.
  if (predicates.length === 0 && Object.getPrototypeOf(parts) !== Object.prototype)
    throw new TypeError("a claim needs a function, or a plain object of named functions");
  const holds = (...given: Given): boolean => {
    for (const [name, isTrue] of predicates) {
      const answer = readPart(name, isTrue(...given));
      if (answer === (quantifier === "some")) return answer;
    }
    return quantifier === "every";
  };
  // A changed copy of the claim may have other parts. The checker of any package finds the true ones here.
  Object.defineProperty(holds, Symbol.for("interregnum.joins"), { value: { quantifier, predicates } });
  return { holds, parts };
}

function described<V extends Vocabulary, H>(operator: string, name: string, about: About<V, H>): AnyClaim<V> {
  const { words = name, formula = `${operator} (${name})`, under = everythingBut(), history, ...rest } = about;
  return {
    ...rest,
    name,
    words,
    formula,
    under,
    ...(history === undefined ? {} : { history: history as unknown as History<V, unknown> }),
  };
}
