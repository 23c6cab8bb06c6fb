/** The options of `interregnum check`. */
import { checkpointOptions } from "../options/checkpoint.ts";
import { recoveryOptions } from "../options/claims.ts";
import { type Command, helpOption } from "../options/command.ts";
import { diskOptions } from "../options/disk.ts";
import { fairnessOptions } from "../options/fairness.ts";
import { limitOptions } from "../options/limits.ts";
import type { Given } from "../options/options.ts";
import { boundOptions, budgetOptions, scenarioOptions } from "../options/scenario.ts";
import { strategyOptions } from "../options/strategy.ts";
import { workerOptions } from "../options/workers.ts";
import { otherForms } from "../report/other-forms.ts";
import { traceOptions } from "../report/trace-output.ts";

const claimOptions = {
  claim: {
    takes: "words",
    value: "NAME",
    words: "Decide only this claim, by its full name, or with hyphens if that fits no other claim. Repeatable",
  },
  claimed: {
    takes: "flag",
    words: "Decide only the claims whose premises cover this scenario",
  },
  ...recoveryOptions,
} as const;

const modelOptions = {
  set: {
    takes: "pairs",
    value: "name=value",
    words: "Set a parameter to a word or a JSON value. Repeatable",
  },
  ...boundOptions,
  symmetry: {
    takes: "flag",
    words: "Merge states that differ only by names of processes. The model must declare its symmetry",
  },
  "relative-epochs": {
    takes: "flag",
    words:
      "Merge states that differ only by a shift of all epochs, which the model must declare. --bound spread=N limits their differences",
  },
  saturation: {
    takes: "number",
    value: "n",
    least: 2,
    words:
      "Like --relative-epochs, and merge gaps of n or more between epochs. It finds loops in which one epoch rises alone. An invariant that does not hold is undecided",
  },
  reduction: {
    takes: "flag",
    words: "Use partial-order reduction. Traces are then not the shortest",
  },
  "end-at-violation": { takes: "flag", words: "End at the first violation within a claim's premises" },
  "to-the-end": { takes: "flag", words: "Explore all states, even after every claim is decided" },
} as const;

const outputOptions = {
  notes: {
    takes: "flag",
    words: "Also print the strategy, the witnesses, the fairness, and searches that were given up",
  },
  profile: {
    takes: "flag",
    words: "Also count the events in each role, and what each bound cut",
  },
  watch: { takes: "flag", words: "Check again whenever you save your file or its imports" },
  progress: { takes: "flag", words: "Print the progress every ten seconds if standard error is not a terminal" },
  ...traceOptions,
  json: { takes: "flag", words: "Print the whole result as JSON" },
  ...otherForms,
  smoke: {
    takes: "flag",
    words: "End with status 0 if no violation was found, even if the search is unfinished",
  },
  ...helpOption,
} as const;

export const options = {
  ...scenarioOptions,
  ...budgetOptions,
  ...claimOptions,
  ...fairnessOptions,
  ...modelOptions,
  ...strategyOptions,
  ...limitOptions,
  ...workerOptions,
  ...checkpointOptions,
  ...diskOptions,
  ...outputOptions,
} as const;

export type GivenToCheck = Given<typeof options>;

export const optionGroups: Command["options"] = [
  ["Scenario", scenarioOptions],
  ["Faults (by default, all that are promised)", budgetOptions],
  ["Claims (all by default)", claimOptions],
  ["Infinite runs", fairnessOptions],
  ["Model", modelOptions],
  ["Search strategy", strategyOptions],
  ["Limits", limitOptions],
  ["Threads", workerOptions],
  ["Long runs", { ...checkpointOptions, ...diskOptions }],
  ["Output", outputOptions],
];
