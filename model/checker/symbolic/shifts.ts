/** Relative epochs for sets of states. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { NumberedValue, Part, Shifting } from "../state-space/epochs.ts";
import { none, type States } from "./decision-diagrams.ts";
import type { Relation } from "./relations.ts";
import type { StateSets } from "./state-sets.ts";
import { SetTruth } from "./truth.ts";

/** Gives the number of a value with other epochs. */
type Move = (part: Part, value: number) => number;

/** Lowers all epochs of each state of a set by as many periods as possible, with those of history variables. */
export class SetShifts<V extends Vocabulary> {
  readonly epochs: Shifting<V>;
  readonly #sets: StateSets<V>;
  readonly #chains = new Map<string, number>();
  /** By environment: those that were lowered to it by one period. */
  readonly #higher = new Map<number, Set<number>>();
  /** The predicates about infinite runs that must not need what lowering forgets. Others see each state before it is lowered. */
  readonly #watched: readonly (readonly [bit: number, truth: SetTruth<V>])[];
  /** The most periods by which a state was lowered. */
  #most = 0;

  constructor(sets: StateSets<V>, epochs: Shifting<V>, claims: readonly Claim<V>[]) {
    this.#sets = sets;
    this.epochs = epochs;
    const watched = sets.space.normalisation?.forgetting?.predicates ?? 0;
    const bits = claims.map((claim, i) => (isLiveness(claim) ? watched & (1 << i) : 0)).filter((bit) => bit !== 0);
    this.#watched = bits.map((bit) => [bit, new SetTruth(sets, bit)]);
  }

  /** The set with each state lowered. */
  *lowering(states: States): Generator<false, States> {
    const sets = this.#sets;
    const { diagrams, relations, space } = sets;
    const { period } = this.epochs;
    const move: Move = (part, value) => this.epochs.value(part, value, -period);
    const down = this.findChain("lower", (epoch) => epoch >= period, move);
    const withoutEpochs = this.findChain("none", () => false);
    const lowered: States = new Map();
    for (let [environment, root] of states) {
      for (let periods = 1; ; periods++) {
        const high = yield* diagrams.computing(() =>
          diagrams.minus(relations.domain(root, down), relations.domain(root, withoutEpochs)),
        );
        yield* sets.adding(lowered, environment, yield* diagrams.computing(() => diagrams.minus(root, high)));
        if (high === none) break;
        root = yield* diagrams.computing(() => relations.image(high, down));
        const lower = space.normalisation!.shiftEnvironment(environment, -period);
        this.#higher.set(lower, (this.#higher.get(lower) ?? new Set()).add(environment));
        yield* this.#comparing(new Map([[environment, high]]), lower, root, down);
        environment = lower;
        this.#most = Math.max(this.#most, periods);
      }
    }
    return lowered;
  }

  /** Notes the predicates that are false in other states after lowering than before. */
  *#comparing(high: States, environment: number, lowered: number, down: number): Generator<false, void> {
    const { diagrams, relations, space } = this.#sets;
    for (const [bit, truth] of this.#watched) {
      const [before = none] = (yield* truth.failing(high, bit)).values();
      const [after = none] = (yield* truth.failing(new Map([[environment, lowered]]), bit)).values();
      const expected = yield* diagrams.computing(() => relations.image(before, down));
      if (after !== expected) space.normalisation!.forgetting!.noteChange(bit);
    }
  }

  /** A state, and those that may have been lowered to it. */
  listOrigins(state: Int32Array): readonly Int32Array[] {
    const { epochs } = this;
    const origins: Int32Array[] = [];
    let environments = [state.at(-1)!];
    for (let periods = 0; periods <= this.#most; periods++) {
      const cells = state.subarray(0, -1).map((cell, i) => epochs.cell(i, cell, periods * epochs.period));
      for (const environment of environments) origins.push(Int32Array.of(...cells, environment));
      environments = environments.flatMap((environment) => [...(this.#higher.get(environment) ?? [])]);
    }
    return origins;
  }

  /**
   * The chain that allows a state if all of its epochs are allowed, and moves them.
   *
   * @param name - the same for the same functions
   */
  findChain(name: string, isAllowed: (epoch: number) => boolean, move: Move = (_, value) => value): number {
    const known = this.#chains.get(name);
    if (known !== undefined) return known;
    const { space, fields, relations } = this.#sets;
    const { protocol, cells } = space;
    const { epochs } = this;
    const images = epochs.images((_, part, value) => move(part, value));
    const areAllowed = (values: readonly NumberedValue[]): boolean =>
      values.every(([part, value]) => {
        // Symmetry tests the epochs of a value when its range is read.
        epochs.ofValue(part, value);
        return epochs.epochsOf(part, value).every(isAllowed);
      });
    const moveCore = (position: number, core: number): number | null =>
      areAllowed(epochs.valuesInCore(cells.tables[position]!.coreOf[core]!)) ? images.of(0, position, core) : null;
    const moveMessages = (field: number, contents: number): number | null => {
      const inbox = fields.channels[field]!.contents.value(contents);
      const envelopes = inbox.map((envelope) => protocol.envelopes.value(envelope));
      if (!areAllowed(envelopes.map(({ message }) => ["message", message]))) return null;
      const moved = envelopes.map(({ from, message }) => protocol.envelope(from, move("message", message)));
      return fields.contents(field, cells.inboxes.at(cells.inboxes.holding(moved)));
    };
    const links = fields.positionOf.map((position, field): readonly [number, Relation] => {
      const targets = new Map<number, number | null>();
      const relation: Relation = (value) => {
        if (!targets.has(value))
          targets.set(value, position < 0 ? moveMessages(field, value) : moveCore(position, value));
        return targets.get(value)!;
      };
      return [field, relation];
    });
    const chain = relations.chain(links);
    this.#chains.set(name, chain);
    return chain;
  }
}
