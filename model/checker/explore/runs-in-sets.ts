/** Decides claims about infinite runs after a search on decision diagrams has found all states. */

import type { Claim } from "../../../spec/claim.ts";
import { type Fairness, fair } from "../../../spec/fairness.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type LivenessFinding, type LivenessFindings, premisesOf } from "../liveness/decide.ts";
import type { LivenessResult } from "../liveness/result.ts";
import { fitFairness } from "../semantics/check-fairness.ts";
import { isSamePredicate } from "../semantics/same-claim.ts";
import { type LivenessQuestion, questionsOf } from "../state-space/claims.ts";
import type { States } from "../symbolic/decision-diagrams.ts";
import { Recurrence } from "../symbolic/recurrence.ts";
import { RoundSearch } from "../symbolic/rounds.ts";
import type { SetSearch } from "../symbolic/search.ts";
import { SetTruth } from "../symbolic/truth.ts";
import { canonical } from "../util/canonical-json.ts";
import type { Job } from "./options.ts";
import { examineSuspects, hasWayBack } from "./suspects.ts";

/** The limit of the search that only tells *holds* from *holds almost surely*. */
const mostStatesToBeSure = 5_000;

/**
 * Fixed points on diagrams leave the *suspects*: bad states of which each violating run has one again and again. Mostly
 * there are none. Otherwise the graph of the states after them decides, and gives the counterexample.
 *
 * @remarks
 * A `recoverable` claim is violated if some states without a good one cannot be left. A fair run with random durations
 * stays in these with probability 1, so the same fixed points leave its suspects.
 */
export class RunsInSets<V extends Vocabulary> {
  /** The results so far. */
  readonly findings: { of: Map<number, LivenessFinding> } & LivenessFindings = { of: new Map(), unfinished: null };
  readonly #job: Job<V>;
  readonly #search: SetSearch<V>;
  readonly #questions: readonly LivenessQuestion<V>[];
  readonly #predicates: number;
  readonly #truth: SetTruth<V>;
  /** By fairness assumption: what is left for all claims together. */
  readonly #shared = new Map<string, { readonly cycles: States; readonly stops: States }>();
  /** The answers of the predicates in the explored states. The look for a way back also asks them beyond the bounds. */
  #seen = { good: 0, bad: 0 };

  constructor(job: Job<V>, search: SetSearch<V>) {
    this.#job = job;
    this.#search = search;
    this.#questions = questionsOf(job.claims);
    this.#predicates = this.#questions.reduce((bits, { good }) => bits | (1 << good), 0);
    this.#truth = new SetTruth(search.sets, this.#predicates);
  }

  /** Decides the claims, one after the other. The transitions must be counted. */
  *deciding(): Generator<false, void> {
    const search = this.#search;
    const recurrence = new Recurrence(search.sets, search instanceof RoundSearch ? search : null);
    yield* this.#truth.sampling(search.all);
    this.#seen = { ...this.#truth.seen };
    const recurring: Claim<V>[] = [];
    for (const question of this.#questions) {
      const { claim } = question;
      // A fair run continues from every state, so what it has again and again can be reached.
      const isImplied = claim.kind === "recoverable" && recurring.some((other) => isSamePredicate(other, claim));
      const found = isImplied ? this.#conclude(question, "holds") : yield* this.#decidingOne(recurrence, question);
      if (found.verdict === "holds") recurring.push(claim);
      this.findings.of.set(question.good, found);
    }
  }

  *#decidingOne(recurrence: Recurrence<V>, question: LivenessQuestion<V>): Generator<false, LivenessFinding> {
    const { options } = this.#job;
    const { sets, counts } = this.#search;
    const isAboutReaching = question.claim.kind === "recoverable";
    const { scenario } = sets.space;
    const fairness = isAboutReaching ? fitFairness(fair, scenario) : premisesOf(question, options, scenario);
    const suspects = yield* this.#suspecting(recurrence, question, fairness);
    const found = yield* examineSuspects(this.#search, suspects, question, fairness, options);
    if (typeof found === "object") return { ...found, about: this.#conclude(question, "violated").about };
    if (found !== "none" && found !== "unknown") Object.assign(this.findings, { unfinished: found });
    if (isAboutReaching && found === "none" && counts.cut > 0) {
      const failing = (states: States): Generator<false, States> => this.#truth.failing(states, 1 << question.good);
      if (yield* hasWayBack(this.#search, failing, question.good))
        return this.#conclude(question, "holds within bounds");
    }
    if (found !== "none" || counts.cut > 0) return this.#conclude(question, "undecided");
    if (isAboutReaching || fairness.durations === "none" || !sets.groups.hasChoices)
      return this.#conclude(question, "holds");
    const unlucky: Fairness = { ...fairness, durations: "none" };
    const others = yield* this.#suspecting(recurrence, question, unlucky);
    const quick = { ...options, maxStates: mostStatesToBeSure, lassos: false };
    const isSure =
      sets.sizeOf(others) <= mostStatesToBeSure &&
      (yield* examineSuspects(this.#search, others, question, unlucky, quick)) === "none";
    return this.#conclude(question, "holds", !isSure);
  }

  *#suspecting(
    recurrence: Recurrence<V>,
    { claim, good }: LivenessQuestion<V>,
    fairness: Fairness,
  ): Generator<false, States> {
    const truth = this.#truth;
    if (((truth.seen.bad >> good) & 1) === 0) return new Map();
    const isRandom = fairness.durations === "random";
    const among = (predicates: number) => (states: States) => truth.failing(states, predicates);
    const key = canonical(fairness);
    if (!this.#shared.has(key)) {
      const { cycles, stops } = yield* recurrence.beginning(this.#search.all, fairness);
      const left = yield* recurrence.narrowing(cycles, {
        failing: among(this.#predicates),
        isLasting: false,
        isRandom,
      });
      this.#shared.set(key, { cycles: left.cycles, stops });
    }
    const { cycles, stops } = this.#shared.get(key)!;
    const failing = among(1 << good);
    const isLasting = claim.kind !== "eventuallyAlways";
    const { bad } = yield* recurrence.narrowing(cycles, { failing, isLasting, isRandom });
    return yield* this.#search.sets.uniting(yield* failing(stops), bad);
  }

  #conclude(question: LivenessQuestion<V>, verdict: LivenessFinding["verdict"], almostSurely = false): LivenessFinding {
    const { states, transitions: edges } = this.#search.counts;
    const { good, bad } = this.#seen;
    const bit = 1 << question.good;
    const about: LivenessResult = {
      fairness:
        question.claim.kind === "recoverable"
          ? null
          : premisesOf(question, this.#job.options, this.#job.space.scenario),
      vacuous: (good & bit) === 0 ? "never good" : (bad & bit) === 0 ? "always good" : null,
      ...{ almostSurely, staysAfter: null, states, edges },
    };
    return { verdict, about };
  }
}
