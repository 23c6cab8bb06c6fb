/** Finds the cycles of the state graph on which a fair run can stay forever. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { Integers } from "../util/int-arrays.ts";
import { Components, recurrentIn } from "./components.ts";
import { backwards, oncePerGraph } from "./graph-search.ts";
import type { Obligations } from "./obligations.ts";
import { beyond, type Graph } from "./state-graph.ts";

/** Which fair runs to look for. */
export interface Wanted {
  /** By state: 1 if the run may visit it. */
  readonly within: Uint8Array;
  /** By state: 1 if the run must visit one of these again and again; no condition by default. */
  readonly through?: Uint8Array;
  readonly obligations: Obligations;
  /** Whether durations are random, so that every outcome of a step that is taken forever occurs again and again. */
  readonly isRandom: boolean;
}

/** The states in which fair runs can stay forever. */
export interface FairCycles {
  /** By state: the number of its component, or 0 if no fair run stays in it. */
  readonly component: Int32Array;
  /** By edge: 1 if no fair run that stays in its component takes it. */
  readonly dead: Uint8Array;
  /** The number of states with a component. */
  readonly states: number;
}

/**
 * Finds all states in which a fair run can stay forever: strongly connected components, pruned
 * until each one can meet its own obligations.
 *
 * @remarks
 * Weak and strong fairness are Streett conditions. The pruning is that of Lichtenstein and Pnueli
 * (1985) and of Emerson and Lei (1987):
 *
 * - If a weak obligation is enabled in every state of a component and never met in it, the
 *   component has no fair run.
 * - If a strong obligation is not met, the states in which it is enabled are removed, and the rest
 *   is divided into components again.
 * - If durations are random and one outcome of a step leaves the component, a run that stays takes
 *   none of its outcomes. So the remaining components are end components (de Alfaro 1997).
 *
 * Every single state is a candidate, because a run may stop if no obligation is enabled. A
 * successor beyond a bound counts as enabled, but it is never taken. So what is found is also fair
 * in the model without bounds.
 */
export function fairCycles<V extends Vocabulary>(graph: Graph<V>, wanted: Wanted): FairCycles {
  return new Pruning(graph, wanted).run();
}

class Pruning<V extends Vocabulary> {
  readonly #graph: Graph<V>;
  readonly #wanted: Wanted;
  /** By state: the component or the rest of one to which it belongs; 0 if no fair run stays in it. */
  readonly #region: Int32Array;
  /** By state: the same, once it is certain that a fair run can stay. */
  readonly #component: Int32Array;
  readonly #dead: Uint8Array;
  readonly #count: ObligationCount;
  /** The rests of components that must be divided again. */
  readonly #waiting: Int32Array[] = [];
  #regions = 1;
  #states = 0;
  #rounds = 0;

  constructor(graph: Graph<V>, wanted: Wanted) {
    this.#graph = graph;
    this.#wanted = wanted;
    this.#region = new Int32Array(graph.size);
    this.#component = new Int32Array(graph.size);
    this.#dead = new Uint8Array(graph.targets.length);
    this.#count = new ObligationCount(wanted.obligations.isStrong.length);
  }

  run(): FairCycles {
    const { within, obligations } = this.#wanted;
    for (const state of endsIn(this.#graph, obligations)) this.#examineEnd(state);
    for (const component of recurrentIn(this.#graph).components) {
      const members = component.filter((state) => within[state] === 1);
      this.#put(members, ++this.#regions);
      if (members.length === component.length) this.#examine(members);
      else this.#divideAgain(members);
    }
    if (this.#waiting.length > 0) {
      const components = new Components(this.#graph);
      for (let left = this.#waiting.pop(); left !== undefined; left = this.#waiting.pop()) {
        components.of(left, this.#dead, (found, from, to) => this.#examine(found.slice(from, to)));
      }
    }
    return { component: this.#component, dead: this.#dead, states: this.#states };
  }

  #put(members: Int32Array, region: number): void {
    for (const state of members) this.#region[state] = region;
  }

  /** Keeps a state in which any run may end if this one may. */
  #examineEnd(state: number): void {
    const { within, through } = this.#wanted;
    if (within[state] !== 1 || (through !== undefined && through[state] !== 1)) return;
    this.#component[state] = ++this.#regions;
    this.#states++;
  }

  /** Keeps a component, drops it, or queues the rest of it to be divided again. */
  #examine(members: Int32Array): void {
    const { through, isRandom } = this.#wanted;
    const number = ++this.#regions;
    this.#put(members, number);
    if (through !== undefined && !members.some((state) => through[state] === 1)) this.#put(members, 0);
    else if (isRandom && this.#graph.hasChoices && this.#removeLeavingSteps(members, number)) {
      this.#divideAgain(members.filter((state) => this.#region[state] === number));
    } else this.#collect(members, number);
  }

  /** Queues states to be divided again. Each time a state or an edge fewer is left, so this ends. */
  #divideAgain(members: Int32Array): void {
    if (members.length === 0) return;
    const { size, targets } = this.#graph;
    if (++this.#rounds > size + targets.length) {
      throw new Error("a pruning takes nothing away: the engine contradicts itself");
    }
    this.#waiting.push(members);
  }

  /** Checks whether the obligations of a component are met in it. */
  #collect(members: Int32Array, number: number): void {
    const { isStrong, hasEpochs } = this.#wanted.obligations;
    this.#count.count(members, (state, meet) => this.#eachObligation(state, number, meet));
    const rises = this.#rises(members, number);
    const unmet = this.#count.met.filter(
      (obligation) => !this.#count.isTaken(obligation) && !(rises && hasEpochs[obligation]),
    );
    if (
      unmet.some((obligation) => isStrong[obligation] === false && this.#count.enabled(obligation) === members.length)
    ) {
      this.#put(members, 0);
      return;
    }
    const strong = unmet.filter((obligation) => isStrong[obligation] === true);
    if (strong.length === 0) {
      for (const state of members) this.#component[state] = number;
      this.#states += members.length;
      return;
    }
    const left = members.filter((state) => {
      let isUnmet = false;
      this.#eachObligation(state, number, (obligation) => {
        isUnmet ||= strong.includes(obligation);
      });
      return !isUnmet;
    });
    this.#put(members, 0);
    this.#put(left, number);
    this.#divideAgain(left);
  }

  /**
   * Calls `meet` with every obligation that is enabled in a state, and with whether an edge within
   * the component meets it.
   */
  #eachObligation(state: number, number: number, meet: (obligation: number, isTaken: boolean) => void): void {
    const { offsets, codes } = this.#graph;
    const { ofEvent } = this.#wanted.obligations;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
      const isTaken = this.#stays(edge, number);
      for (const obligation of ofEvent[codes[edge]! >> 1]!) meet(obligation, isTaken);
    }
  }

  /**
   * Whether the epochs rise in each round of a run that takes every edge of the component.
   *
   * @remarks
   * If they do, the obligations for messages that contain epochs are met. As long as such a message
   * is in flight, the least epoch of the state is no higher than its own and cannot rise forever.
   * So every such message arrives.
   */
  #rises(members: Int32Array, number: number): boolean {
    const { offsets, codes } = this.#graph;
    const { lowers } = this.#wanted.obligations;
    return members.some((state) => {
      for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
        if (lowers[codes[edge]! >> 1] === true && this.#stays(edge, number)) return true;
      }
      return false;
    });
  }

  #stays(edge: number, number: number): boolean {
    const target = this.#graph.targets[edge]!;
    return target !== beyond && this.#dead[edge] === 0 && this.#region[target] === number;
  }

  /**
   * Removes the steps that stay in a component only with some of their outcomes; returns whether
   * anything changed.
   *
   * @remarks
   * A state without a remaining step becomes a region of its own at once, and its predecessors are
   * checked again. Otherwise a long chain of such states would lose one state at a time, and the
   * rest of the component would be divided again each time.
   */
  #removeLeavingSteps(members: Int32Array, number: number): boolean {
    let any = false;
    const search = Array.from(members);
    for (let state = search.pop(); state !== undefined; state = search.pop()) {
      if (this.#region[state] !== number) continue;
      if (this.#removeLeavingStepsOf(state, number)) any = true;
      if (members.length === 1 || this.#hasStep(state, number)) continue;
      any = true;
      this.#region[state] = ++this.#regions;
      this.#waiting.push(Int32Array.of(state));
      const { offsets, sources } = backwardsWithinCycles(this.#graph);
      for (let i = offsets[state]!; i < offsets[state + 1]!; i++) search.push(sources[i]!);
    }
    return any;
  }

  /** Removes those steps of one state; returns whether there were any. */
  #removeLeavingStepsOf(state: number, number: number): boolean {
    const { offsets, codes } = this.#graph;
    const end = offsets[state + 1]!;
    let any = false;
    for (let from = offsets[state]!, to = from; from < end; from = to) {
      to = from + 1;
      while (to < end && (codes[to]! & 1) === 1) to++;
      let staying = 0;
      for (let edge = from; edge < to; edge++) if (this.#stays(edge, number)) staying++;
      if (staying === 0 || staying === to - from) continue;
      this.#dead.fill(1, from, to);
      any = true;
    }
    return any;
  }

  /** Whether a step of a state stays in its component. */
  #hasStep(state: number, number: number): boolean {
    const { offsets } = this.#graph;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) if (this.#stays(edge, number)) return true;
    return false;
  }
}

/** The reversed edges of all states to which a run can return. */
const backwardsWithinCycles = oncePerGraph((graph) => backwards(graph, null, recurrentIn(graph).has));

const ends = new WeakMap<Obligations, readonly [graph: object, states: Int32Array]>();

/**
 * The states to which no run returns, and in which a fair run may end because nothing is due there. They are computed
 * once for all claims with the same obligations.
 */
function endsIn<V extends Vocabulary>(graph: Graph<V>, obligations: Obligations): Int32Array {
  const known = ends.get(obligations);
  if (known?.[0] === graph) return known[1];
  const isDue = Uint8Array.from(obligations.ofEvent, (due) => (due.length > 0 ? 1 : 0));
  const { offsets, codes, expanded } = graph;
  const { has } = recurrentIn(graph);
  const found = new Integers();
  for (let state = 0; state < expanded; state++) {
    if (has[state] === 1) continue;
    const end = offsets[state + 1]!;
    let edge = offsets[state]!;
    while (edge < end && isDue[codes[edge]! >> 1] === 0) edge++;
    if (edge === end) found.push(state);
  }
  ends.set(obligations, [graph, found.values]);
  return found.values;
}

/** Counts for each obligation in how many states of a component it is enabled, and notes whether it is met. */
class ObligationCount {
  /** The obligations that are enabled in some state. */
  met: number[] = [];
  readonly #enabled: Int32Array;
  readonly #taken: Uint8Array;
  readonly #last: Int32Array;

  constructor(obligations: number) {
    this.#enabled = new Int32Array(obligations);
    this.#taken = new Uint8Array(obligations);
    this.#last = new Int32Array(obligations);
  }

  /** The number of states in which it is enabled. */
  enabled(obligation: number): number {
    return this.#enabled[obligation]!;
  }

  isTaken(obligation: number): boolean {
    return this.#taken[obligation] === 1;
  }

  count(
    members: Int32Array,
    visit: (state: number, meet: (obligation: number, isTaken: boolean) => void) => void,
  ): void {
    for (const obligation of this.met) this.#enabled[obligation] = this.#taken[obligation] = 0;
    this.met = [];
    for (const state of members) {
      visit(state, (obligation, isTaken) => {
        if (this.#enabled[obligation] === 0) {
          this.met.push(obligation);
          this.#last[obligation] = -1;
        }
        if (this.#last[obligation] !== state) {
          this.#last[obligation] = state;
          this.#enabled[obligation]!++;
        }
        if (isTaken) this.#taken[obligation] = 1;
      });
    }
  }
}
