/**
 * The step for a built-in algorithm under a crisis. Its page has a search whose bounds, ticks and reductions were fitted by
 * hand, and that often ends where the other steps do not. No recorded result is read.
 *
 * A counterexample counts in any case. A yes counts only if the search has all runs of its rung, apart from its bounds,
 * and these must pass the same test as default ones.
 *
 * **Example.** Raft with PreVote has the default bound `term=1`, within which no leader is replaced after a restart. With a
 * higher one, the search does not end. The page has `term=3` and `inflight=4`, and that decides every claim.
 */
import type { Claim } from "../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { copyWith } from "../../../../spec/plain-state.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { mostGraphStates } from "../../liveness/state-graph.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { isRefuted } from "../evidence.ts";
import { isPartOf } from "../facts.ts";
import { findFailover, mostStatesForAProbe } from "../failover.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { type Fitted, share } from "../options.ts";
import { type Share, unlessRefused } from "../search.ts";

/** The search of the page. If its fault is longer than the given one, it may refute even what holds. */
export function* searchFitted(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { fitted } = inquiry.options;
  if (fitted === undefined) return;
  const isHarder = !isPartOf(fitted.scenario, { ...rung.scenario, bounds: {} });
  const isAsked = (claim: Claim): boolean =>
    claims.includes(claim) || (isHarder && claim.kind !== "sometimes" && !inquiry.findings.hasRun(claim, rung));
  const asked = inquiry.claims.filter(isAsked);
  const addsRuns = asked.length > 0 && !isPartOf(fitted.scenario, rung.scenario);
  if (addsRuns || lacksAnswer(inquiry, { rung, claims })) yield* search(inquiry, { rung, claims: asked }, fitted);
}

/** The same search with a request. The page has made none, so it may have no end, or break a declaration. */
export function* extendFitted(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  const { fitted } = inquiry.options;
  if (fitted !== undefined && question.rung !== inquiry.given && lacksAnswer(inquiry, question))
    yield* unlessRefused(search(inquiry, question, fitted, { work: inquiry.budget.work }));
}

function* search(inquiry: Inquiry, question: Question, fitted: Fitted, limits: Share = {}): Generator<Progress, void> {
  const { findings, given, options } = inquiry;
  const { isRecovery, testsBounds } = options;
  const { rung, claims } = question;
  const scenario = { ...fitted.scenario, requests: rung.scenario.requests };
  const needsBounds = lacksAnswer(inquiry, question) && isRecovery !== true;
  const hasAllRuns = isPartOf({ ...rung.scenario, bounds: {} }, { ...scenario, bounds: {} });
  const scope = !hasAllRuns ? "narrow" : testsBounds ? "untested" : "given";
  const counts = (one: Verdict): boolean => {
    if (!hasAllRuns) return isRefuted(one);
    if (!claims.some(({ name }) => name === one.claim)) return false;
    // A report has one set of bounds. So all claims get these, or none.
    if (one.verdict === "holds within bounds") return needsBounds;
    return one.verdict !== "undecided" || options.effort === "page";
  };
  const whole = fitted.way && (yield* inquiry.explore(question, fitted.way, { scenario, scope, ...limits }));
  const found = whole && { ...whole, verdicts: whole.verdicts.filter(counts) };
  if (found !== undefined) findings.add({ rung, search: found, scope, isFitted: true });
  if (rung === given && hasAllRuns) yield* liftBounds(inquiry, question, fitted);

  const isAtStake = ({ claim }: Verdict): boolean => {
    const answer = findings.findAnswer(claim, rung);
    return answer !== undefined && answer.search === found && answer.kind === "bounded" && answer.scope === "untested";
  };
  if (found?.verdicts.some(isAtStake) === true && (yield* hasRoom(inquiry, found)))
    findings.add({ rung, search: found, scope: "default", isFitted: true });
}

/** A graph says nothing if it does not say yes. But a decision needs a search, so one that ends at once follows. */
export function* searchFirstState(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (inquiry.findings.listSearches(question.rung).length === 0)
    yield* inquiry.search(question, { maxStates: 1, traces: false });
}

/** Bounds give no answer if they have failed their test, or if they leave no room for the witness of a claim. */
function lacksAnswer({ findings }: Inquiry, { rung, claims }: Question): boolean {
  return claims.some(({ name }) => {
    const answer = findings.findAnswer(name, rung);
    const isEarned = answer?.scope !== "untested" && !("witness" in (answer?.verdict.notTested ?? {}));
    return answer?.kind !== "all" && !(answer?.kind === "bounded" && isEarned);
  });
}

/** Decides some claims without any bounds. It only says yes. */
function* liftBounds(inquiry: Inquiry, { rung, claims }: Question, fitted: Fitted): Generator<Progress, void> {
  const { graphs, options, findings } = inquiry;
  const { lift } = fitted;
  // A graph has no real runs, so it cannot reach a witness.
  const asked = inquiry
    .listOpen(rung, claims)
    .filter(({ name, kind }) => kind !== "sometimes" && lift?.claims.includes(name))
    .map((claim) => copyWith(claim, { witness: undefined }));
  if (lift === undefined || asked.length === 0 || inquiry.hasFalseEpochs) return;
  const scenario: Scenario = { ...fitted.scenario, bounds: {} };
  let found: Exploration | undefined;
  if (lift.by === "graph") {
    const question = { model: lift.model ?? inquiry.model, scenario, claims: asked, options };
    yield* graphs.build(question, { states: mostGraphStates, work: Number.POSITIVE_INFINITY });
    found = graphs.read(question)?.search;
  } else {
    const way = { strategy: "diagrams", rounds: true, relativeEpochs: true, traces: false } as const;
    found = yield* inquiry.explore({ rung, claims: asked }, way, { scenario });
  }
  const verdicts = found?.verdicts.filter(({ verdict }) => verdict === "holds") ?? [];
  if (verdicts.length > 0) findings.add({ rung, search: { ...found!, verdicts }, scope: "given", isFitted: true });
}

/** Whether the faults have their chance within the bounds of a search. Two leaders within them show that. */
function* hasRoom({ model, options }: Inquiry, search: Exploration): Generator<Progress, boolean> {
  const { scenario, relativeEpochs, symmetry, states, verdicts } = search;
  if (!isFinished(search)) return false;
  if (verdicts.some((one) => one.claim === atMostOneLeads().name && isRefuted(one))) return true;
  const { parameters, signal, memory } = share(options);
  // The history variable of the test can triple the number of states.
  const limits = {
    maxStates: Math.max(mostStatesForAProbe, 3 * states),
    ...(signal && { signal }),
    ...(memory && { memory }),
  };
  return (yield* findFailover(model, scenario, { parameters, relativeEpochs, symmetry, ...limits })) !== "missing";
}
