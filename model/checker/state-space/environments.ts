import type { Faults } from "../../../spec/world.ts";
import { type Cut, listCuts } from "../semantics/cuts.ts";
import type { GlobalAction } from "../semantics/global-actions.ts";
import { budgetIn, budgetNames, budgetOf, type Scenario } from "../semantics/scenario.ts";
import { globalTransitions } from "../semantics/transition-kinds.ts";
import { bitsOf } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Register } from "../util/interner.ts";
import { Interner } from "../util/interner.ts";

/** The configuration, the budgets that are left and the partition in force, in numbers. */
export interface FaultState {
  readonly configuration: number;
  /** The rest of each budget: of the first {@link Environments.budgetCount} ones. */
  readonly left: readonly number[];
  /** The number of the cut in force, or -1. */
  readonly cut: number;
}

/**
 * The environments of global states: an environment is the part of a state that
 * belongs to no process. Environments are small integers, and tables give the
 * next one, so that the hot loop reads integers only.
 *
 * @remarks
 * An environment is a {@link FaultState} with the values of all history variables,
 * which together have one number. There are few fault states, and there may be
 * many values of histories. So the tables have an entry for each fault state, and
 * not for each environment.
 */
export class Environments {
  /**
   * How many budgets a fault state has. The last one, late ticks, is left out if the scenario has
   * none: that is the format of checkpoints.
   */
  readonly budgetCount: number;
  readonly cuts: readonly Cut[];
  /** The budgets that are not empty, as bits, by environment. */
  readonly spendable: number[] = [];
  /** The cut in force, or -1, by environment. */
  readonly cutIn: number[] = [];
  /** Whether a crashed process may return, by environment: 1 or 0. */
  readonly mayReturn: number[] = [];
  /** The number of the values of all history variables together, by environment. */
  readonly historyValues: number[] = [];
  /** The number of the fault state, by environment. */
  readonly faultStateOf: number[] = [];

  readonly #initial: Scenario;
  readonly #faultStates = new Interner<FaultState>(faultStateOf);
  /** By fault state. */
  readonly #spendableIn: number[] = [];
  readonly #struck: Faults[] = [];
  readonly #numbers = new PairMap();
  #enter: ((key: string) => void) | null = null;
  readonly #afterSpending: number[][] = budgetNames.map(() => []);
  readonly #afterCut: number[][];
  readonly #afterHealing: number[] = [];

  constructor(scenario: Scenario, cuts?: readonly Cut[]) {
    this.#initial = scenario;
    this.budgetCount = budgetIn(scenario, "lateTicks") > 0 ? budgetNames.length : budgetOf.lateTicks;
    this.cuts = cuts ?? listCuts(scenario);
    this.#afterCut = this.cuts.map(() => []);
  }

  /** Whether there are transitions that cost a unit of a budget. */
  get hasFaults(): boolean {
    return budgetNames.some((name) => budgetIn(this.#initial, name) > 0);
  }

  get scenario(): Scenario {
    return this.#initial;
  }

  get size(): number {
    return this.historyValues.length;
  }

  /** The numbered values; those that consist of others come after them. */
  get registers(): readonly Register[] {
    const parts = (key: string): [number, number] => key.split("/").map(Number) as [number, number];
    const environments: Register = {
      keys: () => this.historyValues.map((histories, number) => `${this.faultStateOf[number]!}/${histories}`),
      has: (key) => this.#numbers.get(...parts(key)) >= 0,
      learn: (key) => this.#add(...parts(key)),
      shareBy: (enter) => {
        this.#enter = enter;
      },
    };
    return [this.#faultStates, environments];
  }

  /** An environment without its history variables. */
  faultState(number: number): FaultState {
    return this.#faultStates.value(this.faultStateOf[number]!);
  }

  /** The environment of an initial state. */
  initial(configuration: number, histories: number): number {
    const left = budgetNames.slice(0, this.budgetCount).map((name) => budgetIn(this.#initial, name));
    return this.#number(this.#faultStateNumber({ configuration, left, cut: -1 }), histories);
  }

  /** How often each fault has occurred. */
  struck(number: number): Faults {
    const { left } = this.faultState(number);
    return (this.#struck[this.faultStateOf[number]!] ??= Object.freeze(
      Object.fromEntries(budgetNames.map((name, i) => [name, budgetIn(this.#initial, name) - (left[i] ?? 0)])),
    ) as unknown as Faults);
  }

  /** The environment after one unit of a budget was spent, which must not be empty. */
  afterSpending(number: number, budget: number): number {
    return this.#withFaultState(number, this.#afterSpending[budget]!, withSpent, budget);
  }

  /** The environment after one unit of each of some budgets was spent, or -1 if one of them is empty. */
  afterSpendingAll(number: number, budgets: readonly number[]): number {
    let after = number;
    for (const budget of budgets) {
      if ((this.spendable[number]! & (1 << budget)) === 0) return -1;
      after = this.afterSpending(after, budget);
    }
    return after;
  }

  /** The environment after a transition of the whole cluster, which must be possible in it. */
  afterAction(number: number, { kind, index, budget }: GlobalAction): number {
    const after = budget === null ? number : this.afterSpending(number, budget);
    if (kind === globalTransitions.cut) return this.#withFaultState(after, this.#afterCut[index]!, withCut, index);
    return kind === globalTransitions.heal ? this.#withFaultState(after, this.#afterHealing, withCut, -1) : after;
  }

  /** The environment with a fault state and values of the history variables. */
  number(faultState: FaultState, histories: number): number {
    return this.#number(this.#faultStateNumber(faultState), histories);
  }

  /** The environment with other values of the history variables. */
  withHistoryValues(number: number, histories: number): number {
    return this.#number(this.faultStateOf[number]!, histories);
  }

  /** The environment with another fault state and the same histories: from `table`, or computed by `change` on first use. */
  #withFaultState(
    number: number,
    table: number[],
    change: (faultState: FaultState, which: number) => FaultState,
    which: number,
  ): number {
    const before = this.faultStateOf[number]!;
    const after = (table[before] ??= this.#faultStateNumber(change(this.#faultStates.value(before), which)));
    return this.#number(after, this.historyValues[number]!);
  }

  #faultStateNumber(faultState: FaultState): number {
    const { configuration, left, cut } = faultState;
    return this.#faultStates.number([configuration, ...left, cut].join(), () => faultState);
  }

  #number(faultState: number, histories: number): number {
    const known = this.#numbers.get(faultState, histories);
    if (known >= 0) return known;
    if (this.#enter === null) this.#add(faultState, histories);
    else this.#enter(`${faultState}/${histories}`);
    return this.#numbers.get(faultState, histories);
  }

  #add(faultState: number, histories: number): void {
    const number = this.size;
    this.#numbers.add(faultState, histories, number);
    const { left, cut } = this.#faultStates.value(faultState);
    this.faultStateOf.push(faultState);
    this.spendable.push((this.#spendableIn[faultState] ??= bitsOf(left, (amount) => amount > 0)));
    this.cutIn.push(cut);
    this.mayReturn.push(left[budgetOf.restarts]! + left[budgetOf.amnesia]! > 0 ? 1 : 0);
    this.historyValues.push(histories);
  }
}

function withSpent({ configuration, left, cut }: FaultState, budget: number): FaultState {
  return { configuration, left: left.map((amount, i) => (i === budget ? amount - 1 : amount)), cut };
}

function withCut({ configuration, left }: FaultState, cut: number): FaultState {
  return { configuration, left, cut };
}

/** The fault state with a key. */
function faultStateOf(key: string): FaultState {
  const [configuration, ...rest] = key.split(",").map(Number);
  return { configuration: configuration!, left: rest.slice(0, -1), cut: rest.at(-1)! };
}
