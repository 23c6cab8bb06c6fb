/** The stages that test the verdicts against what the scenario has left out. */
import type { Verdict } from "../../explore/result.ts";
import { findLack } from "../../explore/tested.ts";
import { confirmForeign } from "../../semantics/foreign.ts";
import { hazards } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { statesOfFirstLevels, withoutFarSearch } from "../choice-options.ts";
import { countRuns } from "../count-runs.ts";
import { findDeadEnd } from "../dead-end.ts";
import { addRefutations, type Decision, findSource, isRefutable, listRefutations } from "../decision.ts";
import { isPartOf } from "../facts.ts";
import { hasRequests, mayTimeOut, mostRequests, tryLongPause, tryRequests } from "../inputs.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { isReplacedWithin, isSoonReplaced, statesForAFailover } from "../replacement.ts";
import { listCounterexamples } from "../replay.ts";
import { dependsOnBounds, testBounds } from "../test-bounds.ts";

/** Tries what holds within the bounds of the scenario without them. */
export const beyondBounds: Stage = {
  applies: ({ asked, decision }) => asked.testsBounds === true && dependsOnBounds(decision!),
  *run(inquiry) {
    inquiry.decision = yield* testBounds(inquiry, inquiry.decision!);
  },
};

/** A long fault has all runs of a short one, but may have too many states for a search to reach them. */
export const shortFault: Stage = {
  applies(inquiry) {
    const { asked, scenario, decision } = inquiry;
    const isLonger = asked.shortFault !== undefined && !isPartOf(scenario, { ...scenario, ...asked.shortFault });
    const isOneSearch = asked.strategy === "walk" || (asked.checkpoints ?? asked.resume ?? asked.disk) !== undefined;
    return (
      isLonger &&
      !isOneSearch &&
      mayGoOn(inquiry) &&
      !isFinished(decision!) &&
      decision!.verdicts.some(isPartlySearched)
    );
  },
  *run(inquiry) {
    const { model, scenario, asked, shared, choice, decision } = inquiry;
    const open = decision!.verdicts.filter(isPartlySearched);
    const claims = open.map(({ claim }) => claim);
    // A far search that has ended with the long fault has had all runs of one with the short fault.
    const wasFar = open.every(({ bounds }) => bounds !== undefined && !("inflight" in bounds));
    const effort = wasFar ? { ...choice, statesUntilFailover: withoutFarSearch } : choice;
    const found = yield* inquiry.ask(model, { ...scenario, ...asked.shortFault }, { ...shared, claims }, effort);
    inquiry.decision = addRefutations(decision!, listRefutations(found, claims));
  },
};

/** Tries a pause at several times its length. */
export const longPause: Stage = {
  applies: (inquiry) => inquiry.asked.triesLongPause === true && inquiry.scenario.missedTicks > 0 && mayGoOn(inquiry),
  *run(inquiry) {
    inquiry.decision = yield* tryLongPause(inquiry, inquiry.decision!);
  },
};

/** Tries the requests that the model declares, also in the longer pauses. */
export const requests: Stage = {
  applies: ({ model, decision }) => hasRequests(model, decision!) && decision!.scenario.requests === 0,
  *run(inquiry) {
    const { triesRequests = true, strategy, maxStates } = inquiry.asked;
    const given = inquiry.decision!;
    const isAtOwnLimit = !isFinished(given) && maxStates !== undefined && inquiry.choice.goesOnAtLimit !== true;
    // Walks that were asked for are a quick look, and stay one.
    if (!triesRequests || !mayGoOn(inquiry) || strategy === "walk" || isAtOwnLimit) {
      inquiry.decision = { ...given, requests: { explored: 0, tried: 0 } };
      return;
    }
    const tried = yield* tryRequests(inquiry, given);
    const paused = longPause.applies(inquiry) ? yield* tryLongPause(inquiry, tried, mostRequests) : tried;
    inquiry.decision = inquiry.isInterrupted && paused.requests?.tried ? { ...paused, stopped: "interrupted" } : paused;
  },
};

/** Notes if a verdict rests on the bounds of the scenario, and no leader is seen to be replaced within them. */
export const givenBounds: Stage = {
  applies(inquiry) {
    const decision = inquiry.decision!;
    const isUnearned = decision.trial?.chance === "missing" || (decision.covered && !inquiry.isCoverageEnough);
    const isAtStake =
      decision.verdicts.some(({ verdict }) => verdict === "undecided" && isUnearned) ||
      decision.verdicts.some(restsOnBounds);
    const hasBounds = Object.keys(inquiry.scenario.bounds).length > 0;
    return wantsNotes(inquiry) && hasBounds && isAtStake && mayTimeOut(inquiry.model, decision);
  },
  *run(inquiry) {
    if (!(yield* hasFailover(inquiry)) && !inquiry.isInterrupted)
      inquiry.decision = { ...inquiry.decision!, boundsWithoutFailover: inquiry.scenario.bounds };
  },
};

/** Counts each counterexample for every claim that it violates, and adds the notes that change no verdict. */
export const notes: Stage = {
  applies: () => true,
  run(inquiry) {
    const { model, choice, options } = inquiry;
    let decision: Decision = inquiry.decision!;
    for (const search of [decision, ...(decision.trial?.refutations ?? [])])
      decision = countRuns(model, decision, [search], search);
    for (const run of listCounterexamples(decision))
      choice.facts.runs.push({ ...run, scenario: (findSource(run.claim!, decision.trial) ?? decision).scenario });
    const deadEnd = wantsNotes(inquiry) ? findDeadEnd(model, decision, options.signal) : undefined;
    if (decision.scenario.requests > 0 && !hasRequests(model, decision)) {
      const note = "The scenario allows requests, but the model declares none.";
      decision = { ...decision, unused: [...(decision.unused ?? []), note] };
    }
    inquiry.decision = {
      ...decision,
      ...(deadEnd && { deadEnd }),
      ...(confirmForeign(model.protocol) && { foreign: true }),
    };
    return [];
  },
};

function* hasFailover(inquiry: Inquiry): Generator<Progress, boolean> {
  const { scenario } = inquiry;
  const { chance, raised } = inquiry.decision!.trial ?? {};
  if (chance === "missing" || raised !== undefined) return false;
  // Without faults, the test of the bounds has only seen that somebody leads.
  if (chance === "had" && hazards(scenario).length > 0) return true;
  // A note must not take far longer than the verdict.
  const maxStates = Math.min(statesForAFailover, Math.max(statesOfFirstLevels, 10 * inquiry.decision!.states));
  return (yield* isSoonReplaced(inquiry, scenario)) || (yield* isReplacedWithin(inquiry, scenario, maxStates));
}

function isPartlySearched(one: Verdict): boolean {
  return isRefutable(one) && (one.verdict === "undecided" || one.bounds !== undefined);
}

function mayGoOn({ decision }: Inquiry): boolean {
  return !["interrupted", "memory", "violated"].includes(decision!.stopped ?? "");
}

function wantsNotes(inquiry: Inquiry): boolean {
  return inquiry.asked.findsDeadEnd !== false && mayGoOn(inquiry);
}

/** A verdict with `bounds` rests on those that the checker has chosen, and these were tested already. */
function restsOnBounds(one: Verdict): boolean {
  return one.verdict === "holds within bounds" && one.bounds === undefined && findLack(one) === undefined;
}
