import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Cut } from "../semantics/cuts.ts";
import { type GlobalAction, globalActionsOf } from "../semantics/global-actions.ts";
import { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { budgetOf } from "../semantics/scenario.ts";
import { type Timing, timings } from "../semantics/timings.ts";
import {
  type GlobalTransition,
  returning,
  type TransitionKind,
  tornSteps,
  transitionKinds,
} from "../semantics/transition-kinds.ts";
import type { Register } from "../util/interner.ts";
import { Cells, type ChangeOf, sendersFrom, timerArmed, timerDue, transitionHeader } from "./cells.ts";
import { ClaimEvaluator } from "./claim-evaluator.ts";
import { Environments } from "./environments.ts";
import { Shifting } from "./epochs.ts";
import { Observations, type ReadSet } from "./observations.ts";
import type { GapAbstraction, RelativeStates, Symmetry } from "./representatives.ts";

/** A kind of transitions of one process that an environment allows. */
export interface LocalKind {
  readonly kind: TransitionKind;
  /** The environment afterwards, before history variables change. */
  readonly after: number;
  /** Whether no crashed process can return afterwards, so that the disks of all that are down are dropped. */
  readonly forgets: boolean;
}

/** Called by {@link StateSpace.expand} with the successors of a state. */
export interface SuccessorVisitor {
  /**
   * Takes the successors by transitions of one process, which are compiled at `start`
   * of `Cells.code`.
   *
   * @param others - the cells of all the other processes
   * @param environment - the environment after the transitions, before history variables change
   * @param unheard - the positions from which the process gets no messages, as bits
   * @returns whether there was a successor, including those beyond a bound
   */
  local(
    kind: TransitionKind,
    position: number,
    start: number,
    others: Int32Array,
    environment: number,
    unheard: number,
  ): boolean;
  /**
   * Takes a successor by one of {@link globalTransitions}. `index` is the number of the
   * cut, or the position of the process whose clock errs.
   */
  global(kind: GlobalTransition, index: number, next: Int32Array, environment: number): void;
}

/** Takes an initial state. `violated` has a bit for each claim that one of the start steps before it violates. */
export type TakeInitial = (vector: Int32Array, environment: number, violated: number) => void;

/** Returns the cells and the environment of a state. Each state space has its own numbers for them. */
type Root<V extends Vocabulary> = (space: StateSpace<V>) => Int32Array;

const rootKey = Symbol("root");
type Rooted<V extends Vocabulary> = Model<V> & { readonly [rootKey]?: Root<V> };

/** A model whose searches all begin in one state. The processes may differ there, so it has no symmetry. */
export function withRoot<V extends Vocabulary>(model: Model<V>, root: Root<V>): Model<V> {
  return Object.create(model, { [rootKey]: { value: root }, symmetry: { value: undefined } }) as Model<V>;
}

const aftermathKey = Symbol("aftermath");

/**
 * The same for a state in which all faults are spent, if one fair run from there is enough. It keeps only the runs in
 * which the processes take their steps in one order. So a search can refute a claim, and never confirm one.
 *
 * @param order - the positions of all processes. Of those that can take a step, only the first does
 */
export function withAftermath<V extends Vocabulary>(
  model: Model<V>,
  root: Root<V>,
  order: readonly number[],
): Model<V> {
  return Object.create(withRoot(model, root), { [aftermathKey]: { value: order } }) as Model<V>;
}

/** Whether a model is from {@link withAftermath}. */
export function isAftermath(model: object): boolean {
  return aftermathKey in model;
}

/** Gets each new state space, and the predicates that it evaluates. */
type SpaceWatcher<V extends Vocabulary> = (space: StateSpace<V>, predicates: readonly Claim<V>[]) => void;

const watcherKey = Symbol("watches state spaces");

/** A model that shows all its state spaces to a function, before they have a state. */
export function watchSpaces<V extends Vocabulary>(model: Model<V>, watcher: SpaceWatcher<V>): Model<V> {
  return Object.create(model, { [watcherKey]: { value: watcher } }) as Model<V>;
}

/** Whether the runs of a model begin at the state of {@link withRoot}. */
export function hasRoot(model: object): boolean {
  return rootKey in model;
}

/**
 * The state space: its initial states and the successors of every state. A state
 * is a vector of cells, one for each position, and an environment.
 */
export class StateSpace<V extends Vocabulary> {
  /** The name of the protocol. */
  readonly name: string;
  readonly scenario: Scenario;
  readonly size: number;
  readonly protocol: ProtocolCache<V>;
  readonly environments: Environments;
  readonly cells: Cells<V>;
  readonly observations: Observations<V>;
  readonly evaluator: ClaimEvaluator<V>;

  /** The epochs in cells; null if the model does not declare them. */
  readonly epochs: Shifting<V> | null;
  /** Set if epochs are relative: a state represents all that differ from it only by a shift of all epochs. */
  normalisation: RelativeStates | null = null;
  /** Set if wide gaps between epochs are merged. */
  saturation: GapAbstraction | null = null;
  /** Set with symmetry reduction: a state represents all that differ from it only by the names of processes. */
  symmetry: Symmetry | null = null;
  /** The only state in which searches begin; `null` for the initial states of the model. */
  root: Int32Array | null = null;
  /** Whether there is a bound on all processes together. */
  readonly isBoundedTogether: boolean;

  /** See {@link withAftermath}. */
  readonly #order: readonly number[] | undefined;

  /** The bound on the number of messages in flight, all together. */
  readonly #mostInFlight: number;
  /** The bound on the difference between epochs. */
  readonly #mostSpread: number;

  /** Whether messages on a cut link may wait while time passes. */
  readonly #cutMessagesWait: boolean;
  readonly #globalActions: readonly GlobalAction[];
  /** Those that an environment allows, by its fault state. */
  readonly #allowedActions: (readonly GlobalAction[])[] = [];
  /** The cells after a transition of the whole cluster. */
  readonly #next: Int32Array;
  /** By environment, computed on first use. */
  readonly #spendings: (readonly LocalKind[])[] = [];
  /** By fault state: those of the first environment that has it. */
  readonly #firstSpendings: (readonly LocalKind[])[] = [];

  /**
   * @param cuts - the partitions that can occur; all by default
   * @param timing - that of the scenario by default
   */
  constructor(
    model: Model<V>,
    configurations: readonly Configuration<V>[],
    scenario: Scenario,
    claims: readonly Claim<V>[],
    cuts?: readonly Cut[],
    timing: Timing = timings[scenario.timing],
  ) {
    const readSet: ReadSet = {
      state: false,
      inbox: false,
      environment: false,
      history: false,
      world: false,
      step: false,
      inboxAt: () => [],
    };
    this.name = model.protocol.name;
    this.scenario = scenario;
    this.size = scenario.nodes;
    this.protocol = new ProtocolCache(model, configurations);
    this.environments = new Environments(scenario, cuts);
    this.observations = new Observations(this.protocol, readSet);
    this.evaluator = new ClaimEvaluator(
      claims,
      this.protocol,
      this.size,
      this.environments,
      this.observations,
      readSet,
    );
    const changeOf: ChangeOf = (position, before, after, call, sent) =>
      this.evaluator.changeOf(position, before, after, call, sent);
    this.cells = new Cells(model, scenario, this.protocol, this.observations, changeOf, timing);
    this.evaluator.attach(this.cells);
    this.#cutMessagesWait = scenario.cutMessages === "wait";
    this.#globalActions = globalActionsOf(scenario, this.environments.cuts.length);
    this.#next = new Int32Array(this.size);
    this.epochs = model.epochs === undefined ? null : new Shifting(model, model.epochs, this.protocol, this.cells);
    this.#mostInFlight = scenario.bounds["inflight"] ?? Number.POSITIVE_INFINITY;
    this.#mostSpread = scenario.bounds["spread"] ?? Number.POSITIVE_INFINITY;
    this.isBoundedTogether = Math.min(this.#mostInFlight, this.#mostSpread) !== Number.POSITIVE_INFINITY;
    (Reflect.get(model, watcherKey) as SpaceWatcher<V> | undefined)?.(this, claims);
    this.root = (model as Rooted<V>)[rootKey]?.(this) ?? null;
    // The way to the root may have any order.
    this.#order = Reflect.get(model, aftermathKey) as readonly number[] | undefined;
  }

  /** All numbered values of which states consist; those that consist of others come after them. */
  get registers(): readonly Register[] {
    const { protocol, cells, evaluator, environments, symmetry } = this;
    const orbits = symmetry === null ? [] : [symmetry.register];
    return [
      ...protocol.registers,
      ...cells.registers,
      ...evaluator.historyValues.registers,
      ...environments.registers,
      ...orbits,
    ];
  }

  /** Calls `take` for every initial state, for some perhaps more than once, and yields after each, since there may be many. */
  *initial(take: TakeInitial): Generator<void, void> {
    if (this.root !== null) {
      take(this.root.slice(0, this.size), this.root[this.size]!, 0);
      yield;
      return;
    }
    const histories = this.evaluator.historyValues.initial();
    for (let configuration = 0; configuration < this.protocol.configurations.length; configuration++) {
      const environment = this.environments.initial(configuration, histories);
      for (const cells of this.cells.waiting(configuration)) {
        const vector = Int32Array.from(cells);
        if (this.scenario.start === "staggered") take(vector, environment, 0);
        else yield* this.#startFrom(0, vector, environment, 0, take);
      }
    }
  }

  /** Takes the start steps from `position` on, in the order of positions and with every combination of outcomes. */
  *#startFrom(
    position: number,
    vector: Int32Array,
    environment: number,
    violated: number,
    take: TakeInitial,
  ): Generator<void, void> {
    if (position === this.size) {
      take(vector, environment, violated);
      yield;
      return;
    }
    const start = this.cells.compiled(transitionKinds.free, position, vector[position]!);
    const { code } = this.cells;
    for (let left = code[start]!, at = start + 1; left > 0; left--) {
      const next = vector.slice();
      next[position] = code[at]!;
      const change = code[at + 2]!;
      const sends = code[at + 4]!;
      for (let j = 0; j < sends; j++)
        this.#send(next, code[at + transitionHeader + 2 * j]!, code[at + transitionHeader + 2 * j + 1]!);
      const after = change === 0 ? environment : this.evaluator.afterChange(environment, change);
      const violatedNow = this.evaluator.violatedByStart(change, vector, next, after);
      yield* this.#startFrom(position + 1, next, after, violated | violatedNow, take);
      at += transitionHeader + 2 * sends;
    }
  }

  #send(vector: Int32Array, to: number, batch: number): void {
    vector[to] = this.cells.afterBatch(to, vector[to]!, batch);
  }

  /**
   * Gives every successor of a state to `visitor`.
   *
   * @returns whether there was a successor, including those beyond a bound
   */
  expand(vector: Int32Array, environment: number, visitor: SuccessorVisitor): boolean {
    const cut = this.environments.cutIn[environment]!;
    if (this.#order !== undefined && this.#expandFirst(vector, environment, visitor)) return true;
    let any = false;
    for (let i = 0; i < this.size; i++) {
      any = this.#run(transitionKinds.free, i, vector, vector, environment, cut, visitor) || any;
      if (cut >= 0) any = this.#run(transitionKinds.cutOff, i, vector, vector, environment, cut, visitor) || any;
    }
    const spendings = this.#spendingsIn(environment);
    for (let k = 0; k < spendings.length; k++) {
      const { kind, after, forgets } = spendings[k]!;
      const others = forgets ? this.#afterForgetting(vector) : vector;
      for (let i = 0; i < this.size; i++) any = this.#run(kind, i, vector, others, after, cut, visitor) || any;
    }
    return this.#expandGlobal(vector, environment, visitor) || any;
  }

  /** The same for the first process in the order that can take a step. */
  #expandFirst(vector: Int32Array, environment: number, visitor: SuccessorVisitor): boolean {
    const cut = this.environments.cutIn[environment]!;
    return this.#order!.some((i) => this.#run(transitionKinds.free, i, vector, vector, environment, cut, visitor));
  }

  /** The same for the transitions of the whole cluster. */
  #expandGlobal(vector: Int32Array, environment: number, visitor: SuccessorVisitor): boolean {
    const actions = this.globalActions(environment);
    let any = false;
    for (let k = 0; k < actions.length; k++) {
      const action = actions[k]!;
      const after = this.environments.afterAction(environment, action);
      if (!this.isPossible(action, vector, environment)) continue;
      this.advanceClocks(action, vector, this.#next);
      visitor.global(action.kind, action.index, this.#next, after);
      any = true;
    }
    return any;
  }

  /** The transitions of the whole cluster that an environment allows. Ticks also depend on the cells: see {@link isPossible}. */
  globalActions(environment: number): readonly GlobalAction[] {
    return (this.#allowedActions[this.environments.faultStateOf[environment]!] ??= this.#allowedIn(environment));
  }

  #allowedIn(environment: number): readonly GlobalAction[] {
    const spendable = this.environments.spendable[environment]!;
    const isCut = this.environments.cutIn[environment]! >= 0;
    return this.#globalActions.filter(
      ({ budget, needsCut }) =>
        (budget === null || (spendable & (1 << budget)) !== 0) && (needsCut === null || needsCut === isCut),
    );
  }

  /** Whether the cells of a state allow a transition of the whole cluster. */
  isPossible({ ticking, quiet, isLate }: GlobalAction, vector: ArrayLike<number>, environment: number): boolean {
    if (ticking === 0) return true;
    let isArmed = false;
    let isAwaited = false;
    for (let i = 0; i < this.size; i++) {
      const clock = this.cells.tables[i]!.clock[vector[i]!]!;
      if (((ticking >> i) & 1) === 1 && (clock & timerArmed) !== 0) isArmed = true;
      if (((quiet >> i) & 1) === 0) continue;
      if ((clock & timerDue) !== 0) return false;
      if (((clock >> sendersFrom) & ~this.waitingSenders(i, this.environments.cutIn[environment]!)) === 0) continue;
      if (!isLate) return false;
      isAwaited = true;
    }
    return isArmed && isAwaited === isLate;
  }

  /**
   * The senders whose messages to a process wait on a cut link while time passes, as bits: in the
   * conditions of ticks, these messages are not in flight.
   */
  waitingSenders(position: number, cut: number): number {
    return this.#cutMessagesWait && cut >= 0 ? this.environments.cuts[cut]!.unheard[position]! : 0;
  }

  /** Writes the cells after a transition of the whole cluster to `next`. */
  advanceClocks({ ticking }: GlobalAction, vector: ArrayLike<number>, next: Int32Array): void {
    for (let i = 0; i < this.size; i++) {
      next[i] = ((ticking >> i) & 1) === 1 ? this.cells.afterTick(i, vector[i]!) : vector[i]!;
    }
  }

  /** The cells after no crashed process can return any more: their disks are dropped. */
  #afterForgetting(vector: Int32Array): Int32Array {
    const after = new Int32Array(this.size);
    for (let i = 0; i < this.size; i++) after[i] = this.cells.afterForgetting(i, vector[i]!);
    return after;
  }

  /** The kinds of transitions of one process that an environment allows. */
  localKinds(environment: number): readonly LocalKind[] {
    const free = { kind: transitionKinds.free, after: environment, forgets: false };
    const isCut = this.environments.cutIn[environment]! >= 0;
    return [free, ...(isCut ? [{ ...free, kind: transitionKinds.cutOff }] : []), ...this.#spendingsIn(environment)];
  }

  /** The kinds that cost a unit of a budget, if the environment has this unit. */
  #spendingsIn(environment: number): readonly LocalKind[] {
    return (this.#spendings[environment] ??= this.#withHistoriesOf(environment));
  }

  #withHistoriesOf(environment: number): readonly LocalKind[] {
    const { environments } = this;
    const first = (this.#firstSpendings[environments.faultStateOf[environment]!] ??= this.#whatCanBeSpent(environment));
    const histories = environments.historyValues[environment]!;
    return first.map(({ kind, after, forgets }) => ({
      kind,
      after: environments.withHistoryValues(after, histories),
      forgets,
    }));
  }

  #whatCanBeSpent(environment: number): readonly LocalKind[] {
    const { environments } = this;
    const found: LocalKind[] = [];
    // Adds a kind if none of its budgets is empty; `forEver` if no crashed process can return afterwards.
    const add = (budgets: readonly number[], kind: TransitionKind, forEver: TransitionKind = kind): void => {
      const after = environments.afterSpendingAll(environment, budgets);
      if (after < 0) return;
      const mayReturn = environments.mayReturn[after] === 1;
      found.push({ kind: mayReturn ? kind : forEver, after, forgets: !mayReturn && returning.has(kind) });
    };
    const { crashes, lostWrites } = budgetOf;
    add([crashes], transitionKinds.crash, transitionKinds.crashForEver);
    for (const { budget, torn, tornForEver } of tornSteps) {
      add([crashes, budgetOf.tornSteps, ...(budget === null ? [] : [budgetOf[budget]])], torn, tornForEver);
    }
    if (environments.mayReturn[environment] === 1) add([crashes, lostWrites], transitionKinds.crashLosing);
    add([budgetOf.restarts], transitionKinds.restart);
    add([budgetOf.amnesia], transitionKinds.amnesia);
    add([budgetOf.losses], transitionKinds.lose);
    add([budgetOf.duplicates], transitionKinds.duplicate);
    add([budgetOf.requests], transitionKinds.request);
    return found;
  }

  #run(
    kind: TransitionKind,
    position: number,
    vector: Int32Array,
    others: Int32Array,
    environment: number,
    cut: number,
    visitor: SuccessorVisitor,
  ): boolean {
    const start = this.cells.compiled(kind, position, vector[position]!);
    if (this.cells.code[start] === 0) return false;
    const unheard = cut < 0 ? 0 : this.environments.cuts[cut]!.unheard[position]!;
    return visitor.local(kind, position, start, others, environment, unheard);
  }

  /** Whether a state is beyond a bound. */
  isBeyond(vector: Int32Array): boolean {
    const { tables } = this.cells;
    for (let i = 0; i < this.size; i++) if (tables[i]!.beyond[vector[i]!] === 1) return true;
    return this.isBeyondTogether(vector);
  }

  /** Whether a state is beyond a bound on all processes together. */
  isBeyondTogether(vector: ArrayLike<number>): boolean {
    return this.exceededTogether(vector) !== null;
  }

  /** The bound on all processes together that a state exceeds, or null. */
  exceededTogether(vector: ArrayLike<number>): "inflight" | "spread" | null {
    if (!this.isBoundedTogether) return null;
    if (this.#mostInFlight !== Number.POSITIVE_INFINITY && this.inFlight(vector) > this.#mostInFlight) {
      return "inflight";
    }
    const isLimited = this.#mostSpread !== Number.POSITIVE_INFINITY;
    return isLimited && this.epochs!.spread(vector) > this.#mostSpread ? "spread" : null;
  }

  /** The number of messages in flight, all together. */
  inFlight(vector: ArrayLike<number>): number {
    let sum = 0;
    for (let i = 0; i < this.size; i++) sum += this.cells.tables[i]!.inFlight[vector[i]!]!;
    return sum;
  }
}
