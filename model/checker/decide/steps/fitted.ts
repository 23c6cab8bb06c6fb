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
import { unlessRefused } from "../search.ts";

export function* searchFitted(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  const { findings, given, budget, options } = inquiry;
  const { fitted, isRecovery, testsBounds } = options;
  const { rung, claims } = question;
  if (fitted === undefined) return;
  const scenario = { ...fitted.scenario, requests: rung.scenario.requests };
  const lacksAnswer = claims.some((claim) => !isAnswered(inquiry, claim, rung));
  if (!lacksAnswer && (rung !== given || isPartOf(scenario, rung.scenario))) return;

  const hasAllRuns = isPartOf({ ...rung.scenario, bounds: {} }, { ...scenario, bounds: {} });
  const scope = !hasAllRuns ? "narrow" : testsBounds ? "untested" : "given";
  const counts = (one: Verdict): boolean => {
    if (!hasAllRuns) return isRefuted(one);
    // A report has one set of bounds. So all claims get these, or none.
    if (one.verdict === "holds within bounds") return lacksAnswer && isRecovery !== true;
    return one.verdict !== "undecided" || options.effort === "page";
  };
  let search: Exploration | null = null;
  if (fitted.way !== undefined) {
    // The page has made no request, so a search with one may have no end, or break a declaration.
    const searching = inquiry.explore(question, fitted.way, {
      scenario,
      scope,
      ...(rung !== given && { work: budget.work }),
    });
    const found = yield* rung === given ? searching : unlessRefused(searching);
    search = found && { ...found, verdicts: found.verdicts.filter(counts) };
  }
  if (search !== null) findings.add({ rung, search, scope, isFitted: true });
  if (rung === given && hasAllRuns) yield* liftBounds(inquiry, question, fitted);

  const isAtStake = ({ claim }: Verdict): boolean => {
    const answer = findings.findAnswer(claim, rung);
    return answer?.search === search && answer.kind === "bounded" && answer.scope === "untested";
  };
  if (search?.verdicts.some(isAtStake) === true && (yield* hasRoom(inquiry, search)))
    findings.add({ rung, search, scope: "default", isFitted: true });
}

/** A graph says nothing if it does not say yes. But a decision needs a search, so one that ends at once follows. */
export function* searchFirstState(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (inquiry.findings.listSearches(question.rung).length === 0)
    yield* inquiry.search(question, { maxStates: 1, traces: false });
}

/** Bounds give no answer if they have failed their test, or if they leave no room for the witness of a claim. */
function isAnswered({ findings }: Inquiry, { name }: Claim, rung: Question["rung"]): boolean {
  const answer = findings.findAnswer(name, rung);
  const lacksWitness = "witness" in (answer?.verdict.notTested ?? {});
  return answer?.kind === "bounded" && answer.scope !== "untested" && !lacksWitness;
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
  if (lift === undefined || asked.length === 0) return;
  const scenario: Scenario = { ...fitted.scenario, bounds: {} };
  let search: Exploration | undefined;
  if (lift.by === "graph") {
    const question = { model: lift.model ?? inquiry.model, scenario, claims: asked, options };
    yield* graphs.build(question, { states: mostGraphStates, work: Number.POSITIVE_INFINITY });
    search = graphs.read(question)?.search;
  } else {
    const way = { strategy: "diagrams", rounds: true, relativeEpochs: true, traces: false } as const;
    search = yield* inquiry.explore({ rung, claims: asked }, way, { scenario });
  }
  const verdicts = search?.verdicts.filter(({ verdict }) => verdict === "holds") ?? [];
  if (verdicts.length > 0) findings.add({ rung, search: { ...search!, verdicts }, scope: "given", isFitted: true });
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
