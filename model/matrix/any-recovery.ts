import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { leastTicks } from "../catalogue/crises.ts";
import type { Entry } from "../catalogue/entry.ts";
import { steppingDownClaims } from "../catalogue/leaders.ts";
import { lookedAtForRecovery, modelOf, type RecoveryEvidence, recoveryIn, stayingIn } from "../catalogue/recoveries.ts";
import { statesOfFirstLevels } from "../checker/decide/choice-options.ts";
import { findSource } from "../checker/decide/decision.ts";
import { createFacts } from "../checker/decide/facts.ts";
import { hasRequests, mostRequests } from "../checker/decide/inputs.ts";
import { isReplacedInWalks } from "../checker/decide/replacement.ts";
import { deciding, type Limits, type Progress } from "../checker/index.ts";
import { decideWithAcceptance } from "./accepted-leader.ts";
import { asExplored } from "./answer.ts";
import { decideRecovery } from "./cell.ts";
import { recoveryOf } from "./cell-result.ts";
import { chooseEffort, shorten } from "./effort.ts";

/** The words for a protocol that does not recover, with the worst one last. */
const failures: readonly string[] = ["loops", "refused", "stuck"];

/**
 * If an entry recovers, looks for a longer pause after which it does not. A search that stays undecided counts if only
 * a longer pause is seen to replace a leader. Yields progress.
 *
 * @returns the evidence that counts, and the ticks of the longest pause that was tried
 */
export function* recoveringInLongPauses(
  entry: Entry,
  usual: RecoveryEvidence,
  pauses: readonly number[],
  limits: Limits,
): Generator<Progress, { readonly found: RecoveryEvidence; readonly tried: number }> {
  const { model, scenario, parameters } = entry;
  const wordOf = (recovery: RecoveryEvidence): string => recoveryOf({ recovery }).word;
  const subject = { model, options: { ...limits, parameters }, choice: { facts: entry.facts ?? createFacts() } };
  const isReplaced = (missedTicks: number): Generator<Progress, boolean> =>
    isReplacedInWalks(subject, { ...scenario, missedTicks });
  let decided = scenario.missedTicks;
  if (wordOf(usual) !== "recovers") return { found: usual, tried: decided };
  for (const missedTicks of pauses.filter((ticks) => ticks > scenario.missedTicks)) {
    const long = { ...entry, scenario: { ...scenario, missedTicks } };
    let found = yield* decideRecoveryOf(long, shorten(limits), true);
    if (!["recovers", ...failures].includes(wordOf(found)) && !limits.signal?.aborted) {
      const isNeeded = !(yield* isReplaced(decided)) && (yield* isReplaced(pauses.at(-1)!));
      if (!isNeeded && !limits.signal?.aborted) return { found: usual, tried: missedTicks };
      found = yield* decideRecoveryOf(long, limits);
    }
    if (wordOf(found) !== "recovers") return { found, tried: missedTicks };
    decided = missedTicks;
  }
  return { found: usual, tried: decided };
}

/** Decides whether an entry recovers. If the model declares requests and the user has set no number, a few are tried. */
export function* recoveringWithRequests(
  entry: Entry,
  limits: Limits,
  keepsLimit: boolean,
): Generator<Progress, RecoveryEvidence> {
  let worst = yield* decideRecoveryOf(entry, limits, keepsLimit);
  if (entry.given?.includes("requests") || !hasRequests(entry.model, worst.exploration)) return worst;
  const wordOf = (recovery: RecoveryEvidence): string => recoveryOf({ recovery }).word;
  const rank = (recovery: RecoveryEvidence): number => {
    const failure = failures.indexOf(wordOf(recovery));
    return failure >= 0 ? 2 + failure : Number(recovery.exploration.verdicts.some(({ longRun }) => longRun));
  };
  let last = worst;
  let withRequests = entry.scenario.requests;
  for (let requests = withRequests + 1; requests <= mostRequests; requests++) {
    if (last.exploration.stopped !== null || worst.recovery === "never again") break;
    const more = { ...entry, scenario: { ...entry.scenario, requests } };
    // The first request decides whether the cell may say that it recovers, so it gets every search.
    last = yield* decideRecoveryOf(more, limits, requests > 1 || wordOf(worst) !== "recovers");
    if (rank(last) > rank(worst)) worst = last;
    if (wordOf(last) === "recovers") withRequests = requests;
  }
  return wordOf(worst) === "recovers" ? { ...worst, withRequests } : worst;
}

/** Decides the claims of `check --recovers` in the scenario of an entry, with its number of requests. */
export function* decideRecoveryOf(
  given: Entry,
  limits: Limits,
  keepsLimit = false,
): Generator<Progress, RecoveryEvidence> {
  const { lookForRecovery: _, ...plain } = given;
  const entry = lookedAtForRecovery(plain);
  const { scenario, parameters } = entry;
  const model = modelOf(entry);
  // The real epochs mostly have no end, so relative ones get their turn early.
  const isEarly = model.epochs !== undefined && scenario.timing === "timely";
  const choice = {
    ...chooseEffort(limits, keepsLimit),
    facts: given.facts,
    ...(isEarly && { from: statesOfFirstLevels }),
  };
  const shortFault = given.fitted && leastTicks[given.fitted];
  const options = {
    ...limits,
    parameters,
    shortFault,
    staysAfter: true,
    testsBounds: true,
    triesRequests: false,
    choice,
  };
  const refused = steppingDownClaims(scenario.nodes);
  const { trial, ...decision } = yield* decideWithAcceptance(
    { model, scenario, options, refused, bounds: {} },
    (asked) => deciding(asked, scenario, options),
  );
  const { verdicts } = decision;
  const { because } = decideRecovery({ recovery: verdicts, others: [], isUnearned: false, hasEpochs: true });
  const exploration = { ...decision, ...findSource(because ?? oneLeadsForGood().name, trial), verdicts };
  return {
    entry: asExplored(entry, exploration),
    exploration,
    recovery: recoveryIn(decision),
    stays: stayingIn(decision),
  };
}
