/** Adds to a set of states all that processes reach from it by their own steps, without ticks and faults. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type TransitionKind, transitionKinds } from "../semantics/transition-kinds.ts";
import { type Diagrams, end, none } from "./decision-diagrams.ts";
import type { RelationUnion } from "./relation-union.ts";
import type { StateSets } from "./state-sets.ts";
import { type CoreStep, type Draw, findOutcome } from "./transition-groups.ts";

/** The known steps from one core. */
interface Row {
  /** The envelopes whose arrival is among them, as a set of vectors with one field. */
  envelopes: number;
  /** The cores after the steps. The first is the core itself. */
  readonly targets: number[];
  /** For each target: the chains that change the channels, and the number of their set. */
  readonly chains: Set<number>[];
  readonly chainSets: number[];
}

/** A node of a core while steps are added to it. */
interface GrowingNode {
  /** By core: what may follow it. */
  readonly below: Map<number, number>;
  /** The cores whose steps were not taken since what follows them has grown. */
  readonly waiting: Set<number>;
}

/**
 * Takes the steps of processes until they add no state.
 *
 * @remarks
 * This is the method that G. Ciardo, G. Lüttgen and R. Siminiceanu call saturation ("Saturation: an efficient
 * iteration strategy for symbolic state-space generation", 2001). A step changes no field before the core of its
 * process. So each node of a core is closed under the steps of this process and of all later ones, once for all states
 * that share it. A search by levels must also tell states apart by their distance, and its diagrams are larger.
 *
 * What follows a core is closed only when the steps from this core are taken. Closing each image at once, as in the
 * paper, takes twice the work for Raft with five processes.
 *
 * Only steps that keep the environment are taken, and none that leads beyond a bound. The protocol is called only for
 * cores and messages that occur together.
 */
export class Closure<V extends Vocabulary> {
  readonly #sets: StateSets<V>;
  readonly #diagrams: Diagrams;
  readonly #environment: number;
  readonly #draw: Draw;
  readonly #kinds: readonly TransitionKind[];
  readonly #union: RelationUnion;
  /** By position and core. */
  readonly #rows: (Row | undefined)[][];
  /** The nodes at which an operation has paused. */
  readonly #growing = new Map<number, GrowingNode>();
  readonly #keys: { readonly all: number; readonly arriving: readonly number[] };

  /** @param environment - the closure is the same in all that have its cut and its history variables */
  constructor(sets: StateSets<V>, environment: number, draw: Draw) {
    const { space, diagrams, fields } = sets;
    this.#sets = sets;
    this.#diagrams = diagrams;
    this.#environment = environment;
    this.#draw = draw;
    const isCut = space.environments.cutIn[environment]! >= 0;
    this.#kinds = isCut ? [transitionKinds.free, transitionKinds.cutOff] : [transitionKinds.free];
    this.#union = sets.ofChannels;
    this.#rows = fields.coreOf.map(() => []);
    const newKey = (): number => diagrams.cache.newKey();
    this.#keys = { all: newKey(), arriving: sets.arrivalKeys };
  }

  /** The closure of a set; `field` is the field of the node. */
  of(node: number, field = 0): number {
    if (node === none || field > this.#sets.fields.coreOf.at(-1)!) return node;
    const diagrams = this.#diagrams;
    const known = diagrams.cache.get(node, this.#keys.all);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    const position = this.#sets.fields.positionOf[field]!;
    const result = position < 0 ? this.#passChannel(node, field) : this.#addOwnSteps(node, field, position);
    diagrams.cache.set(node, this.#keys.all, result, begun);
    diagrams.cache.set(result, this.#keys.all, result, begun);
    return result;
  }

  #passChannel(node: number, field: number): number {
    const diagrams = this.#diagrams;
    const from = diagrams.open;
    const past = diagrams.starts[node + 1]!;
    for (let i = diagrams.starts[node]!; i < past; i += 2) {
      diagrams.edge(diagrams.edges[i]!, this.of(diagrams.edges[i + 1]!, field + 1));
    }
    return diagrams.close(from);
  }

  #addOwnSteps(node: number, field: number, position: number): number {
    const diagrams = this.#diagrams;
    const { below, waiting } = this.#growing.get(node) ?? this.#begin(node);
    // A set also yields what is added during the loop.
    for (const core of waiting) {
      this.#takeSteps(position, core, field + 1, below, waiting);
      waiting.delete(core);
      this.#sets.mostCores = Math.max(this.#sets.mostCores, below.size);
    }
    const from = diagrams.open;
    for (const [core, rest] of below) diagrams.edge(core, rest);
    const result = diagrams.closeUnordered(from);
    this.#growing.delete(node);
    return result;
  }

  #begin(node: number): GrowingNode {
    const { starts, edges } = this.#diagrams;
    const below = new Map<number, number>();
    for (let i = starts[node]!; i < starts[node + 1]!; i += 2) below.set(edges[i]!, edges[i + 1]!);
    const growing = { below, waiting: new Set(below.keys()) };
    this.#growing.set(node, growing);
    return growing;
  }

  /** Takes the steps that keep a core and those of later processes until they add nothing, and then the others. */
  #takeSteps(position: number, core: number, field: number, below: Map<number, number>, waiting: Set<number>): void {
    const diagrams = this.#diagrams;
    let source: number;
    let row: Row;
    do {
      // A process may reach cores without end by steps that need no operation.
      diagrams.cache.spend();
      below.set(core, (source = this.of(below.get(core)!, field)));
      let before: number;
      do {
        before = below.get(core)!;
        row = this.#rowOf(position, core, this.#arriving(before, field, position));
        below.set(core, diagrams.union(before, this.#union.image(before, row.chainSets[0]!, field)));
      } while (below.get(core) !== before);
    } while (below.get(core) !== source);
    for (let i = 1; i < row.targets.length; i++) {
      const target = row.targets[i]!;
      const before = below.get(target) ?? none;
      const after = diagrams.union(before, this.#union.image(source, row.chainSets[i]!, field));
      if (after === before) continue;
      below.set(target, after);
      waiting.add(target);
    }
  }

  /** The envelopes that may arrive at a process in some vector of a node, as a set of vectors with one field. */
  #arriving(node: number, field: number, position: number): number {
    if (node === end) return none;
    const diagrams = this.#diagrams;
    const key = this.#keys.arriving[position]!;
    const known = diagrams.cache.get(node, key);
    if (known >= 0) return known;
    const begun = diagrams.cache.work;
    const { fields } = this.#sets;
    const channel = fields.channels[field];
    let envelopes: number = none;
    for (let i = diagrams.starts[node]!; i < diagrams.starts[node + 1]!; i += 2) {
      envelopes = diagrams.union(envelopes, this.#arriving(diagrams.edges[i + 1]!, field + 1, position));
      if (channel?.to !== position) continue;
      const from = diagrams.open;
      for (const envelope of fields.deliverable(field, diagrams.edges[i]!)) diagrams.edge(envelope, end);
      envelopes = diagrams.union(envelopes, diagrams.closeUnordered(from));
    }
    diagrams.cache.set(node, key, envelopes, begun);
    return envelopes;
  }

  /** The steps from a core, with those at the arrival of some envelopes. */
  #rowOf(position: number, core: number, envelopes: number): Row {
    const { groups, diagrams } = this.#sets;
    let row = this.#rows[position]![core];
    if (row === undefined) {
      row = this.#rows[position]![core] = { envelopes: none, targets: [core], chains: [], chainSets: [none] };
      this.#add(row, groups.learnAlone(transitionKinds.free, position, core));
    }
    const fresh = diagrams.minus(envelopes, row.envelopes);
    if (fresh === none) return row;
    row.envelopes = diagrams.union(row.envelopes, fresh);
    for (const [envelope] of diagrams.vectors(fresh, 1)) {
      for (const kind of this.#kinds) this.#add(row, groups.learnArrival(kind, position, core, envelope!));
    }
    return row;
  }

  #add({ targets, chains, chainSets }: Row, found: readonly CoreStep[]): void {
    const { space, relations, steps } = this.#sets;
    const environment = this.#environment;
    for (const { group, after } of found) {
      if (group.isBeyond || !steps.isAllowedUnder(space.environments.cutIn[environment]!, group)) continue;
      if (group.change !== 0 && space.evaluator.afterChange(environment, group.change) !== environment) continue;
      if (this.#draw !== null && after !== findOutcome(this.#draw, group, targets[0]!)) continue;
      if (!targets.includes(after)) targets.push(after);
      const i = targets.indexOf(after);
      chainSets[i] = this.#union.of((chains[i] ??= new Set()).add(relations.restOf(group.chain)));
    }
  }
}
