/**
 * Follows the calls of the search in all epochs, and tells it when to begin again.
 *
 * A search rests on a *settlement*: the places of epochs, the width of gaps and the pinned epochs. Each call that the search
 * makes is checked in the tracked copy. There are three outcomes:
 *
 * 1. The call needs nothing new. That is by far the most common one.
 * 2. It needs more than was known. The call is then traced, since a number that was taken as plain may be an epoch. If the
 *    places change, all needs are forgotten, because they may have come from the wrong places. Otherwise the needs grow. If
 *    that changes the settlement, the search begins again.
 * 3. It has an obstacle that no better guess removes. The tracker gives up on the claim, or on the protocol.
 *
 * **Invariant.** If {@link FollowedSearch.finish} returns, every call of the watched spaces has been checked with the places of
 * the settlement, and the settlement covers what all of them need together. Nothing that the guess says is trusted.
 *
 * **Example.** A walk has shown that `state.term` and `message(Ask).term` hold epochs. The first search begins with a width of 2.
 * Under a partition, a rare message `Stale` gets a sealed number, so the search begins again with that place. Later a step
 * asks `term === 0`, and it begins a third time, with the epoch 0 pinned. That search ends, and its verdicts count.
 */
import type { Claim } from "../../spec/claim.ts";
import type { Shift } from "../../spec/epochs.ts";
import type { Model } from "../../spec/model.ts";
import type { Rename } from "../../spec/symmetry.ts";
import type { ProcessId, Vocabulary } from "../../spec/vocabulary.ts";
import type { Setting, Tracking } from "../checker/all-epochs/index.ts";
import { farRaise } from "../checker/reduction/epochs/gaps.ts";
import { shiftBy } from "../checker/state-space/epochs.ts";
import type { StateSpace } from "../checker/state-space/state-space.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { ClaimRefusal, InputError, shown } from "../checker/util/errors.ts";
import { type Call, NewCalls } from "./calls.ts";
import { describePredicateCall, findHistoryRoot, NewHistoryCalls } from "./claim-calls.ts";
import type { TrackedCopy } from "./copy/tracked-copy.ts";
import { listShifted, renameProcesses, shiftEpochs } from "./declarations.ts";
import type { Guess, Places } from "./guess.ts";
import { Needs } from "./needs.ts";
import { type Place, roots } from "./places.ts";

type History = NonNullable<Claim["history"]>;

/** A search that begins again more often than this has places without end. */
const mostBeginnings = 100;

/** After a failed test of the guessed symmetry, this many of the latest calls are traced. */
const mostTracedForNames = 2_000;

/** A state space, and what of it has been followed. */
interface Watched {
  readonly space: StateSpace<Vocabulary>;
  readonly calls: NewCalls;
  readonly histories: NewHistoryCalls;
}

export class FollowedSearch implements Tracking {
  readonly model: Model;
  readonly #copy: TrackedCopy;
  readonly #guess: Guess;
  readonly #processes: readonly ProcessId[];
  readonly #derived = new Map<object, History>();
  #needs = new Needs();
  /** The places for which the needs were found. */
  #epochs: ReadonlySet<Place>;
  #settled: { readonly places: Places; readonly widest: number; readonly pinned: number };
  #watched: Watched[] = [];
  #beginnings = 0;

  constructor(copy: TrackedCopy, guess: Guess, { model, configurations }: Setting) {
    this.#copy = copy;
    this.#guess = guess;
    this.#processes = configurations[0]!.processes;
    this.#epochs = guess.places.epochs;
    this.#settled = { places: guess.places, widest: 2, pinned: -1 };
    const { state, message, durable, request } = roots;
    const epochs = { state: this.#shift(state), message: this.#shift(message), durable: this.#shift(durable) };
    const symmetry = model.symmetry ?? {
      state: this.#rename(state),
      message: this.#rename(message),
      durable: this.#rename(durable),
      request: this.#rename(request),
    };
    this.model = Object.create(model, { epochs: { value: epochs }, symmetry: { value: symmetry } }) as Model;
  }

  get fields(): readonly string[] {
    const ofStates = [...this.#epochs].filter(({ root }) => root === roots.state);
    return [...new Set(ofStates.map(({ field }) => field))].sort();
  }

  /** Only its author knows that a history variable may forget old epochs. Any other keeps all, which needs the epoch 0 pinned. */
  adapt(claim: Claim): Claim {
    const { history } = claim;
    if (history === undefined || (claim.mayForget === true && history.shift !== undefined)) return claim;
    const { name, words, initial, next } = history;
    const root = findHistoryRoot(history);
    const rename = history.rename?.bind(history) ?? this.#rename(root);
    if (!this.#derived.has(history))
      this.#derived.set(history, { name, words, initial, next, rename, shift: this.#shift(root) });
    return { ...claim, mayForget: false, history: this.#derived.get(history)! };
  }

  settle(claims: readonly Claim[]): ReturnType<Tracking["settle"]> {
    if (++this.#beginnings > mostBeginnings) throw giveUp("the terms stand in ever new places");
    const { widest, pinned } = this.#needs;
    this.#settled = { places: { ...this.#guess.places, epochs: this.#epochs }, widest, pinned };
    this.#watched = [];
    const withEpochs = new Set([...this.#epochs].map(({ root }) => root));
    const keepsEpochs = ({ history, mayForget }: Claim): boolean =>
      history !== undefined && mayForget === false && withEpochs.has(findHistoryRoot(history));
    return { widest, pinned: Math.max(pinned, claims.some(keepsEpochs) ? 0 : -1) };
  }

  watch(space: StateSpace<Vocabulary>, predicates: readonly Claim[]): void {
    const asking = space.evaluator.predicates;
    const followed = predicates.filter((_, i) => (asking.untested & (1 << i)) === 0);
    const stranger = followed.find(({ holds, history }) => ![holds, history?.next ?? holds].every(this.#copy.has));
    if (stranger !== undefined) throw new ClaimRefusal("tracker-stranger", stranger.name, "it is not in the file");
    this.#watched.push({ space, calls: new NewCalls(space.protocol), histories: new NewHistoryCalls(space, followed) });
    asking.tests.push({
      run: (index, answer, situation) => {
        const claim = predicates[index]!;
        const obstacle = this.#check(describePredicateCall(claim, asking.listArguments(index, situation), answer));
        if (obstacle !== null) this.#refuse("tracker-claim", claim, obstacle);
      },
    });
  }

  follow(): void {
    this.#followProtocol();
    for (const { histories } of this.#watched) this.#followHistories(histories);
    this.#confirmSettlement();
  }

  finish(): void {
    this.follow();
    const variable = this.#copy.findChangedVariable();
    if (variable !== undefined) throw giveUp(`the variable \`${variable}\` is no part of a state, but calls change it`);
  }

  reconsider(error: InputError): InputError {
    if (error.code.startsWith("tracker")) return error;
    try {
      this.follow();
      if (error.code.startsWith("symmetry")) this.#learnNames();
      return error;
    } catch (other) {
      if (other instanceof InputError) return other;
      throw other;
    }
  }

  #followProtocol(): void {
    for (const { calls } of this.#watched) {
      for (const [value, root] of calls.listValues()) this.#guess.observe(value, root);
      this.#adoptPlaces();
      for (const call of calls.listCalls()) {
        const obstacle = this.#check(call);
        if (obstacle !== null) throw giveUp(obstacle);
      }
    }
    const endless = this.#guess.findEndless();
    if (endless !== null) throw giveUp(endless);
  }

  #followHistories(histories: NewHistoryCalls): void {
    for (const [claim, call] of histories.listCalls()) {
      const obstacle = this.#check(call);
      if (obstacle !== null) this.#refuse("tracker-history", claim, obstacle);
    }
    for (const [claim, value] of histories.listValues()) {
      const history = claim.history!;
      const root = findHistoryRoot(history);
      this.#guess.observe(value, root);
      if (claim.mayForget !== true) continue;
      // The graph uses the author's function, so it must shift exactly the numbers that were sealed.
      this.#guess.declare(listShifted(value, root, (one, by) => history.shift!(one, by)));
      this.#adoptPlaces();
      const far = shiftBy(farRaise);
      if (canonical(history.shift!(value, far)) === canonical(shiftEpochs(value, root, this.#epochs, far))) continue;
      this.#refuse("tracker-history", claim, `shift of the history variable ${shown(history.name)} misses a term`);
    }
    this.#adoptPlaces();
  }

  /** Checks a call, and learns from it. Returns its obstacle in words, or `null`. */
  #check(call: Call): string | null {
    const uses = this.#copy.check(call, this.#epochs);
    if (uses.obstacle === null && this.#needs.covers(call.kind, uses)) return null;
    this.#guess.link(this.#copy.trace(call));
    if (this.#adoptPlaces()) return this.#check(call);
    if (uses.obstacle === null) {
      this.#needs.add(call.kind, uses);
      return null;
    }
    const { place } = uses.obstacle;
    const obstacle = this.#copy.describe(call, this.#epochs, uses);
    // One claim must not take the epochs from all others.
    const isRuledOut =
      call.kind !== "claim" && place !== undefined && this.#guess.ruleOut(place, obstacle, uses.special);
    return isRuledOut && this.#adoptPlaces() ? this.#check(call) : obstacle;
  }

  /** Takes the guessed places of epochs. Returns whether they are new. */
  #adoptPlaces(): boolean {
    const { epochs } = this.#guess.places;
    if (areEqual(epochs, this.#epochs)) return false;
    this.#epochs = epochs;
    this.#needs = new Needs();
    return true;
  }

  /** @throws InputError if the search has rested on other places, or on narrower gaps, than are now known */
  #confirmSettlement(): void {
    const { places, widest, pinned } = this.#settled;
    const isCovered = this.#needs.widest <= widest && this.#needs.pinned <= pinned;
    if (places.epochs !== this.#epochs || !isCovered) throw learned();
  }

  /** A claim is only refused in a search that is right about the protocol. */
  #refuse(code: string, { name }: Claim, obstacle: string): never {
    this.#followProtocol();
    this.#confirmSettlement();
    throw new ClaimRefusal(code, name, obstacle);
  }

  /** @throws InputError if the calls that have failed the test of symmetry show further names */
  #learnNames(): void {
    for (const { space } of this.#watched) {
      const calls = [...new NewCalls(space.protocol).listCalls()];
      const latest = (kind: string) => calls.filter((call) => call.kind === kind).slice(-mostTracedForNames);
      for (const call of [...new Set(calls.map(({ kind }) => kind))].flatMap(latest))
        this.#guess.link(this.#copy.trace(call));
    }
    const { names, unsorted } = this.#guess.places;
    const { places } = this.#settled;
    if (this.#adoptPlaces() || !areEqual(names, places.names) || !areEqual(unsorted, places.unsorted)) throw learned();
  }

  #shift(root: Place): (value: unknown, shift: Shift) => unknown {
    return (value, shift) => shiftEpochs(value, root, this.#settled.places.epochs, shift);
  }

  #rename(root: Place): (value: unknown, rename: Rename) => unknown {
    return (value, rename) => renameProcesses(value, root, this.#settled.places, this.#processes, rename);
  }
}

/** @param obstacle - a clause */
export function giveUp(obstacle: string): InputError {
  return new InputError("tracker-obstacle", obstacle);
}

function learned(): InputError {
  return new InputError("tracker-learned", "the tracker has learned more about the protocol");
}

function areEqual(one: ReadonlySet<Place>, other: ReadonlySet<Place>): boolean {
  return one === other || (one.size === other.size && [...one].every((place) => other.has(place)));
}
