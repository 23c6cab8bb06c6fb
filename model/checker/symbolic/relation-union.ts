/** Applies several chains of relations to a set of states at once. */
import { Diagrams, end, none } from "./decision-diagrams.ts";
import { identity, type Relations } from "./relations.ts";

/** A set of chains, prepared for use. */
interface ChainSet {
  /** The key of its images in the cache. */
  readonly key: number;
  /** The least field to which any of them applies. */
  readonly field: number;
  /** The chains that apply to this field. */
  readonly about: readonly number[];
  /** The set of the other chains. */
  readonly others: number;
  /** Whether the chain that changes nothing is among them. */
  readonly hasIdentity: boolean;
  /** By value of the field: its targets, each with the rest of the chains to apply, as a diagram. */
  readonly rows: (number | undefined)[];
}

/**
 * Computes the image of a set under several chains at once.
 *
 * @remarks
 * If chains are applied one by one, the images of the whole set must be united. Here, everything
 * that the chains have in common is visited once, and only what follows the same value is united.
 * On the raft-election reference model that takes a third less time.
 *
 * A set of chains is itself stored as a diagram with one field. So equal sets are the same node,
 * and a union is computed only once.
 */
export class RelationUnion {
  readonly #diagrams: Diagrams;
  readonly #relations: Relations;
  /** The sets of chains. */
  readonly #sets = new Diagrams();
  /** By set of chains, once it was used. */
  readonly #chainSets: (ChainSet | undefined)[] = [];
  /** By chain: the set with this chain alone. */
  readonly #singles: number[] = [];
  /** By field: the sets that apply to it first. */
  readonly #byField: ChainSet[][] = [];

  constructor(diagrams: Diagrams, relations: Relations) {
    this.#diagrams = diagrams;
    this.#relations = relations;
  }

  /** Must be called when a relation has more targets for a value than before. */
  renew(field: number, value: number): void {
    for (const { rows } of this.#byField[field] ?? []) if (value < rows.length) rows[value] = undefined;
  }

  /** The set of some chains. */
  of(chains: Iterable<number>): number {
    const sets = this.#sets;
    const from = sets.open;
    for (const chain of chains) sets.edge(chain, end);
    return sets.closeUnordered(from);
  }

  /** The image of a set; `field` is the field of the node. */
  image(node: number, chainSet: number, field = 0): number {
    if (node === none || chainSet === none) return none;
    const record = this.#chainSets[chainSet] ?? this.#record(chainSet);
    if (record.about.length === 0) return record.hasIdentity ? node : none;
    const diagrams = this.#diagrams;
    const { key } = record;
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    const from = diagrams.open;
    const past = diagrams.starts[node + 1]!;
    let result: number;
    if (record.field > field) {
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const value = diagrams.edges[i]!;
        const next = this.image(diagrams.edges[i + 1]!, chainSet, field + 1);
        if (next !== none) diagrams.edge(value, next);
      }
      result = diagrams.close(from);
    } else {
      const sets = this.#sets;
      for (let i = diagrams.starts[node]!; i < past; i += 2) {
        const value = diagrams.edges[i]!;
        const below = diagrams.edges[i + 1]!;
        const row = record.rows[value] ?? this.#newRow(record, value);
        const pastRow = sets.starts[row + 1]!;
        for (let j = sets.starts[row]!; j < pastRow; j += 2) {
          const target = sets.edges[j]!;
          const next = this.image(below, sets.edges[j + 1]!, field + 1);
          if (next !== none) diagrams.edge(target, next);
        }
      }
      result = diagrams.closeUnordered(from);
    }
    diagrams.cache.set(node, key, result, begun);
    return result;
  }

  /** Prepares a set of chains for use. */
  #record(chainSet: number): ChainSet {
    const sets = this.#sets;
    const relations = this.#relations;
    const past = sets.starts[chainSet + 1]!;
    const start = sets.starts[chainSet]!;
    let field = relations.fieldOf(sets.edges[start]!);
    for (let i = start + 2; i < past; i += 2) field = Math.min(field, relations.fieldOf(sets.edges[i]!));
    const about: number[] = [];
    const from = sets.open;
    for (let i = start; i < past; i += 2) {
      const chain = sets.edges[i]!;
      if (chain !== identity && relations.fieldOf(chain) === field) about.push(chain);
      else sets.edge(chain, end);
    }
    const others = sets.close(from);
    const hasIdentity = sets.edges[start] === identity;
    const record = { key: this.#diagrams.cache.newKey(), field, about, others, hasIdentity, rows: [] };
    this.#chainSets[chainSet] = record;
    (this.#byField[field] ??= []).push(record);
    return record;
  }

  /** The targets of a value of the field, and what to apply after it. */
  #newRow({ about, others, rows }: ChainSet, value: number): number {
    const sets = this.#sets;
    const relations = this.#relations;
    const from = sets.open;
    for (let i = 0; i < about.length; i++) {
      const chain = about[i]!;
      const targets = relations.relationOf(chain)(value);
      if (targets === null) continue;
      const rest = this.#alone(relations.restOf(chain));
      if (typeof targets === "number") sets.edge(targets, rest);
      else for (let j = 0; j < targets.length; j++) sets.edge(targets[j]!, rest);
    }
    if (others !== none) sets.edge(value, others);
    return (rows[value] = sets.closeUnordered(from));
  }

  /** The set with one chain. */
  #alone(chain: number): number {
    return (this.#singles[chain] ??= this.#sets.single([chain]));
  }
}
