/**
 * Follows the calls of the search in all epochs, and tells it when to begin again.
 *
 * A search rests on a *settlement*: the places of epochs, the width of gaps and the pinned epochs. Each call that the search
 * makes goes to `learner.ts`. If that learns more than the settlement has, the search begins again. If it meets an obstacle,
 * the tracker gives up on the claim, or on the protocol.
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
import { copyWith } from "../../spec/plain-state.ts";
import type { Rename } from "../../spec/symmetry.ts";
import type { ProcessId, Vocabulary } from "../../spec/vocabulary.ts";
import { readsNoEpoch, type Setting, type Tracking } from "../checker/all-epochs/index.ts";
import { farRaise } from "../checker/reduction/epochs/gaps.ts";
import { shiftBy } from "../checker/state-space/epochs.ts";
import type { StateSpace } from "../checker/state-space/state-space.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { ClaimRefusal, InputError, shown } from "../checker/util/errors.ts";
import { type Call, NewCalls } from "./calls.ts";
import { describePredicateCall, findHistoryRoot, NewHistoryCalls } from "./claim-calls.ts";
import type { TrackedCopy } from "./copy/tracked-copy.ts";
import { listShifted, renameProcesses, shiftEpochs, shiftNumber } from "./declarations.ts";
import type { Guess, Places } from "./guess.ts";
import { giveUp, Learner, learned, mostBeginnings } from "./learner.ts";
import { type Place, roots } from "./places.ts";

type History = NonNullable<Claim["history"]>;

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
  readonly #periodic = new Map<object, History>();
  readonly #learner: Learner;
  #settled: { readonly places: Places; readonly widest: number; readonly pinned: number };
  #watched: Watched[] = [];
  #beginnings = 0;

  constructor(copy: TrackedCopy, guess: Guess, { model, configurations }: Setting) {
    this.#copy = copy;
    this.#guess = guess;
    this.#processes = configurations[0]!.processes;
    this.#learner = new Learner(copy, guess);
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
    return this.#learner.fields;
  }

  get period(): number {
    if (this.#learner.whyOpaque !== null) throw giveUp(this.#learner.whyOpaque);
    return this.#settled.places.epochs.get(roots.epoch)!;
  }

  /** Only its author knows that a history variable may forget old epochs. Any other keeps all, which needs the epoch 0 pinned. */
  adapt(claim: Claim): Claim {
    const { history } = claim;
    if (history === undefined) return claim;
    if (claim.mayForget === true && history.shift !== undefined) return { ...claim, history: this.#addPeriod(history) };
    const { name, words, initial, next } = history;
    const root = findHistoryRoot(history);
    const rename = history.rename?.bind(history) ?? this.#rename(root);
    if (!this.#derived.has(history))
      this.#derived.set(history, { name, words, initial, next, rename, shift: this.#shift(root) });
    return { ...claim, mayForget: false, history: this.#derived.get(history)! };
  }

  /** Its `shift` is written for the epochs of leaderships, which may have a period. */
  #addPeriod(history: History): History {
    const shift = (value: unknown, by: Shift): unknown =>
      history.shift!(value, (epoch) => shiftNumber(epoch, roots.epoch, this.#settled.places.epochs, by) as number);
    if (!this.#periodic.has(history)) this.#periodic.set(history, copyWith(history, { shift }));
    return this.#periodic.get(history)!;
  }

  settle(claims: readonly Claim[]): ReturnType<Tracking["settle"]> {
    if (++this.#beginnings > mostBeginnings) throw giveUp("the terms stand in ever new places");
    const { widest, pinned } = this.#learner.needs;
    const { epochs } = this.#learner;
    this.#settled = { places: { ...this.#guess.places, epochs }, widest, pinned };
    this.#watched = [];
    const withEpochs = new Set([...epochs.keys()].map(({ root }) => root));
    const keepsEpochs = ({ history, mayForget }: Claim): boolean =>
      history !== undefined && mayForget === false && withEpochs.has(findHistoryRoot(history));
    return { widest, pinned: Math.max(pinned, claims.some(keepsEpochs) ? 0 : -1) };
  }

  watch(space: StateSpace<Vocabulary>, predicates: readonly Claim[]): void {
    const asking = space.evaluator.predicates;
    const followed = predicates.filter((_, i) => (asking.untested & (1 << i)) === 0);
    const stranger = followed.find(({ holds, history }) => ![holds, history?.next ?? holds].every(this.#copy.has));
    if (stranger !== undefined) throw new ClaimRefusal("tracker-stranger", stranger.name, "it is not in the file");
    const { whyOpaque } = this.#learner;
    const reader = predicates.find((claim) => !followed.includes(claim) && !readsNoEpoch(claim));
    if (whyOpaque !== null && reader !== undefined) throw new ClaimRefusal("tracker-claim", reader.name, whyOpaque);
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
    this.#learner.checkVariables();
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
      this.#learner.adoptPlaces();
      for (const call of calls.listCalls()) {
        const obstacle = this.#check(call);
        if (obstacle !== null) throw giveUp(obstacle);
      }
    }
    const problem = this.#guess.findProblem();
    if (problem !== null) throw giveUp(problem);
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
      this.#learner.adoptPlaces();
      const far = shiftBy(farRaise);
      if (canonical(history.shift!(value, far)) === canonical(shiftEpochs(value, root, this.#learner.epochs, far)))
        continue;
      this.#refuse("tracker-history", claim, `shift of the history variable ${shown(history.name)} misses a term`);
    }
    this.#learner.adoptPlaces();
  }

  /** Returns the obstacle of a call in words, or `null`. */
  #check(call: Call): string | null {
    const found = this.#learner.check(call);
    return typeof found === "string" ? found : null;
  }

  /** @throws InputError if the search has rested on other places, or on narrower gaps, than are now known */
  #confirmSettlement(): void {
    const { places, widest, pinned } = this.#settled;
    const { needs, epochs } = this.#learner;
    const isCovered = needs.widest <= widest && needs.pinned <= pinned;
    if (places.epochs !== epochs || !isCovered) throw learned();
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
    if (this.#learner.adoptPlaces() || !areEqual(names, places.names) || !areEqual(unsorted, places.unsorted))
      throw learned();
  }

  #shift(root: Place): (value: unknown, shift: Shift) => unknown {
    return (value, shift) => shiftEpochs(value, root, this.#settled.places.epochs, shift);
  }

  #rename(root: Place): (value: unknown, rename: Rename) => unknown {
    return (value, rename) => renameProcesses(value, root, this.#settled.places, this.#processes, rename);
  }
}

function areEqual(one: ReadonlySet<Place>, other: ReadonlySet<Place>): boolean {
  return one === other || (one.size === other.size && [...one].every((place) => other.has(place)));
}
