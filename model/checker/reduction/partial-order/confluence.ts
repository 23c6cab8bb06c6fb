/**
 * Condition 2 of the partial-order reduction: which transitions commute with everything that may
 * happen before them.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { networks } from "../../semantics/networks.ts";
import { budgetNames, budgetOf } from "../../semantics/scenario.ts";
import { transitionKinds } from "../../semantics/transition-kinds.ts";
import { consumedBy } from "../../semantics/transitions.ts";
import { beyondBound, transitionHeader } from "../../state-space/cells.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { PairMap } from "../../util/int-maps.ts";
import { type Cores, type Occurrence, type Outcome, tickBit } from "./cores.ts";
import type { Futures } from "./futures.ts";
import type { Visibility } from "./visibility.ts";

/** The bit of a partition in force, beside those of the budgets that are left. */
export const partitionBit: number = 1 << budgetNames.length;

/**
 * The most combinations of a core and its inbox to which other events may lead before the
 * transition. If there are more, it is not silent.
 */
const maxFollowed = 500;

/**
 * Budgets that must be used up before a transition can be silent, because their faults can prevent
 * it or depend on its message: for any transition, for a delivery as well, and for a message to a
 * process that is down for good.
 */
const preventsStep = (1 << budgetOf.crashes) | (1 << budgetOf.lateTicks);
const preventsDelivery =
  (1 << budgetOf.losses) | (1 << budgetOf.duplicates) | (1 << budgetOf.partitions) | partitionBit;
const preventsDrop = (1 << budgetOf.losses) | (1 << budgetOf.lateTicks);

/**
 * The budget of missed ticks: a process can miss a tick while its transition is possible, and time
 * passes for the others.
 */
const missedTicksLeft = 1 << budgetOf.missedTicks;

/** A core before the transition, after other events. */
interface Before {
  readonly core: number;
  /** The envelopes that may arrive before the transition any number of times. */
  readonly again: readonly number[];
  /** The envelopes that may arrive once each, in the order of the inbox. */
  readonly once: readonly number[];
  readonly situation: number;
}

/** A condition of the theorem that tests leave out, to check that they detect the error. */
export type Condition = "visibility" | "commutation" | "environment";

/**
 * Finds the silent transitions of a process: those that are invisible and commute with everything
 * that can happen until they are taken.
 *
 * @remarks
 * The theorem is in `index.ts`.
 */
export class Confluence<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #cores: Cores<V>;
  readonly #futures: Futures<V>;
  readonly #visibility: Visibility<V>;
  readonly #without: Condition | null;
  /** What must be used up before a message to a process that is down for good can be dropped silently. */
  readonly #preventsDrop: number;
  /**
   * By position and situation, for a cell and the set of what may still be sent to it: an index
   * into {@link Confluence.#lists}.
   */
  readonly #known: Map<number, PairMap>[];
  readonly #lists: (readonly number[])[] = [[]];

  constructor(
    space: StateSpace<V>,
    cores: Cores<V>,
    futures: Futures<V>,
    visibility: Visibility<V>,
    without: Condition | null,
  ) {
    this.#space = space;
    this.#cores = cores;
    this.#futures = futures;
    this.#visibility = visibility;
    this.#without = without;
    // If the message can wait on a cut link, ticks can pass before it is dropped.
    const waits = space.scenario.cutMessages === "wait";
    this.#preventsDrop = waits ? preventsDrop | (1 << budgetOf.partitions) | partitionBit : preventsDrop;
    this.#known = Array.from({ length: space.size }, () => new Map());
  }

  /**
   * The silent transitions of a cell, as indices into its free transitions.
   *
   * @param coming - the set of envelopes that may still be sent to it
   * @param situation - the bits of the budgets that are left, and {@link partitionBit}
   */
  silent(position: number, cell: number, coming: number, situation: number): readonly number[] {
    const bySituation = this.#known[position]!;
    let known = bySituation.get(situation);
    if (known === undefined) bySituation.set(situation, (known = new PairMap()));
    const list = known.get(cell, coming);
    if (list >= 0) return this.#lists[list]!;
    const found = this.#find(position, cell, coming, situation);
    known.add(cell, coming, found.length === 0 ? 0 : this.#lists.length);
    if (found.length > 0) this.#lists.push(found);
    return found;
  }

  #find(position: number, cell: number, coming: number, situation: number): readonly number[] {
    const { cells } = this.#space;
    const start = cells.compiled(transitionKinds.free, position, cell);
    const { code } = cells;
    const transitions: { readonly label: number; readonly isBeyond: boolean }[] = [];
    for (let left = code[start]!, at = start + 1; left > 0; left--) {
      transitions.push({ label: code[at + 3]!, isBeyond: (code[at + 1]! & beyondBound) !== 0 });
      at += transitionHeader + 2 * code[at + 4]!;
    }
    return transitions.flatMap(({ label, isBeyond }, i) => {
      const isOne = transitions.every((other, j) => j === i || other.label !== label);
      return isOne && !isBeyond && this.#isSilent(position, cell, label, coming, situation) ? [i] : [];
    });
  }

  #isSilent(position: number, cell: number, label: number, coming: number, situation: number): boolean {
    const { cells, scenario } = this.#space;
    const { status } = cells.core(position, cell);
    const envelope = consumedBy(label);
    // If the message is sent again while it is in flight, nothing is added; if it is sent again after its arrival,
    // it is in flight again.
    if (scenario.network === "set" && envelope >= 0 && this.#futures.sets.in(coming).has(envelope)) return false;
    // If messages stay in flight until they are lost, a loss commutes neither with an arrival nor with a sending.
    if (scenario.network === "duplicating" && scenario.losses > 0) return false;
    const isGone = status === "gone";
    const preventing = isGone ? this.#preventsDrop : envelope < 0 ? preventsStep : preventsStep | preventsDelivery;
    if ((situation & preventing) !== 0 && this.#without !== "environment") return false;
    // A message to a process that is down for good is dropped. That changes nothing, whatever happens before.
    if (isGone) return true;
    // The start of a process is always visible. A process that may return needs its messages then.
    if (status !== "up") return false;
    const core = this.#futures.coreOf(position, cell);
    const transition =
      envelope >= 0
        ? this.#cores.arrival(core, envelope)
        : this.#cores.others(core).find((other) => other.need === 0 && other.label === label);
    return (
      transition !== undefined &&
      !this.#repeatsOwnMessage(position, cell, transition) &&
      this.#isConfluent(position, transition, this.#start(position, cell, transition, coming, situation))
    );
  }

  /**
   * Whether, over the network `set`, a process sends itself a message that is in flight already. A loss before
   * that step leaves one such message, and a loss after it leaves none. `ConfluentSteps` checks messages to others.
   */
  #repeatsOwnMessage(position: number, cell: number, { outcomes }: Occurrence): boolean {
    if (this.#space.scenario.network !== "set" || outcomes === null) return false;
    const { inbox } = this.#space.cells.cell(position, cell);
    return outcomes.some(({ toSelf }) => toSelf.some((envelope) => inbox.includes(envelope)));
  }

  /** The start of the search: the core itself, with everything that may arrive before the transition. */
  #start(position: number, cell: number, transition: Occurrence, coming: number, situation: number): Before {
    const { scenario, cells } = this.#space;
    const network = networks[scenario.network];
    const { inbox } = cells.cell(position, cell);
    const { sets } = this.#futures;
    // Over a FIFO network, later messages from the same sender wait for the one that the transition receives.
    const sender =
      scenario.network === "fifo" && transition.envelope >= 0 ? this.#cores.senderOf(transition.envelope) : -1;
    const isFree = (envelope: number): boolean => this.#cores.senderOf(envelope) !== sender;
    // If messages can be lost or duplicated, or stay in flight, each may arrive at any time and again. So may a
    // message that is sent again.
    const isCounted = !network.keeps && (situation & preventsDelivery) === 0;
    const again = isCounted ? sets.in(coming) : sets.in(sets.union(coming, this.#futures.inboxOf(position, cell)));
    const rest = transition.envelope >= 0 && isCounted ? network.take(inbox, transition.envelope) : inbox;
    return {
      core: this.#futures.coreOf(position, cell),
      again: [...again].filter(isFree),
      once: rest.filter((envelope) => isFree(envelope) && !again.has(envelope)),
      situation,
    };
  }

  /** Checks a transition at every core to which other events may lead before it. */
  #isConfluent(position: number, transition: Occurrence, start: Before): boolean {
    const followed = new Map<string, Before>();
    const follow = (before: Before): void => {
      followed.set(`${before.core}/${before.once.join()}`, before);
    };
    follow(start);
    // The map grows during the loop; a key that is in it already keeps its place.
    for (const before of followed.values()) {
      const { core } = before;
      if (followed.size > maxFollowed) return false;
      const after = this.#onlyOutcome(this.#sameEventAt(core, transition));
      if (after === null || after.isBeyond) return false;
      // Before the transition the clocks of others may tick. After it they may not, if it has sent them something.
      const mayTickBefore = (before.situation & missedTicksLeft) !== 0 && this.#without !== "environment";
      if (mayTickBefore && after.toOthers.size > 0) return false;
      const { observation } = this.#cores.core(core);
      const observationAfter = this.#cores.core(after.core).observation;
      if (this.#without !== "visibility" && !this.#visibility.isInvisible(position, observation, observationAfter))
        return false;
      if (this.#without === "commutation") continue;
      for (const [other, once] of this.#eventsBefore(before)) {
        if (other.name === transition.name) continue;
        const outcomes = this.#outcomesBefore(position, core, transition, after, other);
        if (outcomes === null) return false;
        for (const outcome of outcomes) follow({ ...before, core: outcome.core, once });
      }
    }
    return true;
  }

  /**
   * Everything that can happen before the transition, each with the messages that are left in the
   * inbox afterwards.
   */
  *#eventsBefore({ core, again, once, situation }: Before): Generator<readonly [Occurrence, readonly number[]], void> {
    const network = networks[this.#space.scenario.network];
    for (const envelope of again) {
      const arrival = this.#cores.arrival(core, envelope);
      if (arrival !== undefined) yield [arrival, once];
    }
    for (const envelope of network.deliverable(once, (other) => this.#cores.senderOf(other))) {
      const arrival = this.#cores.arrival(core, envelope);
      if (arrival !== undefined) yield [arrival, network.take(once, envelope)];
    }
    for (const other of this.#cores.others(core)) {
      // A tick waits until the transition is taken.
      if (other.need === 0 || (other.need !== tickBit && (other.need & situation) !== 0)) yield [other, once];
    }
  }

  /** The same event at another core. */
  #sameEventAt(core: number, { name, envelope }: Occurrence): Occurrence | undefined {
    if (envelope >= 0) return this.#cores.arrival(core, envelope);
    return this.#cores.others(core).find((other) => other.name === name);
  }

  /** The outcome of an event that has exactly one; null for any other. */
  #onlyOutcome(occurrence: Occurrence | undefined): Outcome | null {
    const outcomes = occurrence?.outcomes ?? [];
    return outcomes.length === 1 ? outcomes[0]! : null;
  }

  /**
   * Checks that the transition and another event at the same core lead to the same core in either
   * order, with the same messages to the same processes.
   *
   * @returns the outcomes of the other event before the transition, except those beyond bounds;
   * null if the two do not commute
   */
  #outcomesBefore(
    position: number,
    core: number,
    transition: Occurrence,
    after: Outcome,
    other: Occurrence,
  ): readonly Outcome[] | null {
    const first = other.outcomes;
    const second = this.#sameEventAt(after.core, other)?.outcomes ?? null;
    if (first === null || second === null || first.length !== second.length) return null;
    const within: Outcome[] = [];
    for (const [i, outcome] of first.entries()) {
      const late = second[i]!;
      if (outcome.isBeyond !== late.isBeyond) return null;
      if (outcome.isBeyond) continue;
      const then = this.#onlyOutcome(this.#sameEventAt(outcome.core, transition));
      if (then === null || then.isBeyond || then.core !== late.core) return null;
      if (!isSentAlike(after, then) || !isSentAlike(outcome, late)) return null;
      if (!this.#isOrderFree(after, outcome, transition.envelope, other.envelope)) return null;
      if (!this.#isObservedAlike(position, core, after, outcome, late)) return null;
      within.push(outcome);
    }
    return within;
  }

  /** Whether the inboxes are the same in whichever order two steps of a process send to them. */
  #isOrderFree(a: Outcome, b: Outcome, envelopeA: number, envelopeB: number): boolean {
    const { network } = this.#space.scenario;
    if (network === "fifo") {
      const isFree = (one: readonly number[], other: readonly number[]): boolean =>
        [...one, ...other].join() === [...other, ...one].join();
      return isFree(a.toSelf, b.toSelf) && [...a.toOthers].every(([to, one]) => isFree(one, b.toOthers.get(to) ?? []));
    }
    if (network !== "set") return true;
    // The same message sent twice is one message if both are in flight at once, and two if the first has arrived
    // before.
    const isApart = (one: readonly number[], other: readonly number[]): boolean =>
      !one.some((envelope) => other.includes(envelope));
    return (
      isApart(a.toSelf, [...b.toSelf, envelopeB]) &&
      isApart(b.toSelf, [envelopeA]) &&
      [...a.toOthers].every(([to, one]) => isApart(one, b.toOthers.get(to) ?? []))
    );
  }

  /**
   * Whether claims about steps, and history variables, cannot distinguish a step before the
   * transition from the same step after it.
   */
  #isObservedAlike(position: number, core: number, after: Outcome, outcome: Outcome, late: Outcome): boolean {
    const observationOf = (number: number): number => this.#cores.core(number).observation;
    if (observationOf(core) === observationOf(after.core) && observationOf(outcome.core) === observationOf(late.core))
      return true;
    if (this.#without === "visibility") return true;
    return (
      this.#visibility.isUnseen(position, observationOf(core), observationOf(outcome.core)) &&
      this.#visibility.isUnseen(position, observationOf(after.core), observationOf(late.core))
    );
  }
}

function isSentAlike(a: Outcome, b: Outcome): boolean {
  if (a.toSelf.join() !== b.toSelf.join() || a.toOthers.size !== b.toOthers.size) return false;
  return [...a.toOthers].every(([to, envelopes]) => envelopes.join() === b.toOthers.get(to)?.join());
}
