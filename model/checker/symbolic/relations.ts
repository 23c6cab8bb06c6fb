/** Represents relations on state vectors as chains of relations on single fields, and applies them to sets. */
import { type Diagrams, end, none } from "./decision-diagrams.ts";
import { operation } from "./operation-cache.ts";

/** The targets of a value: one, several, or null if the relation does not allow the value. */
export type Targets = number | readonly number[] | null;

/** A relation on the values of one field: gives the targets of each value. */
export type Relation = (value: number) => Targets;

/** A bound on the number of chains: a node and a chain are combined to one number. */
const mostChains = 2 ** 21;

/** The chain that changes nothing. */
export const identity = 0;

/**
 * Relations on vectors that are products of relations on fields, stored as chains.
 *
 * @remarks
 * A link of a chain has a field, a relation on it, and the chain of the next links. Fields without
 * a link do not change. Chains with the same end share it, and also the results of operations on
 * it.
 */
export class Relations {
  readonly diagrams: Diagrams;
  /** By chain: the field of its first link. For {@link identity} it is greater than all fields. */
  readonly #fields: number[] = [Number.MAX_SAFE_INTEGER];
  readonly #relations: Relation[] = [() => null];
  readonly #rest: number[] = [identity];
  readonly #chains = new Map<string, number>();
  readonly #numbers = new Map<Relation, number>();

  /** The weight of a value of a field, if the sum of weights in a vector is limited. */
  readonly #weightOf: (field: number, value: number) => number;

  constructor(diagrams: Diagrams, weightOf: (field: number, value: number) => number = () => 0) {
    this.diagrams = diagrams;
    this.#weightOf = weightOf;
  }

  /** The chain of some links, in any order, each for another field. */
  chain(links: Iterable<readonly [field: number, relation: Relation]>): number {
    let chain = identity;
    for (const [field, relation] of [...links].sort(([a], [b]) => b - a)) {
      let number = this.#numbers.get(relation);
      if (number === undefined) this.#numbers.set(relation, (number = this.#numbers.size));
      const key = `${field} ${number} ${chain}`;
      let longer = this.#chains.get(key);
      if (longer === undefined) {
        longer = this.#fields.length;
        this.#chains.set(key, longer);
        this.#fields.push(field);
        this.#relations.push(relation);
        this.#rest.push(chain);
      }
      chain = longer;
    }
    return chain;
  }

  /** A chain with another relation on one of its fields. */
  replace(chain: number, field: number, relation: Relation): number {
    const links: (readonly [number, Relation])[] = [[field, relation]];
    for (let at = chain; at !== identity; at = this.#rest[at]!) {
      if (this.#fields[at] !== field) links.push([this.#fields[at]!, this.#relations[at]!]);
    }
    return this.chain(links);
  }

  /** The field of the first link of a chain. */
  fieldOf(chain: number): number {
    return this.#fields[chain]!;
  }

  /** The relation of the first link of a chain. */
  relationOf(chain: number): Relation {
    return this.#relations[chain]!;
  }

  /** A chain without its first link. */
  restOf(chain: number): number {
    return this.#rest[chain]!;
  }

  /** The image of a set; `field` is the field of the node. */
  image(node: number, chain: number, field = 0): number {
    if (chain === identity || node === none) return node;
    const { diagrams } = this;
    const key = operation.imageByChain - chain;
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    const from = diagrams.open;
    const past = diagrams.starts[node + 1]!;
    let result: number;
    if (this.#fields[chain] === field) {
      const relation = this.#relations[chain]!;
      const rest = this.#rest[chain]!;
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const targets = relation(diagrams.edges[i]!);
        if (targets === null) continue;
        const next = this.image(diagrams.edges[i + 1]!, rest, field + 1);
        if (next === none) continue;
        if (typeof targets === "number") diagrams.edge(targets, next);
        else for (let j = 0; j < targets.length; j++) diagrams.edge(targets[j]!, next);
      }
      result = diagrams.closeUnordered(from);
    } else {
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const value = diagrams.edges[i]!;
        const next = this.image(diagrams.edges[i + 1]!, chain, field + 1);
        if (next !== none) diagrams.edge(value, next);
      }
      result = diagrams.close(from);
    }
    diagrams.cache.set(node, key, result, begun);
    return result;
  }

  /** The vectors of a set that have a target. The relations must be complete. */
  domain(node: number, chain: number, field = 0): number {
    if (chain === identity || node === none) return node;
    const { diagrams } = this;
    const key = operation.domainOfChain - chain;
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    const isAbout = this.#fields[chain] === field;
    const rest = isAbout ? this.#rest[chain]! : chain;
    const from = diagrams.open;
    const past = diagrams.starts[node + 1]!;
    for (let i = diagrams.starts[node]!; i < past; i += 2) {
      const value = diagrams.edges[i]!;
      if (isAbout && this.#relations[chain]!(value) === null) continue;
      const next = this.domain(diagrams.edges[i + 1]!, rest, field + 1);
      if (next !== none) diagrams.edge(value, next);
    }
    const result = diagrams.close(from);
    diagrams.cache.set(node, key, result, begun);
    return result;
  }

  /**
   * Counts the pairs of a vector of a set and one of its targets within a limit. A target that
   * relations name several times counts several times.
   *
   * @param left - the greatest sum of weights of the fields of the target
   */
  pairs(node: number, chain: number, left: number, known: PairCounts, field = 0): number {
    if (node === none || left < 0) return 0;
    if (chain === identity && (node === end || left === Number.POSITIVE_INFINITY)) {
      return this.diagrams.size(node);
    }
    const counts = known.within(left);
    let result = counts.get(node, chain);
    if (result >= 0) return result;
    const { diagrams } = this;
    const isAbout = this.#fields[chain] === field;
    const rest = isAbout ? this.#rest[chain]! : chain;
    diagrams.cache.work++;
    result = 0;
    for (let i = diagrams.starts[node]!; i < diagrams.starts[node + 1]!; i += 2) {
      const value = diagrams.edges[i]!;
      const targets = isAbout ? this.#relations[chain]!(value) : value;
      if (targets === null) continue;
      const below = diagrams.edges[i + 1]!;
      if (left === Number.POSITIVE_INFINITY) {
        const paths = typeof targets === "number" ? 1 : targets.length;
        result += paths * this.pairs(below, rest, left, known, field + 1);
        continue;
      }
      for (const target of typeof targets === "number" ? [targets] : targets) {
        result += this.pairs(below, rest, left - this.#weightOf(field, target), known, field + 1);
      }
    }
    counts.set(node, chain, result);
    return result;
  }

  /** The vectors of a set whose weights sum up to at most `left`. */
  within(node: number, left: number, known: Map<number, number>[], field = 0): number {
    if (node === none || left < 0) return none;
    if (node === end) return end;
    const ofLeft = (known[left] ??= new Map());
    let result = ofLeft.get(node);
    if (result !== undefined) return result;
    const { diagrams } = this;
    diagrams.cache.work++;
    const from = diagrams.open;
    const past = diagrams.starts[node + 1]!;
    for (let i = diagrams.starts[node]!; i < past; i += 2) {
      const value = diagrams.edges[i]!;
      const next = this.within(diagrams.edges[i + 1]!, left - this.#weightOf(field, value), known, field + 1);
      if (next !== none) diagrams.edge(value, next);
    }
    result = diagrams.close(from);
    ofLeft.set(node, result);
    return result;
  }

  /** The first vector of a set, in ascending order, that has the given target; null if there is none. */
  sourceOf(node: number, chain: number, target: ArrayLike<number>): Int32Array | null {
    const source = new Int32Array(target.length);
    const failed = new Set<number>();
    const find = (at: number, left: number, field: number): boolean => {
      if (at === none) return false;
      if (field === target.length) return at === end;
      const key = at * mostChains + left;
      if (failed.has(key)) return false;
      const isAbout = this.#fields[left] === field;
      const { starts, edges } = this.diagrams;
      for (let i = starts[at]!; i < starts[at + 1]!; i += 2) {
        const value = edges[i]!;
        const targets = isAbout ? this.#relations[left]!(value) : value;
        if (targets === null) continue;
        const leadsThere = typeof targets === "number" ? targets === target[field] : targets.includes(target[field]!);
        if (!leadsThere || !find(edges[i + 1]!, isAbout ? this.#rest[left]! : left, field + 1)) continue;
        source[field] = value;
        return true;
      }
      failed.add(key);
      return false;
    };
    return find(node, chain, 0) ? source : null;
  }
}

/** The greatest number of counts for one limit: 4 million, 64 MB. */
const mostKept = 1 << 22;

/** Stores counts of pairs: see {@link Relations.pairs}. */
export class PairCounts {
  readonly #nodes: number;
  /** By the rest of the limit. */
  readonly #counts = new Map<number, Counts>();

  /** @param nodes - the number of nodes */
  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  /** The counts for this rest of the limit. */
  within(left: number): Counts {
    let counts = this.#counts.get(left);
    if (counts === undefined) this.#counts.set(left, (counts = new Counts(this.#nodes)));
    return counts;
  }
}

/**
 * Numbers of pairs, by node and chain. An entry may be overwritten by another one, and is then
 * counted again. With built-in maps counting took twice as long.
 */
class Counts {
  readonly #keys: Int32Array;
  readonly #counts: Float64Array;
  readonly #mask: number;

  constructor(nodes: number) {
    const length = Math.min(mostKept, 2 ** Math.ceil(Math.log2(nodes)));
    this.#mask = length - 1;
    this.#keys = new Int32Array(2 * length);
    this.#counts = new Float64Array(length);
  }

  /** The number of pairs, or -1 if it is unknown. */
  get(node: number, chain: number): number {
    const slot = (Math.imul(chain, 0x9e3779b1) + node) & this.#mask;
    return this.#keys[2 * slot] === node && this.#keys[2 * slot + 1] === chain ? this.#counts[slot]! : -1;
  }

  /** Stores the number of pairs. */
  set(node: number, chain: number, count: number): void {
    const slot = (Math.imul(chain, 0x9e3779b1) + node) & this.#mask;
    this.#keys[2 * slot] = node;
    this.#keys[2 * slot + 1] = chain;
    this.#counts[slot] = count;
  }
}
