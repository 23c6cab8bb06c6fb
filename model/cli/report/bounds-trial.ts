/** What `check` found in other scenarios than the given one. */
import type { Decision, Exploration, Scenario, Trial } from "../../checker/index.ts";
import { nameVerdict } from "../../output/text/claims.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { listChanges } from "./check-command.ts";
import { describeBounds } from "./left-out.ts";

/** A sentence for each run that needs more than the given scenario. */
export function describeRefutations({ trial, scenario: given }: Decision): readonly string[] {
  return (trial?.refutations ?? []).flatMap(({ scenario, verdicts: [verdict] }) => {
    const name = printable(nameVerdict(verdict!));
    const flags = flagsFor(scenario, given);
    return flags === "" ? [] : `“${name}” is ${verdict!.kind === "sometimes" ? "seen" : "violated"} with ${flags}.`;
  });
}

/** A sentence if a verdict depends on default bounds, and no higher ones were enough either. */
export function describeMissingChance({ trial, verdicts }: Decision): readonly string[] {
  const isAtStake = verdicts.some(
    ({ kind, verdict }) => verdict === "holds within bounds" || (kind !== "sometimes" && verdict === "undecided"),
  );
  const isMissing = trial?.chance === "missing" && isAtStake;
  return isMissing ? [`${noChance}, or within higher ones. Choose bounds with --bound.`] : [];
}

/** How the default bounds were tested, as sentences. */
export function trialInWords(first: Exploration, { inAllEpochs, chance, raised, refutations }: Trial): string {
  const isLeft = first.verdicts.some(({ verdict }) => verdict === "holds within bounds");
  const isRefuted = refutations.some(({ verdicts: [verdict] }) => verdict!.kind !== "sometimes");
  const survived = `Searches beyond the bounds found no ${isRefuted ? "other " : ""}violation.`;
  const states = counted(inAllEpochs?.states ?? 0, "state");
  const byFlag = inAllEpochs?.relativeEpochs === true ? ", by --relative-epochs" : "";
  const how = inAllEpochs?.isOneGraph === true ? ", in one graph for all epochs" : byFlag;
  return [
    ...(inAllEpochs === undefined
      ? []
      : [`What depended on the default bounds was then decided without them${how}: ${states}.`]),
    ...(raised === undefined ? [] : [raisedInWords(raised, first)]),
    ...(isLeft && chance !== undefined && first.stopped === null ? [survived] : []),
  ].join(" ");
}

/** What the search in the scenario of an algorithm's page has added. */
export function recordedInWords(search: Exploration): string {
  const names = listed(search.verdicts.map((one) => `“${printable(nameVerdict(one))}”`));
  const bounds = describeBounds(search.scenario.bounds);
  return `The scenario of the algorithm's page has decided ${names}: ${counted(search.states, "state")}${bounds && ` with ${bounds}`}.`;
}

const noChance = "No new leader was seen after the faults within the default bounds";

/** Why the default bounds were raised, and to what. */
export function raisedInWords({ scenario, states, stopped }: Exploration, first: Exploration): string {
  const end = stopped === null || stopped === "decided" ? "" : ", not finished. Give these bounds to explore them all";
  const hasNeededNone = first.verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "holds");
  const which = hasNeededNone ? "the verdicts other than “holds”" : "the verdicts";
  return `${noChance}, so ${which} are for ${flagsFor(scenario, first.scenario)}: ${counted(states, "state")}${end}.`;
}

/** The options that turn the usual scenario into this one. */
function flagsFor(scenario: Scenario, usual: Scenario): string {
  const names = Object.keys(usual.bounds);
  const areSame = names.every((name) => scenario.bounds[name] === usual.bounds[name]);
  const bounds = areSame ? [] : names.map((name) => `--bound ${name}=${scenario.bounds[name] ?? "none"}`);
  return [...bounds, ...listChanges(scenario, usual)].join(" ");
}
