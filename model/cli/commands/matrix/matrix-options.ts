import { InputError } from "../../../checker/index.ts";
import { usualMostStates } from "../../../matrix/breaking/search.ts";
import { mostProcesses } from "../../../matrix/more-processes.ts";
import { grouped } from "../../../output/text/words.ts";
import { helpOption } from "../../options/command.ts";
import { effortWords, everyCrisisOptions } from "../../options/every-crisis.ts";
import type { Given } from "../../options/options.ts";
import { sweepOptions } from "../../sweep/sweep.ts";

/** The options that only make sense for one protocol. */
export const protocolOptions = {
  ...everyCrisisOptions,
  nodes: {
    takes: "number",
    least: 1,
    words: `The number of processes; 3 by default. Without a protocol up to ${mostProcesses}, which takes minutes`,
  },
  "max-states": {
    takes: "number",
    least: 1,
    words: effortWords,
  },
  "max-call": {
    takes: "number",
    value: "SECONDS",
    least: 1,
    words: "End with status 2 if one call of your code takes longer; 10 by default",
  },
} as const;

/** The options for the report on one protocol. */
export const reportOptions = {
  expect: {
    takes: "word",
    value: "FILE",
    words: "Compare the table with this file. Status 1 if a cell has become worse, and 3 if one is no longer decided",
  },
  update: { takes: "flag", words: "Write the file of --expect instead" },
  notes: { takes: "flag", words: "Print the whole legend, and all that was left out" },
} as const;

/** The options for every table. */
export const matrixOptions = {
  all: { takes: "flag", words: "Explore every algorithm and variant, not only the best-known four" },
  safe: { takes: "flag", words: "Show only how many can lead at the same time" },
  recovers: {
    takes: "flag",
    words: "Show only whether one process leads again after the last fault",
  },
  trace: { takes: "flag", words: "Also print every counterexample, step by step" },
  json: { takes: "flag", words: "Print every result and counterexample as JSON" },
  junit: { takes: "word", value: "FILE", words: "Also write the cells as JUnit XML" },
  "breaking-points": {
    takes: "flag",
    words: `For one protocol: find the smallest amount of each fault that breaks it, and pairs that do. --max-states is then ${grouped(usualMostStates)} by default. Status 0 unless interrupted`,
  },
  ...sweepOptions,
  ...helpOption,
} as const;

/** All options. */
export const options = { ...matrixOptions, ...reportOptions, ...protocolOptions } as const;

/** Their values. */
export type GivenToMatrix = Given<typeof options>;

/** The options that exclude others. Parts that run elsewhere would lack the files. */
const conflicts = {
  expect: ["breaking-points", "shard", "queue"],
  junit: ["breaking-points", "shard", "queue"],
  notes: ["breaking-points"],
} as const;

/** @throws InputError if options do not work together */
export function checkOptions(given: GivenToMatrix): void {
  if (given.recovers && given.safe) {
    throw new InputError(
      "matrix-halves",
      "matrix: --safe and --recovers each show one half of the matrix\nGive one of them, or neither for both halves.",
    );
  }
  if (given.update && given.expect === undefined)
    throw new InputError(
      "option-conflict",
      "matrix: --update needs the file that it writes\nAdd --expect election.matrix.json.",
    );
  for (const name of Object.keys(conflicts) as (keyof typeof conflicts)[]) {
    const other = conflicts[name].find((one) => given[name] && given[one]);
    if (other !== undefined)
      throw new InputError(
        "option-conflict",
        `matrix: --${name} and --${other} do not work together\nLeave out one of them.`,
      );
  }
}
