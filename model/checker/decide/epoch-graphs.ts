/**
 * The graphs in all epochs that the questions about one protocol share.
 *
 * A row of a matrix has three questions: how many can lead, the protocol's own claims, and recovery. Each is a decision
 * of its own. The caller names the claims of all three beforehand, so the first decision builds one graph for all, and
 * the others read it. Only the findings are kept, and not the states.
 *
 * **Invariant.** A claim gets its yes only from a graph of the same scenario, or of the same with more requests, which has
 * all its runs. And that graph was asked for a claim with the same predicates, history variable and fairness.
 *
 * **Example.** Under a crash, the question about leaders builds a graph that also has the claims of recovery. When
 * recovery is asked, its claims have their yes already, and no graph is built.
 */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import { type Findings, searchAllEpochs } from "../all-epochs/index.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { isClaimedIn, whyNotTested } from "../explore/tested.ts";
import { premisesOf } from "../liveness/decide.ts";
import { checkModel, configurationsOf } from "../semantics/check-model.ts";
import { isSameClaim, readsThis } from "../semantics/same-claim.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { canonical } from "../util/canonical-json.ts";
import { InputError } from "../util/errors.ts";
import { areAlike, isPartOf } from "./facts.ts";

/** What a graph is asked for. */
export interface GraphQuestion {
  /** One that was checked. */
  readonly model: Model;
  /** Its bounds are left out. */
  readonly scenario: Scenario;
  readonly claims: readonly Claim[];
  /** Whether a search has seen a field grow. */
  readonly isGrowing?: boolean;
  readonly options: Pick<ExploreOptions, "parameters" | "fairness" | "signal" | "memory" | "maxCells">;
}

/** The limits of a graph. Work is in counted milliseconds. */
export interface GraphLimits {
  readonly states: number;
  readonly work: number;
}

/** The answer of a graph. Its search has a verdict only on the claims to which it says yes. */
export interface GraphAnswer extends Pick<Findings, "rises" | "drifts"> {
  readonly search: Exploration;
}

/** A search that has ended by itself, and the claims that it was asked for. */
interface Built {
  readonly scenario: Scenario;
  readonly asked: readonly Claim[];
  /** `null` if it has said yes to none. */
  readonly findings: Findings | null;
}

/** A search that has reached its limits. */
interface TooLarge {
  readonly scenario: Scenario;
  readonly limits: GraphLimits;
}

/** An error of a search, and the claims that it is about. */
export interface GraphRefusal {
  readonly scenario: Scenario;
  readonly error: InputError;
  readonly refused: readonly Claim[];
}

/** Builds each graph once. All its questions must be about the same protocol with the same parameters. */
export class EpochGraphs {
  readonly #built: Built[] = [];
  readonly #tooLarge: TooLarge[] = [];
  readonly #expected: Claim[] = [];
  readonly #refusals: GraphRefusal[] = [];

  /** Names the claims of a model that will be asked for later. Each further graph has them, too. */
  expect(model: Model): this {
    const { claims } = checkModel(model, "decide");
    this.#expected.push(...claims.filter(({ kind }) => kind !== "sometimes"));
    return this;
  }

  /** Builds a graph, unless one has been asked for these claims, or is known to be too large. Yields progress. */
  *build(question: GraphQuestion, limits: GraphLimits): Generator<Progress, void> {
    const { model, options } = question;
    const scenario = { ...question.scenario, bounds: {} };
    const isNew = (claim: Claim): boolean => isComparable(claim) && !this.#isKnown(claim, scenario);
    const wanted = question.claims.map((claim) => withFairness(claim, question)).filter(isNew);
    // What never happens is only worth knowing beside other claims.
    if (wanted.every(({ kind }) => kind === "sometimes")) return;
    const expected = this.#expected.map((claim) => withFairness(claim, question)).filter(isNew);
    const asked = [...wanted, ...expected].filter(
      (claim, i, all) => !all.slice(0, i).some((one) => isSameQuestion(one, claim)),
    );
    const noteSize = (): void => {
      const error = new InputError("tracker-size", "the search for all terms has too many states");
      this.#refusals.push({ scenario, error, refused: [] });
    };
    const exceeds = (one: TooLarge): boolean => one.limits.states >= limits.states && isPartOf(one.scenario, scenario);
    if (this.#tooLarge.some(exceeds)) return noteSize();

    const { parameters = model.parameters ?? null, signal, memory, maxCells } = options;
    const shared = { parameters, ...(signal && { signal }), ...(memory && { memory }), ...(maxCells && { maxCells }) };
    const found = yield* searchAllEpochs(model, scenario, asked, {
      ...shared,
      maxStates: limits.states,
      maxWork: limits.work,
      isGrowing: question.isGrowing === true,
      onRefusal: (error, refused) => this.#refusals.push({ scenario, error, refused }),
    });
    if (found !== "too large") {
      this.#built.push({ scenario, asked, findings: found === "no yes" ? null : found });
      return;
    }
    this.#tooLarge.push({ scenario, limits });
    if (signal?.aborted !== true) noteSize();
  }

  /**
   * What the graphs so far say; `null` if they say yes to none of the claims.
   *
   * @param known - the verdicts of other searches, for the witnesses
   */
  read(question: GraphQuestion, known: readonly Verdict[] = []): GraphAnswer | null {
    const scenario = { ...question.scenario, bounds: {} };
    const found = question.claims.flatMap(
      (claim) => this.#findYes(claim, withFairness(claim, question), scenario) ?? [],
    );
    if (found.length === 0) return null;
    const { search, rises, drifts, hasEpochs } = found[0]!.findings;
    const configurations = configurationsOf(question.model, scenario.nodes, search.parameters);
    const explored = { scenario, configurations, hasEpochs: () => hasEpochs };
    const verdictOn = (claim: Claim): Verdict["verdict"] => (claim.kind === "sometimes" ? "violated" : "holds");
    const verdictOf = (name: string): Verdict["verdict"] | undefined => {
      const own = found.find(({ claim }) => claim.name === name);
      return own === undefined ? known.find(({ claim }) => claim === name)?.verdict : verdictOn(own.claim);
    };
    const verdicts = found.map(({ claim, liveness, findings: { trackedFields, rises: hasNoEnd } }): Verdict => {
      const { kind, under } = claim;
      const notTested = whyNotTested(claim, explored, verdictOf);
      const claimed = isClaimedIn(claim, explored, question.model);
      const tracked = hasNoEnd && trackedFields && { trackedFields };
      const about = { ...identifyClaim(claim), kind, verdict: verdictOn(claim), claimed, under, ...tracked };
      return { ...about, decidedBy: "representatives", ...(liveness && { liveness }), ...(notTested && { notTested }) };
    });
    return { search: { ...search, scenario, verdicts }, rises, drifts };
  }

  /** The errors of the graphs of this scenario, and of those with fewer runs. */
  listRefusals(scenario: Scenario): readonly GraphRefusal[] {
    return this.#refusals.filter((one) => isPartOf(one.scenario, { ...scenario, bounds: {} }));
  }

  /** Whether a claim has its yes, or has not got one from a graph with fewer runs. */
  #isKnown(claim: Claim, scenario: Scenario): boolean {
    // If fairness requires a restart, a run in which the process stays down is fair only while none is left.
    const needsRestart = isLiveness(claim) && claim.fairness.returns !== "none";
    const hasFewerRuns = (milder: Scenario): boolean =>
      isPartOf(milder, scenario) && !(needsRestart && milder.restarts < scenario.restarts);
    const hasFailed = ({ scenario: milder, asked, findings }: Built): boolean =>
      hasFewerRuns(milder) && asked.some((one) => isSameQuestion(one, claim) && findings?.kept.has(one) !== true);
    return this.#findYes(claim, claim, scenario) !== undefined || this.#built.some(hasFailed);
  }

  #findYes(claim: Claim, asked: Claim, scenario: Scenario): Yes | undefined {
    for (const { scenario: built, findings } of this.#built) {
      const hasAllRuns =
        built.requests >= scenario.requests && areAlike(built, { ...scenario, requests: built.requests });
      const same = hasAllRuns ? [...(findings?.kept ?? [])].find(([one]) => isSameQuestion(one, asked)) : undefined;
      if (same !== undefined) return { claim, liveness: same[1], findings: findings! };
    }
    return undefined;
  }
}

interface Yes {
  readonly claim: Claim;
  readonly liveness: Verdict["liveness"] | null;
  readonly findings: Findings;
}

/** A claim with the fairness that applies to it. */
export function withFairness(claim: Claim, { options, scenario }: Pick<GraphQuestion, "options" | "scenario">): Claim {
  return isLiveness(claim) ? copyWith(claim, { fairness: premisesOf({ claim, good: 0 }, options, scenario) }) : claim;
}

/** Whether two claims are certain to have the same verdict. */
function isSameQuestion(one: Claim, other: Claim): boolean {
  if (!isSameClaim(one, other)) return false;
  if (!isLiveness(one) || !isLiveness(other)) return true;
  return one.calls === other.calls && canonical(one.fairness) === canonical(other.fairness);
}

/** A predicate that reads `this` may answer differently for each claim that has it. No graph is asked for it. */
function isComparable(claim: Claim): boolean {
  return withPredicates([claim]).every(({ holds }) => !readsThis(holds));
}
