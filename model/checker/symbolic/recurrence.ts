/** Narrows down the states in which a fair run can violate a claim forever, by fixed points on sets of states. */
import type { Fairness } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { globalTransitions, transitionKinds } from "../semantics/transition-kinds.ts";
import { stepOf } from "../semantics/transitions.ts";
import type { States } from "./decision-diagrams.ts";
import { identity } from "./relations.ts";
import type { RoundSearch } from "./rounds.ts";
import type { StateSets } from "./state-sets.ts";
import { mustTick } from "./ticking.ts";
import type { Draw } from "./transition-groups.ts";
import { isOwn, type RelationStep } from "./transition-relation.ts";

/** What a run must do to violate a claim. */
export interface Violating {
  /** Gives the bad states among some. */
  failing(states: States): Generator<false, States>;
  /** Whether all states from some moment on must be bad, and not only infinitely many. */
  readonly isLasting: boolean;
  /** Whether only runs count that have a probability above 0. */
  readonly isRandom: boolean;
}

/** What {@link Recurrence.narrowing} leaves. */
export interface Suspects {
  /** For each violating run that does not stop: all states that it has again and again at the beginning of a beat. */
  readonly cycles: States;
  /** The bad states in the beats from these. If there are none, there is no such run. */
  readonly bad: States;
}

const isTick = ({ kind }: RelationStep): boolean => kind === globalTransitions.tick;

/**
 * The runs without further faults, as sets of states. Faults have budgets, so every run ends as one of these.
 *
 * @remarks
 * A run is divided into *beats*. If it must tick again and again, a beat is all steps up to and with the next tick, and
 * the closure takes them at once. Otherwise a beat is one step.
 *
 * Each rule below removes only states that no violating run has again and again. What is left need not have such a run.
 * All rules look forward, as in the variant of Emerson and Lei's fixed point by K. Fisler and others ("Is There a Best
 * Symbolic Cycle-Detection Algorithm?", 2001), because only that direction has a closure.
 *
 * 1. A state on a cycle follows a state on this cycle.
 * 2. A state on a violating cycle can be reached from a bad state of this cycle.
 * 3. With probability 1, a run that takes a step again and again has all of its outcomes (de Alfaro 1997). So for each
 *    {@link Draw}, its states contain a cycle of this draw alone, from which all of them can be reached. J. Esparza,
 *    A. Gaiser and S. Kiefer use draws in this way ("Proving Termination of Probabilistic Programs Using Patterns", 2012).
 */
export class Recurrence<V extends Vocabulary> {
  readonly #sets: StateSets<V>;
  readonly #rounds: RoundSearch<V> | null;
  readonly #isTicking: boolean;

  /** @param rounds - the search that has found all states, unless it has gone by levels */
  constructor(sets: StateSets<V>, rounds: RoundSearch<V> | null) {
    this.#sets = sets;
    this.#rounds = rounds;
    this.#isTicking = rounds !== null && mustTick(sets);
  }

  /** Among all states: those that may begin a beat on a fair cycle, and those in which a fair run may stop. */
  *beginning(all: States, fairness: Fairness): Generator<false, { cycles: States; stops: States }> {
    const sets = this.#sets;
    const isOwed = (step: RelationStep): boolean => {
      const name = classify(step);
      return name !== null && (fairness[name] ?? "none") !== "none";
    };
    // These stay enabled until they are taken, and no cycle has them.
    const isFinal = (step: RelationStep): boolean =>
      isOwed(step) && ["healing", "returns", "starts"].includes(classify(step)!);
    const lasting = yield* this.#disabling(all, isFinal);
    // A message in flight can arrive or be dropped, or its receiver can start, unless the network keeps messages.
    const isDue = !sets.fields.network.keeps && fairness.deliveries !== "none" && fairness.starts !== "none";
    const quiet = isDue ? sets.steps.whereNoMessages : identity;
    const stops = yield* this.#disabling(
      yield* sets.mapping(lasting, (root) => sets.relations.domain(root, quiet)),
      isOwed,
    );
    return { cycles: this.#isTicking ? yield* this.#ticking(lasting) : lasting, stops };
  }

  /** Applies the rules until they remove nothing. */
  *narrowing(given: States, { failing, isLasting, isRandom }: Violating): Generator<false, Suspects> {
    const sets = this.#sets;
    const draws = isRandom && sets.groups.hasChoices ? [...sets.fields.coreOf.keys()] : [null];
    for (let cycles = given; ; ) {
      const before = cycles;
      let bad: States = new Map();
      for (const draw of draws) {
        if (isLasting) cycles = yield* failing(cycles);
        const recurring = yield* this.#recurring(cycles, draw);
        cycles = draw === null ? recurring : yield* this.#reaching(recurring, cycles);
        bad = yield* failing(this.#isTicking ? yield* this.#rounds!.settling(cycles) : cycles);
        if (bad.size === 0) return { cycles: bad, bad };
      }
      if (!isLasting) cycles = yield* this.#reaching(yield* this.#advancing(bad, null), cycles);
      if (isSame(before, cycles)) return { cycles, bad };
    }
  }

  /** The states in which none of some steps is enabled. */
  *#disabling(states: States, isAmong: (step: RelationStep) => boolean): Generator<false, States> {
    const { diagrams, relations, steps } = this.#sets;
    const left: States = new Map();
    for (let [environment, root] of states) {
      for (const { guard } of steps.of(environment).filter(isAmong)) {
        root = yield* diagrams.computing(() => diagrams.minus(root, relations.domain(root, guard)));
      }
      yield* this.#sets.adding(left, environment, root);
    }
    return left;
  }

  /** The greatest part of a set in which each state follows another one. */
  *#recurring(given: States, draw: Draw): Generator<false, States> {
    for (let states = given; ; ) {
      const following = yield* this.#sets.intersecting(states, yield* this.#advancing(states, draw));
      if (isSame(states, following)) return states;
      states = following;
    }
  }

  /** All that can be reached from some states within a set. */
  *#reaching(from: States, within: States): Generator<false, States> {
    const sets = this.#sets;
    let reached = yield* sets.intersecting(from, within);
    while (!isSame(reached, within)) {
      // The closure of all is mostly in the cache, and smaller than that of the new states.
      const next = yield* sets.intersecting(yield* this.#advancing(reached, null), within);
      const more = yield* sets.uniting(reached, next);
      if (isSame(reached, more)) break;
      reached = more;
    }
    return reached;
  }

  /** The states after one beat. */
  *#advancing(states: States, draw: Draw): Generator<false, States> {
    const sets = this.#sets;
    if (this.#isTicking) return yield* this.#ticking(yield* this.#rounds!.settling(states, draw));
    return yield* sets.uniting(yield* sets.expanding(states, 0, isOwn, draw), yield* this.#ticking(states));
  }

  *#ticking(states: States): Generator<false, States> {
    const next = yield* this.#sets.expanding(states, 0, isTick);
    return this.#rounds === null ? next : yield* this.#rounds.representing(next);
  }
}

/** The part of a fairness assumption that is about a step; null for faults. */
function classify(step: RelationStep): Exclude<keyof Fairness, "processes" | "durations"> | null {
  if (isOwn(step)) return classes[stepOf(step.group!.label)];
  if (step.kind === transitionKinds.restart) return "returns";
  return isTick(step) ? "time" : step.kind === globalTransitions.heal ? "healing" : null;
}

const classes = { deliver: "deliveries", drop: "deliveries", timeout: "timers", other: "starts" } as const;

function isSame(some: States, others: States): boolean {
  return some.size === others.size && [...some].every(([environment, root]) => others.get(environment) === root);
}
