/**
 * The step for the claims about infinite runs that are still open: a far search within bounds.
 *
 * A violation counts within any bounds. A way back from every state counts only if a leader can be replaced within the
 * bounds, and if a chosen bound on messages has room for the faults. A claim holds only if the bounds have cut nothing.
 *
 * **Example.** The terms of an election rise without end under late messages, so no graph has all states. The search with
 * `term ≤ 2` is too large, and the one that adds `inflight ≤ 4` finds a way back from every state. But five late ticks
 * hold back ten heartbeats, so that way back is dropped, and nothing is noted.
 */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { Exploration } from "../../explore/result.ts";
import type { Progress } from "../../state-space/limits.ts";
import { type Bounds, chooseBounds, hasRoom, isEmpty, narrow, raise, widen } from "../choose-bounds.ts";
import { isAboutRuns } from "../decision.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import type { Rung } from "../questions.ts";
import { isReplacedWithin } from "../replacement.ts";
import { unlessRefused } from "../search.ts";
import { searchNarrow } from "./chosen-bounds.ts";
import { hasLongQueues, isForSets, suitsRounds } from "./diagrams.ts";

export function* searchLoopsWithinBounds(inquiry: Inquiry): Generator<Progress, void> {
  const { options, findings, rungs, given } = inquiry;
  const all = inquiry.claims.filter(isLiveness);
  // The claims of recovery are one question.
  if (options.isRecovery === true && all.some((claim) => findings.hasRun(claim, given))) return;
  // The rung with a request has all runs of the given one, so it comes first.
  for (const rung of rungs.filter(({ isRequired }) => isRequired).reverse()) {
    if (recallWayBack(inquiry, rung) || inquiry.listUnanswered(rung, all).length === 0) continue;
    const claims = inquiry.listOpen(rung, all);
    const isSuspected = claims.some(({ name }) => findings.list(name, "suspect").length > 0);
    // Without time, nearly every election can go on forever. A table does not wait for the search that confirms it.
    if (isSuspected && inquiry.isOneOfMany && rung.scenario.timing !== "timely") return;
    // After a long run the claim has its answer, and a search can only turn that into a verdict.
    const found = yield* searchWithinBounds(inquiry, { rung, claims }, isSuspected ? 1 / 4 : 1);
    // The added request may be the only way back. Recovery has further claims, which would show that.
    const hasWayBack = found?.verdicts.some(({ kind, verdict }) => kind === "recoverable" && verdict !== "violated");
    if (found !== null && !found.exhaustive && (options.isRecovery === true || !hasWayBack)) return;
  }
}

/** Notes the ways back that a search with requests has found within default bounds. Returns whether there are some. */
function recallWayBack(inquiry: Inquiry, rung: Rung): boolean {
  if (rung === inquiry.given || inquiry.options.isRecovery !== true) return false;
  const answers = inquiry.listOpen(rung).flatMap(({ name }) => inquiry.findings.findAnswer(name, rung) ?? []);
  const found = answers.find(
    ({ kind, scope, verdict }) => kind === "bounded" && scope === "default" && verdict.kind === "recoverable",
  );
  if (found !== undefined) noteWayBack(inquiry, rung, found.search, {});
  return found !== undefined;
}

/** @returns the search that has decided some claim; `null` if none has */
function* searchWithinBounds(
  inquiry: Inquiry,
  question: Question,
  part: number,
): Generator<Progress, Exploration | null> {
  const { scenario } = question.rung;
  const { recorded } = inquiry.options;
  if (recorded !== undefined) {
    const again = yield* search(inquiry, question, recorded.bounds, part);
    return again === "too large" ? null : again;
  }
  // A protocol with two leaders may replace one within its first epoch. Recovery needs room for a second.
  const second = raise(yield* chooseBounds(inquiry, question));
  const bounds = (isEmpty(second) ? null : yield* widen(inquiry, scenario, second)) ?? second;
  // Without further bounds, the earlier steps have made this search.
  const found = isEmpty(bounds) ? "too large" : yield* search(inquiry, question, bounds, part);
  if (found !== "too large") return found;
  if (!suitsRounds(narrow(scenario, bounds))) return null;
  const fewest = yield* widen(inquiry, scenario, { ...bounds, inflight: scenario.nodes }, ["inflight"]);
  const narrower = fewest === null ? null : yield* search(inquiry, question, fewest, part);
  return narrower === "too large" ? null : narrower;
}

function* search(
  inquiry: Inquiry,
  { rung, claims }: Question,
  bounds: Bounds,
  part: number,
): Generator<Progress, Exploration | "too large" | null> {
  const { budget } = inquiry;
  const scenario = narrow(rung.scenario, bounds);
  const isInSets = budget.work > 0 && scenario.timing === "timely" && suitsRounds(scenario) && claims.every(isForSets);
  const way = isInSets
    ? ({ strategy: "diagrams", rounds: true, maxStates: budget.inSets } as const)
    : { maxStates: Math.ceil(Math.max(Math.min(budget.graph, 100_000), part * budget.graph)) };
  const work = part * budget.work * (isInSets && hasLongQueues(scenario) ? 1 / 4 : 1);
  const question = { rung, claims: claims.map(dropWitness) };
  const limits = { ...(work > 0 && { work }) };
  const found = yield* unlessRefused(searchNarrow(inquiry, question, bounds, { ...way, staysAfter: false }, limits));
  if (found === null || inquiry.isInterrupted) return null;
  const verdicts = found.verdicts.filter(isAboutRuns).map(({ verdict }) => verdict);
  if (found.exhaustive || verdicts.includes("violated")) return noteWayBack(inquiry, rung, found, bounds);
  if (!verdicts.some((verdict) => verdict.startsWith("holds"))) return found.stopped === null ? null : "too large";
  return (yield* isReplacedWithin(inquiry, scenario)) ? noteWayBack(inquiry, rung, found, bounds) : null;
}

function dropWitness({ witness: _, ...claim }: Claim): Claim {
  return claim;
}

/** Notes the claims for which every state within the bounds has a way back. */
function noteWayBack(inquiry: Inquiry, rung: Rung, found: Exploration, bounds: Bounds): Exploration {
  const ways = found.verdicts.filter(
    ({ kind, verdict }) => kind === "recoverable" && verdict === "holds within bounds",
  );
  const counts = rung === inquiry.given || inquiry.options.isRecovery === true;
  if (ways.length === 0 || !counts || !hasRoom(inquiry, rung.scenario, bounds)) return found;
  const verdicts = ways.map(
    ({ liveness: _, ...one }) => ({ ...one, verdict: "undecided", wayBack: found.scenario }) as const,
  );
  inquiry.findings.add({ rung, search: { ...found, verdicts }, scope: "narrow", bounds });
  return found;
}
