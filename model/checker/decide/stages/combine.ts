/** Makes one decision of the results of all searches. */
import type { Exploration, Verdict } from "../../explore/result.ts";
import type { Progress } from "../../state-space/limits.ts";
import { combineVerdicts, markAgain } from "../attempt.ts";
import type { Decision } from "../decision.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";

/** It also says which declarations would have helped. */
export const combination: Stage = {
  applies: () => true,
  *run(inquiry) {
    inquiry.decision = inquiry.refusals.explain(inquiry.decision ?? addCoverage(inquiry, yield* combine(inquiry)));
  },
};

/**
 * Ends the first search. If another search has decided a claim, each verdict says in `decidedBy` where it comes from, and
 * the counts are those of the last search that has seen all states. Yields progress.
 */
export function* combine(inquiry: Inquiry): Generator<Progress, Decision> {
  const { model, claims, found, isOver } = inquiry;
  const isGivenUp = inquiry.first.result === null;
  const first = yield* inquiry.first.ending();
  if (isFinished(first)) return first;
  const verdicts = markAgain(model, claims, first, combineVerdicts(first, found));
  const isHelped =
    verdicts.some(({ decidedBy = "breadth" }) => decidedBy !== "breadth") || found.some(({ exhaustive }) => exhaustive);
  const isLeaderless = found.some(({ leaderless }) => leaderless);
  const combined = isHelped ? { verdicts, ...(isLeaderless && { leaderless: true as const }) } : {};
  const unfinished = { ...first, ...combined };
  const { growing } = inquiry.first;
  const growth = growing === null ? {} : { growth: growing.growth };
  if (inquiry.isInterrupted) {
    const furthest = found.reduce((best: Exploration, one) => (one.states > best.states ? one : best), first);
    return { ...furthest, ...growth, verdicts: unfinished.verdicts, stopped: "interrupted", exhaustive: false };
  }
  const whole = found.findLast(({ stopped }) => stopped === null);
  if (!isOver && (whole === undefined || claims.length > 0))
    return { ...unfinished, ...growth, stopped: isGivenUp ? "states" : first.stopped };
  if (inquiry.open.length > 0) return { ...unfinished, stopped: "violated" };
  return whole === undefined ? { ...unfinished, stopped: "decided" } : { ...whole, ...combined, verdicts };
}

/** A claim that is still open gets the verdict that it has within the chosen bounds, if these are wide enough. */
function addCoverage(inquiry: Inquiry, decision: Decision): Decision {
  if (isFinished(decision) || inquiry.coverage === null) return decision;
  const { holding, ...covered } = inquiry.coverage;
  const isSeenOnlyBeyond = ({ notTested }: Verdict): boolean =>
    notTested !== undefined && "witness" in notTested && inquiry.isSeen(notTested.witness);
  const earned = holding.filter((verdict) => inquiry.isCoverageEnough && !isSeenOnlyBeyond(verdict));
  const verdicts = decision.verdicts.map((own) =>
    own.verdict === "undecided" ? (earned.find(({ claim }) => claim === own.claim) ?? own) : own,
  );
  return { ...decision, covered, verdicts: markAgain(inquiry.model, inquiry.claims, decision, verdicts) };
}
