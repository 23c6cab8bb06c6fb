/** What `check` found in other scenarios than the given one. */
import type { Exploration, Scenario, Trial } from "../../checker/index.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { counted, printable } from "../../output/text/words.ts";
import { listChanges } from "./check-command.ts";

/** What was tried and found, as sentences. */
export function trialInWords(first: Exploration, { inAllEpochs, chance, raised, refutations }: Trial): string {
  const refuted = refutations.flatMap(({ scenario, verdicts: [verdict] }) => {
    const name = printable(claimInWords(verdict!.claim, verdict!.kind));
    const flags = flagsFor(scenario, first.scenario);
    return flags === "" ? [] : `“${name}” is ${verdict!.kind === "sometimes" ? "seen" : "violated"} with ${flags}.`;
  });
  const isLeft = first.verdicts.some(({ verdict }) => verdict === "holds within bounds");
  const isRefuted = refutations.some(({ verdicts: [verdict] }) => verdict!.kind !== "sometimes");
  const survived = `Searches beyond the bounds found no ${isRefuted ? "other " : ""}violation.`;
  const isOpen = first.verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "undecided");
  const states = counted(inAllEpochs?.states ?? 0, "state");
  const how = inAllEpochs?.relativeEpochs === true ? ", by --relative-epochs" : "";
  return [
    ...(inAllEpochs === undefined
      ? []
      : [`What depended on the default bounds was then decided without them${how}: ${states}.`]),
    ...(raised === undefined ? [] : [raisedInWords(raised, first.scenario)]),
    ...(chance === "missing" && (isLeft || isOpen)
      ? [`${noChance}, or within higher ones. Choose bounds with --bound.`]
      : []),
    ...refuted,
    ...(isLeft && chance !== undefined && first.stopped === null ? [survived] : []),
  ].join(" ");
}

const noChance = "No new leader was seen after the faults within the default bounds";

function raisedInWords({ scenario, states, stopped }: Exploration, usual: Scenario): string {
  const end = stopped === null || stopped === "decided" ? "" : ", not finished. Give these bounds to explore them all";
  return `${noChance}, so the verdicts are for ${flagsFor(scenario, usual)}: ${counted(states, "state")}${end}.`;
}

/** The options that turn the usual scenario into this one. */
function flagsFor(scenario: Scenario, usual: Scenario): string {
  const names = Object.keys(usual.bounds);
  const areSame = names.every((name) => scenario.bounds[name] === usual.bounds[name]);
  const bounds = areSame ? [] : names.map((name) => `--bound ${name}=${scenario.bounds[name] ?? "none"}`);
  return [...bounds, ...listChanges(scenario, usual)].join(" ");
}
