/** What a decision says beside its verdicts: what grows, and whether its bounds and faults let a leader be replaced. */
import type { Model } from "../../../spec/model.ts";
import type { Verdict } from "../explore/result.ts";
import { findLack } from "../explore/tested.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { confirmForeign, findForeign } from "../semantics/foreign.ts";
import { hazards } from "../semantics/scenario.ts";
import type { Growth } from "../state-space/growth.ts";
import type { Progress } from "../state-space/limits.ts";
import { findDeadEnd } from "./dead-end.ts";
import { type Decision, findWithOtherBounds, isAboutRuns, isRefutable } from "./decision.ts";
import type { Inquiry } from "./inquiry.ts";
import { isFinished } from "./judge.ts";
import { findFault, hasRequests } from "./questions.ts";
import {
  findReplacement,
  isReplacedInWalks,
  isReplacedWithin,
  isSoonReplaced,
  statesForAFailover,
} from "./replacement.ts";
import { findMissingRoom } from "./room.ts";

/** For a note, walks without bounds may call a program this many times as often as the search has. */
const callsForANote = 2;

/** The decision with what grows, if that may be why it is unfinished. Yields progress. */
export function* noteGrowth(inquiry: Inquiry, decision: Decision): Generator<Progress, Decision> {
  if (isFinished(decision)) return decision;
  const growth = (yield* findGrowthOfGiven(inquiry)) ?? decision.growth;
  return growth === undefined ? decision : { ...decision, growth };
}

/** What walks see grow in the given scenario. Yields progress. */
export function* findGrowthOfGiven(inquiry: Inquiry): Generator<Progress, Growth | null> {
  const { strategy, saturation, findsGrowth, relativeEpochs = false } = inquiry.options;
  if (strategy === "walk" || saturation !== undefined || findsGrowth === false) return null;
  const { given, claims, isOneOfMany: isBrief } = inquiry;
  const open = claims.filter((claim) => inquiry.findings.isOpen(claim, given));
  return yield* inquiry.findGrowth(given.scenario, open, { isBrief, relativeEpochs });
}

/** The decision with all other notes. Yields progress. */
export function* addNotes(inquiry: Inquiry, decision: Decision): Generator<Progress, Decision> {
  const { model, options } = inquiry;
  const mayGoOn = !["interrupted", "memory", "violated"].includes(decision.stopped ?? "");
  const isWanted = mayGoOn && options.findsDeadEnd !== false;
  const deadEnd = isWanted ? findDeadEnd(model, decision, options.signal) : undefined;
  const isIdle = decision.scenario.requests > 0 && !hasRequests(model, decision);
  const unused = [...(decision.unused ?? []), "The scenario allows requests, but the model declares none."];
  return {
    ...decision,
    ...(isIdle && { unused }),
    ...(mayGoOn && (yield* noteLongerFaults(inquiry, decision))),
    ...(isWanted && (yield* lacksFailover(inquiry, decision)) && { boundsWithoutFailover: decision.scenario.bounds }),
    ...(isWanted && noteMissingRoom(inquiry, decision)),
    ...(deadEnd && { deadEnd }),
    ...(confirmForeign(model.protocol) && { foreign: true }),
  };
}

/** Whether a verdict rests on the bounds of the scenario, and a leader is seen to be replaced only beyond them. */
function* lacksFailover(inquiry: Inquiry, decision: Decision): Generator<Progress, boolean> {
  const { model, options, facts } = inquiry;
  const { scenario, verdicts, failover: chance } = decision;
  const raised = findWithOtherBounds(decision, "bounded");
  const isUnearned = chance === "missing" || (decision.covered !== undefined && !verdicts.some(({ bounds }) => bounds));
  const isAtStake = verdicts.some((one) => restsOnBounds(one) || (one.verdict === "undecided" && isUnearned));
  if (Object.keys(scenario.bounds).length === 0 || !isAtStake || !mayTimeOut(model, decision)) return false;
  const isKnownToLack = chance === "missing" || (raised !== undefined && !raised.isFitted);
  // Without faults, the test of default bounds has only seen that somebody leads.
  if (!isKnownToLack && chance === "had" && hazards(scenario).length > 0) return false;
  if (!isKnownToLack && (yield* isSoonReplaced(inquiry, scenario))) return false;
  // Beyond the bounds nearly every step is new, and a program repeats its whole run many times to test a new step.
  const limit = findForeign(model.protocol) !== undefined && { mostCalls: callsForANote * decision.reducerCalls };
  const subject = { model, options, facts, ...limit };
  // A protocol that elects only once has no second election for which the bounds could leave room.
  if ((yield* findReplacement(subject, scenario)) === null) return false;
  if (isKnownToLack) return !inquiry.isInterrupted;
  // A note must not take far longer than the verdict.
  const maxStates = Math.min(statesForAFailover, Math.max(20_000, 10 * decision.states));
  return !(yield* isReplacedWithin(subject, scenario, maxStates)) && !inquiry.isInterrupted;
}

/** A verdict with `bounds` rests on those that the checker has chosen, and these were tested already. */
function restsOnBounds(one: Verdict): boolean {
  return one.verdict === "holds within bounds" && one.bounds === undefined && findLack(one) === undefined;
}

/** The bound on messages is not the checker's choice here, so the verdict stays although it cuts the faults short. */
function noteMissingRoom({ model }: Inquiry, decision: Decision): Pick<Decision, "boundWithoutRoom"> {
  const holding = decision.verdicts.find(({ verdict }) => verdict === "holds within bounds");
  if (holding === undefined) return {};
  const { scenario } = holding.evidence;
  const needed = findMissingRoom(model, scenario, decision.parameters);
  return needed === null ? {} : { boundWithoutRoom: { inflight: scenario.bounds["inflight"]!, needed } };
}

/** The longest faults that were tried, and whether a pause has replaced no leader. Yields progress. */
function* noteLongerFaults(
  inquiry: Inquiry,
  decision: Decision,
): Generator<Progress, Pick<Decision, "longPauses" | "pauseWithoutFailover">> {
  const rungs = inquiry.rungs.filter(({ change }) => change === "longer fault");
  const open = decision.verdicts.filter(isRefutable);
  if (rungs.length === 0 || open.length === 0) return {};
  const { budget } = findFault(decision.scenario, inquiry.options)!;
  const ticks = rungs.at(-1)!.scenario[budget]!;
  const kinds = open.map((one) => [isAboutRuns(one) ? "liveness" : "walks", ticks] as const);
  const longPauses = { budget, ...Object.fromEntries(kinds) };
  if (budget !== "missedTicks" || !mayTimeOut(inquiry.model, decision)) return { longPauses };
  for (const { scenario } of rungs)
    if ((yield* isReplacedInWalks(inquiry, scenario)) || inquiry.isInterrupted) return { longPauses };
  return { longPauses, pauseWithoutFailover: ticks };
}

/** Whether a timeout could replace a leader: there is a leader, another process and a timer. */
export function mayTimeOut(model: Model, { scenario, parameters, leaderless }: Decision): boolean {
  if (leaderless === true || scenario.nodes === 1) return false;
  return configurationsOf(model, scenario.nodes, parameters).some((configuration) =>
    configuration.processes.some((self) => Object.keys(model.protocol.timers({ ...configuration, self })).length > 0),
  );
}
