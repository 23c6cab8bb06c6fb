/** What all steps of one decision share: its input, its questions, and the findings so far. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { isMarked, refuteEpochs } from "../reduction/epochs/allowed.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { selectedClaims } from "../state-space/claims.ts";
import type { Growth } from "../state-space/growth.ts";
import type { Progress } from "../state-space/limits.ts";
import type { InputError } from "../util/errors.ts";
import { type Budget, chooseBudget, choosePatienceWithRequests } from "./budget.ts";
import { EpochGraphs } from "./epoch-graphs.ts";
import { createFacts, type Facts } from "./facts.ts";
import { Findings, type Scope } from "./findings.ts";
import { fitBounds } from "./fit-bounds.ts";
import { type GrowthOptions, recallOrFindGrowth } from "./growing-run.ts";
import { type DecideOptions, namesSearch, share } from "./options.ts";
import { isAsked, listRungs, type Rung } from "./questions.ts";
import { Refusals } from "./refusals.ts";
import { type Share, searchWithin, withOnly } from "./search.ts";

/** The claims that are open on a rung. */
export interface Question {
  readonly rung: Rung;
  readonly claims: readonly Claim[];
}

/** A step of the plan. It adds to the findings, and yields progress. */
export type Step = (inquiry: Inquiry, question: Question) => Iterable<Progress>;

export class Inquiry {
  readonly options: DecideOptions;
  /** With their witnesses. */
  readonly claims: readonly Claim[];
  readonly rungs: readonly [Rung, ...Rung[]];
  readonly budget: Budget;
  readonly graphs: EpochGraphs;
  readonly facts: Facts;
  readonly findings: Findings = new Findings();
  readonly refusals: Refusals = new Refusals();
  #model: Model;
  #hasFalseEpochs = false;

  /** @param model - one that was checked */
  constructor(model: Model, scenario: Scenario, options: DecideOptions) {
    this.#model = model;
    this.options = options;
    this.claims = selectedClaims(model, options.claims);
    this.rungs = listRungs(model, scenario, options);
    this.budget = { ...chooseBudget(options.effort ?? "check", options), ...options.budget };
    this.graphs = options.graphs ?? new EpochGraphs();
    this.facts = options.facts ?? createFacts();
  }

  get model(): Model {
    return this.#model;
  }

  /** Whether a test has shown that the model's declaration of epochs is false. */
  get hasFalseEpochs(): boolean {
    return this.#hasFalseEpochs;
  }

  get given(): Rung {
    return this.rungs[0];
  }

  get parameters(): unknown {
    return this.options.parameters ?? this.#model.parameters ?? null;
  }

  /** Whether the scenario has bounds that a search may leave. Those of a user keep their meaning. */
  get hasDefaultBounds(): boolean {
    return this.options.testsBounds === true && Object.keys(this.given.scenario.bounds).length > 0;
  }

  /** The scope of a search in the scenario of a rung. */
  get scope(): Scope {
    return this.hasDefaultBounds ? "untested" : "given";
  }

  /** Whether an option names the search, or the number of all states is wanted. */
  get isOneSearch(): boolean {
    return namesSearch(this.options) || this.options.toTheEnd === true || this.claims.length === 0;
  }

  /** Whether this is a question of a table. */
  get isOneOfMany(): boolean {
    return (this.options.effort ?? "check") !== "check";
  }

  get isInterrupted(): boolean {
    return this.options.signal?.aborted === true;
  }

  /** Whether a violation has made all further searches needless. */
  get hasFailed(): boolean {
    const { endAtViolation, worst } = this.options;
    const isFinal = ({ name, kind }: Claim): boolean =>
      kind !== "sometimes" &&
      this.findings.list(name, "run").some(({ verdict }) => name === worst || (endAtViolation && verdict.claimed));
    return this.claims.some(isFinal);
  }

  get isOver(): boolean {
    return this.isInterrupted || this.hasFailed;
  }

  /** The work of diagrams on a rung. */
  choosePatience(rung: Rung): number {
    return rung === this.given ? this.budget.patience : choosePatienceWithRequests(this.budget, this.options);
  }

  /** The runs that a verdict on a rung should cover: its scenario, without default bounds. */
  reach({ scenario }: Rung): Scenario {
    return this.hasDefaultBounds ? { ...scenario, bounds: {} } : scenario;
  }

  listOpen(rung: Rung, some: readonly Claim[] = this.claims): readonly Claim[] {
    const asked = some.filter((claim) => isAsked(claim, rung, this.given));
    return this.isOver ? [] : asked.filter((claim) => this.findings.isOpen(claim, rung));
  }

  /** The open claims about which even the scenario of the rung, with its bounds, has not said anything. */
  listUnanswered(rung: Rung, some: readonly Claim[] = this.claims): readonly Claim[] {
    return this.listOpen(rung, some).filter(({ name }) => this.findings.findAnswer(name, rung) === undefined);
  }

  /** Searches for some claims, and adds the result to the findings. Yields progress. */
  *search(question: Question, way: ExploreOptions, where: Place & Share = {}): Generator<Progress, Exploration> {
    const search = yield* this.explore(question, way, where);
    this.findings.add({ rung: question.rung, search, scope: where.scope ?? this.scope, bounds: where.bounds });
    return search;
  }

  /** Does the same, and adds nothing. */
  *explore(
    { rung, claims }: Question,
    way: ExploreOptions,
    { scenario = rung.scenario, scope = this.scope, bounds: _, ...limits }: Place & Share = {},
  ): Generator<Progress, Exploration> {
    // Within other bounds than the caller's, a claim is tested only if its witness is reached within them.
    const needsWitnesses = scope !== "given" && Object.keys(scenario.bounds).length > 0;
    const asked = claims.map((claim) => {
      const { witness } = claim;
      // A witness that is settled is left out, since it may read what the search refuses.
      const isKept = witness !== undefined && (needsWitnesses || this.findings.isOpen(witness, rung));
      return copyWith(claim, { relativeEpochs: isMarked(claim, this.claims), witness: isKept ? witness : undefined });
    });
    const options = { ...share(this.options), ...(rung !== this.given && { staysAfter: false }), ...way };
    const { lastResort } = this.options;
    const search = yield* searchWithin(withOnly(this.model, asked), scenario, options, { lastResort, ...limits });
    return this.refusals.dropWithheld(search);
  }

  /** Adds the counterexamples of a search without the default bounds. Each gets the narrowest bounds that have it. */
  addRuns(search: Exploration): void {
    for (const verdict of search.verdicts.filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated"))
      this.findings.add({
        rung: this.given,
        search: this.fitBounds({ ...search, verdicts: [verdict] }),
        scope: "narrow",
      });
  }

  /** A search with one run, within the default bounds if that has room in them. No bound has a loop in which epochs rise. */
  fitBounds(search: Exploration): Exploration {
    const { trace } = search.verdicts[0]!;
    if (!this.hasDefaultBounds || trace === undefined || (trace.epochsRise ?? trace.saturation) !== undefined)
      return search;
    const { bounds } = this.given.scenario;
    return { ...search, scenario: fitBounds(this.model, { ...search.scenario, bounds }, trace) };
  }

  /** What walks see grow without end in a scenario. Yields progress. */
  findGrowth(
    scenario: Scenario,
    claims: readonly Claim[],
    way: Pick<GrowthOptions, "isBrief" | "relativeEpochs">,
  ): Generator<Progress, Growth | null> {
    return recallOrFindGrowth(withOnly(this.model, claims), scenario, { ...share(this.options), ...way }, this.facts);
  }

  /** Takes note that the declaration of epochs is false. No search uses it again, and none that has used it counts. */
  refuteEpochs(error: InputError): void {
    this.#hasFalseEpochs = true;
    this.#model = refuteEpochs(this.#model, error);
    this.findings.retract(({ relativeEpochs }) => relativeEpochs);
  }
}

/** Where a search runs: by default in the scenario of its rung. */
interface Place {
  readonly scenario?: Scenario;
  readonly scope?: Scope;
  /** Those of its bounds that the checker has chosen. */
  readonly bounds?: Scenario["bounds"];
}
