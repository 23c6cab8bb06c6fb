/** Finds the new combinations of cores and messages in a set of states, so that their transitions are computed. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";

import type { TransitionKind } from "../semantics/transition-kinds.ts";
import { type Diagrams, end, none } from "./decision-diagrams.ts";
import { operation } from "./operation-cache.ts";
import type { VectorLayout } from "./state-vector.ts";
import type { TransitionGroups } from "./transition-groups.ts";

/** The number of nodes, or the work, after which learning yields. */
const nodesAtOnce = 1 << 13;

/**
 * Finds which cores occur in sets of states, and which messages are in flight to them, and computes
 * their transitions.
 *
 * @remarks
 * Each node is visited once. It stands for the same ends of vectors wherever it occurs, so a second
 * visit would find nothing new.
 */
export class RelationLearning<V extends Vocabulary> {
  readonly #diagrams: Diagrams;
  readonly #fields: VectorLayout<V>;
  readonly #groups: TransitionGroups<V>;
  /** By kinds of transitions, as text: the nodes that were visited, as bits. */
  readonly #seen = new Map<string, Bits>();
  /**
   * By kinds, and then by two fields and a value of the first one: the values of the second field
   * that occur with it, as a set of vectors with one field.
   */
  readonly #met = new Map<string, Map<string, number>>();

  constructor(diagrams: Diagrams, fields: VectorLayout<V>, groups: TransitionGroups<V>) {
    this.#diagrams = diagrams;
    this.#fields = fields;
    this.#groups = groups;
  }

  /** The diagrams that are still needed. */
  get roots(): readonly number[] {
    return [...this.#met.values()].flatMap((met) => [...met.values()]);
  }

  /** Replaces the numbers of diagrams after a sweep, and forgets which nodes were visited. */
  rename(renamed: Int32Array): void {
    this.#seen.clear();
    for (const met of this.#met.values()) for (const [key, values] of met) met.set(key, renamed[values]!);
  }

  /** Visits a set of states in which transitions of these kinds are possible. */
  *learning(root: number, kinds: readonly TransitionKind[]): Generator<false, void> {
    const key = kinds.join();
    const seen = this.#seen.get(key) ?? new Bits();
    this.#seen.set(key, seen);
    for (const [field, nodes] of this.#unseen(root, seen).entries()) {
      for (let from = 0; from < nodes.length; from += nodesAtOnce) {
        const before = this.#diagrams.cache.work;
        this.#learnAt(field, nodes.slice(from, from + nodesAtOnce), kinds);
        if (from > 0 || this.#diagrams.cache.work - before > nodesAtOnce) yield false;
      }
    }
  }

  /** The nodes of a diagram that were not visited yet, by field. */
  #unseen(root: number, seen: Bits): readonly (readonly number[])[] {
    const { starts, edges } = this.#diagrams;
    const found: number[][] = this.#fields.channels.map(() => []);
    const visit = (node: number, field: number): void => {
      if (node === none || node === end || !seen.add(node)) return;
      found[field]!.push(node);
      for (let i = starts[node]!; i < starts[node + 1]!; i += 2) visit(edges[i + 1]!, field + 1);
    };
    visit(root, 0);
    return found;
  }

  /** Learns from the nodes of one field. */
  #learnAt(field: number, nodes: readonly number[], kinds: readonly TransitionKind[]): void {
    const key = kinds.join();
    const met = this.#met.get(key) ?? new Map<string, number>();
    this.#met.set(key, met);
    const position = this.#fields.positionOf[field]!;
    if (position < 0) {
      const { to } = this.#fields.channels[field]!;
      const core = this.#fields.coreOf[to]!;
      if (core < field) return;
      this.#pairsAt(nodes, field, core, met, (contents, value) => this.#learnPair(kinds, field, value, contents));
      return;
    }
    const { starts, edges } = this.#diagrams;
    const cores = new Set<number>();
    for (const node of nodes) for (let i = starts[node]!; i < starts[node + 1]!; i += 2) cores.add(edges[i]!);
    for (const core of cores) for (const kind of kinds) this.#groups.learnAlone(kind, position, core);
    for (const [channel, about] of this.#fields.channels.entries()) {
      if (about?.to !== position || channel < field) continue;
      this.#pairsAt(nodes, field, channel, met, (core, contents) => this.#learnPair(kinds, channel, core, contents));
    }
  }

  /** Calls `learnPair` for each new pair of values: one of the field of the nodes, and one of a later field. */
  #pairsAt(
    nodes: readonly number[],
    at: number,
    behind: number,
    met: Map<string, number>,
    learnPair: (here: number, behind: number) => void,
  ): void {
    const diagrams = this.#diagrams;
    const values: number[] = [];
    for (let k = 0; k < nodes.length; k++) {
      const node = nodes[k]!;
      const past = diagrams.starts[node + 1]!;
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const here = diagrams.edges[i]!;
        const found = this.#valuesIn(diagrams.edges[i + 1]!, at + 1, behind);
        const before = values[here] ?? none;
        if (found !== before) values[here] = diagrams.union(before, found);
      }
    }
    for (let here = 0; here < values.length; here++) {
      const all = values[here] ?? none;
      if (all === none) continue;
      const key = `${at} ${behind} ${here}`;
      const known = met.get(key) ?? none;
      const fresh = diagrams.minus(all, known);
      if (fresh === none) continue;
      met.set(key, diagrams.union(all, known));
      for (let i = diagrams.starts[fresh]!; i < diagrams.starts[fresh + 1]!; i += 2)
        learnPair(here, diagrams.edges[i]!);
    }
  }

  #learnPair(kinds: readonly TransitionKind[], channel: number, core: number, contents: number): void {
    const about = this.#fields.channels[channel]!;
    for (const envelope of this.#fields.deliverable(channel, contents)) {
      for (const kind of kinds) this.#groups.learnArrival(kind, about.to, core, envelope);
    }
  }

  /**
   * The values of a field in the vectors of a node, as a set of vectors with this field alone; `at`
   * is the field of the node.
   */
  #valuesIn(node: number, at: number, field: number): number {
    const diagrams = this.#diagrams;
    const key = operation.valuesOfField - field;
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const past = diagrams.starts[node + 1]!;
    let values: number = none;
    if (at === field) {
      const from = diagrams.open;
      for (let i = diagrams.starts[node]!; i < past; i += 2) diagrams.edge(diagrams.edges[i]!, end);
      values = diagrams.close(from);
    } else {
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const found = this.#valuesIn(diagrams.edges[i + 1]!, at + 1, field);
        if (found !== values) values = diagrams.union(values, found);
      }
    }
    diagrams.cache.set(node, key, values);
    return values;
  }
}

/** A set of numbers as bits. A set of objects takes twenty times as long, and makes work for the garbage collector. */
class Bits {
  #words = new Int32Array(1 << 8);

  /** Adds a number; returns whether it is new. */
  add(number: number): boolean {
    const word = number >>> 5;
    if (word >= this.#words.length) {
      const before = this.#words;
      this.#words = new Int32Array(2 ** Math.ceil(Math.log2(word + 1)));
      this.#words.set(before);
    }
    const bit = 1 << (number & 31);
    if ((this.#words[word]! & bit) !== 0) return false;
    this.#words[word]! |= bit;
    return true;
  }
}
