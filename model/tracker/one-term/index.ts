/**
 * The search for one term. It decides "one leader per epoch" for all terms, any delays, and any number of crashes, restarts,
 * requests, and lost or duplicated messages. It does the same for "followers agree", and for claims about one process.
 *
 * It watches one arbitrary term T, and keeps of every other term only whether it is lower or higher. It builds a small graph
 * for each process, and asks whether two paths that lead in T can belong to one run. So it combines McMillan's data type
 * reduction with thread-modular checking.
 *
 * **Why a yes is right.** Suppose that a real run has two leaders in some term, and call that term T.
 *
 * 1. The tracker has seen all that a call does with its terms. So a real call has the answer of a leaf: `paths.ts`.
 * 2. So it has the ranks of one of the answers in the case that contains T: `ranks.ts`.
 * 3. So by induction, each process follows a path of its graph, and two of these paths name different leaders: `graphs.ts`.
 * 4. Each split of the search for conflicts covers all runs. So one case has this run, and does not fail: `conflicts.ts`.
 *
 * The graphs also have runs that the protocol lacks. So the search never says no, and gives up in any doubt:
 *
 * | it gives up if | in |
 * |---|---|
 * | a call throws, changes its input, or depends on the order of keys or on `undefined` fields | `functions.ts` |
 * | a call changes a variable or a private field, or compares stored objects by identity | `functions.ts` |
 * | the code draws a random number, or uses a term in a way that the tracker does not follow | the tracked copy |
 * | a first term is too high, or a list keeps growing | `../guess.ts` |
 * | a term is a key of a set or a map | `shapes.ts` |
 * | a leader has no epoch, or one that is no term | `leaders.ts` |
 * | a claim without a lemma reads another process, a message or a history variable | `one-process.ts`, `views.ts` |
 * | the model has `initialStates`, or a limit is reached | here |
 *
 * The graphs always include restarts, and know no time. So there is no yes for a protocol that stores no vote, or that
 * rests on timing or on the order of many ballots within one epoch, as Paxos does. An assertion that relies on what other
 * processes have done prevents it, too. A user's claim does not count as a ready-made one by its name alone.
 *
 * A yes is for the configurations and the offered requests of one number of processes. The caller must keep it from
 * amnesia and lost writes unless it says otherwise, and must find a real run in which somebody leads.
 */
import type { Claim } from "../../../spec/claim.ts";
import { findLemma } from "../../../spec/lemmas.ts";
import type { OneTermAnswer, Setting } from "../../checker/all-epochs/index.ts";
import { isSameClaim } from "../../checker/semantics/same-claim.ts";
import type { Progress } from "../../checker/state-space/limits.ts";
import { InputError } from "../../checker/util/errors.ts";
import { describeSetUp } from "../calls.ts";
import type { TrackedCopy } from "../copy/tracked-copy.ts";
import type { Guess } from "../guess.ts";
import { giveUp, Learner, learned, mostBeginnings } from "../learner.ts";
import { Functions } from "./functions.ts";
import { Graphs } from "./graphs.ts";
import { findWitnesses, ruleOutRivals } from "./leaders.ts";
import { LocalClaim, mayBeLocal } from "./local-claims.ts";
import { listRanges, Ranks } from "./ranks.ts";
import { Task } from "./task.ts";

/** The counted milliseconds for a real call, for following a function with ranks, and for a step that is known. */
const work = { ofSample: 0.4, ofRanks: 0.04, ofStep: 0.005 } as const;

/** Whether the search may decide a claim. */
export function suitsOneTerm(claim: Claim): boolean {
  return findWitnesses(claim) !== undefined || mayBeLocal(claim);
}

/** The graphs of all configurations and all cases of T. */
interface Built {
  readonly functions: Functions;
  readonly cases: readonly Graphs[];
}

/** The search in one setting. It does each part of its work once. */
export class OneTerm {
  readonly #copy: TrackedCopy;
  readonly #setting: Setting;
  readonly #learner: Learner;
  readonly #graphs: Task<Built>;
  readonly #claims = new Map<Claim, Task<boolean>>();
  readonly #counts = { states: 0, transitions: 0, calls: 0 };

  constructor(copy: TrackedCopy, guess: Guess, setting: Setting) {
    this.#copy = copy;
    this.#setting = setting;
    this.#learner = new Learner(copy, guess);
    this.#graphs = new Task(this.#build());
  }

  *decide(claim: Claim, mostWork: number): Generator<Progress, OneTermAnswer> {
    const report = (): Progress => ({ ...this.#counts, depth: 0, frontier: 0 });
    // An earlier claim may have left something in a variable.
    this.#copy.setUp(describeSetUp(this.#setting));
    try {
      const built = yield* this.#graphs.finish(mostWork, report);
      const witnesses = findWitnesses(claim);
      if (witnesses === undefined && !this.#copy.has(claim.holds)) throw giveUp("the claim is not in the file");
      const isAlike = (other: Claim): boolean =>
        witnesses ? witnesses === findWitnesses(other) : isSameClaim(other, claim);
      const known = [...this.#claims.keys()].find(isAlike) ?? claim;
      if (!this.#claims.has(known)) this.#claims.set(claim, new Task(this.#examine(claim, built)));
      const needsNoDisk = yield* this.#claims.get(known)!.finish(mostWork - this.#graphs.work, report);
      return { ...this.#counts, fields: this.#learner.fields, needsNoDisk };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      // A sample may be no real input, so an exception of the protocol is no finding.
      const [what] = error.message.split("\n");
      const failure = `a function fails for an input that may not occur (${what})`;
      return { obstacle: error.code.startsWith("tracker") ? error.message : failure };
    }
  }

  /** Returns whether the yes also covers lost disks and writes. Yields its work so far. */
  *#examine(claim: Claim, { functions, cases }: Built): Generator<number, boolean> {
    const witnesses = findWitnesses(claim);
    if (witnesses !== undefined) {
      yield* ruleOutRivals(cases, witnesses);
      return false;
    }
    yield* new LocalClaim(claim, this.#copy, functions.shapes).decide(cases);
    const needsNoDisk = findLemma(claim)?.needsNoDisk === true && cases.every((graphs) => graphs.hasEarlierDisks());
    functions.confirm();
    return needsNoDisk;
  }

  /** Begins again until the tracker learns nothing new. Yields its work so far. */
  *#build(): Generator<number, Built> {
    const { model, configurations } = this.#setting;
    if (model.initialStates !== undefined) throw giveUp("the model has initialStates");
    let functions: Functions | undefined;
    const spent = { work: 0 };
    for (let beginnings = 0; beginnings < mostBeginnings; beginnings++) {
      // The paths stay true if only the cases of T change.
      if (functions?.shapes.epochs !== this.#learner.epochs)
        functions = new Functions(model, configurations, this.#learner);
      try {
        return { functions, cases: yield* this.#buildCases(functions, spent) };
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== "tracker-learned") throw error;
      }
    }
    throw giveUp("the terms stand in ever new places");
  }

  *#buildCases(functions: Functions, spent: { work: number }): Generator<number, readonly Graphs[]> {
    const { pinned } = this.#learner.needs;
    const first = functions.clusters
      .flat()
      .flatMap(({ first }) => first.terms.filter((_, i) => first.shape.isWatched[i]));
    const fixed = [...first.map(({ offset }) => offset), ...Array.from({ length: pinned + 1 }, (_, term) => term)];
    const cases = functions.clusters.flatMap((processes) =>
      listRanges(fixed).map((range) => new Graphs(processes, new Ranks(functions.shapes, range))),
    );
    Object.assign(this.#counts, { states: 0, transitions: 0 });
    for (const graphs of cases) {
      const measure = (): number =>
        functions.calls * work.ofSample + graphs.ranks.calls * work.ofRanks + graphs.steps * work.ofStep;
      const before = { ...this.#counts, work: spent.work - measure() };
      for (const _ of graphs.build()) {
        functions.confirmPlaces();
        const { needs } = this.#learner;
        if (needs.pinned > pinned && !(needs.pinned === 0 && fixed.includes(0))) throw learned();
        const states = graphs.all.reduce((sum, { nodes }) => sum + nodes.length, before.states);
        Object.assign(this.#counts, { states, transitions: before.transitions + graphs.steps, calls: functions.calls });
        yield (spent.work = before.work + measure());
      }
    }
    functions.confirm();
    return cases;
  }
}
