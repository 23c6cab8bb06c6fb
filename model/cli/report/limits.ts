/** What limits the result of `check`. Each limit is said once, and `--notes` has its details. */
import { findWithOtherBounds, isAskedWithRequests } from "../../checker/decide/index.ts";
import type { Decision, Reason } from "../../checker/index.ts";
import { describeDeadEnd } from "../../output/text/dead-end.ts";
import { describeDeclarations, quoteAll } from "../../output/text/declarations.ts";
import { describeMissingChance, describeOtherLinks, describeRefutations } from "./elsewhere.ts";
import {
  countRequests,
  describeAcceptance,
  describeBounds,
  describeIsolation,
  describeMissingRoom,
  describeNarrowBounds,
  describeRequests,
  mayDependOnRequests,
} from "./left-out.ts";
import { judgeCheck } from "./status.ts";
import type { Advice } from "./summary.ts";
import { describeSkipped } from "./verdicts.ts";

/** The sentences below the result. */
export function listLimits(result: Decision, advice: Advice): readonly string[] {
  const { hasNotes = false, leftOut = [], caveats = [] } = advice;
  // The result has said why it is no pass.
  const { reasons = [] } = judgeCheck(result, advice);
  const hasRequestLine = mayDependOnRequests(result) && (hasNotes || !reasons.includes("requests"));
  return [
    ...describeRefutations(result),
    ...describeOtherLinks(result),
    ...describeProof(result, advice),
    ...warnOfBounds(result, reasons),
    ...(hasNotes ? describeAcceptance(result) : nameAssumptions(result)),
    ...(hasRequestLine ? (hasNotes ? [describeRequests([result])] : summariseRequests(result)) : []),
    ...describeSkipped(advice),
    ...(leftOut.length === 0 ? [] : [`Not checked, since they are not promised here: ${quoteAll(leftOut)}.`]),
    ...caveats,
    ...describeIsolation([result]),
    ...describeDeadEnd([result]),
    ...describeDeclarations([result]),
  ];
}

function describeProof({ algorithm }: Decision, { proved = [] }: Advice): readonly string[] {
  if (proved.length === 0) return [];
  return [`For the proof and its premises, run: npx interregnum prove ${algorithm}`];
}

/** A sentence if the bounds leave no room for a second leader, or for the faults. */
function warnOfBounds(result: Decision, said: readonly Reason[]): readonly string[] {
  const { failover, verdicts } = result;
  if (!verdicts.some(({ verdict }) => verdict === "holds within bounds" || verdict === "undecided")) return [];
  if (failover === "missing") return describeMissingChance(result);
  // The result names raised bounds.
  const lacksFailover =
    findWithOtherBounds(result, "bounded") === undefined &&
    result.boundsWithoutFailover !== undefined &&
    !said.includes("no failover");
  const room = said.includes("no room") ? undefined : describeMissingRoom(result);
  return [
    ...(lacksFailover ? [`Warning: ${describeNarrowBounds(result)}. A failover may need higher bounds.`] : []),
    ...(room === undefined ? [] : [`Warning: ${room}. Raise that bound, or leave it out.`]),
  ];
}

function nameAssumptions({ verdicts, acceptedWithin }: Decision): readonly string[] {
  const isFair = verdicts.some(({ verdict, liveness }) => verdict.startsWith("holds") && liveness?.fairness);
  return [
    ...(isFair ? ["Infinite runs are assumed to be fair; --notes says how."] : []),
    ...(acceptedWithin
      ? [`That your data accepts the leader was checked with ${describeBounds(acceptedWithin)}.`]
      : []),
  ];
}

/** With how many requests all verdicts stay the same. */
function summariseRequests({ verdicts }: Decision): readonly string[] {
  // A yes of the search for one term covers any number.
  const holding = verdicts.filter(
    (one) => isAskedWithRequests(one) && one.verdict !== "undecided" && one.evidence.isOneTerm !== true,
  );
  const isUnseen = verdicts.some(({ kind, verdict }) => kind === "sometimes" && verdict !== "holds");
  if (holding.length === 0 && !isUnseen) return [];
  const countLeast = (of: "same" | "withinBounds"): number =>
    holding.length === 0 ? 0 : Math.min(...holding.map(({ withRequests }) => withRequests?.[of] ?? 0));
  const same = countLeast("same");
  if (same > 0) return [`Runs with ${countRequests(same)} are included. For more, add --requests ${same + 1}.`];
  return countLeast("withinBounds") > 0
    ? ["Runs with requests were checked only within bounds. For more, add --requests 1."]
    : ["Runs with requests are not decided. For more, add --requests 1."];
}
