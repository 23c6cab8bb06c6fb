/**
 * The tracker: it follows the epochs through a user's code, so that the search in all epochs needs no declaration.
 *
 * That search merges states whose epochs differ only by wide gaps. This is right if the code only compares, copies and raises
 * its epochs. The tracker establishes that for each call that the search makes: it repeats the call in a rewritten copy of the
 * module, in which each epoch is a sealed number. At any use that it does not understand, it gives up.
 *
 * | file | job |
 * |---|---|
 * | `sealed.ts`, `texts.ts` | sealed numbers, and texts that contain them |
 * | `operators.ts`, `periods.ts`, `results.ts` | what a comparison, a sum or a result needs |
 * | `needs.ts` | from all calls, the width of gaps and the pinned epochs |
 * | `places.ts`, `values.ts`, `guess.ts`, `walk.ts` | which fields hold epochs, and which hold names of processes |
 * | `declarations.ts` | from these, the functions `epochs` and `symmetry` |
 * | `calls.ts`, `claim-calls.ts` | the calls of a search |
 * | `learner.ts`, `tracking.ts` | check them, and let the search begin again |
 * | `one-term/` | the search for one term, which rests on the same checks |
 * | `contradiction.ts` | what is left to do for a model that declares its epochs |
 * | `copy/` | the tracked copy: its script, its realm, and the lines of its obstacles |
 *
 * **Invariant.** A search that ends with a yes has made only calls that take the same path for all the epochs that its states
 * stand for. So by induction, every real run is a run of its graph.
 *
 * **Example.** A step begins with `if (message.term < state.term) return [state]`. The search calls it with the terms 0 and 2.
 * The copy sees one comparison of two sealed numbers, so the call would go the same way for 40 and 900. If the step also asked
 * `message.term === 57`, the copy would see that in the very first call, although no term of the search is near 57.
 */
import { relative } from "node:path";
import type { Claim } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import {
  type Examination,
  type OneTermAnswer,
  type Setting,
  type Tracker,
  type Tracking,
  withOneTerm,
  withTracker,
} from "../checker/all-epochs/index.ts";
import { calmScenario } from "../checker/semantics/scenario.ts";
import type { Progress } from "../checker/state-space/limits.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { describeSetUp, NewCalls } from "./calls.ts";
import { examineDeclaration } from "./contradiction.ts";
import { type Bundle, bundleModule, type Module } from "./copy/bundle.ts";
import { LoadObstacle, TrackedCopy } from "./copy/tracked-copy.ts";
import { Guess } from "./guess.ts";
import { giveUp } from "./learner.ts";
import { OneTerm, suitsOneTerm } from "./one-term/index.ts";
import { FollowedSearch } from "./tracking.ts";
import { walkThroughElections } from "./walk.ts";

/**
 * The same model with a tracker. The module is read now, and rewritten only when a search needs it.
 *
 * @param isImported - whether a source of the copy is also one of the model, with the same content
 */
export async function trackModel(model: Model, module: Module, isImported: (file: string) => boolean): Promise<Model> {
  const tracker = new ModuleTracker(model, await readModule(module, isImported));
  return withOneTerm(withTracker(model, tracker), tracker.watchOneTerm.bind(tracker));
}

/** The bundle, or why there is none. */
async function readModule(module: Module, isImported: (file: string) => boolean): Promise<Bundle | LoadObstacle> {
  try {
    const bundle = await bundleModule(module);
    const other = bundle.files.find((file) => !isImported(file));
    return other === undefined
      ? bundle
      : new LoadObstacle(`a second copy of the protocol would import ${relative(module.directory, other)}`);
  } catch (error) {
    const [first] = (error as { readonly errors?: readonly { readonly text: string }[] }).errors ?? [];
    return new LoadObstacle(`the protocol cannot be loaded a second time (${first?.text ?? String(error)})`);
  }
}

/** Each search begins with the guess of a walk, and not with that of an earlier search. So the order of rows changes nothing. */
class ModuleTracker implements Tracker {
  readonly #model: Model;
  readonly #bundle: Bundle | LoadObstacle;
  #copy: TrackedCopy | LoadObstacle | undefined;
  readonly #guesses = new Map<string, Guess>();
  readonly #examinations = new Map<string, Examination>();
  readonly #oneTerms = new Map<string, OneTerm | OneTermAnswer>();

  constructor(model: Model, bundle: Bundle | LoadObstacle) {
    this.#model = model;
    this.#bundle = bundle;
  }

  begin(setting: Setting, isGrowing: boolean): Tracking | null {
    const copy = this.#setUp(setting);
    if (typeof copy === "string") throw giveUp(copy);
    const guess = this.#guess(copy, setting);
    return isGrowing || hasEpochs(guess) ? new FollowedSearch(copy, guess, setting) : null;
  }

  examine(setting: Setting): Examination {
    return remember(this.#examinations, setting, () => {
      const copy = this.#setUp(setting);
      return typeof copy === "string" ? { unfollowed: copy } : examineDeclaration(copy, setting);
    });
  }

  *watchOneTerm(given: Setting, claim: Claim, mostWork: number): Generator<Progress, OneTermAnswer> {
    const { protocol, requests, initialStates } = given.model;
    const own = this.#model;
    // The tracked copy knows only the code of the file.
    const isOwn = protocol === own.protocol && requests === own.requests && initialStates === own.initialStates;
    if (!isOwn || !suitsOneTerm(claim)) return null;
    const setting = { ...given, scenario: { ...calmScenario, nodes: given.scenario.nodes, crashes: 1, restarts: 1 } };
    const search = remember(this.#oneTerms, setting, () => this.#beginOneTerm(setting));
    return search instanceof OneTerm ? yield* search.decide(claim, mostWork) : search;
  }

  #beginOneTerm(setting: Setting): OneTerm | OneTermAnswer {
    const copy = this.#setUp(setting);
    if (typeof copy === "string") return { obstacle: copy };
    const guess = this.#guess(copy, setting);
    return hasEpochs(guess) ? new OneTerm(copy, guess, setting) : null;
  }

  #guess(copy: TrackedCopy, setting: Setting): Guess {
    return new Guess(remember(this.#guesses, setting, () => guessByWalk(copy, setting)));
  }

  /** The copy, ready for the steps of a setting; or why there is none. */
  #setUp(setting: Setting): TrackedCopy | string {
    const copy = this.#load();
    return copy instanceof LoadObstacle ? copy.message : (copy.setUp(describeSetUp(setting)) ?? copy);
  }

  #load(): TrackedCopy | LoadObstacle {
    try {
      this.#copy ??= this.#bundle instanceof LoadObstacle ? this.#bundle : new TrackedCopy(this.#bundle, this.#model);
    } catch (error) {
      if (!(error instanceof LoadObstacle)) throw error;
      this.#copy = error;
    }
    return this.#copy;
  }
}

/** The epoch of `leadership` is always among the places. */
function hasEpochs({ places }: Guess): boolean {
  return places.epochs.size > 1;
}

function guessByWalk(copy: TrackedCopy, setting: Setting): Guess {
  const guess = new Guess();
  const calls = new NewCalls(walkThroughElections(setting).protocol);
  for (const [value, root] of calls.listValues()) guess.observe(value, root);
  for (const call of calls.listCalls()) guess.link(copy.trace(call));
  return guess;
}

/** Computes a result once for all settings that have the same walk. */
function remember<T>(known: Map<string, T>, { scenario, configurations }: Setting, compute: () => T): T {
  const key = canonical([configurations, scenario.restarts > 0]);
  if (!known.has(key)) known.set(key, compute());
  return known.get(key) as T;
}
