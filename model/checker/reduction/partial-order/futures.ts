/**
 * Which messages may still be sent in the future of a state: for the partial-order reduction.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { budgetOf } from "../../semantics/scenario.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { InputError } from "../../util/errors.ts";
import { PairMap } from "../../util/int-maps.ts";
import { Interner } from "../../util/interner.ts";
import { type Cores, type Occurrence, type Outcome, tickBit } from "./cores.ts";

/** The most arrivals and other events that are computed in advance: a few seconds of calls to the protocol. */
const maxOccurrences = 100_000;

/**
 * The most cores that are followed to find out what one process may still send. If there are more,
 * it may send anything.
 */
const maxCores = 2_000;

/** How many times the sets of messages that may still be sent are narrowed by what may still arrive. */
const rounds = 4;

/**
 * Computes which envelopes may still be sent: for a state and each process, a set that contains all
 * that is sent to that process in any future of the state.
 *
 * @remarks
 * First, everything that can ever be sent to a process is computed: every envelope arrives at every
 * core, again and again, until nothing new is sent.
 *
 * For a state, the sets are then narrowed in rounds. A process can send what it sends at the cores
 * that it can reach from its own. It reaches them by arrivals of what is in its inbox or may still
 * be sent to it, and by events without a message while their budget lasts. Each round starts from
 * the result of the one before. If that result was a valid superset, so is the new one, so the
 * rounds may stop at any time. If a round finds more than it started from, the start was too small:
 * what was found is added, and the rounds start again.
 *
 * Along a transition, the cores that can be reached and the budgets can only shrink, and so can the
 * sets. A message that is added to an inbox is one that could still be sent before.
 *
 * The sets are needed only while a message is in flight or a timer is due. Then a tick can happen
 * only if that process misses it. So ticks are left out when no tick can be missed any more.
 */
export class Futures<V extends Vocabulary> {
  readonly sets: EnvelopeSets = new EnvelopeSets();
  readonly #space: StateSpace<V>;
  readonly #cores: Cores<V>;
  /**
   * By configuration and receiver: the set of everything that can ever be sent to it. Something can
   * be missing if it is sent only after a crash in the middle of a step that goes beyond a bound,
   * or after a crash that loses the first write.
   */
  readonly #everything: number[][];
  /** Whether such crashes are possible. */
  readonly #hasPartialSteps: boolean;
  /** By position and cell: its core, and the set of the envelopes in its inbox. */
  readonly #cellCores: number[][];
  readonly #inboxes: number[][];
  /** By budgets left, for a core and a set of envelopes that may arrive: an index into {@link Futures.#sent}. */
  readonly #reached = new Map<number, PairMap>();
  /** By receiver: the sets of envelopes that are sent. */
  readonly #sent: (readonly number[])[] = [];

  constructor(space: StateSpace<V>, cores: Cores<V>) {
    this.#space = space;
    this.#cores = cores;
    this.#cellCores = Array.from({ length: space.size }, () => []);
    this.#inboxes = Array.from({ length: space.size }, () => []);
    this.#hasPartialSteps = space.scenario.tornSteps + space.scenario.lostWrites > 0;
    this.#everything = this.#findEverything();
  }

  /** The core of a cell. */
  coreOf(position: number, cell: number): number {
    return (this.#cellCores[position]![cell] ??= this.#cores.of(position, this.#space.cells.cell(position, cell)));
  }

  /** The set of the envelopes in a cell's inbox. */
  inboxOf(position: number, cell: number): number {
    return (this.#inboxes[position]![cell] ??= this.sets.of(this.#space.cells.cell(position, cell).inbox));
  }

  /**
   * The sets of envelopes, by receiver, that may still be sent after a state, up to the next tick
   * that no process misses.
   *
   * @param spendable - the budgets that are left, as bits
   */
  of(state: ArrayLike<number>, spendable: number): readonly number[] {
    const { size } = this.#space;
    const { configuration } = this.#space.environments.faultState(state[size]!);
    let now = [...this.#everything[configuration]!];
    let next = [...now];
    for (let round = 0; round < rounds; ) {
      next.fill(this.sets.empty);
      for (let i = 0; i < size; i++) {
        const arriving = this.sets.union(this.inboxOf(i, state[i]!), now[i]!);
        const sent = this.#sentFrom(this.coreOf(i, state[i]!), arriving, spendable);
        for (let to = 0; to < size; to++) next[to] = this.sets.union(next[to]!, sent[to]!);
      }
      let isSame = true;
      let isMore = false;
      for (let i = 0; i < size; i++) {
        isSame &&= now[i] === next[i];
        isMore ||= this.sets.union(now[i]!, next[i]!) !== now[i];
      }
      if (isMore) {
        for (let i = 0; i < size; i++) now[i] = this.sets.union(now[i]!, next[i]!);
        continue;
      }
      [now, next] = [next, now];
      if (isSame) break;
      round++;
    }
    return now;
  }

  #sentFrom(core: number, arriving: number, spendable: number): readonly number[] {
    let reached = this.#reached.get(spendable);
    if (reached === undefined) this.#reached.set(spendable, (reached = new PairMap()));
    const known = reached.get(core, arriving);
    if (known >= 0) return this.#sent[known]!;
    reached.add(core, arriving, this.#sent.length);
    this.#sent.push(this.#reach(core, [...this.sets.in(arriving)], spendable));
    return this.#sent.at(-1)!;
  }

  /** What is sent, by receiver, by a process that starts at a core. */
  #reach(start: number, arriving: readonly number[], spendable: number): readonly number[] {
    const sent = Array.from({ length: this.#space.size }, () => new Set<number>());
    const reached = new Set([start]);
    const { position, cell } = this.#cores.core(start);
    // Before the last crash, no process that is up has silent transitions, so a set that is too small does no harm.
    const hasPartialSteps = this.#hasPartialSteps && (spendable & (1 << budgetOf.crashes)) === 0;
    const possible = (spendable & (1 << budgetOf.missedTicks)) === 0 ? spendable : spendable | tickBit;
    const take = (occurrence: Occurrence | undefined): void => {
      if (occurrence === undefined) return;
      if (occurrence.need !== 0 && (occurrence.need & possible) === 0) return;
      for (const outcome of occurrence.outcomes ?? []) {
        if (outcome.isBeyond) continue;
        reached.add(outcome.core);
        note(sent, position, outcome);
      }
    };
    // This set grows during the loop.
    for (const core of reached) {
      if (reached.size > maxCores && !hasPartialSteps) return this.#everything[cell.configuration]!;
      if (reached.size > maxOccurrences) throw this.#tooLarge();
      for (const envelope of arriving) take(this.#cores.arrival(core, envelope));
      for (const occurrence of this.#cores.others(core)) take(occurrence);
    }
    return sent.map((envelopes) => this.sets.of(envelopes));
  }

  #findEverything(): number[][] {
    const { protocol, size, cells } = this.#space;
    let computed = 0;
    return protocol.configurations.map((_, configuration) => {
      const sent = Array.from({ length: size }, () => new Set<number>());
      const beginnings = cells.waiting(configuration);
      const cores = Array.from({ length: size }, (_, i) => {
        return new Set(beginnings.map((waiting) => this.#cores.of(i, cells.cell(i, waiting[i]!))));
      });
      const take = (position: number, occurrence: Occurrence | undefined): void => {
        if (occurrence === undefined) return;
        if (++computed > maxOccurrences) throw this.#tooLarge();
        for (const outcome of occurrence.outcomes ?? []) {
          // A first step that goes beyond a bound still leads to an initial state.
          if (outcome.isBeyond && !occurrence.name.includes('"start"')) continue;
          cores[position]!.add(outcome.core);
          note(sent, position, outcome);
        }
      };
      /** By core: how many of the envelopes to its process have arrived there, so that each arrives once. */
      const arrived = new Map<number, number>();
      let known = -1;
      const sizes = (): number => [...sent, ...cores].reduce((sum, { size: count }) => sum + count, 0);
      while (sizes() !== known) {
        known = sizes();
        for (let i = 0; i < size; i++) {
          const envelopes = [...sent[i]!];
          for (const core of cores[i]!) {
            const before = arrived.get(core);
            arrived.set(core, envelopes.length);
            for (let k = before ?? 0; k < envelopes.length; k++) take(i, this.#cores.arrival(core, envelopes[k]!));
            if (before === undefined) for (const occurrence of this.#cores.others(core)) take(i, occurrence);
          }
        }
      }
      return sent.map((envelopes) => this.sets.of(envelopes));
    });
  }

  #tooLarge(): InputError {
    return new InputError(
      "reduction-size",
      `${this.#space.name} is too large for a reduction: more than ${this.#cores.size} situations of single processes are possible\n  Set a bound, explore fewer processes, or explore without reduction.`,
    );
  }
}

function note(sent: readonly Set<number>[], position: number, { toSelf, toOthers }: Outcome): void {
  for (const envelope of toSelf) sent[position]!.add(envelope);
  for (const [to, envelopes] of toOthers) for (const envelope of envelopes) sent[to]!.add(envelope);
}

/** Numbers sets of envelopes: equal sets have the same number, so that results can be stored by it. */
export class EnvelopeSets {
  readonly #sets = new Interner<ReadonlySet<number>>();
  readonly #unions = new PairMap();
  /** The number of the empty set. */
  readonly empty: number = this.of([]);

  /** The number of the set of these envelopes; duplicates are ignored. */
  of(envelopes: Iterable<number>): number {
    const sorted = [...new Set(envelopes)].sort((a, b) => a - b);
    return this.#sets.number(sorted.join(), () => new Set(sorted));
  }

  /** The envelopes in a set. */
  in(set: number): ReadonlySet<number> {
    return this.#sets.value(set);
  }

  union(a: number, b: number): number {
    if (a === b || b === this.empty) return a;
    if (a === this.empty) return b;
    const known = this.#unions.get(a, b);
    if (known >= 0) return known;
    const union = this.of([...this.in(a), ...this.in(b)]);
    this.#unions.add(a, b, union);
    return union;
  }
}
