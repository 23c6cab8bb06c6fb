/** What `check` found beyond its default bounds. */
import type { Chance } from "../../checker/decide/chance.ts";
import type { Exploration, Scenario } from "../../checker/index.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { counted, printable } from "../../output/text/words.ts";

/** The searches after the one within the default bounds. Each has only the verdicts that replace earlier ones. */
export interface BoundsTrial {
  /** The search with relative epochs and without bounds, if it ended. Nothing else is tried then. */
  readonly inAllEpochs?: Exploration;
  /** Whether another process leads after the faults, within the default bounds or raised ones. */
  readonly chance?: Chance;
  /** The search with raised bounds, if the default ones leave the faults no chance. */
  readonly raised?: Exploration;
  /** The searches that found a counterexample beyond the bounds, each with a scenario that has it. */
  readonly refutations: readonly Exploration[];
}

/** The later search that decided a claim, if any. */
export function findSource(claim: string, trial: BoundsTrial | undefined): Exploration | undefined {
  const all = [...(trial?.refutations ?? []), trial?.inAllEpochs, trial?.raised];
  return all.find((found) => found?.verdicts.some((verdict) => verdict.claim === claim));
}

/** What was tried and found, as sentences. */
export function trialInWords(first: Exploration, { inAllEpochs, chance, raised, refutations }: BoundsTrial): string {
  if (inAllEpochs !== undefined) {
    const states = counted(inAllEpochs.states, "state");
    return `What depended on the default bounds was then decided without them, by --relative-epochs: ${states}.`;
  }
  const refuted = refutations.map(({ scenario, verdicts: [verdict] }) => {
    const name = printable(claimInWords(verdict!.claim, verdict!.kind));
    return `“${name}” is violated with ${flagsFor(scenario, first.scenario)}.`;
  });
  const isLeft = first.verdicts.some(({ verdict }) => verdict === "holds within bounds");
  const survived = `Searches beyond the bounds found no ${refuted.length === 0 ? "" : "other "}violation.`;
  const isOpen = first.verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "undecided");
  return [
    ...(raised === undefined ? [] : [raisedInWords(raised, first.scenario)]),
    ...(chance === "missing" && (isLeft || isOpen)
      ? [`${noChance}, or within higher ones. Choose bounds with --bound.`]
      : []),
    ...refuted,
    ...(isLeft && first.stopped === null ? [survived] : []),
  ].join(" ");
}

const noChance = "No new leader was seen after the faults within the default bounds";

function raisedInWords({ scenario, states, stopped }: Exploration, usual: Scenario): string {
  const end = stopped === null || stopped === "decided" ? "" : ", not finished. Give these bounds to explore them all";
  return `${noChance}, so the verdicts are for ${flagsFor(scenario, usual)}: ${counted(states, "state")}${end}.`;
}

/** The options that turn the usual scenario into this one. */
function flagsFor({ bounds, network }: Scenario, usual: Scenario): string {
  const flags = Object.keys(usual.bounds).map((name) => `--bound ${name}=${bounds[name] ?? "none"}`);
  return [...flags, ...(network === usual.network ? [] : [`--network ${network}`])].join(" ");
}
