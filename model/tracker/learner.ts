/**
 * Checks calls in the tracked copy, and corrects the guess with what they show. A check has three outcomes:
 *
 * 1. The call needs nothing new. That is by far the most common one.
 * 2. It needs more than was known. The call is then traced, since a number that was taken as plain may be an epoch. If the
 *    places or their periods change, all needs are forgotten, because they may have come from the wrong ones. Otherwise the
 *    needs grow.
 * 3. It has an obstacle that no better guess removes. If that only leads to the epoch of `leadership`, as in
 *    `epoch: round << 8`, this epoch is opaque from then on, and the obstacle is one of the claims that read it.
 *
 * **Invariant.** {@link Learner.epochs} stays the same object as long as all checks so far were made with these places. A
 * search that sees another one must begin again.
 */
import { InputError } from "../checker/util/errors.ts";
import type { Call } from "./calls.ts";
import type { TrackedCopy } from "./copy/tracked-copy.ts";
import type { Epochs, Guess } from "./guess.ts";
import { Needs } from "./needs.ts";
import { type Place, roots } from "./places.ts";
import type { Uses } from "./sealed.ts";
import { opaque } from "./values.ts";

/** A search that begins again more often than this has places without end. */
export const mostBeginnings = 100;

export class Learner {
  readonly #copy: TrackedCopy;
  readonly guess: Guess;
  #needs = new Needs();
  #epochs: Epochs;
  #whyOpaque: string | null = null;

  constructor(copy: TrackedCopy, guess: Guess) {
    this.#copy = copy;
    this.guess = guess;
    this.#epochs = guess.places.epochs;
  }

  get needs(): Needs {
    return this.#needs;
  }

  /** The places for which the needs were found. */
  get epochs(): Epochs {
    return this.#epochs;
  }

  /** Why the epoch of `leadership` is opaque, as a clause; `null` if it is followed. */
  get whyOpaque(): string | null {
    return this.#whyOpaque;
  }

  /** The names of the fields of a state that hold epochs. */
  get fields(): readonly string[] {
    const ofStates = [...this.#epochs.keys()].filter(({ root }) => root === roots.state);
    return [...new Set(ofStates.map(({ field }) => field))].sort();
  }

  /**
   * Checks a call, and learns from it. Returns what it does with its epochs, or its obstacle as a clause.
   *
   * @throws InputError if it has changed a variable of the module. A later call might set that back
   */
  check(call: Call): Uses | string {
    const uses = this.#copy.check(call, this.#epochs);
    this.checkVariables(true);
    if (uses.obstacle === null && this.#needs.covers(call.kind, uses)) return uses;
    this.guess.link(this.#copy.trace(call));
    if (this.adoptPlaces()) return this.check(call);
    if (uses.obstacle === null) {
      this.#needs.add(call.kind, uses);
      return uses;
    }
    const { place, wish } = uses.obstacle;
    if (place === roots.epoch && call.kind === "claim" && this.#whyOpaque !== null) return this.#whyOpaque;
    // One claim must not change the epochs of all others.
    const isOfProtocol = call.kind !== "claim";
    const mayWish = wish !== undefined && (isOfProtocol || wish.place.root.path === "history");
    if (mayWish && this.#epochs.has(wish.place) && this.guess.grant(wish) && this.adoptPlaces())
      return this.check(call);
    const obstacle = this.#copy.describe(call, this.#epochs, uses);
    const end = Math.max(uses.special, wish?.factor ?? -1);
    const isRuledOut = isOfProtocol && place !== undefined && this.guess.ruleOut(place, obstacle, end);
    if (!isRuledOut && call.kind === "leadership") this.#tryOpaque(call, obstacle);
    return isOfProtocol && this.adoptPlaces() ? this.check(call) : obstacle;
  }

  /** Hides the epoch of `leadership`, if a call then has no obstacle. */
  #tryOpaque(call: Call, obstacle: string): void {
    if (this.#copy.check(call, new Map([...this.#epochs, [roots.epoch, opaque]])).obstacle !== null) return;
    this.#whyOpaque ??= obstacle;
    this.guess.hideEpoch();
  }

  /** Takes the guessed places of epochs. Returns whether they are new. */
  adoptPlaces(): boolean {
    const { epochs } = this.guess.places;
    const isKnown = ([place, period]: readonly [Place, number]): boolean => this.#epochs.get(place) === period;
    if (epochs === this.#epochs || (epochs.size === this.#epochs.size && [...epochs].every(isKnown))) return false;
    this.#epochs = epochs;
    this.#needs = new Needs();
    return true;
  }

  /** @throws InputError if the calls so far have left something in a variable or an object of the module */
  checkVariables(isQuick = false): void {
    const change = this.#copy.findChangedVariable(isQuick);
    if (change !== undefined) throw giveUp(change);
  }
}

/** @param obstacle - a clause */
export function giveUp(obstacle: string): InputError {
  return new InputError("tracker-obstacle", obstacle);
}

/** The error with which a search begins again. */
export function learned(): InputError {
  return new InputError("tracker-learned", "the tracker has learned more about the protocol");
}
